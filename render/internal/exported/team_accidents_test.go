package exported_test

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

type disagreement struct {
	place

	config, source string
}

// The accidents that tailor must never get wrong.
const (
	fullRevert   = "a revert that changed sources and configs"
	missedInFull = "a commit that missed a fragment and changed a config"
)

func (m *team) forget(slot string) {
	maps.DeleteFunc(m.accidents, func(d disagreement, _ string) bool { return d.slot == slot })
}

func (m *team) revert(commit string) {
	old := m.committed()
	m.undo("any other revert", func() { m.integrate("revert", "--no-edit", commit) })
	if config, source := m.changesOfHead(); config && source {
		m.noteAccidents(old, fullRevert)
	}
}

// sides are the facts of the configs and of the sources.
type sides struct{ config, source facts }

// committed returns the facts of HEAD.
func (m *team) committed() sides {
	here := m.git("rev-parse", "--show-toplevel")
	dir := m.clone()
	m.t.Chdir(dir)
	defer m.t.Chdir(here)
	return sides{configFacts(), m.sourceFacts()}
}

// changesOfHead reports whether the last commit has changed a config, and a source.
func (m *team) changesOfHead() (config, source bool) {
	for name := range strings.FieldsSeq(m.git("diff-tree", "-r", "--name-only", "--no-commit-id", "HEAD")) {
		config = config || slices.Contains(configs, name)
		source = source || name == "image.yaml" || strings.HasPrefix(name, "by-")
	}
	return config, source
}

// noteAccidents notes the values on which the last commit has ended an agreement.
func (m *team) noteAccidents(old sides, kind string) {
	now := m.committed()
	for _, at := range differences(now.config, now.source) {
		isMissed := kind != missedInFull || now.source[at] != m.sourceFacts()[at]
		if old.source != nil && now.source != nil && old.config[at] == old.source[at] && isMissed {
			m.accidents[disagreement{at, now.config[at], now.source[at]}] = kind
		}
	}
}

// missFirstFragment absorbs a few edits, and commits without the new fragment. With two variants that can happen only
// once, so random steps seldom do it.
func (m *team) missFirstFragment() {
	for range 4 {
		m.edit(pick(m, configs))
	}
	m.sync()
	m.commitWithout([]string{"by-variant/big.yaml"})
}

// commitWithout commits all but some new fragments.
func (m *team) commitWithout(fragments []string) {
	for _, name := range fragments {
		for _, slot := range slots {
			if strings.Contains(read(name), slot) {
				m.doubts[slot] = cmp.Or(m.doubts[slot], "any other missed fragment")
			}
		}
	}
	old := m.committed()
	m.tryGit("commit", "-qam", "work")
	if config, _ := m.changesOfHead(); config {
		m.noteAccidents(old, missedInFull)
	}
	if m.rng.IntN(2) == 0 { // the work goes on in a checkout that never had them
		m.git("clean", "-fd")
	}
}
