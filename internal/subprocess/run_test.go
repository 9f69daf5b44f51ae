package subprocess_test

import (
	"context"
	"errors"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/subprocess"
)

// shell is a command that runs a script, with the file as $1.
func shell(script string) subprocess.Command {
	return subprocess.Command{"sh", "-c", script, "sh", "{}"}
}

func TestRun(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		script, end, output string
	}{
		{`echo fine`, "", "fine"},
		{`echo "got $1 of $#"; echo and >&2; exit 3`, "exit status 3", "got a b.yaml of 1\nand"},
		{`exit 1`, "exit status 1", ""},
		{`printf '\n\n\033[31mred\033[0m  \r\n\n  more\033[1;2m\n\n'; exit 1`, "exit status 1", "red\n\n  more"},
		{`cat; exit 1`, "exit status 1", ""}, // nobody types anything
		{`kill -9 $$`, "signal: killed", ""},
	} {
		got := shell(tt.script).Run(t.Context(), "a b.yaml")
		end := ""
		if exit, ok := errors.AsType[*exec.ExitError](got.Err); ok {
			end = exit.String()
		}
		if end != tt.end || got.Output != tt.output {
			t.Errorf("%s: %+v, want %+v", tt.script, got, tt)
		}
	}
}

func TestRunPlaceholder(t *testing.T) {
	t.Parallel()
	cmd := subprocess.Command{"sh", "-c", `echo "$@"; exit 1`, "sh", "--file={}", "{}", "end"}
	if got := cmd.Run(t.Context(), "x y"); got.Output != "--file=x y x y end" {
		t.Errorf("got %q", got.Output)
	}
}

// TestRunOutput checks that of much output the end is kept.
func TestRunOutput(t *testing.T) {
	t.Parallel()
	got := shell(`yes | head -c 300000; echo end; exit 1`).Run(t.Context(), "x")
	if len(got.Output) < 60_000 || len(got.Output) > 70_000 || !strings.HasSuffix(got.Output, "\ny\nend") {
		t.Errorf("%d bytes that end with %q", len(got.Output), got.Output[max(0, len(got.Output)-10):])
	}
}

func TestRunCannotStart(t *testing.T) {
	t.Parallel()
	name := filepath.Join(t.TempDir(), "program")
	if err := os.WriteFile(name, []byte("\x7fnonsense"), 0o755); err != nil {
		t.Fatal(err)
	}
	got := subprocess.Command{name}.Run(t.Context(), "x")
	if _, started := errors.AsType[*exec.ExitError](got.Err); got.Err == nil || started {
		t.Errorf("got %+v", got)
	}
}

// TestRunInterrupted checks that an interrupt ends a program, and what it started, also when that does not listen.
func TestRunInterrupted(t *testing.T) {
	t.Parallel()
	pipe := filepath.Join(t.TempDir(), "alive")
	if made := shell(`mkfifo "$1"`).Run(t.Context(), pipe); made.Err != nil {
		t.Fatal(made)
	}
	ctx, cancel := context.WithCancel(t.Context())
	last := make(chan string)
	go func() {
		alive, _ := os.Open(pipe) // returns when the child has opened it
		defer alive.Close()
		cancel()
		text, _ := io.ReadAll(alive) // returns when the child is gone
		last <- string(text)
	}()
	cmd := shell(`trap '' TERM; (sleep 60; echo survived) >"$1" & wait`)
	if got := cmd.Run(ctx, pipe); !errors.Is(got.Err, context.Canceled) {
		t.Fatalf("got %+v", got)
	}
	if text := <-last; text != "" {
		t.Errorf("what the program started goes on: %s", text)
	}
}

// TestRunAll checks that results have the order of the files, and that as many programs run at once as there are
// processors.
func TestRunAll(t *testing.T) {
	t.Parallel()
	paths := make([]string, 20)
	for i := range paths {
		paths[i] = strconv.Itoa(i)
	}
	dir := t.TempDir()
	cmd := shell(`touch "` + dir + `/$1"; ls "` + dir + `" | wc -l; rm "` + dir + `/$1"; echo "$1"`)
	steps := 0
	results, err := cmd.RunAll(t.Context(), paths, func(done, total int) {
		steps++
		if done != steps || total != len(paths) {
			t.Errorf("%d of %d after %d", done, total, steps)
		}
	})
	if err != nil || steps != len(paths) {
		t.Fatalf("%d runs, %v", steps, err)
	}
	for i, r := range results {
		running, name, _ := strings.Cut(r.Output, "\n")
		if n, err := strconv.Atoi(strings.TrimSpace(running)); err != nil || n > runtime.GOMAXPROCS(0) || name != paths[i] {
			t.Errorf("file %d: %+v", i, r)
		}
	}
}

func TestRunAllInterrupted(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	started := 0
	_, err := shell(`:`).RunAll(ctx, make([]string, 10_000), func(int, int) {
		started++
		if started == 3 {
			cancel()
		}
	})
	if !errors.Is(err, context.Canceled) || started > 1000 {
		t.Errorf("%d runs, %v", started, err)
	}
}
