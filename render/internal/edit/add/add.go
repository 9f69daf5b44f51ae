// Package add adds an image, an axis, values or a fragment to the sources of a workspace. Package scaffold has the
// texts.
package add

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/edit/prove"
	"tailor/render/internal/problem"
	"tailor/render/scaffold"
)

// addition is the state of `tailor add`.
type addition struct {
	report *diag.Report
	set    *changeset.Set
	out    *strings.Builder
	steps  [][]string
	notes  string // of the proof
	w      *render.Workspace
	found  diag.Report // the errors of the workspace before the addition
	words  []render.Arg
}

// Run puts an addition into a set, and proves it. It returns what to tell the user, and commands to run next, each with
// its purpose.
func Run(
	ctx context.Context, set *changeset.Set, kind render.Arg, words []render.Arg, report *diag.Report,
) (text string, next [][]string, err error) {
	a := &addition{report: report, set: set, out: &strings.Builder{}, words: words}
	// Errors elsewhere in the workspace do not stop an addition: it may fix them.
	if a.w, err = set.Open(ctx, &a.found); err != nil {
		return "", nil, err
	}
	defer a.w.Close()
	err = a.add(ctx, kind)
	return a.out.String() + a.notes, a.steps, err
}

func (a *addition) next(steps ...[]string) { a.steps = steps }

func (a *addition) add(ctx context.Context, what render.Arg) error {
	kind := what.Value
	var img *render.Image
	if kind != "image" {
		img = a.target()
	}
	switch {
	case a.report.HasErrors():
		return nil
	case kind == "image" && len(a.words) == 1:
		return a.image(ctx)
	case kind == "axis" && len(a.words) > 1:
		return a.axis(ctx, img)
	case kind == "fragment" && len(a.words) > 0:
		return a.fragment(ctx, img)
	}
	takes := map[string][]string{
		"image": {"one name", "NAME"}, "axis": {"an axis and its values", "[IMAGE] AXIS VALUE..."},
		"fragment": {"an axis with a value", "[IMAGE] AXIS=VALUE[,VALUE]..."},
	}[kind]
	if takes == nil {
		a.report.Add(problem.Usage(what.Span, "cannot add `"+kind+"`", "write `image`, `axis` or `fragment`"))
		return nil
	}
	a.report.Add(problem.Usage(what.Span, "`tailor add "+kind+"` needs "+takes[0],
		"write `tailor add "+kind+" "+takes[1]+"`"))
	return nil
}

// create stages and proves new files and an edit, which may be nil, unless there are errors. The cells of renewed, if
// that is not nil, give way to new ones.
func (a *addition) create(
	ctx context.Context, renewed *render.Image, edit *scaffold.Edit, files ...scaffold.File,
) error {
	if a.report.HasErrors() {
		return nil
	}
	if err := scaffold.Stage(a.set, files, edit); err != nil {
		return err
	}
	intent := prove.Intent{Kind: prove.Add, Gone: map[string]bool{}}
	if renewed != nil {
		for _, c := range a.w.Evaluate(renewed) {
			for _, o := range c.Outputs {
				intent.Gone[o.Slug] = true
			}
		}
	}
	notes, err := prove.Check(ctx, a.set, intent)
	a.notes = notes
	return err
}

// needs reports the errors of a file that the addition must read. The addition fixes errors with the codes in but.
func (a *addition) needs(file string, but ...diag.Code) {
	for _, d := range a.found.All() {
		concerns := func(l diag.Label) bool { return !l.Span.IsZero() && l.Span.File.Path == file }
		if d.Severity == diag.Error && slices.ContainsFunc(d.Labels, concerns) && !slices.Contains(but, d.Code) {
			a.report.Add(d)
		}
	}
}

// target removes the image from the words and returns it. If there is only one image, the words need not name it.
func (a *addition) target() *render.Image {
	a.needs(a.w.Marker())
	if a.report.HasErrors() || len(a.words) == 0 {
		return nil
	}
	name := a.words[0]
	img := a.w.Image(name.Value)
	switch {
	case img != nil:
		a.words = a.words[1:]
	case len(a.w.Images) == 1:
		img = a.w.Images[0]
	case a.found.Errors() > 0:
		a.report.Add(a.found.All()...) // the image may exist and have errors
		return nil
	default:
		var names []string
		for _, img := range a.w.Images {
			names = append(names, img.Name)
		}
		message := "unknown image `" + name.Value + "`"
		if diag.Nearest(name.Value, names) == "" { // the image was probably left out
			message = "the workspace has " + diag.Count(len(names), "image") + ", and `" + name.Value + "` is none of them"
		}
		a.report.Add(diag.New(render.CodeUnknownName, name.Span, message,
			diag.Suggest(name.Value, names, "name the image first: "+diag.Either(names))))
		return nil
	}
	a.needs(img.Path)
	return img
}

// image adds an image in a directory of its own.
func (a *addition) image(ctx context.Context) error {
	name := a.words[0]
	a.needs(a.w.Marker(), render.CodeNoImages, render.CodeNoMember)
	list, faults := a.w.CanAdd(name)
	a.report.Add(problem.ImageInOutputDir(name, cmp.Or(a.w.Settings.OutputDir, layout.DefaultOutput))...)
	a.report.Add(faults...)
	if a.report.HasErrors() {
		return nil
	}
	var edit *scaffold.Edit
	if list.File != nil {
		edit = scaffold.Member(list, name.Value)
		_, faults = edit.After()
		a.report.Add(faults...)
	}
	file := scaffold.Image(name.Value)
	if err := a.create(ctx, nil, edit, file); err != nil || a.report.HasErrors() {
		return err
	}
	fmt.Fprintln(a.out, "created "+a.set.Shown(file.Path))
	if edit != nil {
		fmt.Fprintln(a.out, "added `"+name.Value+"` to `images.members` of "+a.set.Shown(a.w.Marker()))
	}
	a.next(
		[]string{"tailor render " + name.Value, "write its config"},
		[]string{"tailor add axis " + name.Value + " edition home pro", "turn it into two configs, one for each edition"})
	return nil
}

// fragment adds a fragment to an image.
func (a *addition) fragment(ctx context.Context, img *render.Image) error {
	fragment, faults := a.w.NewFragment(img, a.words)
	a.report.Add(faults...)
	if a.report.HasErrors() {
		return nil
	}
	for _, other := range img.Fragments {
		if other.Path != fragment.Path && fragments.SameCondition(other, fragment) {
			a.report.Add(diag.New(scaffold.CodeThere, source.NewPath(path.Join(img.Dir, other.Path)).Whole(),
				"`"+other.Path+"` applies to the same cells as `"+fragment.Path+"` would", "edit the existing file instead"))
		}
	}
	file := scaffold.Fragment(img.Dir, fragment)
	if err := a.create(ctx, nil, nil, file); err != nil || a.report.HasErrors() {
		return err
	}
	fmt.Fprintln(a.out, "created "+a.set.Shown(file.Path))
	if fragment.Feature != "" && fragment.FeatureAt < 0 {
		fmt.Fprintf(a.out, "to enable it, add `%s` to `features:` in %s\n", fragment.Feature, a.set.Shown(img.Path))
		return nil
	}
	all := diag.Count(a.w.CountCells(img, nil), "cell")
	fmt.Fprintf(a.out, "it applies to %d of %s: %s\n", a.w.CountCells(img, fragment.Matches), all, fragment.Reason())
	a.next(
		[]string{"tailor explain " + img.Name, "show its position in the merge order"},
		[]string{"tailor validate", "check that every config renders"})
	return nil
}
