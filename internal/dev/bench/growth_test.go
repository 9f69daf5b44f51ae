package bench_test

import (
	"maps"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"
)

// dimension is one way in which a workspace can be large.
type dimension struct {
	name  string
	usual int
	// files are repeated as [repeat] says. `VERSION` is `old` in the workspace that diffs start from, else `new`.
	files map[string]string
}

const fourCells = "name: a\nmatrix: { e: [p, q, r, s] }\n"

var dimensions = []dimension{
	{"cells", 10, map[string]string{
		"image.yaml": "name: a\nmatrix:\n  e: [p, q, r, s]\n  f: [p, q]\n  v:\n    - v#\n" +
			"config: { os: { l: [VERSION], id: '${slug}' } }\n",
		"by-e/p.yaml": "config: { os: { l: [p] } }\n",
	}},
	{"images", 20, map[string]string{
		"tailor.yaml":   "baseImages:\n  - { name: b#, path: b#.vhdx }\n",
		"i#/image.yaml": "name: i#\nmatrix: { e: [p, q] }\nbase: { ref: b# }\nconfig: { os: { l: [VERSION] } }\n",
	}},
	{"values", 20, map[string]string{
		"image.yaml":   "name: a\nmatrix:\n  v:\n    - v#\nselectors:\n  include:\n    - v: v#\nconfig: { os: { l: [x] } }\n",
		"by-v/v#.yaml": "config: { os: { hostname: VERSION# } }\n",
	}},
	{"renamed", 20, map[string]string{
		"image.yaml": "name: a\nmatrix:\n  v:\n    - VERSION#\nconfig: { os: { l: [x], hostname: '${v}' } }\n",
	}},
	{"features", 20, map[string]string{
		"image.yaml":         fourCells + "features:\n  - f#\n",
		"by-feature/f#.yaml": "config: { os: { l: [VERSION#], k#: 1 } }\n",
	}},
	{"edits", 20, map[string]string{
		"image.yaml":         fourCells + "features:\n  - f#\nconfig:\n  os:\n    l:\n      - x#\n",
		"by-feature/f#.yaml": "config: { os: { l: { $remove: [x#], $union: [VERSION#] } } }\n",
	}},
	{"items", 50, map[string]string{
		"image.yaml":  fourCells + "config:\n  os:\n    l:\n      - { name: u#, shell: 'VERSION-${e}' }\n      - VERSION#\n",
		"by-e/p.yaml": "config:\n  os:\n    l:\n      $remove:\n        - VERSION#\n",
	}},
	{"keys", 50, map[string]string{
		"image.yaml":  fourCells + "params:\n  p#: VERSION\nconfig:\n  os:\n    l: [x]\n    k#: ${p#}\n",
		"by-e/p.yaml": "config:\n  os:\n    k#: $unset\n",
	}},
	{"lines", 50, map[string]string{
		"image.yaml": fourCells + "config:\n  os:\n    l: |\n      echo VERSION# ${e}\n",
	}},
	{"includes", 20, map[string]string{
		"image.yaml":    "name: a\nmatrix:\n  v:\n    - v#\nconfig: { os: { $include: 'parts/${v}.yaml' } }\n",
		"parts/v#.yaml": "l: [VERSION]\n",
	}},
	{"assets", 20, map[string]string{
		"image.yaml": fourCells + "config:\n  os:\n    l: [x]\n    additionalFiles:\n" +
			"      - { source: files/f#, destination: /etc/f# }\n",
		"files/f#": "VERSION #\n",
	}},
}

// repeat makes n of each file with a `#` in its name, and in other files of each line with one. `#` becomes a number.
func repeat(files map[string]string, n int, version string) map[string]string {
	out := map[string]string{}
	nth := func(text string, i int) string { return strings.ReplaceAll(text, "#", strconv.Itoa(i)) }
	for name, text := range files {
		name = version + "/" + name
		text = strings.ReplaceAll(text, "VERSION", version)
		if strings.Contains(name, "#") {
			for i := range n {
				out[nth(name, i)] = nth(text, i)
			}
			continue
		}
		var all strings.Builder
		for line := range strings.Lines(text) {
			for i := 0; i == 0 || i < n && strings.Contains(line, "#"); i++ {
				all.WriteString(nth(line, i))
			}
		}
		out[name] = all.String()
	}
	return out
}

// commands are measured in each dimension. What they write goes to ../out.
var commands = [][2]string{
	{"list", "list"},
	{"matrix", "matrix --format json"},
	{"validate", "validate"},
	{"render", "render -o ../out"},
	{"export", "export -o ../out"},
	{"explain-list", "explain --path os.l"},
	{"explain-map", "explain --path os"},
	{"blame", "explain --blame --format json"},
	{"affected", "affected --from ../old"},
	{"diff", "diff --from ../old --format json"},
	{"report", "report --from ../old -o ../out/report.html"},
}

// BenchmarkGrowth measures the CPU time of each command at the usual size of a dimension, at ten and at a hundred times
// that. `x-last-step` is about 10 or less where the time is linear, and near 100 where it is quadratic.
func BenchmarkGrowth(b *testing.B) {
	tailor := program(b)
	for _, d := range dimensions {
		b.Run(d.name, func(b *testing.B) {
			var labs []*lab
			for n := d.usual; n <= 100*d.usual; n *= 10 {
				files := repeat(d.files, n, "new")
				maps.Copy(files, repeat(d.files, n, "old"))
				l := newLab(b, tailor, files)
				l.workspace = filepath.Join(l.workspace, "new")
				labs = append(labs, l)
			}
			for _, c := range commands {
				b.Run(c[0], func(b *testing.B) { grow(b, labs, strings.Fields(c[1])) })
			}
		})
	}
}

func grow(b *testing.B, labs []*lab, args []string) {
	b.Helper()
	all := make([]runs, len(labs))
	for b.Loop() {
		for i, l := range labs {
			l.b = b
			all[i] = append(all[i], l.run(l.tailor, args...))
			l.remove("ws/out")
		}
	}
	for i, r := range all {
		b.ReportMetric(float64(r.cpu())/float64(time.Millisecond), "cpu-ms-at-1"+strings.Repeat("0", i))
	}
	b.ReportMetric(float64(all[2].cpu())/float64(all[1].cpu()), "x-last-step")
	b.ReportMetric(0, "ns/op")
}
