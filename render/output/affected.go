package output

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/render/bundle"
)

// This file finds the configs whose images a change of files affects, whether or not their cells are selected.

// pathSet holds paths of files, and the directories that contain them.
type pathSet map[string]bool

func (s pathSet) add(name string) {
	s[name] = true
	addParentDirs(s, name)
}

// hasAny reports whether s has one of named, the files and directories of a config.
func (s pathSet) hasAny(named []string) bool {
	return len(s) > 0 && slices.ContainsFunc(named, func(name string) bool { return s[strings.TrimSuffix(name, "/")] })
}

// clearOutdatedDigests clears the digest of each config that is only kept, if one of its files is about to change. No
// image can then be built from that config, and be recorded with the old digest, until it is rendered again.
func (c *comparison) clearOutdatedDigests() {
	if c.committed || len(c.nextFiles) == 0 { // so far, it has only the entries that are kept
		return
	}
	changed := pathSet{}
	for _, ch := range c.Files {
		if ch.changesDigests() {
			changed.add(ch.Path)
		}
	}
	for _, kept := range c.nextFiles {
		if e := kept.prevEntry; e.ConfigEntry != nil && changed.hasAny(e.Assets) {
			e.Digest = ""
		}
	}
}

// changesDigests reports whether the digest of a config that names the file of ch depends on this change.
func (ch *Change) changesDigests() bool {
	switch {
	case ch.prevEntry != nil:
		return ch.Status == Stale && !ch.prevEntry.Generated && ch.prevEntry.Kind != bundle.KindLink
	case ch.asset != nil && ch.asset.Optional:
		return false
	case ch.modeOnly:
		return (ch.oldInfo.Mode()^ch.asset.Mode)&(setID|0o100) != 0
	}
	return ch.recorded == nil || ch.recorded.sum != "" && ch.recorded.sum != ch.sum()
}

// AffectedConfigs returns the configs in the directory for which Apply would change the text, the digest or one of the
// files that they name. A build that reads one of them must end first. The paths start with [Want.Dir].
func (c *Changes) AffectedConfigs() (names []string) {
	changed := pathSet{}
	losesGenerated := false // the wanted configs no longer say which of them named such a file
	for _, ch := range c.Files {
		if ch.Status == Unchanged || ch.Status == EditedStale {
			continue
		}
		changed.add(ch.Path)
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
func (ch *Change) isAffectedBy(changed pathSet) bool {
	switch {
	case ch.config != nil:
		return changed[ch.Path] || ch.recorded != nil && ch.recorded.hasOtherDigest || changed.hasAny(ch.config.Named)
	case ch.prevEntry != nil && ch.prevEntry.ConfigEntry != nil:
		return changed.hasAny(ch.prevEntry.Assets)
	}
	return false
}
