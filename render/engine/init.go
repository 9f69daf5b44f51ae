package engine

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/docs/schema"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/importer"
	"tailor/render/internal/edit/changeset"
	"tailor/render/internal/problem"
	"tailor/render/scaffold"
)

// Init starts a workspace with one image, in the directory [Options.Workspace] or the current one. template is one of
// [scaffold.Names], or "" for `base`.
func Init(ctx context.Context, o Options, image render.Arg, template string) (*Summary, Diagnostics) {
	r := newRun(ctx, o)
	return r.finishEdit(r.initWorkspace(image, cmp.Or(template, "base")))
}

// initWorkspace has the steps of [Init].
func (r *run) initWorkspace(name render.Arg, template string) error {
	r.refuseSet()
	switch lone := template == "simple"; {
	case !slices.Contains(scaffold.Names, template):
		r.usageError(r.Origin, "unknown template `"+template+"`", "write "+diag.Either(scaffold.Names))
	case !matrix.ValidImageName(name.Value):
		r.report.Add(render.BadName(name))
	case !lone && strings.HasPrefix(name.Value, "."):
		r.usageError(name.Span, "tailor does not look for images in the directory `"+name.Value+"`",
			"choose a name that does not begin with a dot")
	case !lone:
		r.report.Add(problem.ImageInOutputDir(name, layout.DefaultOutput)...)
	}
	dir, err := filepath.Abs(r.Workspace.Value)
	if err != nil {
		r.usageError(r.Origin, "the current directory does not exist", "change into a directory that exists")
	}
	if r.failed() {
		return nil
	}
	if err := r.beginEditAt(render.Place{Dir: dir}, false); err != nil {
		return err
	}
	return r.writeScaffold(name, template)
}

// writeScaffold writes the files of a new workspace.
func (r *run) writeScaffold(name render.Arg, template string) error {
	dir := r.sources.Place().Dir
	isCopied := importer.ConfigsIn(dir)
	files, schemas, next := scaffold.Workspace(template, name.Value)
	schemas = slices.DeleteFunc(schemas, func(f scaffold.File) bool { // an existing schema is good enough
		_, err := os.Stat(filepath.Join(dir, f.Path))
		return err == nil
	})
	r.checkEnclosingWorkspace(dir, template == "simple")
	if r.failed() {
		return nil
	}
	if err := scaffold.Stage(r.sources, slices.Concat(schemas, files[1:], files[:1]), nil); err != nil {
		return err
	}
	r.sources.IgnoreOutputs()
	if err := r.commit(false, ""); err != nil {
		return err
	}
	for _, f := range files {
		r.summary.Text += "created " + f.Path + "\n"
	}
	for verb, names := range map[string][]string{"created": r.summary.Files.Created, "changed": r.summary.Files.Changed} {
		if slices.Contains(names, changeset.IgnoreFile) {
			r.summary.Text += verb + " " + changeset.IgnoreFile + "\n"
		}
	}
	if len(schemas) > 0 {
		r.summary.Text += "created " + schema.Dir + "/, the schemas for your editor\n"
	}
	r.suggestNext(next...)
	if isCopied {
		r.summary.Hint = "To start from the configs that are already here, remove these files and run `tailor import .`."
	}
	return nil
}

// checkEnclosingWorkspace reports an existing workspace at or above dir if it would hide the new one, or the new one
// would hide it. lone says that the new workspace is a single image.yaml.
func (r *run) checkEnclosingWorkspace(dir string, lone bool) {
	place, err := render.Find(dir)
	if err != nil || lone == place.Standalone {
		return
	}
	if !lone {
		r.usageError(r.Origin, "a `tailor.yaml` would hide the image in `"+place.Marker+"`",
			"move the image and its fragments into a subdirectory, or run this command in another directory")
		return
	}
	marker := shownPath(relpath.FromCwd(filepath.Join(place.Dir, place.Marker)))
	r.usageError(r.Origin, "this directory is already in the workspace of `"+marker+"`",
		"add an image to it with `tailor add image NAME`, or choose another directory")
}
