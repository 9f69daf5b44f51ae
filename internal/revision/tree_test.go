package revision_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tailor/internal/view"
)

// TestOnDemand holds that a filter runs in the working tree, once for each file that is read, and for no link.
func TestOnDemand(t *testing.T) {
	r := newRepository(t, "-- d/.gitattributes --\n*.big filter=upper\n-- d/a.big --\na\n-- d/b.big --\nb\n"+
		"-- upper --\necho $1 >>log; tr a-z A-Z; printf more\n")
	if err := os.Symlink("a.big", r.dir+"/d/link.big"); err != nil {
		t.Fatal(err)
	}
	large := strings.Repeat("x", 1<<20) + "\n"
	r.commit("-- d/empty --\n-- d/large --\n" + large)
	r.git("config", "filter.upper.smudge", "sh upper %f")
	tree := r.open(r.find("."), "HEAD")
	for name, text := range map[string]string{"link.big": "A\nmore", "a.big": "A\nmore", "large": large, "empty": ""} {
		want(t, filesIn(t, tree, r.dir+"/d", name), name+" "+text)
	}
	want(t, filesIn(t, view.Disk{}, r.dir, "log"), "log d/a.big\n")
}

func TestPartialClone(t *testing.T) {
	t.Setenv("GIT_NO_LAZY_FETCH", "0")
	r := newRepository(t, "-- a --\na1\n-- b --\nb1\n-- c --\nc1\n")
	r.commit("-- a --\na2\n-- b --\nb2\n")
	r.git("config", "uploadpack.allowFilter", "true")
	clone := &repository{t, filepath.Join(t.TempDir(), "clone")}
	r.git("clone", "--quiet", "--filter=blob:none", "file://"+r.dir, clone.dir)
	want(t, clone.at("HEAD~1", "a"), "a a1\n")
	absent := clone.git("rev-list", "--objects", "--quiet", "--missing=print", "HEAD")
	if absent != "?"+r.git("rev-parse", "HEAD~1:b") {
		t.Errorf("the clone lacks %q, want the first b", absent)
	}
}

func TestSubmodules(t *testing.T) {
	submodule := func(r *repository, args ...string) {
		r.git(append([]string{"-c", "protocol.file.allow=always", "submodule", "--quiet"}, args...)...)
	}
	inner := newRepository(t, "-- i --\n1\n")
	outer := newRepository(t, "-- d/o --\n1\n")
	r := newRepository(t, "-- a --\n")
	submodule(outer, "add", inner.dir, "d/inner")
	outer.commit("")
	submodule(r, "add", outer.dir, "my parts")
	submodule(r, "update", "--init", "--recursive")
	r.commit("")
	(&repository{t, r.dir + "/my parts"}).commit("-- d/o --\n2\n")
	r.commit("")
	want(t, filesIn(t, r.open(r.find("."), "HEAD~1"), r.dir+"/my parts/d", "."), "inner/i 1\n", "o 1\n")

	clone := &repository{t, filepath.Join(t.TempDir(), "clone")}
	r.git("clone", "--quiet", r.dir, clone.dir)
	for rev, unavailable := range map[string]string{"HEAD": "", "HEAD~1": "my parts"} {
		tree := clone.open(clone.find("."), rev)
		want(t, filesIn(t, tree, clone.dir, "my parts"))
		want(t, []string{strings.Join(tree.Unavailable, ",")}, unavailable)
	}

	r.git("rm", "--quiet", "my parts")
	want(t, filesIn(t, r.open(r.find("."), "HEAD"), r.dir+"/my parts/d", "."), "inner/i 1\n", "o 2\n")
}

// TestWithoutLinks holds that a link is a file where a checkout makes one of it.
func TestWithoutLinks(t *testing.T) {
	r := newRepository(t, "-- a --\n1\n")
	if err := os.Symlink("a", r.dir+"/link"); err != nil {
		t.Fatal(err)
	}
	r.commit("")
	want(t, r.at("HEAD", "link"), "link 1\n")
	r.git("config", "core.symlinks", "false")
	want(t, r.at("HEAD", "link"), "link a")
}

// TestOddNames holds that no file gets the attributes of another name, wherever the repository and its attributes are.
func TestOddNames(t *testing.T) {
	r := &repository{t, t.TempDir() + "/two\nlines"}
	r.write("-- attributes --\na eol=crlf\n")
	for _, name := range []string{"a", " a", "a\r", "a\nb"} {
		if err := os.WriteFile(filepath.Join(r.dir, name), []byte("1\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	r.git("init", "--quiet")
	r.commit("")
	r.git("config", "core.attributesFile", "attributes")
	want(t, r.at("HEAD", "."), " a 1\n", "a 1\r\n", "a\nb 1\n", "a\r 1\n", "attributes a eol=crlf\n")
}
