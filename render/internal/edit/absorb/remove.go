package absorb

import (
	"context"
	"fmt"
	"slices"

	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render/internal/edit/changeset"
)

// Remove removes a value of an axis of an image, with its cells. The other cells may differ after fragments were
// joined or moved, so it edits the sources until they have the configs that they had. It returns lines that say what
// it did.
func Remove(ctx context.Context, set *changeset.Set, image string, pair matrix.Pair) (string, error) {
	r, err := runWithRetries(ctx, set, func(r *run) error { return r.removeValue(ctx, image, pair) })
	if err != nil {
		return "", err
	}
	return r.out.String() + r.notes, nil
}

func (r *run) removeValue(ctx context.Context, image string, pair matrix.Pair) error {
	var gone []string
	for _, c := range r.before.all {
		if c.Cell.Image.Name == image && slices.Contains(c.Cell.Values, pair) {
			gone = append(gone, c.Output.Slug)
			r.track(&record{fate: removed, oldSlug: c.Output.Slug})
		}
	}
	if gone != nil {
		fmt.Fprintln(&r.out, "removed cells: "+diag.JoinFirst(3, gone))
	}
	if err := r.reopen(ctx, r.editor(image).RemoveValue(pair.Axis, pair.Value)); err != nil {
		return err
	}
	return r.placeAndProve(ctx)
}
