package add

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/load"
	"tailor/render/jobs"
	"tailor/render/scaffold"
)

// axis adds an axis to an image, or values to an axis.
func (a *addition) axis(ctx context.Context, img *render.Image) error {
	axis, values := a.words[0], a.words[1:]
	_, known := img.Matrix.Axis(axis.Value)
	if !known && len(values) > 1 && diag.Nearest(axis.Value, []string{img.Name}) != "" {
		a.report.Add(diag.New(render.CodeUnknownName, axis.Span, "unknown image `"+axis.Value+"`",
			"did you mean `"+img.Name+"`? For an axis of this name write `tailor add axis "+img.Name+" "+axis.Value+" ...`"))
		return nil
	}
	a.report.Add(img.CheckAxis(axis, values)...)
	if a.report.HasErrors() {
		return nil
	}
	edit := scaffold.Axis(a.w.Definition(img), axis.Value, source.Values(values))
	_, faults := edit.After()
	a.report.Add(faults...)
	if a.report.HasErrors() {
		return nil
	}
	before := slugsOf(a.w, img)
	renewed := img
	if known {
		renewed = nil
	}
	if err := a.create(ctx, renewed, edit); err != nil {
		return err
	}
	after, err := a.set.Open(ctx, nil)
	if err != nil {
		return err
	}
	defer after.Close()
	grown := after.Image(img.Name)
	now := slugsOf(after, grown)
	format := "%s: new axis `%s` of `%s` with %s\n"
	if known {
		format = "%s: axis `%s` of `%s` now also has %s\n"
	}
	fmt.Fprintf(a.out, format, a.set.Shown(edit.Path()), axis.Value, img.Name, diag.List(source.Values(values)))
	if len(before) > 0 && len(now) > 0 { // otherwise they are not known
		fmt.Fprintln(a.out, slugChange(before, now))
	}
	if known && grown != nil {
		a.inherited(grown, matrix.Selector{matrix.NewAxis(axis, values...)})
	}
	pair := axis.Value + "=" + values[len(values)-1].Value
	a.next(
		[]string{"tailor add fragment " + img.Name + " " + pair, "create a fragment for that value"},
		[]string{"tailor validate", "check that every config renders"})
	return nil
}

// inherited names the fragments with a `!` that apply to the cells of new values.
func (a *addition) inherited(img *render.Image, added matrix.Selector) {
	for _, f := range img.Fragments {
		applies := func(c matrix.Cell) bool { return added.Match(c, "") && f.Matches(c) }
		_, namesAxis := matrix.Matrix(f.When).Axis(added[0].Name)
		if namesAxis && strings.Contains(f.Path, "!") && slices.ContainsFunc(img.Cells, applies) {
			fmt.Fprintf(a.out, "the new cells inherit %s (%s)\n", a.set.Shown(path.Join(img.Dir, f.Path)), f.Reason())
		}
	}
}

// slugsOf returns the slugs of an image, or nil if its cells have errors.
func slugsOf(w *render.Workspace, img *render.Image) []string {
	if img == nil {
		return nil
	}
	var out []string
	plan := w.Plan(render.Selection{Names: []render.Arg{{Value: img.Name}}, Faults: &diag.Report{}})
	for _, job := range jobs.Cells(plan, "") {
		out = append(out, job.Slug)
	}
	return out
}

// slugChange says which slugs disappear and which are new.
func slugChange(before, now []string) string {
	gone := slices.DeleteFunc(slices.Clone(before), load.SlugSet(now))
	fresh := slices.DeleteFunc(slices.Clone(now), load.SlugSet(before))
	switch {
	case len(gone) > 0:
		return diag.Count(len(gone), "slug") + " removed: " + diag.JoinFirst(1, gone) + "; " + addedSlugs(fresh)
	case len(fresh) > 0:
		return "existing slugs are unchanged; " + addedSlugs(fresh)
	}
	return "no slugs were added, because `selectors:` or `skip` excludes the new cells"
}

// addedSlugs counts the new slugs, and names the first.
func addedSlugs(fresh []string) string {
	return strconv.Itoa(len(fresh)) + " added: " + diag.JoinFirst(1, fresh)
}
