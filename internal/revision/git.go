package revision

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"time"
)

// ErrNoGit says that git is not installed.
var ErrNoGit = errors.New("git is not installed")

// ErrNoRepository says that a directory is not in a git repository.
var ErrNoRepository = errors.New("not in a git repository")

// UnknownError is a revision that means no commit.
type UnknownError struct {
	Revision string
	// Names are the branches and tags that there are.
	Names []string
	// Shallow says that the repository has only a part of its history.
	Shallow bool
	// Empty says that the repository has no commit yet.
	Empty bool
}

// Error names the revision.
func (e *UnknownError) Error() string { return "there is no commit `" + e.Revision + "`" }

// GitError is a failure of the git program.
type GitError struct {
	// Command is what git was asked to do, such as `cat-file`.
	Command string
	// Message is what git said, or how it ended.
	Message string
}

// Error returns what git said.
func (e *GitError) Error() string { return "git " + e.Command + ": " + e.Message }

// git calls the git program.
type git struct {
	dir string   // where it runs
	env []string // which repository it works on, as variables
}

// ofRepository are the variables that say which repository git works on. Those of a hook count only when [Find] says
// so.
var ofRepository = []string{
	"GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_NAMESPACE",
}

// careful switches off what git could do for an index of the user: run hooks, watch files, write a part of the index
// into the repository, and leave out files as in a sparse checkout. It also makes git ignore bare repositories inside a
// repository, because their settings can run programs.
var careful = []string{
	"-c", "core.hooksPath=/dev/null", "-c", "core.fsmonitor=false", "-c", "safe.bareRepository=explicit",
	"-c", "core.splitIndex=false", "-c", "core.sparseCheckout=false",
}

// patience is how long git may take to end after an interrupt.
const patience = 2 * time.Second

// run calls git and returns what it prints.
func (g git) run(ctx context.Context, command string, args ...string) (string, error) {
	var out, said strings.Builder
	cmd := g.command(ctx, append([]string{command}, args...)...)
	cmd.Stdout, cmd.Stderr = &out, &said
	if err := cmd.Run(); err != nil {
		return "", failure(ctx, command, said.String(), err)
	}
	return out.String(), nil
}

// command prepares a call of git.
func (g git) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "git", slices.Concat(careful, args)...)
	cmd.Dir = g.dir
	cmd.Env = append(slices.DeleteFunc(os.Environ(), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return slices.Contains(ofRepository, name)
	}),
		"LC_ALL=C",                // messages are recognized
		"GIT_TERMINAL_PROMPT=0",   // nobody answers
		"GIT_OPTIONAL_LOCKS=0",    // what is only looked at is not locked
		"GIT_LITERAL_PATHSPECS=1", // a name is no pattern
	)
	cmd.Env = append(cmd.Env, g.env...)
	// Git removes its temporary files when it is interrupted, not when it is killed.
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = patience
	return cmd
}

// failure returns the error about a call of git that failed. said is its error output.
func failure(ctx context.Context, command, said string, err error) error {
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("git: %w", ctx.Err())
	case errors.Is(err, exec.ErrNotFound) || errors.Is(err, exec.ErrDot):
		return ErrNoGit
	case strings.Contains(said, "not a git repository"), strings.Contains(said, "cannot use bare repository"):
		return ErrNoRepository
	}
	return &GitError{Command: command, Message: cmp.Or(strings.TrimSpace(said), err.Error())}
}

// settings returns a function that reads the configuration of the repository, once.
func (g git) settings(ctx context.Context) func() map[string]string {
	return sync.OnceValue(func() map[string]string {
		list, _ := g.run(ctx, "config", "-z", "--list") // the next call of git reports what is wrong
		all := map[string]string{}
		for setting := range strings.SplitSeq(list, "\x00") {
			key, value, _ := strings.Cut(setting, "\n")
			all[key] = value
		}
		return all
	})
}

// isOff reports whether the value of a setting means false.
func isOff(value string) bool {
	return slices.Contains([]string{"false", "no", "off", "0"}, strings.ToLower(value))
}
