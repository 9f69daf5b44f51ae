// Package subprocess runs a program on many files in parallel, and finds the lines of those files that its output
// mentions.
//
// A [Command] is a program with its arguments. It is written as in a shell, but no shell runs it. `{}` stands for the
// file.
//
//	cmd, err := subprocess.Parse("yamllint --strict {}") // a *ParseError has the place
//	results, err := cmd.RunAll(ctx, paths, progress)
//	for _, named := range subprocess.FindMentions(results[0].Output, paths[0], nil) { ... }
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

// gracePeriod is how long a program may take to exit after an interrupt, and how long its child processes may keep its
// output open after it has exited.
const gracePeriod = 2 * time.Second

// Result is the result of one run.
type Result struct {
	// Output is what the program printed to both streams, without colors. Only the end of a long output is kept.
	Output string
	// Err is nil if the program succeeded, and an *[exec.ExitError] if it failed. Any other error means that the
	// program did not start, or that the context was done.
	Err error
}

// Run runs the command on a file, with empty input and in the current directory. When ctx is done, it ends the program
// and its child processes.
func (c Command) Run(ctx context.Context, path string) Result {
	args := slices.Clone(c[1:])
	for i, arg := range args {
		args[i] = strings.ReplaceAll(arg, "{}", path)
	}
	var output tailBuffer
	cmd := exec.CommandContext(ctx, c[0], args...)
	cmd.Stdout, cmd.Stderr = &output, &output
	cmd.WaitDelay = gracePeriod
	InGroup(cmd)
	err := cmd.Run()
	if ctx.Err() != nil {
		endGroup(cmd)
		err = ctx.Err()
	} else if errors.Is(err, exec.ErrWaitDelay) {
		err = nil // only child processes are left
	}
	return Result{CleanOutput(output[max(0, len(output)-maxOutput):]), err}
}

// RunAll runs the command on all files, as many at once as there are processors, and returns the results in the order
// of the files. It calls progress after each, never concurrently. When ctx is done, it starts nothing more and returns
// the error of ctx.
func (c Command) RunAll(ctx context.Context, paths []string, progress func(done, total int)) ([]Result, error) {
	results := make([]Result, len(paths))
	done := 0
	var mu sync.Mutex
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, path := range paths {
		group.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			results[i] = c.Run(ctx, path)
			mu.Lock()
			defer mu.Unlock()
			done++
			progress(done, len(paths))
			return ctx.Err()
		})
	}
	return results, group.Wait()
}

// maxOutput is how many bytes at the end of the output are kept.
const maxOutput = 64 << 10

// tailBuffer is a writer that keeps at least the last maxOutput bytes, and at most twice as many.
type tailBuffer []byte

// Write never fails.
func (t *tailBuffer) Write(b []byte) (int, error) {
	*t = append(*t, b...)
	if len(*t) > 2*maxOutput {
		*t = append((*t)[:0], (*t)[len(*t)-maxOutput:]...)
	}
	return len(b), nil
}

// CleanOutput returns output without ANSI colors, whitespace at the ends of lines, and empty lines at its start and
// end.
func CleanOutput(output []byte) string {
	trailing := regexp.MustCompile(`(?m)[ \t\r]+$`)
	return strings.Trim(trailing.ReplaceAllString(WithoutColors(string(output)), ""), "\n")
}

// WithoutColors returns text without ANSI colors.
func WithoutColors(text string) string {
	return regexp.MustCompile(`\x1b\[[0-9;]*m`).ReplaceAllString(text, "")
}

// Shorten returns the last 40 lines of a text, with at most 200 characters of each.
func Shorten(text string) string {
	lines := strings.Split(text, "\n")
	if more := len(lines) - 40; more > 0 {
		text = "...\n" + strings.Join(lines[more:], "\n")
	}
	return regexp.MustCompile(`(.{200}).+`).ReplaceAllString(text, "$1...")
}
