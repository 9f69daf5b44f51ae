// Package tidy absorbs edits so that a fragment lists what its variant has, not what it overrides.
//
// Package placement makes each change with the fewest lines, which often is an override. Many of those make sources
// that nobody can read. So this package does some work before it, and some after:
//
//	layouts.go    keeps disk layouts whole: another value is a param (params.go), other partitions are another file
//	variant.go    writes the fragment of a new variant at once, with restate.go
//	parts.go      lets a variant use a part that it has, and inline one that it mostly overrides
//	lists.go      edits an inherited list instead of replacing it
//	barriers.go   reports the overrides that still hide an inherited list
//	move.go       moves a value down that many cells override, and one up that all have
//	redundant.go  removes overrides that do nothing
//	removed.go    does the same after cells are removed
//	comments.go   moves comments with their values
//
// It looks only at the values that the edits touch (facts.go). Each step is a proposal that the draft checks by
// merging, and none is needed for the right data: where a step fails, the override stays. For a new variant no step
// may change a file of another one, because that would conflict with open branches.
package tidy

import (
	"context"
	"slices"

	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/placement"
)

type (
	cell  = placement.Cell
	layer = placement.Layer
	node  = yamltree.Node
)

// tidier is the state of [Reach].
type tidier struct {
	*placement.Draft

	set   *changeset.Set
	isNew map[*cell]bool
	// before has the config, with its names not filled in, and the params that each edited cell had at the start.
	before map[*cell][2]*node
	// gained and lost have the facts of the edited cells that the run has changed.
	gained, lost map[*cell]facts
	// touched has the paths in a layer, such as config.os.hostname, at which an override may have become redundant.
	// Each key is the path as a string.
	touched map[string]yamltree.Path
	// maybeUnusedParams are the params that a cell used before the edit, and may no longer need.
	maybeUnusedParams map[*cell][]string
	// newFragments has the fragments of the new cells.
	newFragments map[*cell]*layer
	// moved has the files that values have moved from or to.
	moved map[string]bool
}

// Earlier says what a run has done to the sources before the draft was opened.
type Earlier struct {
	// Touched are paths in layers that it has edited.
	Touched []yamltree.Path
	// Removed are the cells that it has removed.
	Removed []*render.Cell
}

// Reach edits d until each cell has its goal config, and then simplifies the sources. It treats deferred cells as new
// variants, and returns the new overrides that hide an inherited list.
func Reach(ctx context.Context, set *changeset.Set, d *placement.Draft, earlier Earlier) ([]Barrier, error) {
	t := &tidier{
		Draft: d, set: set, isNew: map[*cell]bool{}, gained: map[*cell]facts{}, lost: map[*cell]facts{},
		touched: map[string]yamltree.Path{}, maybeUnusedParams: map[*cell][]string{}, moved: map[string]bool{},
		newFragments: map[*cell]*layer{}, before: map[*cell][2]*node{},
	}
	var edited, added []*cell
	for _, c := range d.Cells {
		t.isNew[c] = c.Deferred
		if c.Deferred {
			added = append(added, c)
		} else if !yamltree.Equal(c.Config, c.Want) {
			raw, _, params := d.Current(c)
			edited = append(edited, c)
			t.before[c] = [2]*node{raw, params}
		}
	}
	t.changeLayouts(edited)
	if err := d.Reach(ctx); err != nil {
		return nil, err
	}
	if err := t.addVariants(ctx, added, earlier.Touched); err != nil {
		return nil, err
	}
	t.cleanUp(ctx, edited, earlier.Touched)
	t.cleanUpAfterRemoval(earlier.Removed)
	for c, l := range t.newFragments {
		t.copyConfigComments(c, l.File)
	}
	return t.newBarriers(slices.Concat(edited, added)), ctx.Err()
}

// cleanUp makes the sources plainer where the configs of some cells have changed, and at the touched paths.
func (t *tidier) cleanUp(ctx context.Context, edited []*cell, touched []yamltree.Path) {
	clear(t.touched)
	clear(t.gained)
	clear(t.lost)
	for _, at := range touched {
		t.touch(at)
	}
	for _, c := range edited {
		t.noteChanges(c, t.before[c][0], t.before[c][1])
	}
	carry := t.trackComments(t.affectedLayers(edited))
	for _, pass := range []func([]*cell){
		t.dropRedundant, t.editLists, t.inlineParts, t.moveDown, t.moveUp, t.dropNewOverridden, t.dropRedundant,
	} {
		if ctx.Err() == nil {
			pass(edited)
		}
	}
	carry()
}

// noteChanges compares c with its previous config and params. It records the facts that c has gained and lost, the
// touched paths, and the params that may now be unused.
func (t *tidier) noteChanges(c *cell, oldRaw, oldParams *node) {
	raw, _, params := t.Current(c)
	old := factsOf(oldRaw)
	now := factsOf(raw)
	names := namesIn(raw)
	t.gained[c] = now.minus(old)
	t.lost[c] = old.minus(now)
	for _, f := range slices.Concat(t.gained[c], t.lost[c]) {
		t.touch(append(yamledit.Keys("config"), f.at...))
	}
	for _, list := range now.byPath() { // to move an item, placement may have edited the layers that others inherit
		if at := list[0].at; list[0].isItem && !yamltree.Equal(oldRaw.At(at), raw.At(at)) {
			t.touch(append(yamledit.Keys("config"), at...))
		}
	}
	for _, name := range namesIn(oldRaw) {
		if !slices.Contains(names, name) {
			t.maybeUnusedParams[c] = append(t.maybeUnusedParams[c], name)
		}
	}
	for _, e := range items.PairEntries(oldParams, params) {
		if !yamltree.Equal(e.Old, e.New) && !t.isNew[c] {
			t.touch(yamledit.Keys("params", e.Key))
		}
	}
}

func (t *tidier) touch(at yamltree.Path) { t.touched[at.String()] = at }

// rawConfig returns the current config of c before its names are filled in.
func (t *tidier) rawConfig(c *cell) *node {
	raw, _, _ := t.Current(c)
	return raw
}

func filter[S ~[]E, E any](all S, keep func(E) bool) S {
	return slices.DeleteFunc(slices.Clone(all), func(e E) bool { return !keep(e) })
}

// namesIn returns the names that a config uses.
func namesIn(config *node) (names []string) {
	walk(config, func(n *node) { names = append(names, template.Names(n.Value)...) })
	slices.Sort(names)
	return slices.Compact(names)
}
