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

// UnknownError reports a revision that does not name a commit.
type UnknownError struct {
	Revision string
	// Names are the branches and tags that there are.
	Names []string
	// Shallow says that the repository has only a part of its history.
	Shallow bool
	// Empty says that the repository has no commit yet.
	Empty bool
	// NoMergeBase says that Revision is `A...B`, and that both ends exist.
	NoMergeBase bool
}

// Error names the revision.
func (e *UnknownError) Error() string { return "there is no commit `" + e.Revision + "`" }

// GitError is a failure of the git program.
type GitError struct {
	// Command is what git was asked to do, such as `cat-file`.
	Command string
	// Message is the error output of git or, if that is empty, the text of the underlying error, such as an exit
	// status.
	Message string
}

// Error returns what git said.
func (e *GitError) Error() string { return "git " + e.Command + ": " + e.Message }

// git calls the git program.
type git struct {
	dir string   // the working directory of the process
	env []string // extra environment, such as GIT_DIR; addModule expects that one first
}

// repositoryEnvVars are the environment variables that select the repository that git works on. Inherited values, as in
// a git hook, are removed for each call; only [Find] may fall back to them.
var repositoryEnvVars = []string{
	"GIT_DIR", "GIT_WORK_TREE", "GIT_COMMON_DIR", "GIT_INDEX_FILE", "GIT_PREFIX", "GIT_NAMESPACE",
}

// safetyOptions are passed to every call of git. They disable what the user's configuration could enable for an index:
// hooks, the file system monitor, a split index, which writes into the repository, and sparse checkout. They also make
// git ignore bare repositories inside a repository, because their settings can run programs.
var safetyOptions = []string{
	"-c", "core.hooksPath=/dev/null", "-c", "core.fsmonitor=false", "-c", "safe.bareRepository=explicit",
	"-c", "core.splitIndex=false", "-c", "core.sparseCheckout=false",
}

// interruptTimeout is how long git may take to end after an interrupt.
const interruptTimeout = 2 * time.Second

// run calls git and returns what it prints.
func (g git) run(ctx context.Context, command string, args ...string) (string, error) {
	var out, stderr strings.Builder
	cmd := g.command(ctx, append([]string{command}, args...)...)
	cmd.Stdout, cmd.Stderr = &out, &stderr
	if err := cmd.Run(); err != nil {
		return "", classifyError(ctx, command, stderr.String(), err)
	}
	return out.String(), nil
}

// command prepares a call of git.
func (g git) command(ctx context.Context, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, "git", slices.Concat(safetyOptions, args)...)
	cmd.Dir = g.dir
	cmd.Env = append(slices.DeleteFunc(os.Environ(), func(entry string) bool {
		name, _, _ := strings.Cut(entry, "=")
		return slices.Contains(repositoryEnvVars, name)
	}),
		"LC_ALL=C",                // classifyError matches English messages
		"GIT_TERMINAL_PROMPT=0",   // never prompt for credentials
		"GIT_OPTIONAL_LOCKS=0",    // read-only commands must not lock the index
		"GIT_LITERAL_PATHSPECS=1", // paths are not globs
	)
	cmd.Env = append(cmd.Env, g.env...)
	// Git removes its temporary files when it is interrupted, not when it is killed.
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) }
	cmd.WaitDelay = interruptTimeout
	return cmd
}

// classifyError converts err, the failure of the git subcommand command, to the error of ctx, [ErrNoGit],
// [ErrNoRepository] or a *[GitError].
func classifyError(ctx context.Context, command, stderr string, err error) error {
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("git: %w", ctx.Err())
	case errors.Is(err, exec.ErrNotFound) || errors.Is(err, exec.ErrDot):
		return ErrNoGit
	case strings.Contains(stderr, "not a git repository"), strings.Contains(stderr, "cannot use bare repository"):
		return ErrNoRepository
	}
	return &GitError{Command: command, Message: cmp.Or(strings.TrimSpace(stderr), err.Error())}
}

// lazySettings returns a function that reads the configuration of the repository, once.
func (g git) lazySettings(ctx context.Context) func() map[string]string {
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
