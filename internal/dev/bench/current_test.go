package bench_test

import (
	"os"
	"path/filepath"
	"testing"
)

// baseline is the last release whose makefile had no script of its own, and that did not check keys.
const baseline = "c01ae38"

// BenchmarkCurrent compares how long `tailor build` and make take to find that 100 images are current, with the
// makefile of the baseline. A stand-in for Image Customizer builds them. It needs the history of the repository.
func BenchmarkCurrent(b *testing.B) {
	const image = "name: hub\nbase: { path: base.vhdx }\n" +
		"matrix: { a: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9], b: [0, 1, 2, 3, 4, 5, 6, 7, 8, 9] }\n"
	tailor, old := program(b), released(b, baseline)
	b.Setenv("TAILOR_IC_ARCH", "amd64")
	for _, tt := range []struct{ name, rest string }{
		{"plain", `config: { os: { hostname: "hub-${a}-${b}" } }`},
		{"generated", "generated: ['dist/**']\nconfig: { os: { additionalDirs: [{ source: dist, destination: /opt }] } }"},
	} {
		b.Run(tt.name, func(b *testing.B) {
			l := newLab(b, tailor, map[string]string{
				"image.yaml": image + tt.rest, "base.vhdx": "base", "dist/agent": "agent",
				"ic": `until [ "$1" = --output-image-file ]; do shift; done; echo image >"$2"; echo >>calls`,
			})
			l.run("sh", "-ec", `"$0" render -q
				"$0" commands --format make --ic 'sh ic' >new.mk
				"$1" commands --format make --ic 'sh ic' --images-dir old >old.mk
				make -f new.mk; make -f old.mk; rm calls`, tailor, old)
			var before, withMake, withBuild runs
			for b.Loop() {
				before = append(before, l.run("make", "-f", "old.mk"))
				withMake = append(withMake, l.run("make", "-f", "new.mk"))
				withBuild = append(withBuild, l.run(tailor, "build", "--ic", "sh ic"))
			}
			if _, err := os.Stat(filepath.Join(l.workspace, "calls")); err == nil {
				b.Fatal("an image was built again")
			}
			b.ReportMetric(float64(withMake.wall())/float64(before.wall()), "x-make")
			b.ReportMetric(float64(withBuild.wall())/float64(before.wall()), "x-build")
			b.ReportMetric(float64(withBuild.cpu())/float64(before.cpu()), "x-build-cpu")
			b.ReportMetric(float64(withMake.wall().Microseconds())/1000, "make-ms")
			b.ReportMetric(float64(withBuild.wall().Microseconds())/1000, "build-ms")
			b.ReportMetric(float64(before.wall().Microseconds())/1000, "baseline-ms")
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
