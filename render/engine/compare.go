package engine

import (
	"context"

	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/internal/compare"
)

// CompareOptions name the two workspaces of a comparison. Without any, [Options.Names] may also have revisions, a range
// of them and directories, as the arguments of `tailor diff` do.
type CompareOptions struct {
	// From is a revision or a directory, by default HEAD.
	From render.Arg
	// To is a revision or a directory, by default the working tree.
	To render.Arg
	// Public says that the result of [Diff] will be published, as in a pull request. Diff then warns of included files
	// that git ignores.
	Public bool
}

// sides returns the two workspaces.
func (c CompareOptions) sides() compare.Options { return compare.Options{From: c.From, To: c.To} }

// Diff says how the selected cells differ between two workspaces. If the selection is two slugs and nothing else, it
// compares these.
func Diff(ctx context.Context, o Options, c CompareOptions) (*diff.Result, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) (*diff.Result, error) {
		result, err := s.sides.Diff(ctx, c.sides())
		if c.Public && result != nil && !result.None() {
			s.sides.WarnOfIgnored(ctx, "this diff")
			if !s.OK() {
				return nil, nil
			}
		}
		if now := s.sides.WorkingTree(); result != nil && now != nil {
			s.noteEdits(ctx, now.Plan.Workspace(), len(now.Cells), func(i int) *bundle.Config { return &now.Cells[i].Config })
		}
		return result, err
	})
}

// Effect is the result of [Affected].
type Effect struct {
	// Slugs are the cells that are new or have another digest, and Removed those that are gone.
	Slugs, Removed []string
	// OfFiles is true if files were named. Slugs are then the cells that use them.
	OfFiles bool
}

// Affected says which images must be built again. [Options.Names] may also have files in place of revisions.
func Affected(ctx context.Context, o Options, c CompareOptions) (*Effect, Diagnostics) {
	return call(ctx, o, func(ctx context.Context, s *run) (*Effect, error) {
		effect, err := s.sides.Affected(ctx, c.sides())
		return (*Effect)(effect), err
	})
}
