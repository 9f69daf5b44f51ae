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

// Image is an image of a workspace. Its exported fields do not change after it was opened, except that Cells may be
// computed on demand, see [OpenOptions].
type Image struct {
	Name string
	// Dir is the directory of the image, relative to the root; "." is the root.
	Dir string
	// Path is the file that defines the image, relative to the root.
	Path   string
	Matrix matrix.Matrix
	// Features are the enabled features, in order.
	Features []string
	// Skip is true if the image is selected only when it is named explicitly.
	Skip bool
	// Operation is `customize`, `create` or `convert`. An image with `convert` has no configs.
	Operation string
	// Cells are the cells that the selectors keep, in the order of the matrix. See also [OpenOptions].
	Cells []matrix.Cell
	// Assets are the entries of `assets:`, paths and patterns from Dir.
	Assets []Arg
	// Files are the patterns of `checks.files`, first those of tailor.yaml.
	Files []yamltree.Path
	// Generated are the patterns of `generated:`, first those of tailor.yaml. They are relative to the root.
	Generated []string
	// Fragments are all fragments of the image, in order.
	Fragments []*fragments.Fragment

	w            *Workspace
	file         *source.File
	node         *yamltree.Node    // the definition as it is written
	warnings     []diag.Diagnostic // about its selectors
	layers       []*Layer          // the definition and Fragments; nil until they are loaded
	sharedParams *directives.Layer // the params of tailor.yaml, before all layers; may be nil
	includer     *directives.Includer
	policies     []directives.Policy // of `merge:`
	checks       []*checks.Rule
	trails       trailCache
	trialMergers [2]*directives.Merger // by phase, cached for [Rendering.Trial]
	badMatrix    bool                  // `matrix` has an error, so axes or values may be missing
	badLayers    bool                  // a layer has an error, unreported if the image is not selected
	// broken is true if the definition, the path of a fragment or a setting of tailor.yaml that the cells need has an
	// error, or if the workspace has too many cells. The cells are then not evaluated.
	broken bool

	selectors [2][]matrix.Selector // `include` and `exclude`
	cellCount int                  // the number of cells that the selectors keep

	inputs, dependsOn []*yamltree.Node  // the items of these keys
	asProducer        *producer         // nil until another image refers to this one
	withheld          []diag.Diagnostic // found while asProducer was made; reported once the layers are asked for
}

// maxCells is the most cells that all images of a workspace may have together.
const maxCells = 200_000

// Converts reports whether the image has `operation: convert`, and so no configs.
func (i *Image) Converts() bool { return i.Operation == ic.Convert }

var (
	imageKeys = keySpec{
		where: "an image",
		names: slices.Concat(
			[]string{
				"name", "fileName", "imageName", "skip", "matrix", "selectors", "features", "operation",
				"assets", "generated", "merge", "checks", KeyInputs, KeyDependsOn,
			}, sectionNames,
			[]string{"toolchain", "toolsDir", "signing", "outputArtifacts", "injectFiles"}, // for other tools
		),
		moved: map[string]string{"baseImages": "tailor.yaml", "images": "tailor.yaml", "defaults": "tailor.yaml"},
	}
	selectorsKeys = keySpec{where: "`selectors`", names: []string{"include", "exclude"}}
)

// addImage decodes the image definition n in file, reports its faults, and appends the image to w.Images. dir is the
// directory of the image.
func (w *Workspace) addImage(n *yamltree.Node, file *source.File, dir string) {
	img := &Image{w: w, Dir: dir, Path: file.Path, file: file, node: n}
	var f faults
	f.checkKeys(n, path.Base(file.Path), imageKeys)
	f.decodeName(n, img)
	f.get(n, "fileName", yamltree.Scalar)
	f.get(n, "imageName", yamltree.Scalar)
	img.Skip = f.getBool(n, "skip")
	img.Features = f.features(n)
	img.Assets = f.stringList(n.Get("assets"), "assets")
	img.Generated = slices.Concat(w.generated, f.generated(n, dir))
	img.policies = f.policies(n)
	img.inputs = f.inputs(n)
	img.dependsOn = f.dependsOn(n)
	img.checks, img.Files = f.checks(n)
	img.Files = slices.Concat(w.filePatterns, img.Files)
	operations := ic.OperationNames()
	img.Operation = cmp.Or(f.choice(n, "operation", operations, "unknown operation",
		"the operations are "+diag.List(operations)), operations[0])
	before := len(f.diags)
	f.decodeMatrix(n, img)
	img.badMatrix = len(f.diags) > before || imageKeys.hasTypoOf(n, "matrix")
	w.unreadable = w.unreadable || !matrix.ValidImageName(img.Name)
	if w.cellCount <= maxCells && !hasError(f.diags) {
		f.decodeSelectors(n, img)
		if w.cellCount += img.cellCount; w.cellCount > maxCells {
			key := n.Entries[max(0, n.Index("matrix"))].Key // an image without a matrix has one cell
			f.failAt(matrix.CodeTooManyCells, key.Span,
				fmt.Sprintf("with this matrix the workspace has more than %d cells", maxCells),
				"remove values, add selectors, or split the workspace")
		}
	}
	img.broken = hasError(f.diags) || w.cellCount > maxCells
	w.report.Add(f.diags...)
	w.Images = append(w.Images, img)
}

// withoutFollowUpErrors returns a copy of ds. If `matrix` has an error, it omits the errors about unknown axes, values
// and names, which may only follow from that error.
func (i *Image) withoutFollowUpErrors(ds []diag.Diagnostic) []diag.Diagnostic {
	followUps := []diag.Code{fragments.CodeUnknownAxis, fragments.CodeUnknownValue, directives.CodeIncludeName}
	return slices.DeleteFunc(slices.Clone(ds), func(d diag.Diagnostic) bool {
		return i.badMatrix && slices.Contains(followUps, d.Code)
	})
}

// decodeName sets img.Name from `name:` in n. It adds an error if the name is missing or invalid.
func (f *faults) decodeName(n *yamltree.Node, img *Image) {
	if v := f.get(n, "name", yamltree.Scalar); v != nil {
		img.Name = v.Value
		if !matrix.ValidImageName(v.Value) {
			f.add(BadName(scalarArg(v)))
		}
	}
	if !n.Get("name").IsNull() || imageKeys.hasTypoOf(n, "name") || n != nil && n.Kind != yamltree.Map {
		return
	}
	at := img.file.Whole()
	if n != nil && n.Span.File == img.file {
		at = headSpan(n)
	}
	help := "write `name: NAME` on the first line"
	switch name := path.Base(img.Dir); {
	case path.Base(img.Path) != layout.Image:
		help = "start the item with `- name: NAME`"
	case matrix.ValidImageName(name) && img.Dir != ".":
		help = "write `name: " + name + "` on the first line, like its directory"
	}
	f.failAt(CodeMissingKey, at, "the image has no `name`", help)
}

// BadName returns the error for an invalid image name.
func BadName(name Arg) diag.Diagnostic {
	help := "use letters, digits, `.` and `-`; `_` is reserved to separate the parts of a slug"
	if name.Value == "." || name.Value == ".." {
		help = "add a letter or a digit, because this name would refer to a directory"
	}
	return diag.New(CodeBadName, name.Span, "`"+name.Value+"` cannot be the name of an image", help)
}

// generated decodes the patterns of `generated:`, which are relative to dir, and returns them relative to the root.
func (f *faults) generated(n *yamltree.Node, dir string) []string {
	globs := f.stringList(n.Get("generated"), "generated")
	out := make([]string, len(globs))
	for i, glob := range globs {
		f.expectGlob(glob)
		out[i] = path.Join(EscapeGlob(dir), glob.Value)
	}
	return out
}

// features returns the names under the key `features` of the map n, and reports duplicate and invalid names.
func (f *faults) features(n *yamltree.Node) []string {
	names := f.stringList(n.Get("features"), "features")
	f.checkUnique(names, "the feature `%s` is listed twice", "remove one of the two")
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

// decodeMatrix sets img.Matrix from `matrix:` in n, an ordered map of axes to lists of values.
func (f *faults) decodeMatrix(n *yamltree.Node, img *Image) {
	var axes []matrix.Axis
	before := len(f.diags)
	if n := f.get(n, "matrix", yamltree.Map); n != nil {
		for _, e := range n.Entries {
			items := e.Value.Items
			name := e.Key.Name
			if slices.Contains(selectorsKeys.names, name) && len(items) > 0 && items[0].Kind == yamltree.Map { // GitHub syntax
				f.failAt(CodeUnknownKey, e.Key.Span, "`"+name+"` is not an axis",
					"write `selectors: { "+name+": [...] }` next to `matrix:`")
				continue
			}
			axes = append(axes, matrix.NewAxis(keyArg(e.Key), f.stringList(e.Value, e.Key.Name)...))
		}
	}
	var found []diag.Diagnostic
	img.Matrix, found = matrix.New(axes)
	if len(f.diags) == before { // else these faults may only follow from values that were dropped
		f.add(found...)
	}
}

// keyArg returns the name and the source location of key as an Arg.
func keyArg(key *yamltree.Key) Arg { return Arg{Value: key.Name, Span: key.Span} }

// decodeSelectors stores `selectors:` of n in img, and counts the cells that they keep.
func (f *faults) decodeSelectors(n *yamltree.Node, img *Image) {
	node := n.Get("selectors")
	if !node.IsNull() && n.Get("matrix").IsNull() {
		f.failAt(CodeSelectorsAlone, n.Entries[n.Index("selectors")].Key.Span, "`selectors` needs a `matrix`",
			"add the axes under `matrix:`, or remove `selectors`")
		return
	}
	f.checkKeys(node, "selectors", selectorsKeys)
	img.selectors = [2][]matrix.Selector{f.selectorList(node, "include"), f.selectorList(node, "exclude")}
	count, found := img.Matrix.Count(img.selectors[0], img.selectors[1])
	img.cellCount = count
	for _, d := range found {
		if d.Severity == diag.Warning {
			img.warnings = append(img.warnings, d)
		} else {
			f.add(d)
		}
	}
	if count == 0 && !hasError(f.diags) {
		f.fail(CodeNoCells, node, "the selectors exclude every cell of the matrix",
			"remove an `exclude` selector or make it more specific, because `exclude` wins over `include`")
	}
}

// selectorList decodes the list at key, `include` or `exclude`, in the `selectors` map n.
func (f *faults) selectorList(n *yamltree.Node, key string) []matrix.Selector {
	items := f.mapList(n, key, "a selector", "write `- { axis: value }`")
	out := make([]matrix.Selector, len(items))
	for i, item := range items {
		out[i] = f.selector(item)
	}
	return out
}

// selector decodes a map from axes to a value or a list of values.
func (f *faults) selector(n *yamltree.Node) (selector matrix.Selector) {
	for _, e := range n.Entries {
		var values []Arg
		if !e.Value.IsNull() { // the matrix reports an axis without values
			values = f.stringOrList(e.Value, e.Key.Name)
		}
		selector = append(selector, matrix.NewAxis(keyArg(e.Key), values...))
	}
	return selector
}

// Warnings returns the warnings about the selectors of the image.
func (i *Image) Warnings() []diag.Diagnostic { return i.warnings }

// Node returns the definition of the image as it is written, or nil for an empty file.
func (i *Image) Node() *yamltree.Node { return i.node }
