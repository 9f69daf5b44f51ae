package output_test

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"tailor/internal/diag"
	"tailor/render/output"
)

// TestPage checks that Page creates a page and replaces its own, but leaves the user's files and links alone.
func TestPage(t *testing.T) {
	t.Parallel()
	const tag = `<meta name="generator" content="tailor">`
	dir := t.TempDir()
	page := filepath.Join(dir, "report.html")
	for _, want := range []string{tag + "first", tag + "second"} {
		err := output.Page(page, []byte(want))
		if got, _ := os.ReadFile(page); err != nil || string(got) != want {
			t.Errorf("the page has %q, want %q: %v", got, want, err)
		}
	}

	users := filepath.Join(dir, "index.html")
	link := filepath.Join(dir, "link.html")
	if err := errors.Join(os.WriteFile(users, []byte("mine"), 0o600), os.Symlink(page, link)); err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{users: "mine", link: tag + "second"} {
		err := output.Page(name, []byte(tag+"third"))
		if d, ok := errors.AsType[*diag.Diagnostic](err); !ok || d.Code != output.CodeInTheWay {
			t.Errorf("%s: got %v, want the error %s", name, err, output.CodeInTheWay)
		}
		if got, _ := os.ReadFile(name); string(got) != want {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
}
