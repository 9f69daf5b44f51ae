package build

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/calls"
	"tailor/render/internal/inputs"
	"tailor/render/output"
)

// CheckOverwrite returns a diagnostic if the file of `--checksums` is an image, an input or a source. The workspace
// must still be open.
func CheckOverwrite(list *calls.List, o Options) error {
	if o.Checksums == "" || o.DryRun {
		return nil
	}
	what := describeResult(o.Checksums, list, o.images())
	if what == "" {
		what = describeInput(o.Checksums, list)
	}
	if what == "" {
		return nil
	}
	return new(diag.New(output.CodeInTheWay, source.NewOutputPath(o.Checksums).Whole(),
		"the checksums would overwrite "+what,
		"`--checksums` names the file to write, such as `"+o.images().Join("SHA256SUMS")+"`"))
}

// describeResult says which image or record the file name is or will be, or returns "".
func describeResult(name string, list *calls.List, images records.Dir) string {
	file := render.WithoutLinks(name)
	for _, c := range list.Calls {
		if relpath.IsWithin(file, render.WithoutLinks(c.Output)) {
			return "the image `" + c.Output + "`"
		}
	}
	if image, _ := records.ImageAround(os.DirFS("/"), strings.TrimPrefix(file, "/")); image != "" {
		return "the image `" + relpath.FromCwd("/"+image) + "`"
	}
	if relpath.IsWithin(file, render.WithoutLinks(images.Records())) ||
		strings.HasPrefix(filepath.Base(file), bundle.Reserved) {
		return "the records of the builds"
	}
	return ""
}

// describeInput says why the existing file name is needed, or returns "". A list of checksums may be replaced if only
// other cells read it, or if it is generated: an installer can carry that of an earlier stage.
func describeInput(name string, list *calls.List) string {
	info, err := os.Stat(name)
	if err != nil {
		return ""
	}
	isList := regexp.MustCompile(`^\\?[0-9a-f]{64} [ *]`).Match(readStart(name))
	selected := calls.FinderOf(list).NewIndex()
	for _, c := range list.Calls {
		selected.Add(calls.InputsOf(c))
	}
	if slug, kind := selected.Reader(name); slug != "" && (!isList || kind != inputs.Generated) {
		return "an input of `" + slug + "`"
	}
	if isList {
		return ""
	}
	all := calls.FinderOf(list).Survey()
	switch slug, _ := all.Reader(name); {
	case slug != "":
		return "an input of `" + slug + "`"
	case all.Sources.Has(info):
		return "a source of the workspace"
	case calls.IsProgram(list, name):
		return "the program that builds the images"
	case layout.IsYAML(name), ic.IsImageFile(name):
		return "what seems to be a config or an image"
	}
	return ""
}
