package render

import (
	"cmp"
	"fmt"
	"path"
	"slices"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// Image is an image of a workspace. Its exported fields do not change after it was opened.
type Image struct {
	Name string
	// Dir is the directory of the image, relative to the root; "." is the root.
	Dir string
	// Path is the file that defines the image, relative to the root.
	Path   string
	Matrix matrix.Matrix
	// Features are the enabled features, in order.
	Features []string
	// Skip is true if the image takes part only when it is named.
	Skip bool
	// Operation is `customize`, `create` or `convert`. An image with `convert` has no configs.
	Operation string
	// Cells are the cells that the selectors keep, in the order of the matrix. See also [OpenOptions].
	Cells []matrix.Cell
	// Assets are the entries of `assets:`, paths and patterns from Dir.
	Assets []Arg
	// Files are the patterns of `checks.files`, first those of tailor.yaml.
	Files []yamltree.Path
	// Generated are the patterns of `generated:`, first those of tailor.yaml. They start at the root.
	Generated []string
	// Fragments are all fragments of the image, in order.
	Fragments []*fragments.Fragment

	w         *Workspace
	file      *source.File
	node      *yamltree.Node
	warnings  []diag.Diagnostic // about its selectors
	layers    []*Layer          // the definition and Fragments; nil until they are loaded
	shared    *directives.Layer // the params of tailor.yaml, before all layers; may be nil
	includer  *directives.Includer
	policies  []directives.Policy // of `merge:`
	checks    []*checks.Rule
	trails    trails
	trials    [2]*directives.Merger // see [Rendering.Trial]
	badMatrix bool                  // `matrix` has an error, so axes or values may be missing
	badLayers bool                  // a document has an error, which was not reported if the image is not selected
	// The definition or the path of a fragment has an error, so the cells are not evaluated.
	broken bool

	selectors [2][]matrix.Selector // `include` and `exclude`
	count     int                  // of the cells that they keep
}

// maxCells is the most cells that all images of a workspace may have together.
const maxCells = 200_000

// Converts reports whether the image has `operation: convert`, and so no configs.
func (i *Image) Converts() bool { return i.Operation == ic.Convert }

var (
	imageKeys = keys{
		where: "an image",
		names: slices.Concat(
			[]string{
				"name", "fileName", "imageName", "skip", "matrix", "selectors", "features", "operation",
				"assets", "generated", "merge", "checks",
			}, sections,
			[]string{"toolchain", "toolsDir", "signing", "outputArtifacts", "injectFiles"}, // for other tools
		),
		moved: map[string]string{"baseImages": "tailor.yaml", "images": "tailor.yaml", "defaults": "tailor.yaml"},
	}
	selectorsKeys = keys{where: "`selectors`", names: []string{"include", "exclude"}}
)

// addImage reads an image definition; dir is the directory of the image.
func (w *Workspace) addImage(n *yamltree.Node, file *source.File, dir string) {
	img := &Image{w: w, Dir: dir, Path: file.Path, file: file, node: n}
	var f faults
	f.check(n, path.Base(file.Path), imageKeys)
	f.name(n, img)
	f.get(n, "fileName", yamltree.Scalar)
	f.get(n, "imageName", yamltree.Scalar)
	img.Skip = f.flag(n, "skip")
	img.Features = f.features(n)
	img.Assets = f.words(n.Get("assets"), "assets")
	img.Generated = slices.Concat(w.generated, f.generated(n, dir))
	img.policies = f.policies(n)
	img.checks, img.Files = f.checks(n)
	img.Files = slices.Concat(w.filePatterns, img.Files)
	operations := ic.OperationNames()
	img.Operation = cmp.Or(f.choice(n, "operation", operations, "unknown operation",
		"the operations are "+diag.List(operations)), operations[0])
	before := len(f.found)
	f.matrix(n, img)
	img.badMatrix = len(f.found) > before || imageKeys.misspell(n, "matrix")
	w.unreadable = w.unreadable || !matrix.ValidImageName(img.Name)
	if w.cells <= maxCells && !hasError(f.found) {
		f.selectors(n, img)
		if w.cells += img.count; w.cells > maxCells {
			f.failAt(matrix.CodeTooManyCells, n.Entries[n.Index("matrix")].Key.Span,
				fmt.Sprintf("with this matrix the workspace has more than %d cells", maxCells),
				"remove values, add selectors, or split the workspace")
		}
	}
	img.broken = hasError(f.found) || w.cells > maxCells
	w.report.Add(f.found...)
	w.Images = append(w.Images, img)
}

// withoutSequels returns the errors that do not just follow from an error in `matrix`.
func (i *Image) withoutSequels(ds []diag.Diagnostic) []diag.Diagnostic {
	sequels := []diag.Code{fragments.CodeUnknownAxis, fragments.CodeUnknownValue, directives.CodeIncludeName}
	return slices.DeleteFunc(slices.Clone(ds), func(d diag.Diagnostic) bool {
		return i.badMatrix && slices.Contains(sequels, d.Code)
	})
}

func (f *faults) name(n *yamltree.Node, img *Image) {
	if v := f.get(n, "name", yamltree.Scalar); v != nil {
		img.Name = v.Value
		if !matrix.ValidImageName(v.Value) {
			f.add(BadName(word(v)))
		}
	}
	if !n.Get("name").IsNull() || imageKeys.misspell(n, "name") || n != nil && n.Kind != yamltree.Map {
		return
	}
	at := img.file.Whole()
	if n != nil && n.Span.File == img.file {
		at = head(n)
	}
	help := "write `name: NAME` on the first line"
	switch name := path.Base(img.Dir); {
	case path.Base(img.Path) != layout.Image:
		help = "write `- name: NAME` first"
	case matrix.ValidImageName(name) && img.Dir != ".":
		help = "write `name: " + name + "` on the first line, like its directory"
	}
	f.failAt(CodeMissingKey, at, "the image has no `name`", help)
}

// BadName makes the error about a name that no image can have.
func BadName(name Arg) diag.Diagnostic {
	help := "use letters, digits, `.` and `-`: `_` separates the parts of a slug"
	if name.Value == "." || name.Value == ".." {
		help = "it would be a directory: use a letter or a digit too"
	}
	return diag.New(CodeBadName, name.Span, "`"+name.Value+"` cannot be the name of an image", help)
}

// generated reads the patterns of `generated:`, which start at dir, and returns them from the root.
func (f *faults) generated(n *yamltree.Node, dir string) []string {
	globs := f.words(n.Get("generated"), "generated")
	out := make([]string, len(globs))
	for i, glob := range globs {
		f.isPattern(glob)
		out[i] = path.Join(EscapeGlob(dir), glob.Value)
	}
	return out
}

func (f *faults) features(n *yamltree.Node) []string {
	names := f.words(n.Get("features"), "features")
	f.unique(names, "the feature `%s` is listed twice", "remove one of the two")
	out := make([]string, len(names))
	for i, name := range names {
		out[i] = name.Value
		if !matrix.ValidName(name.Value) {
			f.failAt(CodeBadValue, name.Span, "`"+name.Value+"` cannot be the name of a feature",
				"use letters, digits, `.` and `-`, and begin with a letter or a digit")
		}
	}
	return out
}

// matrix reads `matrix:`, an ordered map of axes to lists of values.
func (f *faults) matrix(n *yamltree.Node, img *Image) {
	var axes []matrix.Axis
	before := len(f.found)
	if n := f.get(n, "matrix", yamltree.Map); n != nil {
		for _, e := range n.Entries {
			items, name := e.Value.Items, e.Key.Name
			if slices.Contains(selectorsKeys.names, name) && len(items) > 0 && items[0].Kind == yamltree.Map { // as on GitHub
				f.failAt(CodeUnknownKey, e.Key.Span, "`"+name+"` is not an axis",
					"write `selectors: { "+name+": [...] }` beside `matrix:`")
				continue
			}
			axes = append(axes, matrix.NewAxis(keyWord(e.Key), f.words(e.Value, e.Key.Name)...))
		}
	}
	var found []diag.Diagnostic
	img.Matrix, found = matrix.New(axes)
	if len(f.found) == before { // else values are missing
		f.add(found...)
	}
}

func keyWord(key *yamltree.Key) Arg { return Arg{Value: key.Name, Span: key.Span} }

// selectors reads `selectors:` and counts the cells of the image.
func (f *faults) selectors(n *yamltree.Node, img *Image) {
	node := n.Get("selectors")
	if !node.IsNull() && n.Get("matrix").IsNull() {
		f.failAt(CodeSelectorsAlone, n.Entries[n.Index("selectors")].Key.Span, "`selectors` needs a `matrix`",
			"add the axes under `matrix:`, or remove `selectors`")
		return
	}
	f.check(node, "selectors", selectorsKeys)
	img.selectors = [2][]matrix.Selector{f.selectorList(node, "include"), f.selectorList(node, "exclude")}
	count, found := img.Matrix.Count(img.selectors[0], img.selectors[1])
	img.count = count
	for _, d := range found {
		if d.Severity == diag.Warning {
			img.warnings = append(img.warnings, d)
		} else {
			f.add(d)
		}
	}
	if count == 0 && !hasError(f.found) {
		f.fail(CodeNoCells, node, "the selectors leave no cell of the matrix",
			"remove an `exclude` selector, or add an `include` one")
	}
}

func (f *faults) selectorList(n *yamltree.Node, key string) []matrix.Selector {
	items := f.maps(n, key, "a selector", "write `- { axis: value }`")
	out := make([]matrix.Selector, len(items))
	for i, item := range items {
		for _, e := range item.Entries {
			var values []Arg
			if !e.Value.IsNull() { // the matrix reports an axis without values
				values = f.texts(e.Value, e.Key.Name)
			}
			out[i] = append(out[i], matrix.NewAxis(keyWord(e.Key), values...))
		}
	}
	return out
}

// Warnings returns the warnings about the selectors of the image.
func (i *Image) Warnings() []diag.Diagnostic { return i.warnings }

// Node returns the definition of the image as it is written, or nil for an empty file.
func (i *Image) Node() *yamltree.Node { return i.node }
