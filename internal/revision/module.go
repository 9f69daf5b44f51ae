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
// git converts a file according to the .gitattributes in its working tree, but those of the revision must apply. So git
// runs in a temporary working tree, into which each .gitattributes is written when its directory is first listed.
type module struct {
	userGit git // works on the user's working tree
	tempGit git // works on the temporary working tree
	commit  string
	// attributesDiffer is true if the .gitattributes of a listed directory differs between the commit and the working
	// tree. Different line ends are then a real change.
	attributesDiffer bool
	noLinks          bool   // core.symlinks is off: a link is a plain file that contains its target
	filtered         *batch // reads directories, and files as a checkout would write them
	raw              *batch // reads links and .gitattributes, which no filter may change; most workspaces never start it
}

// entry is a file, a link, a directory or a submodule of a commit.
type entry struct {
	module       *module
	name         string // the path from the top of the module
	mode, object string

	children map[string]*entry // of a directory, once it is listed
	content  *io.SectionReader // of a file or a link, once it is read
}

// The modes of git's entries, besides that of plain files.
const (
	modeDirectory  = "40000"
	modeExecutable = "100755"
	modeLink       = "120000"
	modeSubmodule  = "160000"
)

// fileMode returns the mode that e would have in a checkout.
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

// addModule adds a module for commit to t, and returns the entry of its top directory. user runs git in the user's
// working tree of that repository, and settings are its configuration.
func (t *Tree) addModule(user git, settings map[string]string, commit string) (*entry, error) {
	work := filepath.Join(t.temp, strconv.Itoa(len(t.modules)))
	m := &module{userGit: user, commit: commit, tempGit: git{work, []string{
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
	m.filtered = m.tempGit.newBatch(t.ctx, append(options, "cat-file", "--batch", "--filters")...)
	m.raw = m.tempGit.newBatch(t.ctx, "cat-file", "--batch")
	t.modules = append(t.modules, m)
	return &entry{module: m, name: ".", mode: modeDirectory, object: commit + "^{tree}"}, os.Mkdir(work, 0o700)
}

// list reads the git tree object of dir and returns its entries by name. In that object, an entry is the mode, a space,
// the name, a NUL and a binary hash. list also writes the .gitattributes of dir to the temporary working tree, and
// updates attributesDiffer.
func (m *module) list(dir *entry) (map[string]*entry, error) {
	text, err := m.filtered.read(dir.object)
	entries := map[string]*entry{}
	hashSize := hex.DecodedLen(len(m.commit))
	for err == nil && text != "" {
		head, rest, _ := strings.Cut(text, "\x00")
		mode, name, _ := strings.Cut(strings.TrimLeft(head, "0"), " ")
		if len(rest) < hashSize || !filepath.IsLocal(name) || name == "." || strings.Contains(name, "/") {
			return nil, &GitError{Command: "cat-file", Message: "the tree " + dir.object + " is damaged"}
		}
		object := hex.EncodeToString([]byte(rest[:hashSize]))
		entries[name] = &entry{module: m, name: path.Join(dir.name, name), mode: mode, object: object}
		text = rest[hashSize:]
	}
	const attributes = ".gitattributes"
	if e := entries[attributes]; e != nil && e.fileMode().IsRegular() {
		err = m.writeAttributes(e)
	}
	m.attributesDiffer = m.attributesDiffer || !equalIgnoringCR(
		readSmallFile(filepath.Join(m.tempGit.dir, dir.name, attributes)),
		readSmallFile(filepath.Join(m.userGit.dir, dir.name, attributes)))
	return entries, err
}

// writeAttributes copies e, a .gitattributes file, to the temporary working tree.
func (m *module) writeAttributes(e *entry) error {
	text, err := m.raw.read(e.object)
	if err != nil {
		return err
	}
	name := filepath.Join(m.tempGit.dir, e.name)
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
	return m.filtered.copy(to, e.object+" "+unsafeInRequest.ReplaceAllString(e.name, "?"))
}

// unsafeInRequest matches the characters of a path that `git cat-file --batch` would drop from a request, or treat as
// its end.
var unsafeInRequest = regexp.MustCompile(`^[ \t]|\n|\r$`)

// keepLineEnds implements [Tree.KeepLineEnds]. It replaces the fetched content of e by that of the file on disk, if the
// two differ only in line ends and git hashes the file to the same object.
func (m *module) keepLineEnds(ctx context.Context, e *entry) {
	name := filepath.Join(m.userGit.dir, e.name)
	if info, err := os.Lstat(name); err != nil || info.Size() == e.content.Size() || m.attributesDiffer {
		return
	}
	onDisk := readSmallFile(name)
	if committed, _ := io.ReadAll(io.NewSectionReader(e.content, 0, maxTextSize)); onDisk == nil ||
		!equalIgnoringCR(committed, onDisk) {
		return
	}
	if object, _ := m.userGit.run(ctx, "hash-object", "--", e.name); strings.TrimSpace(object) == e.object {
		e.content = io.NewSectionReader(bytes.NewReader(onDisk), 0, int64(len(onDisk)))
	}
}

// maxTextSize is the size in bytes up to which readSmallFile reads a file, and so up to which line ends are compared.
const maxTextSize = 16 << 20

// readSmallFile returns the content of a regular file that is not too large, or nil.
func readSmallFile(name string) []byte {
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() || info.Size() > maxTextSize {
		return nil
	}
	text, _ := os.ReadFile(name)
	return text
}

func equalIgnoringCR(a, b []byte) bool {
	return bytes.Equal(bytes.ReplaceAll(a, []byte("\r"), nil), bytes.ReplaceAll(b, []byte("\r"), nil))
}
