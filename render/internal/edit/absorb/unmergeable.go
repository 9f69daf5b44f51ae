package absorb

import (
	"context"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/internal/edit/spell"
)

// dropUnmergeable removes from fragments the values that fail to merge because the fragments apply to other cells or in
// another order, such as an `$insert` that comes before its anchor. The cells that need these values get them back when
// the changes are placed.
func (r *run) dropUnmergeable(ctx context.Context) error {
	for r.before.err == nil {
		at := firstMergeError(r.now.faults)
		changed := false
		if at.IsZero() {
			break
		}
		err := r.editFragment(at.File.Path, func(root *yamltree.Node) *yamltree.Node {
			var value yamltree.Path // the innermost one around the place
			root.Get("config").Walk(func(n *yamltree.Node) {
				if n.Span.Start <= at.Start && at.End <= n.Span.End {
					value, changed = yamledit.PathOf(root, n.Span)
				}
			})
			if !changed {
				return root
			}
			if i := slices.IndexFunc(value, func(s yamltree.Step) bool { return s.Key == directives.KeyInsert }); i >= 0 {
				value = value[:i+1]
			}
			return spell.Without(root, value)
		})
		if err := r.reopen(ctx, err); err != nil || !changed {
			return err
		}
	}
	return nil
}

// firstMergeError returns the location, in a fragment, of the first error that depends on other layers, or the zero
// Span.
func firstMergeError(faults []diag.Diagnostic) source.Span {
	codes := []diag.Code{
		directives.CodeConflict, directives.CodeAnchor, directives.CodeItemPosition,
		directives.CodeDirectiveValue, // for a `$sort` that is applied to a map
	}
	for _, d := range faults {
		for _, l := range d.Labels {
			if slices.Contains(codes, d.Code) && !l.Span.IsZero() && layout.IsFragment(l.Span.File.Path) {
				return l.Span
			}
		}
	}
	return source.Span{}
}

// editFragment edits a fragment. One that becomes empty is deleted, unless it has notes.
func (r *run) editFragment(name string, change func(*yamltree.Node) *yamltree.Node) error {
	doc, err := r.set.Document(name)
	if err != nil {
		return err
	}
	if want := change(doc.Root); want.Size() > 1 {
		return r.set.Rewrite(doc, want, nil)
	}
	return r.set.Write(name, doc.Emptied())
}
