package engine

import (
	"cmp"
	"context"
	"path"
	"strings"

	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/internal/edit/absorb"
	"tailor/render/internal/edit/axes"
)

// VariantOptions are the options of [Rename] and [Remove].
type VariantOptions struct {
	// Image may be empty if the workspace has only one.
	Image render.Arg
	// Target is `AXIS=VALUE`. Rename also takes `AXIS`.
	Target render.Arg
	// DryRun writes nothing. The summary then ends with the diff of the sources.
	DryRun bool
}

// target returns the axis and the value, which is empty without a `=`.
func (v VariantOptions) target() (axis, value render.Arg) {
	name, rest, _ := strings.Cut(v.Target.Value, "=")
	end := len(v.Target.Value)
	return render.Arg{Value: name, Span: v.Target.Part(0, len(name))},
		render.Arg{Value: rest, Span: v.Target.Part(end-len(rest), end)}
}

// Rename gives an axis or one of its values another name in the sources of an image. It writes them only if no config
// changes, apart from the texts that have the value filled in.
func Rename(ctx context.Context, o Options, v VariantOptions, name render.Arg) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.rename(v, name))
}

// rename has the steps of [Rename].
func (r *run) rename(v VariantOptions, name render.Arg) error {
	axis, value := v.target()
	if strings.HasSuffix(v.Target.Value, "=") || strings.Contains(name.Value, "=") {
		r.usageError(v.Target.Span, "`tailor rename` needs an axis or a value, followed by just the new name",
			"write `tailor rename [IMAGE] AXIS=OLD NEW` or `tailor rename [IMAGE] AXIS NEW`")
	}
	img, err := r.openImageToEdit(v)
	if err != nil {
		return err
	}
	r.report.Add(axes.CheckRename(img, axis, value, name)...)
	if r.failed() {
		return errReported
	}
	text, err := absorb.Rename(r.ctx, r.sources, img.Name, matrix.Pair{Axis: axis.Value, Value: value.Value}, name.Value)
	if err != nil {
		return err
	}
	return r.commitVariants(v.DryRun, text)
}

// Remove removes a value of an axis from the sources of an image, with its cells and what only they use. It writes the
// sources only if no other config changes.
func Remove(ctx context.Context, o Options, v VariantOptions) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.remove(v))
}

// remove has the steps of [Remove].
func (r *run) remove(v VariantOptions) error {
	axis, value := v.target()
	if value.Value == "" || strings.ContainsAny(v.Target.Value, ",!") {
		r.usageError(v.Target.Span,
			"`tailor remove` needs exactly one value of an axis", "write `tailor remove [IMAGE] AXIS=VALUE`")
	}
	img, err := r.openImageToEdit(v)
	if err != nil {
		return err
	}
	r.report.Add(axes.CheckRemove(img, axis, value)...)
	if r.failed() {
		return errReported
	}
	text, err := absorb.Remove(r.ctx, r.sources, img.Name, matrix.Pair{Axis: axis.Value, Value: value.Value})
	if err != nil {
		return err
	}
	return r.commitVariants(v.DryRun, text)
}

// openImageToEdit begins an edit, opens the workspace, and returns the image that v names, or the only one.
func (r *run) openImageToEdit(v VariantOptions) (img *render.Image, err error) {
	if err := r.beginEdit(v.DryRun); err != nil {
		return nil, err
	}
	if r.workspace, err = r.sources.Open(r.ctx, &r.report); err != nil {
		return nil, err
	}
	r.atEnd(r.workspace.Close)
	if r.failed() {
		return nil, errReported
	}
	switch images := r.workspace.Images; {
	case v.Image.Value != "":
		img = r.workspace.FindImage(v.Image)
	case len(images) == 1:
		img = images[0]
	default:
		r.usageError(v.Target.Span, "the workspace has "+diag.Count(len(images), "image"),
			"name the image first; `tailor list` lists them")
	}
	if img == nil {
		return nil, errReported
	}
	return img, nil
}

// commitVariants writes the sources after a rename or a removal, which text describes, and suggests the next command.
func (r *run) commitVariants(dryRun bool, text string) error {
	if dryRun {
		return r.commit(true, strings.TrimPrefix(text+"\n", "\n")+r.sources.Diff())
	}
	if err := r.commit(false, r.sources.Summary("")+text); err != nil {
		return err
	}
	w := r.workspace
	command := "tailor render"
	if _, err := w.Stat(path.Join(cmp.Or(w.Settings.ExportDir, "."), render.OutputManifest)); err == nil {
		command = "tailor export"
	}
	r.suggestNext([]string{command, "write the configs, and delete the obsolete ones"})
	return nil
}
