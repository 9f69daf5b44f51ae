package revision

import (
	"context"
	"os"
	"path/filepath"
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
func (r *Repository) LastChanges(ctx context.Context, commit string, globs []string, limit int) (changes [][]string) {
	args := append(make([]string, 0, 4+len(globs)), "--max-count="+strconv.Itoa(limit), "--format=%P", commit, "--")
	for _, glob := range globs {
		args = append(args, "./"+glob)
	}
	g := git{filepath.Join(r.git.dir, r.Prefix), append([]string{"GIT_LITERAL_PATHSPECS=0"}, r.git.env...)}
	found, _ := g.run(ctx, "rev-list", args...) // a failure ends the history
	for _, text := range strings.Split(found, "commit ")[1:] {
		if changes = append(changes, r.parseCommits(text)); len(changes[len(changes)-1]) != 2 {
			break
		}
	}
	return changes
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
	s.Short, s.IsRevert = short, strings.HasPrefix(message, "revert") || strings.Contains(message, "this reverts commit")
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

// gitDirOf returns the git directory of the working tree that contains dir, following a `.git` file as in a linked
// worktree or a submodule. It returns false if there is none.
func gitDirOf(dir string) (string, bool) {
	for ; ; dir = filepath.Dir(dir) {
		gitDir := filepath.Join(dir, ".git")
		if target, ok := strings.CutPrefix(strings.TrimSpace(string(readSmallFile(gitDir))), "gitdir: "); ok {
			if gitDir = target; !filepath.IsAbs(target) {
				gitDir = filepath.Join(dir, target)
			}
		}
		if _, err := os.Stat(filepath.Join(gitDir, "HEAD")); err == nil || dir == filepath.Dir(dir) {
			return gitDir, err == nil
		}
	}
}

// PendingOperation returns the operation that git has not finished in the working tree that contains dir: `rebase`,
// `merge`, `revert`, `cherry-pick`, or "". It does not run git. dir is absolute, without links.
func PendingOperation(dir string) string {
	gitDir, ok := gitDirOf(dir)
	if !ok {
		return ""
	}
	// REBASE_HEAD is not checked, because git can leave it behind.
	for _, sign := range []struct{ file, operation string }{
		{"rebase-merge", "rebase"}, {"rebase-apply", "rebase"}, {"MERGE_HEAD", "merge"}, {"SQUASH_MSG", "merge"},
		{"REVERT_HEAD", "revert"}, {"CHERRY_PICK_HEAD", "cherry-pick"},
	} {
		if _, err := os.Lstat(filepath.Join(gitDir, sign.file)); err == nil {
			return sign.operation
		}
	}
	return ""
}

// HeadStamp returns a text that changes whenever HEAD moves, also away and back, and when a merge begins. It returns
// false outside of a repository, and does not run git. dir is absolute, without links.
func HeadStamp(dir string) (string, bool) {
	gitDir, ok := gitDirOf(dir)
	if !ok {
		return "", false
	}
	read := func(name string) string { return strings.TrimSpace(string(readSmallFile(filepath.Join(gitDir, name)))) }
	if log := read("logs/HEAD"); log != "" {
		return lastReflogEntry(log) + read("MERGE_HEAD"), true
	}
	parts := []string{read("HEAD"), read("MERGE_HEAD")}
	// Without a reflog file, use the modification times of the refs.
	branch := filepath.Join(read("commondir"), strings.TrimPrefix(parts[0], "ref: "))
	for _, name := range []string{"HEAD", branch, "reftable/tables.list"} {
		if info, err := os.Stat(filepath.Join(gitDir, name)); err == nil {
			parts = append(parts, strconv.FormatInt(info.ModTime().UnixNano(), 10))
		}
	}
	return strings.Join(parts, " "), true
}

// lastReflogEntry returns the byte offset and the text of the last line of the reflog log. It skips one final checkout
// that stayed at the same commit, as by `git switch -c`.
func lastReflogEntry(log string) string {
	start := strings.LastIndexByte(log, '\n') + 1
	from, rest, _ := strings.Cut(log[start:], " ")
	if start > 0 && strings.HasPrefix(rest, from) && strings.Contains(rest, "\tcheckout: ") {
		log = log[:start-1]
		start = strings.LastIndexByte(log, '\n') + 1
	}
	return strconv.Itoa(start) + " " + log[start:]
}
