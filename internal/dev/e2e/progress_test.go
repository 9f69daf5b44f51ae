package e2e_test

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/creack/pty"
)

// TestProgress holds two runs in a check until the one on a terminal shows its progress. The one in a pipe shows none.
func TestProgress(t *testing.T) {
	t.Parallel()
	tailor := buildTailor(t)
	dir := t.TempDir()
	put(t, dir, "image.yaml", 0o644, "name: gizmo\nconfig: { a: 1 }\n")
	put(t, dir, "wait.sh", 0o644, "for i in $(seq 600); do test -e go && break; sleep 0.05; done\n")
	command := func() *exec.Cmd {
		cmd := exec.CommandContext(t.Context(), tailor, "validate", "--with", "sh "+filepath.Join(dir, "wait.sh")+" {}")
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "TERM=xterm")
		return cmd
	}
	var pipe strings.Builder
	piped := command()
	shown := command()
	piped.Stderr = &pipe
	if err := piped.Start(); err != nil {
		t.Fatal(err)
	}
	terminal, err := pty.Start(shown)
	if err != nil {
		t.Fatal(err)
	}
	defer terminal.Close()
	screen := bufio.NewReader(terminal)
	for line := ""; !strings.HasPrefix(line, "validating "); {
		if line, err = screen.ReadString('\r'); err != nil {
			t.Fatal("no progress was shown")
		}
	}
	put(t, dir, "go", 0o644, "")
	rest, _ := io.ReadAll(screen)
	if err := shown.Wait(); err != nil || !strings.HasSuffix(string(rest), "\x1b[Kgizmo  1 cell valid\r\n") {
		t.Errorf("the result does not replace the progress: %q, %v", rest, err)
	}
	if err := piped.Wait(); err != nil || pipe.Len() > 0 {
		t.Errorf("the pipe has %q, %v", &pipe, err)
	}
}
