package render

import (
	"slices"
	"strings"

	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// Document is a YAML node together with the file that contains it.
type Document struct {
	File *source.File
	// Root is the tree of the whole file, and Node is the subtree of interest.
	Root, Node *yamltree.Node
}

// Definition returns the definition of an image. Its file must have no faults.
func (w *Workspace) Definition(img *Image) Document {
	root, _ := w.files.load(img.Path).parse()
	return Document{img.file, root, img.node}
}

// CanAdd checks that an image called name can be added in a directory of the same name, and returns the errors if not.
// unnamed is the `images.members` list of tailor.yaml if the directory must be added to that list, else the zero
// Document.
func (w *Workspace) CanAdd(name Arg) (unnamed Document, _ []diag.Diagnostic) {
	var f faults
	if !matrix.ValidImageName(name.Value) {
		f.add(BadName(name))
	}
	if other := w.Image(name.Value); other != nil {
		f.checkUnique([]Arg{other.nameArg(), name}, "two images would be named `%s`",
			"choose another name, since every slug starts with it")
	}
	if w.marker == layout.Image {
		f.failAt(CodeNotTaken, name.Span, "a workspace without a tailor.yaml has only one image, its `"+layout.Image+"`",
			"create a `"+layout.Workspace+"`, and move the image and its fragments into a subdirectory")
	}
	if len(f.diags) > 0 {
		return unnamed, f.diags
	}
	doc := w.load(w.marker)
	root, _ := doc.parse()
	images := root.Get("images")
	var ignored faults // Open already reported the faults of these lists
	for _, m := range ignored.stringList(images.Get("exclude"), "exclude") {
		if layout.Matches(m.Value, name.Value) {
			f.failAt(CodeNotTaken, name.Span, "`images.exclude` excludes the directory `"+name.Value+"`",
				"choose another name, or change the pattern", diag.Label{Span: m.Span, Text: "excluded here"})
			return unnamed, f.diags
		}
	}
	members := images.Get("members")
	coversName := func(m Arg) bool { return layout.MatchesMember(m.Value, name.Value) }
	switch {
	case members.IsNull() && layout.IsHidden(name.Value):
		f.failAt(CodeNotTaken, name.Span, "tailor does not look for images in the directory `"+name.Value+"`",
			"choose a name that does not begin with a dot, or list the directories in `images.members`")
	case !members.IsNull() && !slices.ContainsFunc(ignored.stringList(members, "members"), coversName):
		unnamed = Document{doc.file, root, members}
	}
	return unnamed, f.diags
}

// CheckAxis returns the errors that adding values to axis would cause in the matrix of the image. The axis may be new.
func (i *Image) CheckAxis(axis Arg, values []Arg) []diag.Diagnostic {
	axes := slices.Clone(i.Matrix)
	at := slices.Index(i.Matrix.AxisNames(), axis.Value)
	if at < 0 {
		at = len(axes)
		axes = append(axes, matrix.NewAxis(axis))
	}
	for _, v := range values {
		axes[at].Add(v)
	}
	_, faults := matrix.New(axes)
	for k, f := range faults {
		if f.Code == matrix.CodeTwice && !f.Labels[len(f.Labels)-1].Span.IsCommandLine() {
			faults[k].Message = "axis `" + axis.Value + "` already has the value `" + f.Primary().Span.Text() + "`"
			faults[k].Help = "name only the new values"
		}
	}
	return faults
}

// NewFragment returns the fragment for the cells that args select: each `axis=value[,value]`, in any order, or
// `feature=NAME` alone. It returns nil and errors if args are invalid, or if the path of the fragment would be invalid
// for another image in the same directory.
func (w *Workspace) NewFragment(img *Image, args []Arg) (*fragments.Fragment, []diag.Diagnostic) {
	name, faults := img.fragmentPath(args)
	if len(faults) > 0 {
		return nil, faults
	}
	fragment, faults := fragments.Parse(name, img.fragmentInfo())
	for _, other := range w.Images {
		if other == img || other.Dir != img.Dir {
			continue
		}
		_, more := fragments.Parse(name, other.fragmentInfo())
		for _, f := range more {
			f.Notes = append(f.Notes, "`"+other.Name+"` is in the same directory, so this fragment would apply to it too")
			if f.Code == fragments.CodeUnknownAxis {
				f.Message = "`" + other.Name + "` has no axis `" + f.Primary().Span.Text() + "`"
				f.Help = "add that axis to `" + other.Name + "` too, or move the two images into separate directories"
			}
			faults = append(faults, f)
		}
	}
	if len(faults) > 0 {
		return nil, faults
	}
	return fragment, nil
}

// fragmentInfo returns what package fragments needs to find and parse the fragments of the image.
func (i *Image) fragmentInfo() fragments.Image {
	return fragments.Image{Dir: i.Dir, Matrix: i.Matrix, Features: i.Features}
}

// fragmentPath returns the path of the fragment for the cells that args select, such as `by-edition/pro.yaml` for
// `edition=pro`.
func (i *Image) fragmentPath(args []Arg) (string, []diag.Diagnostic) {
	const feature = matrix.FeatureAxis + "="
	for _, arg := range args {
		name, ok := strings.CutPrefix(arg.Value, feature)
		switch {
		case ok && (len(args) > 1 || strings.Contains(name, ",")):
			return "", []diag.Diagnostic{diag.New(matrix.CodeBadSelect, arg.Span,
				"`feature=` cannot be combined with other conditions",
				"write only `"+feature+"NAME`")}
		case ok:
			return fragments.FeaturePath(name), nil
		}
	}
	pins, faults := matrix.ParseSelect(args)
	for _, f := range i.Matrix.Check(pins) {
		if f.Primary().Span.Text() == matrix.ArchAxis {
			f.Message = "`" + i.Name + "` has no axis `arch`"
			f.Help = "its architecture comes from its base; `tailor add axis " + i.Name + " arch amd64 arm64` makes it an axis"
		}
		faults = append(faults, f)
	}
	if len(faults) > 0 {
		return "", faults
	}
	return fragments.Path(i.Matrix, pins), nil
}

// Node returns the document of a layer of an image as it is written, or nil for an empty file.
func (l *Layer) Node(img *Image) *yamltree.Node {
	if l.Fragment == nil {
		return img.node
	}
	root, _ := img.w.files.load(l.file.Path).parse() // its faults were reported when it was loaded
	return root
}

// Node returns the file that defines the workspace as it is written, or nil if it is empty.
func (w *Workspace) Node() *yamltree.Node {
	root, _ := w.files.load(w.marker).parse() // Open reported the faults
	return root
}
