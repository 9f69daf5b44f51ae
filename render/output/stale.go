package output

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"sync"
	"syscall"

	"tailor/internal/layout"
	"tailor/render"
	"tailor/render/bundle"
)

// unwanted decides about files that the old manifest lists and the bundle does not have. Configs come first, because
// assets stay if a config that stays needs them.
func (c *comparison) unwanted() (stale []*Change) {
	used := map[string]bool{} // the assets of configs that stay
	remove := func(e bundle.Entry) {
		if ch := c.stale(e); ch != nil {
			stale = append(stale, ch)
		}
	}
	images := sync.OnceValue(c.images)
	var others []bundle.Entry
	for _, e := range c.past.Files {
		switch {
		case lookup(c.wanted, e.Path) != nil: // as another kind
			remove(e)
		case e.Kind != bundle.KindConfig:
			others = append(others, e)
		case c.stays(e):
			c.keep(e)
			for _, name := range e.Assets {
				used[name] = true
			}
		case !c.isHandedBack(e, images):
			remove(e)
		}
	}
	named := sync.OnceValue(c.named)
	for _, e := range others {
		switch {
		case c.want.InPlace:
		case c.want.Full && !isUsed(e.Path, used), c.isObsolete(e, named()):
			remove(e)
		default:
			c.keep(e)
		}
	}
	return stale
}

// stays reports whether a config that the bundle does not have may still be wanted.
func (c *comparison) stays(e bundle.Entry) bool {
	return !c.want.Full || c.want.Spared != nil && c.want.Spared(e.Slug) ||
		c.want.Hidden != nil && len(e.Sources) > 0 && c.want.Hidden(e.Sources[0])
}

// isHandedBack reports whether a person wrote a config and its whole image is gone, as after an import that was undone.
// The file stays, and the manifest forgets it.
func (c *comparison) isHandedBack(e bundle.Entry, images func() map[string]bool) bool {
	return e.Old != "" && !c.past.Pending && !images()[e.Image]
}

// images returns the names of the images with a wanted config.
func (c *comparison) images() map[string]bool {
	names := map[string]bool{}
	for i := range c.want.Configs {
		names[c.want.Configs[i].Cell.Image.Name] = true
	}
	return names
}

// named returns what the wanted configs name. An old file in such a directory would get into their images.
func (c *comparison) named() map[string]bool {
	named := map[string]bool{}
	for i := range c.want.Configs {
		for _, name := range c.want.Configs[i].Named {
			named[name] = true
		}
	}
	return named
}

// isObsolete reports whether the source of an asset is gone, and the copy would get into the image of a wanted config.
// named has what these configs name.
func (c *comparison) isObsolete(e bundle.Entry, named map[string]bool) bool {
	isNamed := isUsed(e.Path, named)
	if c.want.FS == nil || !isNamed && len(c.want.Patterns) == 0 {
		return false
	}
	info, err := fs.Stat(c.want.FS, e.Path)
	isGone := errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) ||
		err == nil && info.IsDir() && e.Kind == bundle.KindAsset
	return isGone && (isNamed || layout.Covers(c.want.Patterns, e.Path))
}

// isUsed reports whether the names have a path or a directory around it.
func isUsed(name string, used map[string]bool) bool {
	for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
		if used[dir+"/"] {
			return true
		}
	}
	return used[name] || used[name+"/"]
}

// keep copies an entry to the next manifest. After a killed run the file has one of two hashes.
func (c *comparison) keep(e bundle.Entry) {
	if c.past.Pending && e.Old != "" {
		if c.at(e.Path, e.Kind).sum == e.Old {
			e.SHA256 = e.Old
		}
		e.Old = ""
	}
	c.next = append(c.next, &Change{Path: e.Path, stale: &e})
}

// stale decides about a file that no cell needs any more. It returns nil if the file does not exist, or is a source or
// a wanted file now.
func (c *comparison) stale(e bundle.Entry) *Change {
	at := c.at(e.Path, e.Kind)
	ch := &Change{Path: e.Path, Status: Stale, stale: &e, old: at.sum, info: at.info}
	if e.Kind == bundle.KindConfig {
		ch.Image = e.Image
	}
	switch {
	case c.want.Record || c.isTaken(e, at):
		return nil
	case at.info == nil && at.err == nil:
		c.alreadyGone = append(c.alreadyGone, e.Path)
		addDirs(c.toRemove, e.Path)
		return nil
	case at.err == nil && at.info.IsDir() && len(namesIn(c.root, e.Path)) > 0:
		return nil // it goes with its last file
	case !c.isUnedited(e, at):
		ch.Status = EditedStale
		c.warn(render.CodeEditedStale, e.Path, "is no longer rendered, but was edited: it stays",
			"remove it yourself when nobody needs it")
	default:
		isHandWritten := c.committed && e.Old != "" && at.sum != e.SHA256
		ch.rescue = slices.Contains(c.toCopy, e.Path) || c.manifestOnly && isHandWritten
		c.toRemove[e.Path], c.freed[e.Path] = true, true
		addDirs(c.toRemove, e.Path)
	}
	return ch
}

// isUnedited reports whether the file of an entry is as tailor or a build wrote it.
func (c *comparison) isUnedited(e bundle.Entry, at found) bool {
	return at.err == nil && (e.Knows(at.sum) || c.isBuildCopy(e.Path, at.sum))
}

// isTaken reports whether what is at the path of a stale entry is a source, or is decided about as a wanted file.
func (c *comparison) isTaken(e bundle.Entry, at found) bool {
	switch {
	case errors.Is(at.err, syscall.ENOTDIR) || at.info != nil && c.want.Sources.Has(at.info):
		return true
	case lookup(c.wanted, e.Path) != nil:
		return at.err != nil || !e.Knows(at.sum)
	}
	return at.info != nil && c.own.Has(at.info)
}

// willBeRemoved reports whether the file or directory in the way of a path is stale, and will be removed before the
// path is written.
func (c *comparison) willBeRemoved(name string, err error) bool {
	if errors.Is(err, syscall.ENOTDIR) {
		for name = path.Dir(name); errors.Is(c.at(name, bundle.KindAsset).err, syscall.ENOTDIR); name = path.Dir(name) {
		}
		return c.toRemove[name]
	}
	return errors.Is(err, errIsDir) && fs.WalkDir(c.root.FS(), name, func(name string, _ fs.DirEntry, err error) error {
		if err == nil && !c.toRemove[name] {
			err = errIsDir
		}
		return err
	}) == nil
}

// addDirs adds the directories around a path.
func addDirs(dirs map[string]bool, name string) {
	for dir := path.Dir(name); dir != "." && !dirs[dir]; dir = path.Dir(dir) {
		dirs[dir] = true
	}
}
