package prove_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tailor/internal/diag"
	"tailor/internal/yamledit"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
)

// TestWrongEdit hands the proof edits that only a fault in a command would make, so no script can show them.
func TestWrongEdit(t *testing.T) {
	t.Parallel()
	const (
		image   = "{name: g, fileName: g, base: {path: x}, config: {kind: old, ports: [1], more: []}}\n"
		slug    = "g_amd64_cosi"
		changes = "would also change `" + slug + "`"
	)
	meaning := func(goal prove.Goal) prove.Intent {
		goal.Was = slug
		return prove.Intent{Goals: map[string]prove.Goal{slug: goal}}
	}
	wanted, _ := yamledit.Open("g.yaml", []byte("{kind: new, ports: [1], more: []}"))
	absorb := meaning(prove.Goal{Config: wanted.Root, File: "g.yaml"})
	rename := meaning(prove.Goal{Renames: func(_, was, now string) bool {
		return was == now || was == "old" && now == "new"
	}})
	for _, c := range []struct {
		name     string
		intent   prove.Intent
		from, to string
		refusal  string // "" if the edit is right
	}{
		{"absorb", absorb, "old", "new", ""},
		{"absorb gives other data", absorb, "old", "other", changes + " edit the sources manually"},
		{"rename", rename, "old", "new", ""},
		{"rename changes an item", rename, "[1]", "[2]", changes},
		{"rename changes a type", rename, "[1]", "['1']", changes},
		{"rename changes a key", rename, "ports", "slots", changes},
		{"rename makes a map of a list", rename, "[]", "{}", changes},
		{"rename changes the file", rename, "fileName: g", "fileName: h", changes},
		{"rename drops the base", rename, "base: {path: x}, ", "", changes},
		{"rename adds RPMs", rename, "config", "rpmSources: [x], config", changes},
		{"remove keeps the cell", prove.Intent{Gone: map[string]bool{slug: true}}, "", "", "would also add"},
		{"add breaks a cell", prove.Intent{Kind: prove.Add}, "old", "'${missing}'", "missing"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			set := changeset.New(render.Place{Dir: dir, Marker: "image.yaml", Standalone: true})
			err := errors.Join(os.WriteFile(filepath.Join(dir, "image.yaml"), []byte(image), 0o600),
				set.Write("image.yaml", []byte(strings.Replace(image, c.from, c.to, 1))))
			if err != nil {
				t.Fatal(err)
			}
			_, err = prove.Check(t.Context(), set, c.intent)
			got := ""
			if d, ok := errors.AsType[*diag.Diagnostic](err); ok {
				got = d.Message + " " + d.Help
			}
			if (err == nil) != (c.refusal == "") || !strings.Contains(got, c.refusal) {
				t.Errorf("got %v (%s), want %q", err, got, c.refusal)
			}
		})
	}
}
