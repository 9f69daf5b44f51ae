package revision

import (
	"bufio"
	"cmp"
	"context"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	"tailor/internal/relpath"
	"tailor/internal/view"
)

// Tree is the [view.View] in which a revision takes the place of the working tree. It asks git for a directory or a
// file when that is first needed, so filters run, and a partial clone fetches, only for what is read.
type Tree struct {
	// Unavailable lists the submodules that were read but appear empty, because the clone lacks their commit. The paths
	// are relative to the top of the working tree.
	Unavailable []string
	// KeepLineEnds gives a file the line ends that it has in the working tree, if git considers it unchanged there. A
	// checkout would not touch such a file.
	KeepLineEnds bool

	ctx  context.Context
	dir  string // the top of the working tree
	temp string // holds the spool and the temporary working trees

	mu      sync.Mutex
	top     *entry
	modules []*module
	spool   *os.File      // caches the contents that were read, which may not fit into memory
	buffer  *bufio.Writer // writes to spool
	err     error
}

// Open returns the view of a revision. Close it after use.
func (r *Repository) Open(ctx context.Context, revision string) (*Tree, error) {
	commit, err := r.Resolve(ctx, revision)
	if err != nil {
		return nil, err
	}
	t := &Tree{ctx: ctx, dir: r.git.dir}
	if t.temp, err = os.MkdirTemp("", "tailor-revision-"); err != nil {
		return nil, err
	}
	t.temp = view.WithoutLinks(view.Disk{}, t.temp)
	if t.spool, err = os.Create(filepath.Join(t.temp, "contents")); err == nil {
		t.buffer = bufio.NewWriterSize(t.spool, 1<<16)
		t.top, err = t.addModule(r.git, r.settings(), commit)
	}
	if err != nil {
		t.Close()
		return nil, err
	}
	return t, nil
}

// Close stops the git processes and deletes the temporary files, ignoring errors.
func (t *Tree) Close() {
	for _, m := range t.modules {
		m.filtered.close()
		m.raw.close()
	}
	_ = t.spool.Close()
	_ = os.RemoveAll(t.temp)
}

// Err returns the first failure of git or of the temporary directory. After one, nothing more can be read.
func (t *Tree) Err() error { return t.err }

// Covers reports whether the absolute path name is served from the revision: it is in the working tree and not in its
// `.git`. All other paths are served from the disk.
func (t *Tree) Covers(name string) bool {
	below := relpath.Local(t.dir, name)
	return below != "" && !strings.HasPrefix(below+"/", ".git/")
}

// FromTop returns the absolute path name relative to the top of the working tree, in the form of [Repository.Prefix].
func (t *Tree) FromTop(name string) string { return path.Join("/", relpath.Local(t.dir, name))[1:] }

// Lstat implements [view.View].
func (t *Tree) Lstat(name string) (fs.FileInfo, error) {
	if !t.Covers(name) {
		return view.Disk{}.Lstat(name)
	}
	e, err := t.find(name)
	if err != nil {
		return nil, err
	}
	return t.info(name, e), nil
}

// ReadLink implements [view.View].
func (t *Tree) ReadLink(name string) (string, error) {
	if !t.Covers(name) {
		return view.Disk{}.ReadLink(name)
	}
	e, err := t.find(name)
	if err != nil || e.fileMode()&fs.ModeSymlink == 0 {
		return "", cmp.Or[error](err, syscall.EINVAL)
	}
	content, err := t.content(e)
	if err != nil {
		return "", err
	}
	target, err := io.ReadAll(content)
	return string(target), err
}

// ReadDir implements [view.View].
func (t *Tree) ReadDir(name string) ([]fs.DirEntry, error) {
	if !t.Covers(name) {
		return view.Disk{}.ReadDir(name)
	}
	e, err := t.find(name)
	if err != nil {
		return nil, err
	}
	below, err := t.list(e)
	entries := make([]fs.DirEntry, 0, len(below))
	for _, base := range slices.Sorted(maps.Keys(below)) {
		entries = append(entries, fs.FileInfoToDirEntry(t.info(path.Join(name, base), below[base])))
	}
	return entries, err
}

// Open implements [view.View].
func (t *Tree) Open(name string) (fs.File, error) {
	if !t.Covers(name) {
		return view.Disk{}.Open(name)
	}
	e, err := t.find(name)
	if err != nil {
		return nil, err
	}
	content, err := t.content(e)
	if err != nil {
		return nil, err
	}
	return t.info(name, e).Open(content), nil
}

// info returns the file info of e, whose path is name. Asking for its size fetches the content.
func (t *Tree) info(name string, e *entry) view.Info {
	return view.Info{Path: name, Bits: e.fileMode(), Length: func() int64 {
		content, _ := t.content(e) // Err has the failure
		return content.Size()
	}}
}

// find returns the entry at an absolute path.
func (t *Tree) find(name string) (*entry, error) {
	e := t.top
	for step := range strings.FieldsFuncSeq(name[len(t.dir):], func(r rune) bool { return r == '/' }) {
		below, err := t.list(e)
		if e = below[step]; e == nil {
			return nil, cmp.Or[error](err, syscall.ENOENT)
		}
	}
	return e, nil
}

// list returns the entries of a directory or a submodule.
func (t *Tree) list(e *entry) (map[string]*entry, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	switch {
	case e.children != nil || t.err != nil:
	case e.mode == modeDirectory:
		e.children, t.err = e.module.list(e)
	case e.mode == modeSubmodule:
		e.children, t.err = t.listSubmodule(e)
	default:
		return nil, syscall.ENOTDIR
	}
	return e.children, t.err
}

// content returns a new reader of the content of e, which it fetches on first use. The reader is empty for a directory,
// and after an error.
func (t *Tree) content(e *entry) (*io.SectionReader, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if e.content == nil && t.err == nil && !e.fileMode().IsDir() {
		t.err = t.fetch(e)
	}
	if e.content == nil {
		return &io.SectionReader{}, t.err
	}
	return new(*e.content), nil
}

// fetch appends the content of an entry to the spool.
func (t *Tree) fetch(e *entry) error {
	start, _ := t.spool.Seek(0, io.SeekCurrent) // a regular file knows its offset
	if err := e.module.copy(t.buffer, e); err != nil {
		return err
	}
	if err := t.buffer.Flush(); err != nil {
		return err
	}
	end, _ := t.spool.Seek(0, io.SeekCurrent)
	e.content = io.NewSectionReader(t.spool, start, end-start-int64(len("\n")))
	if t.KeepLineEnds {
		e.module.keepLineEnds(t.ctx, e)
	}
	return nil
}
