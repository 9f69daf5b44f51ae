package revision

import (
	"context"
	"iter"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Heads returns the hash of HEAD and, during a merge, that of MERGE_HEAD. It returns none if there is no commit or git
// fails.
func (r *Repository) Heads(ctx context.Context) []string {
	heads, _ := r.git.run(ctx, "rev-list", "--no-walk=unsorted", "--ignore-missing", "HEAD", "MERGE_HEAD", "--")
	return r.parseCommits(heads)
}

// LastChange returns the latest commit, among commit and its ancestors, that changed a file matching globs, followed by
// its parents. It returns nil if there is none. The globs are relative to the directory that was passed to [Find].
func (r *Repository) LastChange(ctx context.Context, commit string, globs []string) []string {
	return append(r.LastChanges(ctx, commit, globs, 1), nil)[0]
}

// LastChanges returns up to limit results of [Repository.LastChange], newest first: for commit, then for the parent of
// that change, and so on. It stops after a merge or a root commit.
func (r *Repository) LastChanges(ctx context.Context, commit string, globs []string, limit int) [][]string {
	changes := r.changes(ctx, globs, limit, commit)
	if i := slices.IndexFunc(changes, func(change []string) bool { return len(change) != 2 }); i >= 0 {
		return changes[:i+1]
	}
	return changes
}

// MainlineChanges is like [Repository.LastChanges], but goes on after a merge, with its first parent.
func (r *Repository) MainlineChanges(ctx context.Context, commit string, globs []string, limit int) [][]string {
	return r.changes(ctx, globs, limit, "--first-parent", commit)
}

// ChangesElsewhere is like [Repository.LastChanges] for the commits that a ref or a reflog reaches, but HEAD does not.
// It returns only those whose message contains text, which may be "".
func (r *Repository) ChangesElsewhere(ctx context.Context, text string, globs []string, limit int) [][]string {
	return r.changes(ctx, globs, limit, "--fixed-strings", "--grep="+text, "--all", "--reflog", "^HEAD")
}

// changes returns up to limit commits that changed a file matching globs, newest first, each followed by its parents.
// revisions are arguments of `git rev-list`. If git fails, there are none.
func (r *Repository) changes(ctx context.Context, globs []string, limit int, revisions ...string) (changes [][]string) {
	args := append([]string{"--max-count=" + strconv.Itoa(limit), "--format=%P"}, revisions...)
	out, _ := r.runWithGlobs(ctx, "rev-list", args, globs)
	for _, text := range strings.Split(out, "commit ")[1:] {
		changes = append(changes, r.parseCommits(text))
	}
	return changes
}

// runWithGlobs runs git in the directory that was passed to [Find]. env is added to its environment.
func (r *Repository) runWithGlobs(
	ctx context.Context, command string, args, globs []string, env ...string,
) (string, error) {
	args = append(slices.Clone(args), "--")
	for _, glob := range globs {
		args = append(args, "./"+glob)
	}
	g := git{filepath.Join(r.git.dir, r.Prefix), slices.Concat([]string{"GIT_LITERAL_PATHSPECS=0"}, r.git.env, env)}
	return g.run(ctx, command, args...)
}

// ChangedFiles returns the files matching globs that differ between two commits, sorted. If to is "", it stands for the
// index. The globs and the result are relative to the directory that was passed to [Find].
func (r *Repository) ChangedFiles(ctx context.Context, from, to string, globs []string) []string {
	command := "diff-tree"
	args := []string{"-r", from, to}
	if to == "" {
		command = "diff-index"
		args = []string{"--cached", from}
	}
	args = append([]string{"-z", "--name-only", "--no-renames", "--relative"}, args...)
	out, _ := r.runWithGlobs(ctx, command, args, globs)
	return strings.FieldsFunc(out, func(r rune) bool { return r == 0 })
}

// Versions yields the contents that a file had in commits and their ancestors, newest first. name is relative to the
// top of the working tree.
func (r *Repository) Versions(ctx context.Context, commits []string, name string) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		changed, _ := r.git.run(ctx, "rev-list", append(slices.Clone(commits), "--", name)...)
		start := func() *batch { return r.git.newBatch(ctx, "cat-file", "--batch") }
		reader := start()
		defer func() { reader.close() }()
		for commit := range strings.FieldsSeq(changed) {
			text, err := reader.read(commit + ":" + unsafeInRequest.ReplaceAllString(name, "?"))
			if err != nil { // this commit deleted the file
				reader = start()
			} else if !yield([]byte(text)) {
				return
			}
		}
	}
}

// Summary describes a commit.
type Summary struct {
	// Short is its abbreviated name, and Subject the first line of its message.
	Short, Subject string
	// IsRevert is true if its message says that it reverts another commit.
	IsRevert bool
	// Files are the files that it changed, by their paths from the top. A merge has none.
	Files []string
}

// Summarize describes a commit, which must be given by its full name.
func (r *Repository) Summarize(ctx context.Context, commit string) (Summary, error) {
	out, err := r.git.run(ctx, "diff-tree", "-r", "-z", "--root", "--always", "--no-renames", "--name-only",
		"--abbrev", "--format=%h %B", commit, "--")
	title, files, _ := strings.Cut(out, "\x00")
	s := Summary{Files: strings.FieldsFunc(strings.TrimPrefix(files, "\n"), func(r rune) bool { return r == 0 })}
	short, message, _ := strings.Cut(title, " ")
	s.Subject, _, _ = strings.Cut(message, "\n")
	message = strings.ToLower(message)
	s.Short = short
	s.IsRevert = strings.HasPrefix(message, "revert") || strings.Contains(message, "this reverts commit")
	return s, err
}

// IsShallow reports whether the repository has only the newest part of its history.
func (r *Repository) IsShallow(ctx context.Context) bool {
	answer, _ := r.git.run(ctx, "rev-parse", "--is-shallow-repository")
	return strings.TrimSpace(answer) == "true"
}

// parseCommits splits output of git into commit hashes, and caches them so that [Repository.Resolve] need not run git
// for them.
func (r *Repository) parseCommits(output string) []string {
	commits := strings.Fields(output)
	for _, commit := range commits {
		r.commits[commit] = commit
	}
	return commits
}
