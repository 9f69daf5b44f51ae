package output

import (
	"os"
	"path"
	"runtime"
	"slices"
	"strings"
	"sync"

	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// State says what happened to an exported config and its sources since the export. Only data is compared, not layout.
type State uint8

// The states.
const (
	InSync         State = iota // the file has the data that its sources give
	SourcesChanged              // it is as it was exported, and out of date
	FileEdited                  // it was edited, and its sources give what they gave
	BothChanged                 // it was edited, and its sources give something else too
	FileDeleted                 // it was exported, and is gone
	NeverExported               // it is missing, and the manifest does not have it
	Unrecorded                  // it differs, and the manifest does not have it
	NoCell                      // it is a config beside the exported ones that no cell makes
)

// Drift is the state of a config in the directory.
type Drift struct {
	// Path is relative to the directory.
	Path  string
	State State
	// Slug and Config are those of the wanted config; "" and nil with NoCell.
	Slug   string
	Config *bundle.Config
	// Text is the content of the file, nil if it is missing.
	Text []byte
	// Question says in one or more lines why a person must choose between the file and its sources, or is "". Only a
	// check of an export sets it.
	Question string
}

// Drifts returns the states of the wanted configs in their order. In a full run, configs that no cell makes follow.
// Call it before Apply.
func (c *Changes) Drifts() []Drift {
	files := filterChanges(c.Files, func(ch *Change) bool { return ch.config != nil })
	out := make([]Drift, len(files))
	work.Parallel(len(files), runtime.GOMAXPROCS(0), func(_, i int) { out[i] = c.drift(files[i]) })
	if c.want.Full {
		return slices.Concat(out, c.unlistedConfigs(slices.Concat(c.nextFiles, c.Files)))
	}
	return out
}

// drift returns the state of one wanted config.
func (c *Changes) drift(ch *Change) Drift {
	switch {
	case ch.verdict != nil:
		return ch.verdict.Drift
	case ch.Status != Missing && ch.oldSum == "":
		return Drift{Path: ch.Path, Slug: ch.config.Output.Slug, Config: ch.config, Text: ch.config.Content(nil)}
	}
	k := c.caseOf(ch, ch.oldSum) // it is no export, or a stale file is in the way
	k.State = k.stateByManifest()
	return k.Drift
}

// parse returns the tree of a YAML text, or nil if the text is empty or invalid.
func parse(text []byte) *yamltree.Node {
	root, _ := yamltree.Parse(source.New("", text))
	return root
}

// unlistedConfigs returns the configs that stand beside the wanted ones, and are neither among files nor sources.
func (c *Changes) unlistedConfigs(files []*Change) []Drift {
	root, err := os.OpenRoot(c.want.Dir)
	if err != nil {
		return nil
	}
	defer root.Close()
	known := map[string]bool{}
	models := map[string]*bundle.Config{} // a config of each directory
	for _, ch := range files {
		known[ch.Path] = true
		if ch.config != nil {
			models[path.Dir(ch.Path)] = ch.config
		}
	}
	var out []Drift
	for dir, model := range models {
		like := sync.OnceValue(func() *yamltree.Node { return parse(model.Content(nil)) })
		for _, name := range namesIn(root, dir) {
			if name = path.Join(dir, name); !known[name] && c.mayBeUnlistedConfig(root, name) {
				if text, _ := root.ReadFile(name); isConfig(parse(text), like()) && !source.New("", text).IsGenerated() {
					out = append(out, Drift{Path: name, State: NoCell, Text: text})
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b Drift) int { return strings.Compare(a.Path, b.Path) })
	return out
}

// mayBeUnlistedConfig reports whether a file is YAML, and neither a source nor the config of a skipped cell.
func (c *Changes) mayBeUnlistedConfig(root *os.Root, name string) bool {
	base := path.Base(name)
	if !layout.IsYAML(base) || base[0] == '.' {
		return false
	}
	info, err := root.Lstat(name)
	return err == nil && info.Mode().IsRegular() && info.Size() <= yamltree.MaxFile && !c.want.Sources.Has(info) &&
		(c.want.Spared == nil || !c.want.Spared(layout.Stem(base)))
}

// isConfig reports whether a document is a config of Image Customizer, as `tailor import` would find it. Beside configs
// for another program, it is enough to have one of their keys.
func isConfig(root, like *yamltree.Node) bool {
	has := func(key string) bool { return root.Get(key) != nil }
	return root != nil && (ic.IsConfig(root) || !ic.IsConfig(like) && slices.ContainsFunc(like.Keys(), has))
}
