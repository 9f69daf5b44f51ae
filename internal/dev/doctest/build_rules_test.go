package doctest_test

import (
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// rulesWorkspace has a parent with a generated file, a child, and an image that packs the child. The stand-in joins the
// base and the files of a config, after it has run $HOOK.
const rulesWorkspace = `
-- tailor.yaml --
defaults: { outputs: [{ format: vhdx }] }
-- gateway/image.yaml --
name: gateway
base: { path: ../base }
generated: [agent]
config:
  previewFeatures: [tools-dir]
  os: { additionalFiles: [{ source: agent, destination: /agent }] }
-- app/image.yaml --
name: app
base: { cell: gateway_amd64_vhdx }
config: { previewFeatures: [tools-dir] }
-- setup/image.yaml --
name: setup
base: { path: ../base }
config:
  previewFeatures: [tools-dir]
  os: { additionalFiles: [{ source: ../artifacts/app_amd64_vhdx.vhdx, destination: /app }] }
-- base --
-- agent.c --
one
-- rpms/a.rpm --
-- tools/tmp/log --
-- ic --
#!/bin/sh -e
for word; do
	case $flag in --config-file) config=$word ;; --image-file) base=$word ;; --output-image-file) image=$word ;; esac
	flag=$word
done
cat "${base:-/dev/null}" >"$image"
eval "$HOOK"
for name in $(sed -n 's/.*source: \([^ ,]*\).*/\1/p' "$config"); do cat "${config%/*}/$name"; done >>"$image"
[ -s "$image" ] || echo nothing >"$image"
basename "$image" .vhdx >>"$BUILD_STATE/log"
`

// newRules makes that workspace. `sh make.sh` and `sh ninja.sh` run the documented recipes, with $FLAGS after `--`.
func newRules(t *testing.T, program string) *build {
	t.Helper()
	b := newBuild(t, program)
	b.dir = b.path("../small")
	if err := txtar.Write(txtar.Parse([]byte(rulesWorkspace)), b.dir); err != nil {
		t.Fatal(err)
	}
	b.put("../bin/imagecustomizer", b.read("ic"))
	b.put("Makefile", pageBlocks(t, buildStep, "makefile", 2)[0]+"gateway/agent: agent.c\n\tcp $< $@\n")
	b.put("build.ninja", "include images.ninja\nrule cp\n  command = cp $in $out\nbuild gateway/agent: cp agent.c\n")
	b.put("make.sh", `make "$@"`)
	b.put("ninja.sh", strings.TrimSpace(pageBlocks(t, buildStep, "sh", 3)[1])+` "$@"`)
	b.edit("Makefile", "' >", "' -- $(FLAGS) >")
	b.edit("ninja.sh", "' >", "' -- $FLAGS >")
	return b
}

func withMakeAndNinja(t *testing.T, test func(b *build, command string)) {
	t.Helper()
	for _, program := range []string{"make", "ninja"} {
		t.Run(program, func(t *testing.T) {
			t.Parallel()
			test(newRules(t, program), "sh "+program+".sh -j3")
		})
	}
}

func TestRulesFollowInputsBeyondTheDigest(t *testing.T) {
	t.Parallel()
	withMakeAndNinja(t, func(b *build, command string) {
		b.setenv("FLAGS", "--rpm-source rpms --tools-dir tools")
		for _, change := range []string{":", "echo two >agent.c", "touch rpms/b.rpm", "touch tools/tdnf"} {
			b.expect(change+"; "+command, 0, b.slugs())
			b.run("cmp agent.c artifacts/setup_amd64_vhdx.vhdx")
			b.expect("mkdir -p rpms/repodata; touch rpms/repodata/index tools/tmp/log; "+command, 0, nil)
		}
	})
}

// TestRulesTakeTurns has a stand-in that fails if another one runs. Its sleep only gives them the chance to meet.
func TestRulesTakeTurns(t *testing.T) {
	t.Parallel()
	withMakeAndNinja(t, func(b *build, command string) {
		const alone = "mkdir busy; sleep 0.3; rmdir busy"
		b.run("rm -r gateway/image.yaml setup")
		b.put("app/image.yaml", "name: app\nmatrix: { e: [a, b] }\nbase: { oci: { uri: registry.example/os:1 } }\n"+
			"config: { previewFeatures: [tools-dir, input-image-oci] }\n")
		b.fails("TAILOR_IC_ARCH=arm64 " + command)
		b.setenv("TAILOR_IC_ARCH", "amd64")
		b.expect("HOOK='[ -d artifacts/.cache ] || { "+alone+"; mkdir artifacts/.cache; }' "+command, 0, b.slugs())
		for _, flags := range []string{"--rpm-source rpms", "--tools-dir tools", "--build-dir work"} {
			b.expect("HOOK='"+alone+"' FLAGS='"+flags+"' "+command, 0, b.slugs())
		}
	})
}

func TestMakeAlwaysAndInterrupt(t *testing.T) {
	t.Parallel()
	b := newRules(t, "make")
	b.expect("HOOK='test -d artifacts/.build' make", 0, b.slugs())
	b.edit("Makefile", "cp $< $@", ":")
	b.expect("make -B", 0, b.slugs())
	b.edit("Makefile", "IC = ", "IC = RECIPE=$$$$ ") // the shell of the recipe
	b.fails(`HOOK='kill -TERM $RECIPE' make`)
	b.run("test ! -e artifacts/gateway_amd64_vhdx.vhdx")
}

func TestSigningRecipe(t *testing.T) {
	t.Parallel()
	b := newRules(t, "make")
	const slug = "gateway_amd64_vhdx"
	const image = "artifacts/" + slug + ".signed.vhdx"
	b.edit("gateway/image.yaml", "[tools-dir]",
		"[output-artifacts]\n  output: { artifacts: { items: [ukis], path: 'sign/${slug}' } }")
	b.put("Makefile", pageFile(t, "docs/recipes/signed-boot.md", "Makefile")+"gateway/agent: agent.c\n\tcp $< $@\n")
	b.put("sign", "#!/bin/sh\necho signed >>$1/uki\n")
	b.setenv("HOOK", `[ $1 = inject-files ] || { d=${config%/*}/$(grep -o 'sign/[a-z0-9_]*' $config)
		mkdir -p $d; : >$d/uki; echo 'source: uki' >$d/inject-files.yaml; }`)
	for _, text := range []string{"one\n", "two\n"} {
		b.put("agent.c", text)
		b.expect("make "+image, 0, []string{slug, slug + ".signed"})
		b.expect("make "+image, 0, nil)
		if got := b.read(image); got != text+"signed\n" {
			t.Errorf("the image has %q", got)
		}
	}
}

// TestContainerLine follows the advice to write `--ic docker` in the files for make and ninja.
func TestContainerLine(t *testing.T) {
	t.Parallel()
	withMakeAndNinja(t, func(b *build, command string) {
		b.run("cp -R . '../with blank'")
		b.dir = b.path("../with blank")
		b.put("../bin/docker", "#!/bin/sh\n"+`printf '%s\n' "$@" | grep -qxF "$PWD:$PWD" || exit 1`+tools["docker"])
		for _, name := range []string{"Makefile", "ninja.sh"} {
			b.edit(name, "sudo imagecustomizer", "docker")
		}
		b.expect(command, 0, b.slugs())
		b.expect("tailor build -s arch=amd64,arm64 --ic docker", 0, nil)
	})
}
