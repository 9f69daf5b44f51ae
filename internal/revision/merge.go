package revision

import (
	"context"
	"os"
	"slices"
	"strings"
)

// MergeBases returns the best common ancestors of two commits. There is usually one.
func (r *Repository) MergeBases(ctx context.Context, a, b string) []string {
	bases, _ := r.git.run(ctx, "merge-base", "--all", a, b) // it fails if there is none
	return r.parseCommits(bases)
}

// IsCleanMerge reports whether git merges a and b without a conflict, and commit has the result in all files that match
// globs. If commit is "", it stands for the working tree. With a git older than 2.38, the answer is always false.
func (r *Repository) IsCleanMerge(ctx context.Context, commit, a, b string, globs []string) bool {
	objects, err := r.git.run(ctx, "rev-parse", "--path-format=absolute", "--git-path", "objects")
	if err != nil {
		return false
	}
	// The merge creates objects, which must stay out of the repository.
	temp, err := os.MkdirTemp("", "tailor-merge-")
	if err != nil {
		return false
	}
	defer func() { _ = os.RemoveAll(temp) }()
	env := []string{"GIT_OBJECT_DIRECTORY=" + temp, "GIT_ALTERNATE_OBJECT_DIRECTORIES=" + strings.TrimSpace(objects)}
	tree, err := git{r.git.dir, slices.Concat(r.git.env, env)}.run(ctx, "merge-tree", "--write-tree", a, b)
	if err != nil {
		return false
	}
	command := "diff-index"
	args := []string{"--quiet", strings.TrimSpace(tree)}
	if commit != "" {
		command = "diff-tree"
		args = append(args, commit, "-r")
	}
	_, err = r.runWithGlobs(ctx, command, args, globs, env...)
	return err == nil
}
