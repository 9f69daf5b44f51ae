package output

import (
	"cmp"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"syscall"

	"golang.org/x/sys/unix"

	"tailor/render/bundle"
)

// directory is the directory in which a worker was last. It stays open, because the next file is often in it too.
type directory struct {
	*os.File

	path string
	room []byte // for the text of a config
}

// content returns the text of a config, until the next call.
func (d *directory) content(c *bundle.Config) []byte {
	text := c.Content(d.room)
	if len(text) > len(d.room) {
		d.room = make([]byte, 2*len(text))
	}
	return text
}

func (d *directory) enter(root *os.Root, name string) error {
	if d.File != nil && d.path == name {
		return nil
	}
	_ = d.Close()
	file, err := root.OpenFile(name, os.O_RDONLY|unix.O_DIRECTORY, 0)
	d.File, d.path = file, name
	return err
}

// place writes one wanted file. Its directory exists, and so does a wanted directory itself.
func (c *Changes) place(ch *Change, dir *directory) error {
	if ch.kind() == bundle.KindDirectory {
		return c.root.Chmod(c.current(ch.Path), copyMode(ch.asset.Mode))
	}
	parent, name := path.Dir(ch.Path), path.Base(ch.Path)
	if err := dir.enter(c.root, c.current(parent)); err != nil {
		return err
	}
	create := func(name string) error {
		switch {
		case ch.config != nil:
			return c.createConfig(dir, name, ch)
		case ch.kind() == bundle.KindLink:
			return unix.Symlinkat(ch.asset.Target, int(dir.Fd()), name)
		}
		return c.createCopy(dir.File, name, c.want.FS, ch.asset)
	}
	if dir.path != parent { // the whole directory has a temporary name
		return create(name)
	}
	if ch.Status == Missing {
		return replace(dir.File, name, true, create)
	}
	return replace(dir.File, name, false, func(temp string) error {
		if err := create(temp); err != nil {
			return err
		}
		if err := c.isAsSeen(ch); err != nil && !errors.Is(err, fs.ErrNotExist) { // last, because writing takes time
			_ = unix.Unlinkat(int(dir.Fd()), temp, 0)
			return err
		}
		return nil
	})
}

// createConfig creates a config, with the mode of the file that it will replace. That of an exported config is the
// user's to choose; a rendered one becomes private with its sources.
func (c *Changes) createConfig(dir *directory, name string, ch *Change) error {
	content := ch.customText()
	if content == nil {
		content = dir.content(ch.config)
	}
	withheld := ch.config.Withheld
	if ch.info != nil && c.committed {
		withheld = 0
	}
	perm, fill := textLike(content, cmp.Or(ch.info, c.predecessors.of(ch)), withheld)
	return createFile(dir.File, name, perm, c.want.Sync, fill)
}

// createCopy creates the copy of a file. It is private until it is whole.
func (c *Changes) createCopy(dir *os.File, name string, from fs.FS, a *bundle.Asset) error {
	return createFile(dir, name, 0o600, c.want.Sync, func(to *newFile) error { return copyAsset(to, from, a) })
}

const setID = fs.ModeSetuid | fs.ModeSetgid

// copyMode returns the part of a mode that a copy gets. A directory stays open to its owner, and inherits set-id bits.
func copyMode(mode fs.FileMode) fs.FileMode {
	switch {
	case mode.IsDir():
		return mode&^setID | 0o700
	case mode.IsRegular():
		return mode
	}
	return mode.Type()
}

var (
	errMoving = errors.New("it changed while it was copied")
	errOwner  = errors.New("it has set-id bits, and the copy cannot have its owner and group")
)

func copyAsset(to *newFile, assets fs.FS, a *bundle.Asset) error {
	from, err := assets.Open(a.Path)
	if err != nil {
		return err
	}
	defer func() { _ = from.Close() }()
	info, err := from.Stat()
	if err != nil {
		return err
	}
	sum, err := hash(io.TeeReader(from, to), info.Size())
	switch {
	case err != nil:
		return err
	case sum != a.Sum:
		return errMoving
	case a.Mode&setID != 0 && !takeOwner(to, info):
		return errOwner
	}
	return to.os().Chmod(a.Mode)
}

// takeOwner gives a copy the group of its source, and reports whether it has both its owner and its group then.
func takeOwner(to *newFile, source fs.FileInfo) bool {
	want, ok := source.Sys().(*syscall.Stat_t)
	if !ok {
		return false
	}
	_ = to.os().Chown(-1, int(want.Gid)) // the result counts
	var got unix.Stat_t
	return unix.Fstat(to.fd, &got) == nil && got.Uid == want.Uid && got.Gid == want.Gid
}
