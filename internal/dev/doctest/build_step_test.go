package doctest_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// TestBuildStepRender runs the files of docs/how-to/build-step.md that only render, before and after a fragment goes.
func TestBuildStepRender(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ program, file, block string }{
		{"make", "Makefile", pageBlocks(t, buildStep, "makefile", 2)[1]},
		{"ninja", "build.ninja", pageBlocks(t, buildStep, "ninja", 2)[1]},
	} {
		t.Run(tt.program, func(t *testing.T) {
			t.Parallel()
			b := newBuild(t, tt.program)
			b.put(tt.file, tt.block)
			b.expect(tt.program, 1, nil)
			b.expect(tt.program, 0, nil)
			b.remove("gateway/by-edition/pro.yaml")
			b.expect(tt.program, 1, nil)
			b.expect(tt.program, 0, nil)
		})
	}
}

// rebuildWorkspace has an input of each kind that only some cells use.
const rebuildWorkspace = `
-- tailor.yaml --
baseImages: [{ name: amd64, path: base/one }, { name: arm64, path: base/arm }]
-- base/one --
-- base/two --
-- base/arm --
-- g/image.yaml --
name: g
matrix: { e: [a, b], arch: [amd64, arm64] }
base: { ref: "${arch}" }
-- g/by-e/a.yaml --
rpmSources: [rpms]
outputs: [{ format: cosi, cosiCompressionLevel: 3 }]
config:
  os: { hostname: first, additionalFiles: [{ source: motd, destination: /etc/motd }] }
-- g/by-e/b.yaml --
extraDependencies: [version]
config:
  previewFeatures: [base-configs]
  baseConfigs: [{ path: shared/base.yaml }]
  scripts: { postCustomization: [{ path: run.sh }] }
-- g/shared/base.yaml --
os: { additionalFiles: [{ source: issue, destination: /etc/issue }] }
-- g/run.sh --
cat /_imageconfigs/data.txt
-- g/shared/issue --
-- g/data.txt --
-- g/motd --
-- g/version --
-- g/rpms/one.rpm --
-- h/image.yaml --
name: h
config: { input: { image: { path: own.vhdx } } }
-- h/own.vhdx --
`

// rebuilds are changes of that workspace, one after the other, each with the selection that it must build again.
var rebuilds = []struct{ kind, change, want string }{
	{"the first run", ":", "g h"},
	{"a comment and times", "echo '# note' >>g/image.yaml; touch g/motd g/rpms/one.rpm", ""},
	{"a value", "sed -i.old s/first/second/ g/by-e/a.yaml", "-s e=a"},
	{"the value as before", "sed -i.old s/second/first/ g/by-e/a.yaml", "-s e=a"},
	{"a new fragment", "mkdir g/by-arch; echo 'config: { iso: {} }' >g/by-arch/arm64.yaml", "-s arch=arm64"},
	{"a removed fragment", "rm -r g/by-arch", "-s arch=arm64"},
	{"an asset", "echo 2 >g/motd", "-s e=a"},
	{"an executable bit", "chmod +x g/motd", "-s e=a"},
	{"a file that a script reads", "echo 2 >g/data.txt", "-s e=b"},
	{"a file of a base config", "echo 2 >g/shared/issue", "-s e=b"},
	{"an RPM", "echo 2 >g/rpms/two.rpm", "-s e=a"},
	{"repodata", "mkdir g/rpms/repodata; echo 2 >g/rpms/repodata/repomd.xml", ""},
	{"an extra dependency", "echo 2 >g/version", "-s e=b"},
	{"an option of the output", "sed -i.old 's/Level: 3/Level: 4/' g/by-e/a.yaml", "-s e=a"},
	{"a slot", "sed -i.old s/one/two/ tailor.yaml", "g -s arch=amd64"},
	{"a base", "echo 2 >base/arm", "-s arch=arm64"},
	{"an older base", "echo 3 >base/arm; touch -t 200101010000 base/arm", "-s arch=arm64"},
	{"the base of a config", "echo 2 >h/own.vhdx", "h"},
	{"a removed image", "rm artifacts/h_amd64_cosi.cosi", "h"},
	{"a killed build", "rm artifacts/.done/h_amd64_cosi", "h"},
	{"the same base", "cp base/arm new; mv new base/arm", ""},
	{"an older file over an image", "touch -t 200101010000 old; mv old artifacts/h_amd64_cosi.cosi", "h"},
	{"Image Customizer", "echo '# new' >>../bin/imagecustomizer", "g h"},
	{"another build directory", `sed -i.old "s/' >/' -- --build-dir tmp >/" Makefile build.sh`, ""},
	{"the arguments", `sed -i.old "s/tmp >/tmp --cosi-compression-level 5 >/" Makefile build.sh`, "g h"},
}

// TestRebuilds runs the recipes of docs/how-to/build-step.md, with a stand-in for Image Customizer.
func TestRebuilds(t *testing.T) {
	t.Parallel()
	for program, recipe := range map[string]string{"make": "make -j2", "ninja": pageBlocks(t, buildStep, "sh", 3)[1]} {
		t.Run(program, func(t *testing.T) {
			t.Parallel()
			b := newBuild(t, program)
			b.dir = b.path("../small")
			if err := txtar.Write(txtar.Parse([]byte(rebuildWorkspace)), b.dir); err != nil {
				t.Fatal(err)
			}
			b.put("Makefile", pageBlocks(t, buildStep, "makefile", 2)[0])
			b.put("build.ninja", pageBlocks(t, buildStep, "ninja", 2)[0])
			b.put("build.sh", strings.TrimSpace(recipe)+` "$@"`)
			const all = "sh build.sh tailor-all"
			for _, tt := range rebuilds {
				b.run(tt.change)
				var want []string
				if tt.want != "" {
					want = b.slugs(tt.want)
				}
				b.expect(all+" # "+tt.kind, 0, want)
				b.expect(all+" # again after "+tt.kind, 0, nil)
				b.images(b)
			}

			b.put("../state/broken", "h_amd64_cosi")
			b.put("h/own.vhdx", "3")
			b.fails(all)
			if slices.Contains(b.images(b), "h_amd64_cosi") {
				t.Error("a failed build leaves its image")
			}
			b.put("../state/broken", "")
			b.expect(all, 0, b.slugs("h"))

			b.remove("artifacts/.done")
			b.expect("sh build.sh h_amd64_cosi", 0, b.slugs("h"))
			b.expect("sh build.sh", 0, b.slugs("g -s arch=amd64"))
			b.expect("sh build.sh arm64", 0, b.slugs("-s arch=arm64"))
			b.put("g/by-e/a.yaml", "config: ]\n")
			b.fails(all)
		})
	}
}

// TestBuildStepTailor runs the first line of the page, and then with the container, as the page offers.
func TestBuildStepTailor(t *testing.T) {
	t.Parallel()
	b := newBuild(t)
	b.setenv("TAILOR_IC_ARCH", "amd64")
	amd64 := b.slugs("-s arch=amd64")
	b.expect(pageBlocks(t, buildStep, "sh", 3)[0], 0, amd64)
	b.expect("tailor build -j2 --ic docker", 0, amd64)
	b.images(b)
}

// TestBuildStepLoops runs the line that builds every image, and the check of
// docs/how-to/check-with-image-customizer.md.
func TestBuildStepLoops(t *testing.T) {
	t.Parallel()
	b := newBuild(t)
	build := pageBlocks(t, buildStep, "sh", 3)[2]
	var steps []ciStep
	parseYAML(t, pageBlocks(t, "docs/how-to/check-with-image-customizer.md", "yaml", 4)[2], &steps)
	check := steps[0].Run
	amd64 := b.slugs("-s arch=amd64")
	b.expect(build, 0, amd64)
	b.images(b)
	b.expect(check, 0, b.slugs())
	b.put("../state/broken", amd64[1])
	if done := b.fails(build); !slices.Equal(done, amd64[:1]) {
		t.Errorf("after a failure it goes on: %v", done)
	}
	if done := b.fails(check); len(done) != len(b.slugs())-1 {
		t.Errorf("after a failure it does not look at the others: %v", done)
	}
}
