package revision

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// gitDirOf returns the git directory of the working tree that contains dir, following a `.git` file as in a linked
// worktree or a submodule. It returns false if there is none.
func gitDirOf(dir string) (string, bool) {
	for ; ; dir = filepath.Dir(dir) {
		gitDir := filepath.Join(dir, ".git")
		if target, ok := strings.CutPrefix(strings.TrimSpace(string(readSmallFile(gitDir))), "gitdir: "); ok {
			gitDir = target
			if !filepath.IsAbs(target) {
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
