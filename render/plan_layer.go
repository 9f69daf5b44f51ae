package render

import (
	"path"
	"slices"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/matrix"
)

// Layer is a document of an image: the image definition, or a fragment.
type Layer struct {
	// Path is relative to the directory of the image. For an inline image it is the path of tailor.yaml.
	Path string
	// Reason says when the layer applies: "base", or for example "edition=pro".
	Reason string
	// Fragment is nil for the image definition.
	Fragment *fragments.Fragment
	// Includes are the files that the document includes.
	Includes []directives.Include

	file     *source.File
	skip     *yamltree.Node   // its `skip`, or nil
	rank     int              // position in the merge order; layers of equal rank are unordered
	sections []yamltree.Entry // the top-level entries that are merged, as written
	parts    [2]*layerPart    // indexed by setupPhase and configPhase
}

// A cell is merged in two phases: first all sections but `config`, then `config`. The first phase decides the
// architecture, which the paths of includes in `config` may use.
const (
	setupPhase = iota
	configPhase
)

// layerPart holds the sections of a [Layer] that are merged in one phase, with their includes resolved.
type layerPart struct {
	directives.Layer

	// document is a map of the sections, or nil if there are none. Root is the same node, or nil if document has
	// unresolved includes and cannot be merged.
	document *yamltree.Node
	includes []directives.Include
	faults   []diag.Diagnostic
	// pathValues are the names in the paths of the includes, with the values that the part was built for. A cell with
	// other values needs a variant of the part.
	pathValues   []matrix.Pair
	variants     []*layerPart            // the variants that were built so far
	variantIndex map[string][]*layerPart // the variants, by their values for the names in pathValues
}

var (
	// sectionNames are the top-level keys of a document that are merged.
	sectionNames = []string{"base", "outputs", "params", "rpmSources", "extraDependencies", extraParamsKey, "config"}
	// includableSections are the sections that may have an `$include`.
	includableSections = []string{"config", "base", "outputs"}
	// sectionKinds maps each section to the kind of node that it must be.
	sectionKinds = map[string]yamltree.Kind{
		"config": yamltree.Map, "base": yamltree.Map, "params": yamltree.Map,
		"outputs": yamltree.List, "rpmSources": yamltree.List, "extraDependencies": yamltree.List,
		extraParamsKey: yamltree.List,
	}
	fragmentKeys = keySpec{
		where: "a fragment",
		names: slices.Concat([]string{"skip"}, sectionNames, []string{"signing"}),
		moved: map[string]string{
			"name": "image.yaml", "matrix": "image.yaml", "selectors": "image.yaml", "features": "image.yaml",
			"operation": "image.yaml", "imageName": "image.yaml", "baseImages": "tailor.yaml",
			KeyInputs: "image.yaml", KeyDependsOn: "image.yaml",
			"match": conditionPath, // of the original tailor
			"when":  conditionPath, "if": conditionPath, "unless": conditionPath, "condition": conditionPath,
		},
	}
)

// conditionPath says where the condition of a fragment belongs.
const conditionPath = "the path of the fragment, as in `by-edition+arch/pro+arm64.yaml` for two axes; " +
	"`tailor add fragment` creates such a file"

// File returns the source file of the layer.
func (l *Layer) File() *source.File { return l.file }

// Config returns the `config` section of the layer with its includes resolved, or nil if it has none or an include is
// still unresolved.
func (l *Layer) Config() *yamltree.Node { return l.parts[configPhase].Root.Get("config") }

// loadLayers reads the fragments of img, builds its layers and reports their faults. If they are already loaded, it
// reports only the faults that were withheld.
func (w *Workspace) loadLayers(img *Image) {
	if img.layers != nil {
		w.report.Add(img.withheld...)
		return
	}
	img.includer = &directives.Includer{Load: img.loadInclude}
	var f faults
	before := w.report.Errors()
	if w.params != nil {
		img.sharedParams = f.sharedParams(w.params, img)
	}
	img.addLayer(&Layer{Path: path.Base(img.Path), Reason: "base", file: img.file}, img.node, &f)
	for i, fragment := range img.Fragments {
		root, file, _ := w.loadYAML(path.Join(img.Dir, fragment.Path))
		l := &Layer{Path: fragment.Path, Reason: fragment.Reason(), Fragment: fragment, file: file, skip: root.Get("skip")}
		l.rank = img.layers[i].rank
		if i == 0 || !fragments.SameRank(img.Fragments[i-1], fragment) {
			l.rank++
		}
		f.checkKeys(root, l.Path, keysOfFragment(fragment, root))
		f.getBool(root, "skip")
		img.addLayer(l, root, &f)
	}
	w.report.Add(f.diags...)
	img.badLayers = w.report.Errors() > before
}

// sharedParams makes a layer from the params of tailor.yaml. They are defaults, so an image can override them.
func (f *faults) sharedParams(n *yamltree.Node, img *Image) *directives.Layer {
	misplaced := checkDirectives("params", n)
	f.add(misplaced...)
	f.checkSection("params", n, img)
	if len(misplaced) > 0 { // merging it would only give errors that follow from these
		return nil
	}
	return &directives.Layer{Root: nestUnder(n, "params", directives.KeyDefault), Reason: "all images"}
}

// sectionsOf returns the non-null entries of root that are merged. It adds an error to f for a `config` in an image
// with `operation: convert`.
func (img *Image) sectionsOf(root *yamltree.Node, f *faults) (out []yamltree.Entry) {
	for _, name := range root.Keys() {
		e := root.Entries[root.Index(name)]
		switch {
		case !slices.Contains(sectionNames, name) || e.Value.IsNull():
		case name == "config" && img.Converts():
			f.failAt(CodeConvertConfig, e.Key.Span, "`"+img.Name+"` has `operation: convert` and a `config`",
				"remove `config`, which a conversion does not read, or remove `operation: convert`")
		default:
			out = append(out, e)
		}
	}
	return out
}

// addLayer builds the parts of l from the document root, adds their faults to f, and appends l to the layers of the
// image.
func (img *Image) addLayer(l *Layer, root *yamltree.Node, f *faults) {
	l.sections = img.sectionsOf(root, f)
	for phase := range l.parts {
		p := img.newPart(l, phase, nil)
		l.parts[phase] = p
		l.Includes = append(l.Includes, p.includes...)
		f.add(img.withoutFollowUpErrors(p.faults)...)
	}
	img.layers = append(img.layers, l)
}

// newPart resolves the includes in the sections of l that belong to phase, and validates those sections. c supplies the
// values of names in include paths. If c is nil, includes with such names stay unresolved, and a part that has one is
// only validated and cannot be merged.
func (img *Image) newPart(l *Layer, phase int, c *Cell) *layerPart {
	p := &layerPart{Layer: directives.Layer{Reason: l.Reason, Rank: l.rank}}
	var entries []yamltree.Entry
	for _, e := range l.sections {
		name := e.Key.Name
		if (name == "config") != (phase == configPhase) {
			continue
		}
		doc := directives.Document{Root: e.Value}
		f := faults{}
		if slices.Contains(includableSections, name) {
			doc, f.diags = img.includer.Include(e.Value, img.pathNames(name, c))
		}
		f.add(checkDirectives(name, doc.Root)...)
		if doc.Root != nil && !hasError(f.diags) {
			f.checkSection(name, doc.Root, img)
		}
		if doc.Root != nil && !hasError(f.diags) {
			entries = append(entries, yamltree.Entry{Key: e.Key, Value: doc.Root})
		}
		p.faults = append(p.faults, f.diags...)
		p.includes = append(p.includes, doc.Includes...)
		for _, name := range doc.Names {
			p.pathValues = append(p.pathValues, matrix.Pair{Axis: name, Value: c.pathValue(name)})
		}
	}
	if len(entries) > 0 {
		p.document = yamltree.NewMap(entries, source.Span{File: l.file})
	}
	if !p.document.Has(yamltree.HasUnresolved) {
		p.Root = p.document
	}
	return p
}

// pathNames returns the names that the paths of includes in section may use, with their values in c unless c is nil.
func (img *Image) pathNames(section string, c *Cell) directives.PathNames {
	out := directives.PathNames{Known: img.Matrix.AxisNames()}
	if c != nil {
		out.Value = c.pathValue
	}
	if _, isAxis := img.Matrix.Axis(matrix.ArchAxis); !isAxis && section == "config" {
		out.Known = append(out.Known, matrix.ArchAxis)
	} else if !isAxis {
		out.Banned = map[string]string{matrix.ArchAxis: bannedArchHelp}
	}
	if !slices.Contains(out.Known, "name") {
		out.Known = append(out.Known, "name")
	}
	return out
}

// pathValue returns the value of `${name}` in the path of an include: an axis value, the architecture, or the image
// name. It returns "" if c is nil.
func (c *Cell) pathValue(name string) string {
	if c == nil {
		return ""
	}
	if value, ok := c.Values.Value(name); ok {
		return value
	}
	if name == matrix.ArchAxis {
		return c.Arch
	}
	return c.Image.Name
}

// resolvePerCellIncludes replaces each layer whose include paths in phase have a `${name}` with a copy in which those
// includes are resolved for the cell.
func (c *Cell) resolvePerCellIncludes(phase int) {
	for i, l := range c.Layers {
		if len(l.parts[phase].pathValues) == 0 {
			continue
		}
		copied := *l
		copied.parts[phase] = l.parts[phase].variantFor(c, l, phase)
		copied.Includes = slices.Concat(copied.parts[setupPhase].includes, copied.parts[configPhase].includes)
		c.add(copied.parts[phase].faults...)
		c.Layers[i] = &copied
	}
}

// variantFor returns the variant of p, the part of l for phase, whose includes are resolved for c. Variants are cached
// by the values of the names in their include paths.
func (p *layerPart) variantFor(c *Cell, l *Layer, phase int) *layerPart {
	var buf [64]byte
	values := buf[:0]
	for _, n := range p.pathValues {
		values = append(append(values, c.pathValue(n.Axis)...), ' ')
	}
	for _, v := range p.variantIndex[string(values)] { // the included files may use more names
		if !slices.ContainsFunc(v.pathValues, func(n matrix.Pair) bool { return n.Value != c.pathValue(n.Axis) }) {
			return v
		}
	}
	v := c.Image.newPart(l, phase, c)
	v.faults = slices.DeleteFunc(v.faults, func(d diag.Diagnostic) bool {
		if d.Severity == diag.Warning { // a warning concerns the file, and must not fail the cell
			c.Image.w.report.Add(d)
		}
		return d.Severity == diag.Warning
	})
	if p.variantIndex == nil {
		p.variantIndex = map[string][]*layerPart{}
	}
	p.variants = append(p.variants, v)
	p.variantIndex[string(values)] = append(p.variantIndex[string(values)], v)
	return v
}

// Sources returns the file of the layer and all files that it includes, as paths from the root. A file that is included
// twice occurs twice.
func (l *Layer) Sources(img *Image) []string {
	out := []string{l.file.Path}
	img.eachInclude(l.Includes, func(name string, _ directives.Include) { out = append(out, name) })
	return out
}

// eachInclude calls visit for each of includes and, recursively, for their nested includes. name is the path of the
// included file from the root.
func (img *Image) eachInclude(includes []directives.Include, visit func(name string, in directives.Include)) {
	for _, in := range includes {
		visit(path.Join(img.Dir, in.Path), in)
		img.eachInclude(in.Includes, visit)
	}
}

// allParts returns the parts of all layers, with all their variants.
func (img *Image) allParts() []*layerPart {
	var out []*layerPart
	for _, l := range img.layers {
		for _, p := range l.parts {
			out = append(append(out, p), p.variants...)
		}
	}
	return out
}

// Included returns the files that the image includes in the cells evaluated so far, as sorted paths from the root.
// texts are the files of `$text`, which a config may also name as assets; documents are the others.
func (img *Image) Included() (documents, texts []string) {
	for _, p := range img.allParts() {
		img.eachInclude(p.includes, func(name string, in directives.Include) {
			if in.Directive == directives.KeyText {
				texts = append(texts, name)
			} else {
				documents = append(documents, name)
			}
		})
	}
	slices.Sort(documents)
	slices.Sort(texts)
	return slices.Compact(documents), slices.Compact(texts)
}

// Documents returns the image definition and its fragments as maps of their sections, with all includes replaced. A
// document that depends on the cell occurs several times, first with unresolved nodes for these includes.
func (img *Image) Documents() []*yamltree.Node {
	var out []*yamltree.Node
	for _, p := range img.allParts() {
		if p.document != nil {
			out = append(out, p.document)
		}
	}
	return out
}
