package render_test

import (
	"io"
	"regexp"
	"strings"
	"testing"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/explain"
	"tailor/render/lint"
)

var workspaceSeeds = []string{`-- image.yaml --
name: solo
matrix: { e: [a, b] }
params: { p: "${q}-${e}", q: 1 }
config:
  $use: [part.yaml, { path: part.yaml, params: { q: "${e}" } }]
  s: { $text: text }
  l: { $include: "${e}.yaml" }
  m: { $default: { s: "${p}", l: [a] } }
-- by-e/a.yaml --
params: { q: { $set: 2 } }
config:
  l: { $merge: { key: id, items: { $include: "${e}.yaml" } } }
  m: { s: $unset, l: { $force: [b] } }
-- part.yaml --
$params:
  q: $${q}
k:
  - ${q}
-- a.yaml --
- { id: a, l: [1] }
-- b.yaml --
-- text --
for q in a b; do echo ${q} $${p}; done
`, `-- image.yaml --
name: solo
matrix: { e: [a, b] }
features: [f]
merge: [{ at: k, list: "key:id" }, { at: "k[0].l", list: set }, { at: "**", scalar: last }]
params:
  p: | # ${p}
    a
config:
  k: [{ id: "${e}", l: &x [a, a] }, { id: b, s: 1 }]
  l: [b, "${p}"]
  m: { l: *x, s: a }
-- by-e/b.yaml --
config:
  k: [{ id: b, s: { $set: 2 } }]
  l: { $remove: [b], $prepend: [a], $union: ["${e}"], $sort: true }
  m: { l: { $replace: [] }, s: }
-- by-feature/f.yaml --
config:
  k: { $insert: { after: { $match: { id: b } }, items: [{ id: a }] }, $merge: { index: 0, items: [{ s: a }] } }
  l: []
  m: { $use: part.yaml }
-- part.yaml --
s: $unset
`}

// FuzzWorkspace renders, lints and explains a small workspace, given as a txtar archive. Changes of single bytes seldom
// leave valid YAML, so each two bytes of swaps also replace one word by another that means something.
func FuzzWorkspace(f *testing.F) {
	place := render.Place{Dir: f.TempDir(), Marker: "image.yaml", Standalone: true}
	for _, seed := range workspaceSeeds {
		if !exercise(f, place, seed) {
			f.Errorf("this seed does not render:\n%s", seed)
		}
		for i := range byte(20) {
			f.Add(seed, []byte{10 + 5*i, 3 * i})
		}
	}
	word := regexp.MustCompile(`(?m)^-- .*|"[^"]*"|\$*\{\w+\}|\[\w*\]|[$\w.]+`)
	others := strings.Fields(`a b e k l m p q s id items 0 true ~ [] {} [a] {id:_a} [{id:_b}] _ *x part.yaml a.yaml text
		"${p}" "${q}" "${e}" "${slug}" "$${q}" ${p} ${q} "${e}.yaml" index replace {$include:_b.yaml} {$text:_text}
		{$include:_"${e}.yaml"} {$use:_part.yaml} {$set:_[a]} {$default:_[a]} {$force:_{s:_a}} {$append:_[a]}
		$set $unset $replace $remove $append $union $merge $insert $default $force $include $text $use $params $match`)
	f.Fuzz(func(t *testing.T, archive string, swaps []byte) {
		if len(archive) > 4<<10 || len(swaps) > 40 {
			t.Skip()
		}
		for ; len(swaps) > 1; swaps = swaps[2:] {
			if words := word.FindAllStringIndex(archive, -1); len(words) > 0 {
				at := words[int(swaps[0])%len(words)]
				other := others[int(swaps[1])%len(others)]
				archive = archive[:at[0]] + strings.ReplaceAll(other, "_", " ") + archive[at[1]:]
			}
		}
		exercise(t, place, archive)
	})
}

// exercise returns false if a workspace has an error. Otherwise each config must be read back with the same data, and
// each of its values must have a story.
func exercise(tb testing.TB, place render.Place, archive string) bool {
	tb.Helper()
	files := map[string][]byte{}
	for file := range strings.SplitSeq("\n"+archive, "\n-- ") { // txtar.Parse panics on `-- --`
		if name, text, ok := strings.Cut(file+"\n", " --\n"); ok {
			files[name] = []byte(text)
		}
	}
	var report diag.Report
	w, err := render.OpenEdited(place, files, &report)
	if err != nil {
		tb.Fatal(err)
	}
	defer w.Close()
	defer func() { diag.Print(io.Discard, diag.Part{List: report.All()}) }()
	plan := w.Plan(render.Selection{})
	linter := lint.New(w, plan)
	renderings := plan.Render()
	if report.Errors() > 0 {
		return false
	}
	linter.Check(&report)
	printer := explain.Printer{Path: func(f *source.File) string { return f.Path }}
	printer.Order(io.Discard, plan.Cells)
	printer.Blame(io.Discard, renderings)
	everything := yamltree.Path{{Index: -1, Wild: yamltree.Deep}}
	for _, r := range renderings {
		if back, faults := yamltree.Parse(source.New("config", r.Text())); !yamltree.Equal(back, r.Config) {
			tb.Fatalf("the config is read back with other data: %v\n%s\nfrom\n%s", faults, r.Text(), archive)
		}
		everything.Each(r.Config, func(path yamltree.Path, _ *yamltree.Node) {
			if found, err := printer.Paths(io.Discard, []render.Rendering{r}, path); err != nil || !found && len(path) > 0 {
				tb.Fatalf("%s has no story: %v\n%s", path, err, archive)
			}
		})
	}
	return true
}
