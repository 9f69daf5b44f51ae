package revision

import (
	"context"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Heads returns the commits that the working tree comes from: HEAD, and during a merge the other one.
func (r *Repository) Heads(ctx context.Context) []string {
	heads, _ := r.git.run(ctx, "rev-list", "--no-walk=unsorted", "--ignore-missing", "HEAD", "MERGE_HEAD", "--")
	return r.known(heads)
}

// LastChange returns the latest commit up to one that changed some files, followed by its parents. It returns nothing
// if there is none. The globs start at the directory of [Find].
func (r *Repository) LastChange(ctx context.Context, commit string, globs []string) []string {
	return append(r.Changes(ctx, commit, globs, 1), nil)[0]
}

// Changes is [Repository.LastChange] for a commit, then for the parent of that change, and so on up to a merge.
func (r *Repository) Changes(ctx context.Context, commit string, globs []string, most int) (changes [][]string) {
	args := append(make([]string, 0, 4+len(globs)), "--max-count="+strconv.Itoa(most), "--format=%P", commit, "--")
	for _, glob := range globs {
		args = append(args, "./"+glob)
	}
	g := git{filepath.Join(r.git.dir, r.Prefix), append([]string{"GIT_LITERAL_PATHSPECS=0"}, r.git.env...)}
	found, _ := g.run(ctx, "rev-list", args...) // a failure ends the history
	for _, text := range strings.Split(found, "commit ")[1:] {
		if changes = append(changes, r.known(text)); len(changes[len(changes)-1]) != 2 {
			break
		}
	}
	return changes
}

// Summary says what a commit is.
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

// known returns the commits in an answer of git, and spares [Repository.Commit] from asking for them.
func (r *Repository) known(answer string) []string {
	commits := strings.Fields(answer)
	for _, commit := range commits {
		r.commits[commit] = commit
	}
	return commits
}

// gitDirOf returns where git keeps what belongs to the working tree around a directory, or false.
func gitDirOf(dir string) (string, bool) {
	for ; ; dir = filepath.Dir(dir) {
		gitDir := filepath.Join(dir, ".git")
		if target, ok := strings.CutPrefix(strings.TrimSpace(string(textFile(gitDir))), "gitdir: "); ok {
			if gitDir = target; !filepath.IsAbs(target) {
				gitDir = filepath.Join(dir, target)
			}
		}
		if _, err := os.Stat(filepath.Join(gitDir, "HEAD")); err == nil || dir == filepath.Dir(dir) {
			return gitDir, err == nil
		}
	}
}

// Operation returns what git is in the middle of: `rebase`, `merge`, `revert` or `cherry-pick`, else "". It does not
// run git. dir is absolute, without links.
func Operation(dir string) string {
	gitDir, ok := gitDirOf(dir)
	if !ok {
		return ""
	}
	// REBASE_HEAD is no sign, because git can leave it behind.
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

// Stamp returns a text that changes whenever HEAD moves, also away and back, and when a merge begins. It returns
// false outside of a repository, and does not run git. dir is absolute, without links.
func Stamp(dir string) (string, bool) {
	gitDir, ok := gitDirOf(dir)
	if !ok {
		return "", false
	}
	read := func(name string) string { return strings.TrimSpace(string(textFile(filepath.Join(gitDir, name)))) }
	if log := read("logs/HEAD"); log != "" {
		return lastMove(log) + read("MERGE_HEAD"), true
	}
	parts := []string{read("HEAD"), read("MERGE_HEAD")}
	// Without a reflog in a file, the times of the refs tell.
	branch := filepath.Join(read("commondir"), strings.TrimPrefix(parts[0], "ref: "))
	for _, name := range []string{"HEAD", branch, "reftable/tables.list"} {
		if info, err := os.Stat(filepath.Join(gitDir, name)); err == nil {
			parts = append(parts, strconv.FormatInt(info.ModTime().UnixNano(), 10))
		}
	}
	return strings.Join(parts, " "), true
}

// lastMove returns the last line of a reflog with its place. One switch to a branch at the same commit, as by
// `git switch -c`, is no move.
func lastMove(log string) string {
	start := strings.LastIndexByte(log, '\n') + 1
	from, rest, _ := strings.Cut(log[start:], " ")
	if start > 0 && strings.HasPrefix(rest, from) && strings.Contains(rest, "\tcheckout: ") {
		log = log[:start-1]
		start = strings.LastIndexByte(log, '\n') + 1
	}
	return strconv.Itoa(start) + " " + log[start:]
}
