package output

import (
	"os"
	"path/filepath"
	"strings"

	"tailor/render"
	"tailor/render/bundle"
)

// decide sets the status of a wanted file. It returns false if tailor leaves the path to the file that is there.
func (c *comparison) decide(ch *Change, at found) bool {
	if c.freed[ch.Path] || at.info == nil && at.err == nil {
		if !c.want.Record {
			ch.Status = Missing
		}
		return true
	}
	same := at.err == nil && at.sum == ch.sum()
	if ch.asset != nil && c.leaves(ch, at, same) {
		return false
	}
	if at.info != nil && c.want.Sources.Has(at.info) {
		at.err = errIsSource
	}
	switch {
	case at.err != nil:
		ch.Status = Missing
		if !c.willBeRemoved(ch.Path, at.err) {
			c.faults = append(c.faults, obstacle(c.want.Dir, ch.Path, at.err))
		}
	case !same:
		ch.old, ch.info = at.sum, at.info
		c.differs(ch)
	case ch.asset != nil && copyMode(at.info.Mode()) != copyMode(ch.asset.Mode):
		ch.Status, ch.mode, ch.info = Changed, true, at.info
	}
	return true
}

// sum returns the hash of the wanted content.
func (ch *Change) sum() string {
	if ch.config != nil {
		return ch.config.Sum()
	}
	return ch.asset.Sum
}

// leaves reports whether the file at the path of an asset stays: it is the original, or a base image or generated file
// that the user put there.
func (c *comparison) leaves(ch *Change, at found, same bool) bool {
	if same {
		return c.want.Sources.Has(at.info) || c.want.Overlaps && ch.listed == nil
	}
	isUsers := ch.listed == nil || ch.kind() == bundle.KindLink && !ch.listed.knows(at.sum)
	if !ch.asset.Optional || !isUsers || c.isBuildCopy(ch.Path, at.sum) || c.willBeRemoved(ch.Path, at.err) {
		return false
	}
	if c.isOriginal(ch.Path) {
		return true
	}
	if !c.want.Force {
		c.warn(render.CodeNotReplaced, ch.Path, "stays, because tailor did not write it: images get it, not the file in "+
			"the workspace", "remove it, or replace it with `--force`")
	}
	return !c.want.Force
}

// readCopies returns the SHA-256 of the generated files that the build script has copied into a directory, by path. The
// script appends a line for each copy.
func readCopies(dir string) map[string]string {
	text, _ := os.ReadFile(filepath.Join(dir, bundle.Reserved+"copies")) // mostly there is none
	sums := map[string]string{}
	for line := range strings.SplitSeq(string(text), "\n") {
		sum, name, _ := strings.Cut(line, " ")
		sums[name] = sum
	}
	return sums
}

// isBuildCopy reports whether a file is as the last build has copied it. Such a file is not the user's.
func (c *comparison) isBuildCopy(name, sum string) bool {
	return sum != "" && c.buildCopies()[name] == sum
}

// isOriginal reports whether a path in the directory leads to the source of the asset with that path.
func (c *comparison) isOriginal(name string) bool {
	there, _ := os.Stat(filepath.Join(c.want.Dir, name))
	source, _ := os.Stat(filepath.Join(c.want.Bundle.Dir, name))
	return os.SameFile(there, source)
}

// differs sets the status of a file that has other content.
func (c *comparison) differs(ch *Change) {
	switch {
	case ch.verdict != nil:
		c.applyVerdict(ch, ch.verdict)
	case c.want.Record:
		ch.old, ch.info = "", nil
	case ch.listed != nil && ch.listed.knows(ch.old), ch.asset != nil && c.isBuildCopy(ch.Path, ch.old):
		ch.Status = Changed
	case ch.listed == nil:
		ch.Status = Foreign
	case ch.asset != nil:
		ch.Status = Edited
		c.warn(render.CodeEdited, ch.Path, overwrites, "make the change in the file that it is a copy of")
	default:
		ch.Status = Edited
		c.warn(render.CodeEdited, ch.Path, overwrites, "make the change in `image.yaml` or a fragment")
	}
}

const overwrites = "was edited: rendering overwrites it"
