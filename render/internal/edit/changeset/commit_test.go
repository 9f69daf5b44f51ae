package changeset_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tailor/internal/diag"
	"tailor/internal/view"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// TestStaging finds the new contents in the deepest directory that has all changes, which may be a mount of its own.
func TestStaging(t *testing.T) {
	t.Parallel()
	for other, want := range map[string]string{"by-k/c.yaml": "by-k/.tailor-new", "c.yaml": ".tailor-new"} {
		dir, prepared := prepare(t)
		set := changeset.New(prepared.Place())
		err := errors.Join(set.Create("by-k/b.yaml", nil), set.Create(other, nil),
			set.Commit(watched{t.Context(), func() error {
				_, err := os.Stat(filepath.Join(dir, want))
				return err
			}}))
		if err != nil {
			t.Error(other, err)
		}
	}
}

// TestExposed gives values of a private file to a source that moves. Neither its old nor its new path exposes them.
func TestExposed(t *testing.T) {
	t.Parallel()
	dir, set := prepare(t)
	private := filepath.Join(dir, "private")
	if err := os.WriteFile(private, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	set.MadeFrom("by-k/a.yaml", private)
	set.MadeFrom("by-l/b.yaml", private)
	if names := set.Exposed(); names != nil {
		t.Error(names)
	}
}

// TestUndoFails moves the workspace away before the last step, so that no content can be staged any more.
func TestUndoFails(t *testing.T) {
	t.Parallel()
	dir, set := prepare(t)
	moved := filepath.Join(t.TempDir(), "moved")
	left := len(set.Changes())
	err := set.Commit(watched{t.Context(), func() error {
		left--
		if left > 0 {
			return nil
		}
		return errors.Join(os.Rename(dir, moved), os.WriteFile(dir, nil, 0o600), context.Canceled)
	}})
	if d, ok := errors.AsType[*diag.Diagnostic](err); !ok || !strings.Contains(d.Help, "the change is incomplete") {
		t.Error(err)
	}
	if _, stays := contents(moved)[changeset.Journal]; !stays {
		t.Error("the journal is gone")
	}
}

// TestRecoveredOwner kills a run that has deleted a file. The file comes back with its owner.
func TestRecoveredOwner(t *testing.T) {
	t.Parallel()
	dir, prepared := prepare(t)
	want := view.Owner{User: 1234, Group: 5678}
	name := filepath.Join(dir, "by-k", "a.yaml")
	if err := os.Chown(name, want.User, want.Group); err != nil {
		t.Skip("only root can give a file away")
	}
	set := changeset.New(prepared.Place())
	journal := filepath.Join(dir, changeset.Journal)
	var text []byte
	err := errors.Join(set.Delete("by-k/a.yaml"), set.Delete("image.yaml"),
		set.Commit(watched{t.Context(), func() (err error) {
			text, err = os.ReadFile(journal)
			return err
		}}),
		os.WriteFile(journal, text, 0o600), os.WriteFile(filepath.Join(dir, "image.yaml"), []byte(image), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	release, err := changeset.New(prepared.Place()).Begin(t.Context(), func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	release()
	if info, err := os.Stat(name); err != nil || *view.OwnerOf(info) != want || info.Mode() != 0o640 {
		t.Error(info, err)
	}
}

// TestJournalWithoutOwners takes back a change by a journal of 6cd41a3. The file keeps the owner that it has.
func TestJournalWithoutOwners(t *testing.T) {
	t.Parallel()
	const journal = `[{"path": "a", "before": "eA==", "after": ""}, {"path": "b", "before": null, "after": ""}]`
	dir := t.TempDir()
	want := view.Owner{User: 1234, Group: 5678}
	name := filepath.Join(dir, "a")
	if errors.Join(os.WriteFile(name, nil, 0o600), os.Chown(name, want.User, want.Group)) != nil {
		t.Skip("only root can give a file away")
	}
	if err := os.WriteFile(filepath.Join(dir, changeset.Journal), []byte(journal), 0o600); err != nil {
		t.Fatal(err)
	}
	release, err := changeset.New(render.Place{Dir: dir}).Begin(t.Context(), func(string) {})
	if err != nil {
		t.Fatal(err)
	}
	release()
	if info, err := os.Stat(name); err != nil || *view.OwnerOf(info) != want || info.Size() != 1 {
		t.Error(info, err)
	}
}
