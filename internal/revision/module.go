package revision

import (
	"bytes"
	"context"
	"encoding/hex"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// module is a commit of one repository in a [Tree]: the top one, or a submodule.
//
// git converts a file by the .gitattributes in its working tree, and those of the revision must count. So it gets a
// temporary working tree, into which each .gitattributes is written when its directory is first listed.
type module struct {
	user   git // works on the user's working tree
	git    git // works on the temporary one
	commit string
	// newAttributes is true if a .gitattributes differs in the working tree. Other line ends are then a real change.
	newAttributes bool
	noLinks       bool   // a checkout writes each link as a file that has its target
	files         *batch // reads directories, and files as a checkout would write them
	raw           *batch // reads links and .gitattributes, which no filter may change; most workspaces never start it
}

// entry is a file, a link, a directory or a submodule of a commit.
type entry struct {
	module       *module
	name         string // from the top of the module
	mode, object string

	below   map[string]*entry // of a directory, once it is listed
	content *io.SectionReader // of a file or a link, once it is read
}

// The modes of git's entries, besides that of plain files.
const (
	modeDirectory  = "40000"
	modeExecutable = "100755"
	modeLink       = "120000"
	modeSubmodule  = "160000"
)

func (e *entry) fileMode() fs.FileMode {
	switch e.mode {
	case modeDirectory, modeSubmodule:
		return fs.ModeDir | 0o755
	case modeLink:
		if !e.module.noLinks {
			return fs.ModeSymlink | 0o777
		}
	case modeExecutable:
		return 0o755
	}
	return 0o644
}

// addModule returns the top directory of a commit. settings are the configuration of its repository.
func (t *Tree) addModule(user git, settings map[string]string, commit string) (*entry, error) {
	work := filepath.Join(t.temp, strconv.Itoa(len(t.modules)))
	m := &module{user: user, commit: commit, git: git{work, []string{
		user.env[0], "GIT_WORK_TREE=" + work, "GIT_INDEX_FILE=" + work + ".index", "TAILOR_WORK_TREE=" + user.dir,
	}}}
	m.noLinks = isOff(settings["core.symlinks"])
	var options []string
	if name := settings["core.attributesfile"]; name != "" && !strings.ContainsAny(name[:1], "/~%") {
		options = append(options, "-c", "core.attributesFile="+filepath.Join(user.dir, name))
	}
	// Filters run in the user's working tree, which may have their programs and settings.
	for key, command := range settings {
		if kind := path.Ext(key); strings.HasPrefix(key, "filter.") && command != "" &&
			(kind == ".smudge" || kind == ".process") {
			options = append(options, "-c", key+`=cd "$TAILOR_WORK_TREE" 2>/dev/null; GIT_WORK_TREE=$PWD; `+command)
		}
	}
	m.files = m.git.batch(t.ctx, append(options, "cat-file", "--batch", "--filters")...)
	m.raw = m.git.batch(t.ctx, "cat-file", "--batch")
	t.modules = append(t.modules, m)
	return &entry{module: m, name: ".", mode: modeDirectory, object: commit + "^{tree}"}, os.Mkdir(work, 0o700)
}

// list returns the entries of a directory. For each, its object has the mode, a space, the name, a NUL and a hash.
func (m *module) list(dir *entry) (map[string]*entry, error) {
	text, err := m.files.read(dir.object)
	entries, hashSize := map[string]*entry{}, hex.DecodedLen(len(m.commit))
	for err == nil && text != "" {
		head, rest, _ := strings.Cut(text, "\x00")
		mode, name, _ := strings.Cut(strings.TrimLeft(head, "0"), " ")
		if len(rest) < hashSize || !filepath.IsLocal(name) || name == "." || strings.Contains(name, "/") {
			return nil, &GitError{Command: "cat-file", Message: "the tree " + dir.object + " is damaged"}
		}
		object := hex.EncodeToString([]byte(rest[:hashSize]))
		entries[name], text = &entry{module: m, name: path.Join(dir.name, name), mode: mode, object: object}, rest[hashSize:]
	}
	const attributes = ".gitattributes"
	if e := entries[attributes]; e != nil && e.fileMode().IsRegular() {
		err = m.writeAttributes(e)
	}
	m.newAttributes = m.newAttributes || !sameLines(
		textFile(filepath.Join(m.git.dir, dir.name, attributes)), textFile(filepath.Join(m.user.dir, dir.name, attributes)))
	return entries, err
}

func (m *module) writeAttributes(e *entry) error {
	text, err := m.raw.read(e.object)
	if err != nil {
		return err
	}
	name := filepath.Join(m.git.dir, e.name)
	if err := os.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	return os.WriteFile(name, []byte(text), 0o600)
}

// copy writes the content of a file or the target of a link, and a line feed.
func (m *module) copy(to io.Writer, e *entry) error {
	if e.mode == modeLink {
		return m.raw.copy(to, e.object)
	}
	return m.files.copy(to, e.object+" "+unsayable.ReplaceAllString(e.name, "?"))
}

// unsayable matches the characters of a path that git would drop from a request, or take for its end.
var unsayable = regexp.MustCompile(`^[ \t]|\n|\r$`)

// keepLineEnds does what [Tree.KeepLineEnds] says, for a file that was read.
func (m *module) keepLineEnds(ctx context.Context, e *entry) {
	name := filepath.Join(m.user.dir, e.name)
	if info, err := os.Lstat(name); err != nil || info.Size() == e.content.Size() || m.newAttributes {
		return
	}
	there := textFile(name)
	if then, _ := io.ReadAll(io.NewSectionReader(e.content, 0, largestText)); there == nil || !sameLines(then, there) {
		return
	}
	if object, _ := m.user.run(ctx, "hash-object", "--", e.name); strings.TrimSpace(object) == e.object {
		e.content = io.NewSectionReader(bytes.NewReader(there), 0, int64(len(there)))
	}
}

// largestText is the size in bytes up to which line ends are compared.
const largestText = 16 << 20

// textFile returns the content of a regular file that is not too large, or nil.
func textFile(name string) []byte {
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() || info.Size() > largestText {
		return nil
	}
	text, _ := os.ReadFile(name)
	return text
}

func sameLines(a, b []byte) bool {
	return bytes.Equal(bytes.ReplaceAll(a, []byte("\r"), nil), bytes.ReplaceAll(b, []byte("\r"), nil))
}
