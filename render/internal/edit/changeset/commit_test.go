package changeset_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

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
