package diag_test

import (
	"errors"
	"io/fs"
	"strings"
	"syscall"
	"testing"

	"tailor/internal/diag"
)

func TestCommandFromStart(t *testing.T) {
	t.Parallel()
	p := diag.Printer{StartDir: "ws", Manifest: "hub"}
	for command, want := range map[string]string{
		"chmod go= secret.yaml":       "(cd ws && chmod go= secret.yaml)",
		"tailor render --help":        "tailor render --help",
		"tailor completion bash":      "tailor completion bash",
		"tailor version":              "tailor version",
		"tailor import .":             "tailor import . -C ws",
		"tailor init hub":             "tailor init hub -C ws",
		"tailor build -- --log-level": "tailor build -C ws --manifest hub -- --log-level",
	} {
		if got := diag.CommandFromStart(p, command); got != want {
			t.Errorf("%q becomes %q, want %q", command, got, want)
		}
	}
}

// TestQuotedOutputKeepsItsCommands holds that `-C` is added to the first line of a note only, since the other lines
// quote another program.
func TestQuotedOutputKeepsItsCommands(t *testing.T) {
	t.Parallel()
	d := diag.Diagnostic{Code: "T0710", Message: "failed", Notes: []string{"see `tailor slugs`:\nrun `rm cache`"}}
	var out strings.Builder
	if err := diag.Print(&out, diag.Part{Printer: diag.Printer{StartDir: "ws"}, List: []diag.Diagnostic{d}}); err != nil {
		t.Fatal(err)
	}
	if got := out.String(); !strings.Contains(got, "`tailor slugs -C ws`") || !strings.Contains(got, "`rm cache`") {
		t.Errorf("the note is printed as:\n%s", got)
	}
}

func TestWriteHelp(t *testing.T) {
	t.Parallel()
	for cause, want := range map[error]string{
		syscall.ENOSPC:      "free some disk space",
		syscall.EDQUOT:      "free some disk space",
		syscall.EACCES:      "make it writable",
		syscall.EROFS:       "make it writable",
		errors.New("other"): "check that the directory exists",
	} {
		if got := diag.WriteHelp(&fs.PathError{Op: "write", Path: "out", Err: cause}); !strings.HasPrefix(got, want) {
			t.Errorf("%v: the help is %q, want one that starts with %q", cause, got, want)
		}
	}
}
