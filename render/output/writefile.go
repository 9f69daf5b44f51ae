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

// workerDir is the directory that a worker used last. It is kept open, because the next file is often in it too.
type workerDir struct {
	*os.File

	path string
	buf  []byte // reused for the text of each config
}

// content returns the text of c. The result is valid until the next call.
func (d *workerDir) content(c *bundle.Config) []byte {
	text := c.Content(d.buf)
	if len(text) > len(d.buf) {
		d.buf = make([]byte, 2*len(text))
	}
	return text
}

// enter opens the directory name in root and closes the previous one, unless they are the same.
func (d *workerDir) enter(root *os.Root, name string) error {
	if d.File != nil && d.path == name {
		return nil
	}
	_ = d.Close()
	file, err := root.OpenFile(name, os.O_RDONLY|unix.O_DIRECTORY, 0)
	d.File = file
	d.path = name
	return err
}

// writeWanted writes the config, asset or link of ch atomically. Its parent directory must exist. If ch is a directory,
// it must exist too, and only its mode is set.
func (c *Changes) writeWanted(ch *Change, dir *workerDir) error {
	if ch.kind() == bundle.KindDirectory {
		return c.root.Chmod(c.stagingPath(ch.Path), copyMode(ch.asset.Mode))
	}
	parent := path.Dir(ch.Path)
	name := path.Base(ch.Path)
	if err := dir.enter(c.root, c.stagingPath(parent)); err != nil {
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
		return createAndRename(dir.File, name, true, create)
	}
	return createAndRename(dir.File, name, false, func(temp string) error {
		if err := create(temp); err != nil {
			return err
		}
		if err := c.checkUnmodified(ch); err != nil && !errors.Is(err, fs.ErrNotExist) { // last, because writing takes time
			_ = unix.Unlinkat(int(dir.Fd()), temp, 0)
			return err
		}
		return nil
	})
}

// createConfig creates the config of ch as name in dir, with the mode of the file that it will replace or of its
// predecessor. An existing exported config keeps the mode that the user chose. Any other config loses the permissions
// that its private sources lack.
func (c *Changes) createConfig(dir *workerDir, name string, ch *Change) error {
	content := ch.customText()
	if content == nil {
		content = dir.content(ch.config)
	}
	withheld := ch.config.Withheld
	if ch.oldInfo != nil && c.committed {
		withheld = 0
	}
	perm, fill := fillTextLike(content, cmp.Or(ch.oldInfo, c.predecessors.forConfig(ch)), withheld)
	return createFile(dir.File, name, perm, c.want.Sync, fill)
}

// createCopy copies the asset a to a new file name in dir. Only its owner can read the copy until it is complete.
func (c *Changes) createCopy(dir *os.File, name string, from fs.FS, a *bundle.Asset) error {
	return createFile(dir, name, 0o600, c.want.Sync, func(to *rawFile) error { return copyAsset(to, from, a) })
}

const setID = fs.ModeSetuid | fs.ModeSetgid

// copyMode returns the bits of mode that the copy of an asset gets. A directory is always accessible to its owner, and
// inherits its set-id bits from its parent. Of a link only the type is kept.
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
	errChangedDuringCopy = errors.New("it changed while it was copied")
	errSetIDOwner        = errors.New("it has setuid or setgid bits, and the copy cannot have the same owner and group")
)

// copyAsset copies the content and the mode of a from assets. It fails if the content does not have the hash a.Sum, or
// if a has set-id bits and the copy cannot get the same owner and group.
func copyAsset(to *rawFile, assets fs.FS, a *bundle.Asset) error {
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
		return errChangedDuringCopy
	case a.Mode&setID != 0 && !matchOwnership(to, info):
		return errSetIDOwner
	}
	return to.osFile().Chmod(a.Mode)
}

// matchOwnership tries to give the file to the group of source, and reports whether it then has the same owner and
// group as source.
func matchOwnership(to *rawFile, source fs.FileInfo) bool {
	want, ok := source.Sys().(*syscall.Stat_t)
	if !ok {
		return false
	}
	_ = to.osFile().Chown(-1, int(want.Gid)) // Fstat checks the outcome
	var got unix.Stat_t
	return unix.Fstat(to.fd, &got) == nil && got.Uid == want.Uid && got.Gid == want.Gid
}
