package diff_test

import (
	"bytes"
	"errors"
	"os"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
)

// side is a workspace in txtar form.
func side(t *testing.T, files string) diff.Side {
	t.Helper()
	dir := t.TempDir()
	if err := txtar.Write(txtar.Parse([]byte(files)), dir); err != nil {
		t.Fatal(err)
	}
	return sideIn(t, dir)
}

func sideIn(t *testing.T, dir string) diff.Side {
	t.Helper()
	var report diag.Report
	place, err := render.Find(dir)
	if err != nil {
		t.Fatal(err)
	}
	ws, err := render.Open(place, &report)
	if err != nil {
		t.Fatal(err)
	}
	defer ws.Close()
	plan := ws.Plan(render.Selection{})
	b, err := bundle.Collect(ws, plan, &report, bundle.Options{Trees: true, Conversions: true})
	if err != nil || report.HasErrors() {
		t.Fatal(err, report.All())
	}
	defer b.Close()
	out := diff.Side{Path: func(f *source.File) string { return f.Path }, Source: ws.File}
	for _, c := range b.Configs {
		out.Cells = append(out.Cells, diff.Cell{Config: c, Slot: ws.Slot(c.Cell.BaseImage)})
	}
	return out
}

// compare compares two workspaces.
func compare(from, to diff.Side) *diff.Result {
	from.Name, to.Name = "`odd`", "v1"
	return diff.Compare(from, to)
}

// show is a result as text.
func show(t *testing.T, r *diff.Result) string {
	t.Helper()
	var b bytes.Buffer
	if err := r.Text(&b, false); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// base is a workspace that the tests change.
const base = `
-- tailor.yaml --
baseImages: [{ name: azl, path: azl.vhdx }]
-- gizmo/image.yaml --
name: gizmo
matrix: { edition: [lite, pro], arch: [amd64, arm64] }
outputs: [{ format: cosi }, { format: iso }]
params:
  who: world
  greeting: hello ${who}
config:
  packages: [a, b]
  services: [a]
  users:
    - { name: root, shell: /bin/sh }
    - { name: guest, shell: /bin/false }
  motd: ${greeting}
-- gizmo/by-edition/pro.yaml --
config:
  packages: [c]
-- disk/image.yaml --
name: disk
operation: convert
base: { ref: azl }
extraDependencies: ["keys/*.pem", notes]
-- disk/keys/a.pem --
a
-- disk/notes --
one
`

// edit replaces texts in a workspace, in pairs.
func edit(t *testing.T, files string, pairs ...string) string {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(files, pairs[i]) {
			t.Fatalf("%q is not there", pairs[i])
		}
		files = strings.ReplaceAll(files, pairs[i], pairs[i+1])
	}
	return files
}

func TestCompare(t *testing.T) {
	t.Parallel()
	many := make([]string, 50)
	for i := range many {
		many[i] = "p" + strconv.Itoa(i)
	}
	tests := []struct {
		name, to string
		want     string
	}{
		{"nothing", base, ""},
		{"a comment, another style and a moved image", edit(t, base,
			"packages: [a, b]", "packages: # two\n    - a\n    - b", "gizmo/", "gadget/"), ""},
		{"other lines around a change", edit(t, base, "services: [a]", "services: [z]"), `
services: -a +z   in all 8 cells of gizmo
  + gizmo/image.yaml:9:14  services: [z]
`},
		{"one line at two places", base + `-- gizmo/by-arch/amd64.yaml --
config: { packages: [x] }
-- gizmo/by-arch/arm64.yaml --
config: { services: [x] }
`, `
packages: +x   in 4 of 8 cells of gizmo: arch=amd64
  + gizmo/by-arch/amd64.yaml:1:22  config: { packages: [x] }
services: +x   in 4 of 8 cells of gizmo: arch=arm64
  + gizmo/by-arch/arm64.yaml:1:22  config: { services: [x] }
`},
		{"a fragment that removes an item and replaces a list", edit(t, base, "packages: [c]", `services: { $replace: [] }
  users: { $remove: [{ name: guest, shell: /bin/false }] }
  packages: [c]`), `
services: -a   in 4 of 8 cells of gizmo: edition=pro
  + gizmo/by-edition/pro.yaml:2:25  services: { $replace: [] }
users: -{ name: guest, shell: /bin/false }   in 4 of 8 cells of gizmo: edition=pro
  + gizmo/by-edition/pro.yaml:3:22  users: { $remove: [{ name: guest, shell: /bin/false }] }
`},
		{"a param of a param", edit(t, base, "who: world", "who: you"), `
motd: hello world → hello you   in all 8 cells of gizmo
  + gizmo/image.yaml:5:8  who: you
`},
		{"an order of lines that only moves", edit(t, base, "packages: [a, b]", "packages: [b, a]"), `
packages: [a, b] → [b, a] (and 1 other change of this value)   in all 8 cells of gizmo
  + gizmo/image.yaml:8:17  packages: [b, a]
`},
		{"a value that a template makes for each cell", edit(t, base, "motd: ${greeting}", "motd: ${edition}"), `
motd: hello world → lite (and 1 other change of this value)   in all 8 cells of gizmo
  + gizmo/image.yaml:13:9  motd: ${edition}
`},
		{"maps in a list, one of which changed", edit(t, base, "/bin/false", "/bin/true"), `
users[1].shell: /bin/false → /bin/true (name: guest)   in all 8 cells of gizmo
  + gizmo/image.yaml:12:29  - { name: guest, shell: /bin/true }
`},
		{"lists and maps that are long", edit(t, base, "packages: [c]", `disks:
    - { id: boot, size: 64M, type: esp, label: "the one from which it boots", mount: /boot/efi }
    - id: root
      size: 8G`), `
packages: -c   in 4 of 8 cells of gizmo: edition=pro
  - gizmo/by-edition/pro.yaml:2:14  packages: [c]
disks: added [{ id: boot, ... }, ...]   in 4 of 8 cells of gizmo: edition=pro
  + gizmo/by-edition/pro.yaml:2:3  disks:
  @@ -0,0 +1,8 @@ disks
  +disks:
  +  - id: boot
  +    size: 64M
  +    type: esp
  +    label: "the one from which it boots"
  +    mount: /boot/efi
  +  - id: root
  +    size: 8G
`},
		{"a long line", edit(t, base, "packages: [c]", "packages: ["+strings.Join(many, ", ")+"]"), `
packages: -c +p0 +p1 +p2 +p3 +p4 +p5 +p6 +p7 +p8 +p9 +p10 and 39 more   in 4 of 8 cells of gizmo: edition=pro
  + gizmo/by-edition/pro.yaml:2:14  ... p0, p1, p2, p3, p4, p5, p6, p7, p8, p9, p10, p11, p12, p13,  ...
`},
		{"one format only", edit(t, base, "[{ format: cosi }, { format: iso }]", "[{ format: cosi }]"), `
removed  4 of 8 cells of gizmo: format=iso
`},
		{"a new axis", edit(t, base, "arch: [amd64, arm64]", "arch: [amd64, arm64], region: [eu, us]") + `-- gizmo/by-region/us.yaml --
config: { packages: [x] }
`, `
axes of gizmo: edition, arch → edition, arch, region   only the slug changed in 8 of 16 cells
  gizmo_lite_amd64_eu_cosi  was gizmo_lite_amd64_cosi  only the slug changed
  gizmo_lite_amd64_eu_iso   was gizmo_lite_amd64_iso   only the slug changed
  gizmo_lite_amd64_us_cosi  was gizmo_lite_amd64_cosi  content changed
  gizmo_lite_amd64_us_iso   was gizmo_lite_amd64_iso   content changed
  gizmo_lite_arm64_eu_cosi  was gizmo_lite_arm64_cosi  only the slug changed
  gizmo_lite_arm64_eu_iso   was gizmo_lite_arm64_iso   only the slug changed
  and 10 more cells
packages: +x   in 8 of 16 cells of gizmo: region=us
  + gizmo/by-region/us.yaml:1:22  config: { packages: [x] }
`},
		{"an axis less", edit(t, base, "edition: [lite, pro], ", "", "by-edition/pro", "by-arch/arm64"), `
removed  4 of 8 cells of gizmo: edition=pro
axes of gizmo: edition, arch → arch   only the slug changed in 2 of 4 cells
  gizmo_amd64_cosi  was gizmo_lite_amd64_cosi  only the slug changed
  gizmo_amd64_iso   was gizmo_lite_amd64_iso   only the slug changed
  gizmo_arm64_cosi  was gizmo_lite_arm64_cosi  content changed
  gizmo_arm64_iso   was gizmo_lite_arm64_iso   content changed
packages: +c   in 2 of 4 cells of gizmo: arch=arm64
  + gizmo/by-arch/arm64.yaml:2:14  packages: [c]
`},
		{"an image that gets a config", edit(t, base, "operation: convert", "config: { a: 1 }"), `
a: added 1   in disk_amd64_cosi
  + disk/image.yaml:2:14  config: { a: 1 }
operation: convert → customize   in disk_amd64_cosi
  - disk/image.yaml:2:12  operation: convert
`},
		{"files on which an image depends", edit(t, base, "a.pem", "b.pem", "\none\n", "\ntwo\n"), `
disk/keys/a.pem: removed   in disk_amd64_cosi
disk/keys/b.pem: added   in disk_amd64_cosi
disk/notes: changed   in disk_amd64_cosi
`},
		{"a base that is another one", edit(t, base, "ref: azl", "path: azl.vhdx"), `
base.path: added azl.vhdx   in disk_amd64_cosi
  + disk/image.yaml:3:15  base: { path: azl.vhdx }
base.ref: removed azl   in disk_amd64_cosi
  - disk/image.yaml:3:14  base: { ref: azl }
baseImage: removed { name: azl, path: azl.vhdx }   in disk_amd64_cosi
  - tailor.yaml:1:14  baseImages: [{ name: azl, path: azl.vhdx }]
`},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			result := compare(side(t, base), side(t, tt.to))
			want := strings.TrimPrefix(tt.want, "\n")
			if d := cmp.Diff(want, show(t, result)); d != "" || result.None() != (want == "") {
				t.Error("-want +got:\n" + d)
			}
		})
	}
}

// TestSame holds that a workspace does not differ from itself, wherever it lies.
func TestSame(t *testing.T) {
	t.Parallel()
	const example = "../../testdata/examples/appliance"
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(example)); err != nil {
		t.Fatal(err)
	}
	from := sideIn(t, example)
	to := sideIn(t, dir)
	result := compare(from, to)
	if affected, removed := diff.Affected(from.Cells, to.Cells); !result.None() || len(affected)+len(removed) > 0 {
		t.Error(show(t, result), affected, removed)
	}
	want := []*diff.Count{{Image: "gateway", Unchanged: 10}, {Image: "recovery", Unchanged: 2}}
	if d := cmp.Diff(want, result.Images); d != "" {
		t.Error(d)
	}
}

// TestAffected holds that the digest decides, in the order of the matrix.
func TestAffected(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name, to          string
		affected, removed []string
	}{
		{"nothing", base, nil, nil},
		{"another order of keys", edit(t, base, "{ name: root, shell: /bin/sh }", "{ shell: /bin/sh, name: root }"), nil, nil},
		{"a slot", edit(t, base, "path: azl.vhdx", "path: new.vhdx"), []string{"disk_amd64_cosi"}, nil},
		{"a fragment and new cells", edit(t, base, "packages: [c]", "packages: [d]", "[{ format: cosi }, { format: iso }]", "[{ format: raw }, { format: iso }]",
			"arch: [amd64, arm64]", "arch: [amd64]"), []string{
			"gizmo_lite_amd64_raw", "gizmo_pro_amd64_raw", "gizmo_pro_amd64_iso",
		}, []string{
			"gizmo_lite_amd64_cosi", "gizmo_lite_arm64_cosi", "gizmo_lite_arm64_iso", "gizmo_pro_amd64_cosi", "gizmo_pro_arm64_cosi", "gizmo_pro_arm64_iso",
		}},
	}
	for _, tt := range tests {
		affected, removed := diff.Affected(side(t, base).Cells, side(t, tt.to).Cells)
		if d := cmp.Diff(tt.affected, affected) + cmp.Diff(tt.removed, removed); d != "" {
			t.Errorf("%s:\n%s", tt.name, d)
		}
	}
}

// TestMarkdown holds that nothing in a config gets out of its block.
func TestMarkdown(t *testing.T) {
	t.Parallel()
	from := "-- image.yaml --\nname: solo\nconfig: { a: x }\n"
	to := edit(t, from, "x", "'```</details>`'")
	var b bytes.Buffer
	if err := compare(side(t, from), side(t, to)).Print(&b, "markdown", false, false); err != nil {
		t.Fatal(err)
	}
	want := "**0 cells added, 0 removed, 1 changed, 0 unchanged**, from `` `odd` `` to `v1`.\n\n" +
		"````diff\na: x → '```</details>`'   in solo_amd64_cosi\n" +
		"+ image.yaml:2:14  config: { a: '```</details>`' }\n````\n"
	if d := cmp.Diff(want, b.String()); d != "" {
		t.Error(d)
	}
}

// TestShortMarkdown holds that three edits fit into a comment of 25 lines that names each with its cells.
func TestShortMarkdown(t *testing.T) {
	t.Parallel()
	from := edit(t, base, "motd: ${greeting}", "script: |\n    "+strings.Repeat("true\n    ", 30)+"false\n  disk: { size: 8G }")
	to := edit(t, from, "8G", "16G", "[c]", "[c, strace]", "false\n", "true\n")
	var b bytes.Buffer
	if err := compare(side(t, from), side(t, to)).Print(&b, "markdown", false, false); err != nil {
		t.Fatal(err)
	}
	text := b.String()
	if strings.Count(text, "\n") > 25 {
		t.Error(text)
	}
	for _, want := range []string{
		"script   in all 8 cells of gizmo\n", "disk.size: 8G → 16G   in all 8 cells of gizmo\n",
		"packages: +strace   in 4 of 8 cells of gizmo: edition=pro\n",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("%q is missing in\n%s", want, text)
		}
	}
}

// TestPrintFaults holds that a failure to write is returned, in every format.
func TestPrintFaults(t *testing.T) {
	t.Parallel()
	r := compare(side(t, base), side(t, edit(t, base, "who: world", "who: you")))
	for _, format := range []string{"text", "json", "markdown"} {
		for _, stat := range []bool{false, true} {
			if err := r.Print(full{}, format, stat, false); !errors.Is(err, errFull) {
				t.Errorf("%s, %v: %v", format, stat, err)
			}
		}
	}
}

var errFull = errors.New("no room")

type full struct{}

func (full) Write([]byte) (int, error) { return 0, errFull }
