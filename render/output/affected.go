package output

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/render/bundle"
)

// This file finds the configs whose images a change of files affects, whether or not their cells are selected.

// changedFiles is a set of files that will be written or removed.
type changedFiles struct {
	bundle   *bundle.Bundle
	names    []string
	withDirs map[string]bool // names, and the directories that contain them
	byImage  map[string]bool // caches whether an image lists one of names under `assets:`
}

// changedFiles returns the files for which isChanged is true.
func (c *Changes) changedFiles(isChanged func(*Change) bool) changedFiles {
	s := changedFiles{bundle: c.want.Bundle, withDirs: map[string]bool{}, byImage: map[string]bool{}}
	for _, ch := range c.Files {
		if isChanged(ch) {
			s.names = append(s.names, ch.Path)
			s.withDirs[ch.Path] = true
			addParentDirs(s.withDirs, ch.Path)
		}
	}
	return s
}

// reach reports whether one of the files belongs to a config of image that names the files and directories named.
func (s changedFiles) reach(image string, named []string) bool {
	isListed, known := s.byImage[image]
	if !known {
		isListed = slices.ContainsFunc(s.names, func(name string) bool { return s.bundle.Lists(image, name) })
		s.byImage[image] = isListed
	}
	isChanged := func(name string) bool { return s.withDirs[strings.TrimSuffix(name, "/")] }
	return isListed || slices.ContainsFunc(named, isChanged)
}

// clearOutdatedDigests clears the digest of each config that is only kept, if one of its files is about to change. No
// image can then be built from that config, and be recorded with the old digest, until it is rendered again.
func (c *comparison) clearOutdatedDigests() {
	if c.committed || len(c.nextFiles) == 0 { // so far, it has only the entries that are kept
		return
	}
	changed := c.changedFiles((*Change).changesDigests)
	for _, kept := range c.nextFiles {
		if e := kept.prevEntry; e.ConfigEntry != nil && changed.reach(e.Image, e.Assets) {
			e.Digest = ""
		}
	}
}

// changesDigests reports whether the digest of a config that names the file of ch depends on this change.
func (ch *Change) changesDigests() bool {
	switch {
	case ch.prevEntry != nil:
		return ch.Status == Stale && !ch.prevEntry.Generated && ch.prevEntry.Kind != bundle.KindLink
	case ch.asset != nil && ch.asset.Optional, ch.config != nil && ch.recorded == nil:
		return false
	case ch.modeOnly:
		return (ch.oldInfo.Mode()^ch.asset.Mode)&(setID|0o100) != 0
	}
	return ch.recorded == nil || ch.recorded.sum != "" && ch.recorded.sum != ch.sum()
}

// AffectedConfigs returns the configs in the directory for which Apply would change the text, the digest or one of the
// files that they name. A build that reads one of them must end first. The paths start with [Want.Dir].
func (c *Changes) AffectedConfigs() (names []string) {
	changed := c.changedFiles(func(ch *Change) bool { return ch.Status != Unchanged && ch.Status != EditedStale })
	losesGenerated := false // the wanted configs no longer say which of them named such a file
	for _, ch := range c.Files {
		losesGenerated = losesGenerated || ch.Status == Stale && ch.prevEntry.Generated
		if ch.Status == Stale && ch.prevEntry.Kind == bundle.KindConfig {
			names = append(names, filepath.Join(c.want.Dir, ch.Path))
		}
	}
	for _, ch := range c.nextFiles {
		if ch.isAffectedBy(changed) || losesGenerated && ch.config != nil {
			names = append(names, filepath.Join(c.want.Dir, ch.Path))
		}
	}
	return names
}

// isAffectedBy reports whether ch is a config that gets another digest, or that is or names one of the changed files.
func (ch *Change) isAffectedBy(changed changedFiles) bool {
	switch {
	case ch.config != nil:
		hasNewDigest := ch.recorded != nil && ch.recorded.hasOtherDigest
		return hasNewDigest || changed.withDirs[ch.Path] || changed.reach(ch.Image, ch.config.Named)
	case ch.prevEntry != nil && ch.prevEntry.ConfigEntry != nil:
		return changed.reach(ch.prevEntry.Image, ch.prevEntry.Assets)
	}
	return false
}
