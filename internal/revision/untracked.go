package revision

import (
	"context"
	"errors"
	"path"
	"slices"
	"strings"
)

// IgnoredBelow returns the files and the topmost directories below dir that git ignores, as paths relative to dir. The
// set is empty if git is not installed, outside of a repository, and if dir itself is ignored.
func IgnoredBelow(ctx context.Context, dir string) (map[string]bool, error) {
	g := forCheckIgnore(dir)
	if prefix, _ := g.run(ctx, "rev-parse", "--show-prefix"); strings.TrimSpace(prefix) != "" {
		if _, err := g.run(ctx, "check-ignore", "--quiet", "."); err == nil {
			return map[string]bool{}, nil
		}
	}
	out, err := g.run(ctx, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
	if err != nil && !errors.Is(err, ErrNoGit) && !errors.Is(err, ErrNoRepository) {
		return nil, err
	}
	ignored := map[string]bool{}
	for name := range strings.SplitSeq(out, "\x00") {
		ignored[path.Clean(name)] = true
	}
	delete(ignored, ".")
	return ignored, nil
}

// IgnoredAmong returns those of names, which are relative to dir, that git ignores. The files need not exist. If git
// fails, the names that it has not reported are treated as not ignored.
func IgnoredAmong(ctx context.Context, dir string, names []string) map[string]bool {
	cmd := forCheckIgnore(dir).command(ctx, "check-ignore", "--stdin", "-z")
	// without "./", a leading colon would be pathspec magic
	cmd.Stdin = strings.NewReader("./" + strings.Join(names, "\x00./"))
	out, _ := cmd.Output()
	ignored := map[string]bool{}
	for name := range strings.FieldsFuncSeq(string(out), func(r rune) bool { return r == 0 }) {
		ignored[path.Clean(name)] = true
	}
	return ignored
}

// IgnoredFiles is like [IgnoredAmong], for files that exist. Unlike IgnoredAmong, it continues after a path in a
// submodule or behind a symbolic link, which it treats as not ignored.
func IgnoredFiles(ctx context.Context, dir string, names []string) map[string]bool {
	const perCall = 500 // to stay below the limit of a command line
	ignored := map[string]bool{}
	for chunk := range slices.Chunk(names, perCall) {
		args := append([]string{"-z", "--others", "--ignored", "--exclude-standard", "--"}, chunk...)
		out, err := git{dir: dir}.run(ctx, "ls-files", args...)
		if err != nil {
			break
		}
		for name := range strings.FieldsFuncSeq(out, func(r rune) bool { return r == 0 }) {
			ignored[name] = true
		}
	}
	return ignored
}

// forCheckIgnore returns a git for dir without literal pathspecs, which `git check-ignore` rejects.
func forCheckIgnore(dir string) git { return git{dir: dir, env: []string{"GIT_LITERAL_PATHSPECS=0"}} }
