package bench_test

import (
	"fmt"
	"os"
	"strings"
	"testing"
)

// BenchmarkDiff compares `diff HEAD` with a render into a new directory. The workspace has 32 configs in four images,
// each with its assets. One fragment and one asset have changed since the commit.
func BenchmarkDiff(b *testing.B) {
	files := map[string]string{}
	for i := range 4 {
		rename := strings.NewReplacer("gizmo", fmt.Sprint("gizmo", i))
		for name, text := range workspace(8) {
			files[rename.Replace(name)] = rename.Replace(text) + fmt.Sprintln("#", i) // git stores equal files once
		}
	}
	l := newLab(b, program(b), files)
	b.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	l.run("git", "init")
	l.run("git", "add", ".")
	l.run("git", "-c", "user.name=bench", "-c", "user.email=bench@example.com", "commit", "-m", "start")
	write(b, l.workspace, map[string]string{
		"gizmo0/by-edition/edition0.yaml": fragment(axis{name: "edition"}, 7), "gizmo1/files/motd": "Hello\n",
	})
	var ours, base runs
	for b.Loop() {
		ours = append(ours, l.run(l.tailor, "diff", "HEAD"))
		base = append(base, l.render("out"))
		l.remove("out")
	}
	b.ReportMetric(float64(ours.wall())/float64(base.wall()), "x-render")
	b.ReportMetric(float64(ours.cpu())/float64(base.cpu()), "x-render-cpu")
	b.ReportMetric(float64(ours.wall().Microseconds())/1000, "ms")
	b.ReportMetric(0, "ns/op")
}
