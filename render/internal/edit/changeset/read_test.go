package changeset_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"tailor/internal/diag"
	"tailor/render/internal/edit/changeset"
)

// TestGuardInputs saves a source that the workspace has read and that the set does not change. Nothing may be written.
func TestGuardInputs(t *testing.T) {
	t.Parallel()
	dir, prepared := prepare(t)
	early := changeset.New(prepared.Place())
	late := changeset.New(prepared.Place())
	w, err := early.Open(t.Context(), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	err = errors.Join(early.GuardInputs(w), early.Create("new.yaml", nil),
		os.WriteFile(filepath.Join(dir, "image.yaml"), []byte("mine"), 0o600))
	if err != nil {
		t.Fatal(err)
	}
	for when, err := range map[string]error{"before": late.GuardInputs(w), "after": early.Commit(t.Context())} {
		if d, ok := errors.AsType[*diag.Diagnostic](err); !ok || d.Code != changeset.CodeUneditable {
			t.Errorf("saved %s GuardInputs: %v", when, err)
		}
	}
	if _, isWritten := contents(dir)["new.yaml"]; isWritten {
		t.Error("new.yaml was written")
	}
}

// TestMoveDeleted moves a file that somebody has deleted meanwhile. That must not make an empty one.
func TestMoveDeleted(t *testing.T) {
	t.Parallel()
	_, set := prepare(t)
	if err := set.Move("gone.yaml", "new.yaml"); err == nil {
		t.Error(set.Summary(""))
	}
}
