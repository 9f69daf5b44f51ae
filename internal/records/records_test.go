package records_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/records"
)

var digest = strings.Repeat("0a", 32)

func TestRecord(t *testing.T) {
	t.Parallel()
	type facts struct {
		exists, isOld, hasEdits, hasImage bool
		inputs                            string
	}
	for text, want := range map[string]facts{
		"":                            {},
		"notes of a user\n":           {},
		"DIGEST0 call\nformat 3\n":    {},
		"DIGEST\nic customize\n4 5\n": {exists: true, isOld: true},
		"DIGEST call\n4 5\n":          {exists: true, isOld: true},
		"DIGEST call\nformat 3\nabsent - a\nbase 1-2 my base\nparent 1-2 core\nrpms 1-2 r/a.rpm\nimage 1-2 .\n": {
			exists: true, hasImage: true, inputs: "my base,r/a.rpm",
		},
		"DIGEST call\nformat 3\nedited 1-2 motd\n": {exists: true, hasEdits: true},
	} {
		r := records.Record(strings.ReplaceAll(text, "DIGEST", digest))
		got := facts{r.Exists(), r.IsOld(), r.HasEdits(), r.ImageID() != "", strings.Join(r.Inputs(), ",")}
		if got != want {
			t.Errorf("%q: got %+v, want %+v", text, got, want)
		}
	}
}

func TestHasInput(t *testing.T) {
	t.Parallel()
	r := records.Record("file 1-2 dist/agent\n")
	for name, want := range map[string]bool{"dist": true, "dist/agent": true, "dis": false, "agent": false} {
		if r.HasInput(name) != want {
			t.Errorf("%s: want %v", name, want)
		}
	}
}

func TestAsParent(t *testing.T) {
	t.Parallel()
	child := records.Record("packed 3-4 net/initrd\nparent 1-2 core\n")
	for _, tt := range []struct {
		slug   string
		record records.Record
		want   bool
	}{
		{"core", "image 1-2 .\n", true},
		{"net", "image 3-4 ./initrd\n", true},
		{"core", "image 5-6 .\n", false},
		{"other", "image 1-2 .\n", false},
		{"core", "", false},
	} {
		if slices.Contains(child.Parents(), tt.record.AsParent(tt.slug)) != tt.want {
			t.Errorf("%+v does not hold", tt)
		}
	}
}

// built has a cell with five names, of which 2 was built last and 3 was asked for last, and one with an old record.
const built = `
-- .done/hub --
DIGEST 2
format 3
-- .done/.cells/hub/1.raw.record --
DIGEST 1
format 3
base 1-2 base.raw
-- .done/.cells/hub/1.raw.digest.json --
{"digest":"DIGEST","files":{"motd":""}}
-- .done/.cells/hub/1.raw.workspace --
../other
-- .done/.cells/hub/2.raw.record --
DIGEST 2
format 3
-- .done/.cells/hub/2.raw.digest.json --
{"digest":"of an earlier build","files":{"motd":""}}
-- .done/.cells/hub/2_clone0.raw.record --
DIGEST clone
-- .done/.cells/hub/3.raw.record --
DIGEST 3
-- .done/.cells/hub/requested --
3.raw
-- .done/.cells/hub/killed.record --
-- .done/.cells/hub/killed.leftover --
-- .done/.cells/hub/...leftover --
-- .done/.cells/hub/..leftover --
-- .done/.cells/hub/.logs.leftover --
-- .done/.sums/artifacts%1.raw --
-- .done/.sums/artifacts%11.raw --
-- .done/old --
DIGEST call
-- .done/notes --
of a user
-- .build/hub.tmp/file --
-- .build/hub.killed.7/file --
-- .build/hub_2/file --
`

func writeBuilt(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := txtar.Write(txtar.Parse([]byte(strings.ReplaceAll(built, "DIGEST", digest))), dir); err != nil {
		t.Fatal(err)
	}
	return dir
}

func TestCell(t *testing.T) {
	t.Parallel()
	dir := records.Dir(writeBuilt(t))
	cells := dir.Cells()
	if len(cells) != 2 {
		t.Fatalf("the cells are %v", cells)
	}
	hub, old := cells[0], cells[1]
	for _, tt := range []struct {
		what string
		got  []string
		want string
	}{
		{"names", hub.Names(), "1.raw 2.raw 2_clone0.raw 3.raw killed"},
		{"built", hub.Built(hub.Names()), "1.raw 2.raw 2_clone0.raw 3.raw"},
		{"latest", hub.Latest(hub.Names()), "2.raw 2_clone0.raw 3.raw"},
		{"latest of the rest", hub.Latest([]string{"1.raw", "killed"}), "1.raw"},
		{"latest of an old record", old.Latest([]string{"a", "b"}), "a b"},
		{"leftovers", hub.Leftovers(), "killed"},
		{"workspaces", []string{hub.Workspace("1.raw"), hub.Workspace("2.raw")}, "../other .."},
		{"inputs", hub.InputsOf("1.raw"), "base.raw motd"},
		{"inputs with outdated parts", hub.InputsOf("2.raw"), ""},
		{"scratch", hub.ScratchDirs(), "/.build/hub.killed.7 /.build/hub.tmp"},
		{"cached sums", dir.CachedSums("1.raw"), "/.done/.sums/artifacts%1.raw"},
	} {
		if got := strings.ReplaceAll(strings.Join(tt.got, " "), string(dir), ""); got != tt.want {
			t.Errorf("%s: got %q, want %q", tt.what, got, tt.want)
		}
	}
}

func TestImageAround(t *testing.T) {
	t.Parallel()
	files := os.DirFS(writeBuilt(t))
	for name, want := range map[string]string{
		"1.raw": "1.raw", ".previous-1.raw": ".previous-1.raw", "killed/boot/initrd": "killed",
		"1.raw.sig": "", "copies/1.raw": "",
	} {
		if got, slug := records.ImageAround(files, name); got != want || (slug == "hub") != (want != "") {
			t.Errorf("%s: got %q of %q, want %q", name, got, slug, want)
		}
	}
}
