package bench_test

import (
	"maps"
	"path/filepath"
	"strings"
	"testing"
)

// workload is a command that is slower or larger without some fast path.
type workload struct {
	name, command string
	cells         int               // of the [workspace] to start from, or 0 for none
	n             int               // for [repeat]
	files         map[string]string // appended to those of the workspace
}

const (
	boards = "name: a\nmatrix:\n  e: [p, q, r, s]\n  board:\n    - b#\n"
	cube   = "name: a\nmatrix:\n  x:\n    - v#\n  y:\n    - v#\n  z:\n    - v#\n"
)

// workloads each name their fast path. [BenchmarkAgain] shows output.comparison.matchesPrevious and
// output.configReader.isUpToDate, and [BenchmarkValidate] shows cli.tuneGC and lint.itemClass.
var workloads = []workload{
	// render.plainParamLayers
	{"params", "validate -s x=v0", 0, 32, map[string]string{
		"image.yaml":   cube + "config: { os: { l: ['${a}-${b}', '${c}-${d}', '${e}-${f}'] } }\n",
		"by-x/v#.yaml": "params: { a: a#, b: b# }\n",
		"by-y/v#.yaml": "params: { c: c#, d: d# }\n",
		"by-z/v#.yaml": "params: { e: e#, f: f# }\n",
	}},
	// bundle.searchResult.changedPaths
	{"directory", "diff --from ../old", 256, 2_000, map[string]string{
		"gizmo/image.yaml": "assets: [tree]\n", "gizmo/tree/f#": "#\n", "gizmo/tree/release": "VERSION\n",
	}},
	// bundle.image.listedExcept
	{"assets", "validate", 4_096, 2_000, map[string]string{
		"gizmo/image.yaml": "assets: [tree]\n", "gizmo/tree/f#": "#\n",
	}},
	// bundle.image.internInputs
	{"named-files", "validate", 0, 256, map[string]string{
		"image.yaml": boards + "config:\n  os:\n    additionalFiles:\n      - { source: f#, destination: /f# }\n",
		"f#":         "#\n",
	}},
	// placement.Draft.placeRuns
	{"absorb", "absorb --dry-run -o . a_p_amd64_cosi.yaml", 0, 300, map[string]string{
		"image.yaml":          fourCells + "config: { os: { packages: { install: [first] } } }\n",
		"a_p_amd64_cosi.yaml": "os:\n  packages:\n    install:\n      - first\n      - package#\n",
	}},
}

// versions returns the files of the workspaces `old` and `new`.
func (w workload) versions() map[string]string {
	files := map[string]string{}
	if w.cells > 0 {
		files = workspace(w.cells)
	}
	all := map[string]string{}
	for _, version := range []string{"old", "new"} {
		maps.Copy(all, repeat(w.files, w.n, version))
		for name, text := range files {
			all[version+"/"+name] = text + all[version+"/"+name]
		}
	}
	return all
}

// BenchmarkFastPath measures each workload. Compare with a BENCH_TAILOR that lacks the fast path.
func BenchmarkFastPath(b *testing.B) {
	tailor := program(b)
	for _, w := range workloads {
		b.Run(w.name, func(b *testing.B) {
			l := newLab(b, tailor, w.versions())
			l.workspace = filepath.Join(l.workspace, "new")
			var all runs
			for b.Loop() {
				all = append(all, l.run(tailor, strings.Fields(w.command)...))
			}
			b.ReportMetric(float64(all.cpu().Microseconds())/1000, "cpu-ms")
			b.ReportMetric(float64(all.peak())/(1<<20), "MB-peak")
			b.ReportMetric(0, "ns/op")
		})
	}
}
