package revision_test

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/revision"
	"tailor/internal/view"
)

// TestMain keeps the machine's git settings, and a repository whose hook runs the tests, out of them.
func TestMain(m *testing.M) {
	for _, entry := range os.Environ() {
		if name, _, _ := strings.Cut(entry, "="); strings.HasPrefix(name, "GIT_") {
			os.Unsetenv(name)
		}
	}
	os.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	os.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	os.Exit(m.Run())
}

// repository is a git repository of a test.
type repository struct {
	t   *testing.T
	dir string
}

// newRepository makes a repository with one commit of some files in txtar form.
func newRepository(t *testing.T, files string) *repository {
	t.Helper()
	r := &repository{t, t.TempDir()}
	r.git("init", "--quiet", "--initial-branch=main")
	r.commit(files)
	return r
}

func (r *repository) git(args ...string) string {
	r.t.Helper()
	cmd := exec.Command("git", args...)
	cmd.Dir = r.dir
	cmd.Env = append(os.Environ(),
		"GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@example", "GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@example")
	out, err := cmd.CombinedOutput()
	if err != nil {
		r.t.Fatalf("git %s: %v\n%s", strings.Join(args, " "), err, out)
	}
	return strings.TrimSpace(string(out))
}

func (r *repository) write(files string) {
	r.t.Helper()
	for _, f := range txtar.Parse([]byte(files)).Files {
		name := filepath.Join(r.dir, f.Name)
		err := os.MkdirAll(filepath.Dir(name), 0o755)
		if err == nil {
			err = os.WriteFile(name, f.Data, 0o644)
		}
		if err != nil {
			r.t.Fatal(err)
		}
	}
}

func (r *repository) commit(files string) {
	r.t.Helper()
	r.write(files)
	r.git("add", "--all")
	r.git("commit", "--quiet", "--message=change")
}

// find opens a directory of the repository.
func (r *repository) find(below string) *revision.Repository {
	r.t.Helper()
	repo, err := revision.Find(r.t.Context(), filepath.Join(r.dir, below))
	if err != nil {
		r.t.Fatal(err)
	}
	return repo
}

// open opens a revision.
func (r *repository) open(repo *revision.Repository, rev string) *revision.Tree {
	r.t.Helper()
	tree, err := repo.Open(r.t.Context(), rev)
	if err != nil {
		r.t.Fatal(err)
	}
	r.t.Cleanup(tree.Close)
	return tree
}

// at lists a file or directory of a revision.
func (r *repository) at(rev, name string) []string {
	r.t.Helper()
	return filesIn(r.t, r.open(r.find("."), rev), r.dir, name)
}

// files lists what is below a directory, as `path content`.
func files(t *testing.T, dir string) []string {
	t.Helper()
	return filesIn(t, view.Disk{}, dir, ".")
}

func filesIn(t *testing.T, v view.View, dir, name string) []string {
	t.Helper()
	root, err := view.OpenRoot(v, dir)
	if err != nil {
		t.Fatal(err)
	}
	defer root.Close()
	out := []string{}
	err = fs.WalkDir(root, name, func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := fs.ReadFile(root, name)
		out = append(out, name+" "+string(text))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func want(t *testing.T, got []string, lines ...string) {
	t.Helper()
	if diff := cmp.Diff(append([]string{}, lines...), got); diff != "" {
		t.Error("-want +got:\n" + diff)
	}
}

func TestCheckOut(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n-- images/x --\n1\n-- images/deep/y --\n1\n")
	r.commit("-- a --\n2\n-- images/x --\n2\n-- other/z --\n2\n")
	r.write("-- images/x --\n3\n-- images/untracked --\n3\n")
	r.git("rm", "--quiet", "--cached", "a")
	status := r.git("status", "--porcelain")
	index := r.index()

	repo := r.find("images")
	if repo.Prefix != "images" {
		t.Errorf("the prefix is %q", repo.Prefix)
	}
	want(t, r.at("HEAD~1", "."), "a 1\n", "images/deep/y 1\n", "images/x 1\n")
	want(t, r.at("HEAD", "."), "a 2\n", "images/deep/y 1\n", "images/x 2\n", "other/z 2\n")
	if now := r.git("status", "--porcelain"); now != status || r.index() != index {
		t.Errorf("the status was\n%s\nand is\n%s", status, now)
	}
}

// index is the content of the user's index.
func (r *repository) index() string {
	r.t.Helper()
	text, err := os.ReadFile(r.dir + "/.git/index")
	if err != nil {
		r.t.Fatal(err)
	}
	return string(text)
}

// TestFilters holds that files are as in any checkout of that revision: by its own attributes, whatever the working
// tree has now, and in full where the user has a sparse checkout. Nothing is left behind in the repository.
func TestFilters(t *testing.T) {
	r := newRepository(t, "-- .gitattributes --\n*.txt eol=crlf\n-- d/x.txt --\n1\n-- d/y --\n1\n")
	r.commit("-- .gitattributes --\n*.txt eol=lf\n")
	r.git("config", "core.splitIndex", "true")
	r.git("config", "core.sparseCheckout", "true")
	r.write("-- .git/info/sparse-checkout --\n/.gitattributes\n-- .git/hooks/post-index-change --\n#!/bin/sh\ntouch hooked\n")
	if err := os.Chmod(r.dir+"/.git/hooks/post-index-change", 0o755); err != nil {
		t.Fatal(err)
	}
	before := files(t, r.dir)
	want(t, r.at("HEAD~1", "d"), "d/x.txt 1\r\n", "d/y 1\n")
	want(t, r.at("HEAD", "d"), "d/x.txt 1\n", "d/y 1\n")
	want(t, files(t, r.dir), before...)
}

func TestCommit(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	r.git("tag", "--annotate", "--message=x", "v1")
	r.git("branch", "topic/x")
	head := r.git("rev-parse", "HEAD")
	repo := r.find(".")
	for _, rev := range []string{"HEAD", "main", "v1", "topic/x", head, head[:10], ":/change", "HEAD@{0}", "main~0"} {
		if got, err := repo.Resolve(t.Context(), rev); got != head || err != nil {
			t.Errorf("%s is %q, %v", rev, got, err)
		}
	}
	for _, rev := range []string{
		"", "-x", "--all", "mian", "HEAD~1", "HEAD:a", "HEAD^{tree}", "main..HEAD", "x y", "a",
		strings.Repeat("0", 40), "$(touch hacked)", "main; touch hacked",
	} {
		_, err := repo.Resolve(t.Context(), rev)
		unknown, ok := errors.AsType[*revision.UnknownError](err)
		switch {
		case !ok || unknown.Revision != rev || err.Error() != "there is no commit `"+rev+"`":
			t.Errorf("%q gives %v", rev, err)
		case unknown.Shallow || unknown.Empty:
			t.Errorf("%q: %+v", rev, unknown)
		case rev != "" && rev[0] != '-' && !cmp.Equal(unknown.Names, []string{"main", "topic/x", "v1"}):
			t.Errorf("%q: %q", rev, unknown.Names)
		}
	}
	want(t, files(t, r.dir+"/.git/refs/heads"), "main "+head+"\n", "topic/x "+head+"\n")
}

// TestParting holds that three dots mean the commit where two revisions parted.
func TestParting(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	base := r.git("rev-parse", "HEAD")
	r.git("branch", "topic")
	r.commit("-- a --\n2\n")
	r.git("tag", "two")
	r.git("checkout", "--quiet", "topic")
	r.commit("-- b --\n3\n")
	repo := r.find(".")
	for _, rev := range []string{"main...topic", "topic...main", "main...", "...two"} {
		if got, err := repo.Resolve(t.Context(), rev); got != base || err != nil {
			t.Errorf("%s is %q, %v", rev, got, err)
		}
	}
	r.git("checkout", "--quiet", "--orphan", "other")
	r.git("commit", "--quiet", "--message=other")
	repo = r.find(".")
	for rev, want := range map[string]string{"main...": "main...", "main...nope": "nope", "nope...": "nope"} {
		_, err := repo.Resolve(t.Context(), rev)
		if e, ok := errors.AsType[*revision.UnknownError](err); !ok || e.Revision != want {
			t.Errorf("%s gives %v", rev, err)
		}
	}
	for name, want := range map[string]bool{"a": true, "b": true, "c": false, "../a": false} {
		if got := repo.InHistory(t.Context(), name); got != want {
			t.Errorf("Had(%s) = %t", name, got)
		}
	}
}

func TestUnknown(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	r.commit("-- a --\n2\n")
	shallow := &repository{t, filepath.Join(t.TempDir(), "clone")}
	r.git("clone", "--quiet", "--depth=1", "file://"+r.dir, shallow.dir)
	_, err := shallow.find(".").Resolve(t.Context(), "HEAD~1")
	if e, ok := errors.AsType[*revision.UnknownError](err); !ok || !e.Shallow || e.Empty {
		t.Errorf("in a shallow clone: %+v", err)
	}
	empty := &repository{t, t.TempDir()}
	empty.git("init", "--quiet")
	_, err = empty.find(".").Resolve(t.Context(), "HEAD")
	if e, ok := errors.AsType[*revision.UnknownError](err); !ok || !e.Empty || e.Shallow {
		t.Errorf("in an empty repository: %+v", err)
	}
}

func TestFindFaults(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	if _, err := revision.Find(t.Context(), filepath.Join(r.dir, ".git")); !errors.Is(err, revision.ErrNoRepository) {
		t.Errorf("in .git: %v", err)
	}
	if _, err := revision.Find(t.Context(), t.TempDir()); !errors.Is(err, revision.ErrNoRepository) {
		t.Errorf("without a repository: %v", err)
	}
	t.Setenv("PATH", t.TempDir())
	if _, err := revision.Find(t.Context(), r.dir); !errors.Is(err, revision.ErrNoGit) {
		t.Errorf("without git: %v", err)
	}
}

// TestEnvironment holds which repository is meant where variables name one, as in hooks.
func TestEnvironment(t *testing.T) {
	r := newRepository(t, "-- images/a --\nr\n")
	other := newRepository(t, "-- images/a --\nother\n")
	bare := filepath.Join(t.TempDir(), "bare")
	r.git("clone", "--quiet", "--bare", ".", bare)
	apart := t.TempDir()
	if err := os.Mkdir(apart+"/images", 0o755); err != nil {
		t.Fatal(err)
	}
	linked := filepath.Join(t.TempDir(), "linked")
	r.git("worktree", "add", "--quiet", linked)
	tests := []struct {
		name, cwd, gitDir, workTree string
		dir                         string
		want                        string
	}{
		{"a hook", r.dir, ".git", "", "images", "images/a r\n"},
		{"a hook with an index", r.dir, r.dir + "/.git", ".", "images", "images/a r\n"},
		{"below the top in a hook", r.dir + "/images", r.dir + "/.git", "", ".", "images/a r\n"},
		{"a variable that leads nowhere from here", r.dir + "/images", ".git", "", ".", "images/a r\n"},
		{"a directory of another repository", r.dir, ".git", "", other.dir + "/images", "images/a other\n"},
		{"a repository apart from its tree", apart, bare, ".", "images", "images/a r\n"},
		{"a linked worktree", linked, r.dir + "/.git/worktrees/linked", "", "images", "images/a r\n"},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Chdir(tt.cwd)
			t.Setenv("GIT_DIR", tt.gitDir)
			t.Setenv("GIT_INDEX_FILE", filepath.Join(t.TempDir(), "index"))
			if tt.workTree != "" {
				t.Setenv("GIT_WORK_TREE", tt.workTree)
			}
			repo, err := revision.Find(t.Context(), tt.dir)
			if err != nil {
				t.Fatal(err)
			}
			if repo.Prefix != "images" {
				t.Errorf("the prefix is %q", repo.Prefix)
			}
			want(t, filesIn(t, r.open(repo, "HEAD"), tt.dir+"/..", repo.Prefix), tt.want)
		})
	}
}

// TestInterrupt holds that git is ended and that nothing stays behind.
func TestInterrupt(t *testing.T) {
	r := newRepository(t, "-- .gitattributes --\n* filter=slow\n-- a --\n1\n")
	begun := filepath.Join(t.TempDir(), "begun")
	r.git("config", "filter.slow.smudge", "touch "+begun+"; sleep 60")
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	ctx, cancel := context.WithCancel(t.Context())
	go func() {
		for _, err := os.Stat(begun); err != nil && t.Context().Err() == nil; _, err = os.Stat(begun) {
			time.Sleep(time.Millisecond)
		}
		cancel()
	}()
	tree, err := r.find(".").Open(ctx, "HEAD")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := tree.Open(view.WithoutLinks(tree, r.dir+"/a")); !errors.Is(err, context.Canceled) {
		t.Errorf("the error is %v", err)
	}
	tree.Close()
	if _, err := r.find(".").Open(ctx, "HEAD"); !errors.Is(err, context.Canceled) {
		t.Errorf("the error is %v", err)
	}
	if entries, _ := os.ReadDir(temp); len(entries) > 0 {
		t.Errorf("%v is left behind", entries)
	}
}

// TestBrokenRepository holds that what git says arrives.
func TestBrokenRepository(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	blob := r.git("rev-parse", "HEAD:a")
	repo := r.find(".")
	if err := os.Remove(filepath.Join(r.dir, ".git", "objects", blob[:2], blob[2:])); err != nil {
		t.Fatal(err)
	}
	tree := r.open(repo, "HEAD")
	_, err := tree.Open(view.WithoutLinks(tree, r.dir+"/a"))
	if e, ok := errors.AsType[*revision.GitError](tree.Err()); !ok || err == nil || !strings.Contains(e.Message, blob) {
		t.Errorf("the error is %v", err)
	}
	t.Setenv("TMPDIR", "/nowhere")
	if _, err := repo.Open(t.Context(), "HEAD"); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("the error is %v", err)
	}
}
