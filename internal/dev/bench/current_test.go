package bench_test

import (
	"os"
	"path/filepath"
	"testing"
)

// baseline is the last release that did not check keys.
const baseline = "c01ae38"

// lastRelease is the release that must not find current images faster.
const lastRelease = "20848f74"

// BenchmarkCurrent measures how long `tailor build` and make take to find that 100 images are current, beside the same
// with lastRelease. A stand-in for Image Customizer builds them. It needs the history of the repository.
func BenchmarkCurrent(b *testing.B) {
	const image = "name: hub\nbase: { path: base.vhdx }\n" +
		"matrix: { a: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], b: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }\n"
	const plain = `config: { os: { hostname: "hub-${a}-${b}" } }`
	tailor := program(b)
	old := released(b, lastRelease)
	b.Setenv("TAILOR_IC_ARCH", "amd64")
	for _, tt := range []struct {
		name, rest string
		baseSize   int64
	}{
		{"plain", plain, 4},
		{"large-base", plain, 1 << 30},
		{"generated", "generated: ['dist/**']\nconfig: { os: { additionalDirs: [{ source: dist, destination: /opt }] } }", 4},
		{"rpms", "rpmSources: [rpms]\n" + plain, 4},
	} {
		b.Run(tt.name, func(b *testing.B) {
			l := newLab(b, tailor, map[string]string{
				"image.yaml": image + tt.rest, "base.vhdx": "base", "dist/agent": "agent", "rpms/a.rpm": "package",
				"ic": `until [ "$1" = --output-image-file ]; do shift; done; echo image >"$2"; echo >>calls`,
			})
			if err := os.Truncate(filepath.Join(l.workspace, "base.vhdx"), tt.baseSize); err != nil {
				b.Fatal(err)
			}
			l.run("sh", "-ec", `"$0" render -q
				"$0" commands --format make --ic 'sh ic' >new.mk
				"$1" commands --format make --ic 'sh ic' --images-dir old >old.mk
				make -f new.mk; make -f old.mk; rm calls`, tailor, old)
			var oldMake, newMake, oldBuild, newBuild runs
			for b.Loop() {
				oldMake = append(oldMake, l.run("make", "-f", "old.mk"))
				newMake = append(newMake, l.run("make", "-f", "new.mk"))
				oldBuild = append(oldBuild, l.run(old, "build", "--ic", "sh ic", "--images-dir", "old"))
				newBuild = append(newBuild, l.run(tailor, "build", "--ic", "sh ic"))
			}
			l.run("touch", "base.vhdx")
			touched := l.run(tailor, "build", "--ic", "sh ic")
			if _, err := os.Stat(filepath.Join(l.workspace, "calls")); err == nil {
				b.Fatal("an image was built again")
			}
			b.ReportMetric(float64(newMake.wall())/float64(oldMake.wall()), "x-make")
			b.ReportMetric(float64(newBuild.wall())/float64(oldBuild.wall()), "x-build")
			b.ReportMetric(float64(newMake.wall().Microseconds())/1000, "make-ms")
			b.ReportMetric(float64(newBuild.wall().Microseconds())/1000, "build-ms")
			b.ReportMetric(float64(touched.wall.Microseconds())/1000, "touched-ms")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// released builds the tailor of a revision.
func released(b *testing.B, revision string) string {
	b.Helper()
	l := &lab{b: b, workspace: "../../.."}
	dir := b.TempDir()
	l.run("sh", "-ec", `git archive "$0" | tar -x -C "$1"
		CGO_ENABLED=0 go build -C "$1" -buildvcs=false -o tailor .`, revision, dir)
	return filepath.Join(dir, "tailor")
}
