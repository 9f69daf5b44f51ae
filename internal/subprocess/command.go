// Package subprocess runs a program on many files at once, and finds the lines of the files in its output.
//
// A [Command] is a program with its arguments. It is written as in a shell, but no shell runs it. `{}` stands for the
// file.
//
//	cmd, err := subprocess.Parse("yamllint --strict {}") // a *ParseError has the place
//	results, err := cmd.RunAll(ctx, paths, progress)
//	for _, named := range subprocess.Lines(results[0].Output, paths[0], nil) { ... }
//
// docs/reference/cli.md, "tailor validate", describes it for users.
package subprocess

import (
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
)

// Command is a program and its arguments. `{}` stands for a file.
type Command []string

// Name returns the program without its directory, for messages.
func (c Command) Name() string { return filepath.Base(c[0]) }

// patience is how long a program may take to end after an interrupt, and its child processes after that.
const patience = 2 * time.Second

// Result is the result of one run.
type Result struct {
	// Output is what the program printed to both streams, without colors. Only the end of a long output is kept.
	Output string
	// Err is nil if the program succeeded, and an *[exec.ExitError] if it failed. Other errors say that it did not
	// start, or are that of the context.
	Err error
}

// Run runs the command on a file, with empty input and in the current directory. When ctx is done, it ends the program
// and its child processes.
func (c Command) Run(ctx context.Context, path string) Result {
	args := slices.Clone(c[1:])
	for i, arg := range args {
		args[i] = strings.ReplaceAll(arg, "{}", path)
	}
	var said tail
	cmd := exec.CommandContext(ctx, c[0], args...)
	cmd.Stdout, cmd.Stderr = &said, &said
	cmd.WaitDelay = patience
	InGroup(cmd)
	err := cmd.Run()
	if ctx.Err() != nil {
		endGroup(cmd)
		err = ctx.Err()
	} else if errors.Is(err, exec.ErrWaitDelay) {
		err = nil // only child processes are left
	}
	return Result{Plain(said[max(0, len(said)-maxOutput):]), err}
}

// RunAll runs the command on all files, as many at once as there are processors, and returns the results in the order
// of the files. It calls progress after each, never concurrently. When ctx is done, it starts nothing more and returns
// the error of ctx.
func (c Command) RunAll(ctx context.Context, paths []string, progress func(done, total int)) ([]Result, error) {
	results := make([]Result, len(paths))
	done := 0
	var counting sync.Mutex
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, path := range paths {
		group.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			results[i] = c.Run(ctx, path)
			counting.Lock()
			defer counting.Unlock()
			done++
			progress(done, len(paths))
			return ctx.Err()
		})
	}
	return results, group.Wait()
}

// maxOutput is how many bytes at the end of the output are kept.
const maxOutput = 64 << 10

// tail is a writer that keeps the end of the text.
type tail []byte

// Write never fails.
func (t *tail) Write(b []byte) (int, error) {
	*t = append(*t, b...)
	if len(*t) > 2*maxOutput {
		*t = append((*t)[:0], (*t)[len(*t)-maxOutput:]...)
	}
	return len(b), nil
}

// Plain returns the output of a program without colors and spaces at the ends of lines.
func Plain(output []byte) string {
	unseen := regexp.MustCompile(`(?m)\x1b\[[0-9;]*m|[ \t\r]+$`)
	return strings.Trim(unseen.ReplaceAllString(string(output), ""), "\n")
}

// Shorten returns the last 40 lines of a text, with at most 200 characters of each.
func Shorten(text string) string {
	lines := strings.Split(text, "\n")
	if more := len(lines) - 40; more > 0 {
		text = "...\n" + strings.Join(lines[more:], "\n")
	}
	return regexp.MustCompile(`(.{200}).+`).ReplaceAllString(text, "$1...")
}
