package contents

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

const (
	// maxText is the size of the largest text that is read.
	maxText = 16 << 20
	// binaryProbe is how many bytes at the start of a file are searched for a NUL, which makes it binary, as for git.
	binaryProbe = 8000
)

// Workspace is what a [Reader] needs of a workspace.
type Workspace interface {
	View() view.View
	Dir() string
	// Boundary returns the directory outside which nothing may be read, and its description for messages.
	Boundary() (top, description string)
}

// Reader reads the files that configs name, each once. It is safe for concurrent use.
type Reader struct {
	view           view.View
	root, top      string // absolute, without links
	topDescription string

	mu       sync.Mutex // guards the fields below
	rendered func(name string) *yamltree.Node
	cache    map[request]Piece
}

// request names a file, and says how to read it.
type request struct {
	name        string // absolute
	isConfig    bool
	content     ic.FileContent // unless it is a config
	destination string         // of a directory, in the image
}

// NewReader returns a reader for the files of w. rendered returns the config that a cell renders to a path from the
// root, or nil. As a base config, that takes precedence over the file, which may be missing or out of date. The
// reader never calls rendered concurrently.
func NewReader(w Workspace, rendered func(name string) *yamltree.Node) *Reader {
	r := &Reader{view: w.View(), rendered: rendered, cache: map[request]Piece{}}
	r.root = view.WithoutLinks(r.view, w.Dir())
	r.top, r.topDescription = w.Boundary()
	return r
}

// load returns a piece with only its Tree and Problem.
func (r *Reader) load(want request) Piece {
	r.mu.Lock()
	defer r.mu.Unlock()
	piece, isCached := r.cache[want]
	if isCached {
		return piece
	}
	tree, err := r.read(want)
	piece.Tree = tree
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // a missing file is reported elsewhere, or generated later
		piece.Problem = diag.Cause(err)
	}
	r.cache[want] = piece
	return piece
}

func (r *Reader) read(want request) (*yamltree.Node, error) {
	switch {
	case want.isConfig:
		if config := r.rendered(r.fromRoot(want.name)); config != nil {
			return config, nil
		}
		return r.readYAML(want.name)
	case want.content == ic.FileIsPackageList:
		root, err := r.readYAML(want.name)
		return root.Get(ic.ListFileKey), err
	case want.content == ic.FileIsDirectory:
		items, err := r.readDirectory(want.name, want.destination, nil)
		return yamledit.List(items...), err
	}
	text, err := r.readText(want.name)
	if text != nil && want.content == ic.FileIsTextItem {
		return yamledit.List(text), nil
	}
	return text, err
}

func (r *Reader) fromRoot(name string) string {
	relative, _ := filepath.Rel(r.root, name) // both are absolute
	return relative
}

// resolve returns name without links. It refuses the files that a workspace must not read, because messages quote them.
func (r *Reader) resolve(name string) (string, error) {
	target := view.WithoutLinks(r.view, name)
	inside := relpath.Local(r.top, target)
	switch {
	case inside == "":
		return "", errors.New("it is outside " + r.topDescription)
	case strings.Contains("/"+strings.ToLower(inside)+"/", "/.git/"):
		return "", errors.New("it belongs to git")
	}
	return target, nil
}

// readFile returns nil for what is not a regular file, and with skipBinary also for a binary one.
func (r *Reader) readFile(name string, skipBinary bool) (*source.File, error) {
	target, err := r.resolve(name)
	if err != nil {
		return nil, err
	}
	info, err := r.view.Lstat(target)
	if err != nil || !info.Mode().IsRegular() {
		return nil, err
	}
	file, err := r.view.Open(target)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	buffered := bufio.NewReaderSize(file, binaryProbe)
	start, _ := buffered.Peek(binaryProbe) // the file may be shorter
	if skipBinary && bytes.IndexByte(start, 0) >= 0 {
		return nil, nil
	}
	raw, err := io.ReadAll(io.LimitReader(buffered, maxText+1))
	if err != nil {
		return nil, err
	}
	if len(raw) > maxText {
		return nil, errors.New("it is larger than 16 MiB")
	}
	return source.New(r.fromRoot(name), raw), nil
}

func (r *Reader) readYAML(name string) (*yamltree.Node, error) {
	file, err := r.readFile(name, false)
	if file == nil {
		return nil, err
	}
	root, faults := yamltree.Parse(file)
	if root == nil && len(faults) > 0 {
		return nil, errors.New(faults[0].Message)
	}
	return root, nil
}

func (r *Reader) readText(name string) (*yamltree.Node, error) {
	file, err := r.readFile(name, true)
	if file == nil {
		return nil, err
	}
	return yamltree.NewScalar(file.Text, yamltree.String, yamltree.Whole, file.Span(0, len(file.Text))), nil
}

// readDirectory returns an item of `additionalFiles` for each file below dir. It goes on after an error, and returns
// the first one. It follows links, as the copy in the output directory does, except to the directories in above.
func (r *Reader) readDirectory(dir, destination string, above []string) (items []*yamltree.Node, first error) {
	target, err := r.resolve(dir)
	if err != nil || slices.Contains(above, target) {
		return nil, err
	}
	entries, first := r.view.ReadDir(target)
	for _, entry := range entries {
		name := filepath.Join(dir, entry.Name())
		inImage := path.Join(destination, entry.Name())
		switch info, err := view.Stat(r.view, name); {
		case entry.Name() == ".git": // it is not copied either
		case err == nil && info.IsDir():
			below, err := r.readDirectory(name, inImage, append(above, target))
			items = append(items, below...)
			first = cmp.Or(first, err)
		default:
			text, err := r.readText(name)
			if err != nil && first == nil {
				first = errors.New("`" + r.fromRoot(name) + "`: " + diag.Cause(err))
			}
			at := source.NewPath(r.fromRoot(name)).Whole()
			item := yamledit.Map(ic.FileDestinationKey, yamltree.NewString(inImage, yamltree.Plain, at))
			items = append(items, yamledit.With(item, yamledit.Keys(ic.FileContentKey), text))
		}
	}
	return items, first
}
