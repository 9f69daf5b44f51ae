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
	skip     *yamltree.Node // its `skip`, or nil
	rank     int
	sections []yamltree.Entry // as written
	parts    [2]*part
}

// The two merges of a cell: first all sections but `config`, then `config`. The first one decides the architecture,
// which the paths of includes in `config` may use.
const (
	setup = iota
	conf
)

// part is what a document adds to one of the two merges.
type part struct {
	directives.Layer

	// document is also the Root of the layer, unless it has unresolved includes and cannot be merged.
	document *yamltree.Node
	includes []directives.Include
	faults   []diag.Diagnostic
	// names are the names in the paths of its includes, with their values. Cells with other values need another part:
	// variants are those that were made so far.
	names    []matrix.Pair
	variants []*part
	byValues map[string][]*part // the variants, by their values of these names
}

var (
	// sections are the keys of a document that are merged.
	sections = []string{"base", "outputs", "params", "rpmSources", "extraDependencies", "config"}
	// includable are the sections that may have an `$include`.
	includable = []string{"config", "base", "outputs"}
	// kinds are the kinds of values that the sections must have.
	kinds = map[string]yamltree.Kind{
		"config": yamltree.Map, "base": yamltree.Map, "params": yamltree.Map,
		"outputs": yamltree.List, "rpmSources": yamltree.List, "extraDependencies": yamltree.List,
	}
	fragmentKeys = keys{
		where: "a fragment",
		names: slices.Concat([]string{"skip"}, sections, []string{"signing"}),
		moved: map[string]string{
			"name": "image.yaml", "matrix": "image.yaml", "selectors": "image.yaml", "features": "image.yaml",
			"operation": "image.yaml", "checks": "image.yaml", "imageName": "image.yaml", "baseImages": "tailor.yaml",
			"match": "the path of the fragment, as in `by-edition+arch/pro+arm64.yaml`", // of the original tailor
		},
	}
)

// File is the source of the layer.
func (l *Layer) File() *source.File { return l.file }

// Config is what the layer says about `config`, with included files in place; nil for nothing.
func (l *Layer) Config() *yamltree.Node { return l.parts[conf].Root.Get("config") }

// loadLayers reads all fragments of an image and prepares their documents, once.
func (w *Workspace) loadLayers(img *Image) {
	if img.layers != nil {
		return
	}
	img.includer = &directives.Includer{Load: img.include}
	var f faults
	before := w.report.Errors()
	if w.params != nil {
		img.shared = f.sharedParams(w.params, img)
	}
	img.addLayer(&Layer{Path: path.Base(img.Path), Reason: "base", file: img.file}, img.node, &f)
	for i, fragment := range img.Fragments {
		root, file, _ := w.load(path.Join(img.Dir, fragment.Path))
		l := &Layer{Path: fragment.Path, Reason: fragment.Reason(), Fragment: fragment, file: file, skip: root.Get("skip")}
		l.rank = img.layers[i].rank
		if i == 0 || !fragments.SameRank(img.Fragments[i-1], fragment) {
			l.rank++
		}
		f.check(root, l.Path, fragmentKeys)
		f.flag(root, "skip")
		img.addLayer(l, root, &f)
	}
	w.report.Add(f.found...)
	img.badLayers = w.report.Errors() > before
}

// sharedParams makes a layer from the params of tailor.yaml. They are defaults, so an image can override them.
func (f *faults) sharedParams(n *yamltree.Node, img *Image) *directives.Layer {
	f.add(directives.Check(n, false)...)
	f.section("params", n, img)
	return &directives.Layer{Root: nested(n, "params", directives.KeyDefault), Reason: "all images"}
}

// sectionsOf returns the entries of a document that are merged.
func (img *Image) sectionsOf(root *yamltree.Node, f *faults) (out []yamltree.Entry) {
	for _, name := range root.Keys() {
		e := root.Entries[root.Index(name)]
		switch {
		case !slices.Contains(sections, name) || e.Value.IsNull():
		case name == "config" && img.Converts():
			f.failAt(CodeConvertConfig, e.Key.Span, "`"+img.Name+"` has `operation: convert` and a `config`",
				"remove `config`, which a conversion does not read, or remove `operation: convert`")
		default:
			out = append(out, e)
		}
	}
	return out
}

// addLayer prepares the sections of a document.
func (img *Image) addLayer(l *Layer, root *yamltree.Node, f *faults) {
	l.sections = img.sectionsOf(root, f)
	for which := range l.parts {
		p := img.part(l, which, nil)
		l.parts[which], l.Includes = p, append(l.Includes, p.includes...)
		f.add(img.withoutSequels(p.faults)...)
	}
	img.layers = append(img.layers, l)
}

// part prepares a part of a document for cells with the same values as c for the names in the paths of includes.
// Without a cell files whose paths have names stay unresolved, and the part is only checked.
func (img *Image) part(l *Layer, which int, c *Cell) *part {
	p := &part{Layer: directives.Layer{Reason: l.Reason, Rank: l.rank}}
	var entries []yamltree.Entry
	for _, e := range l.sections {
		name := e.Key.Name
		if (name == "config") != (which == conf) {
			continue
		}
		doc, f := directives.Document{Root: e.Value}, faults{}
		if slices.Contains(includable, name) {
			doc, f.found = img.includer.Include(e.Value, img.pathNames(name, c))
		}
		f.add(directives.Check(doc.Root, which == conf)...)
		if doc.Root != nil && !hasError(f.found) {
			f.section(name, doc.Root, img)
		}
		if doc.Root != nil && !hasError(f.found) {
			entries = append(entries, yamltree.Entry{Key: e.Key, Value: doc.Root})
		}
		p.faults = append(p.faults, f.found...)
		p.includes = append(p.includes, doc.Includes...)
		for _, name := range doc.Names {
			p.names = append(p.names, matrix.Pair{Axis: name, Value: c.pathValue(name)})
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

// section reports a section of the wrong kind, and params with the name of an axis.
func (f *faults) section(name string, n *yamltree.Node, img *Image) {
	body := directives.Body(n)
	if body == n && !n.IsUnresolved() && !directives.IsUnset(n) && !directives.IsDirective(n) {
		f.is(kinds[name], n, name)
	}
	if name != "params" {
		return
	}
	for _, e := range body.Entries {
		if axis, ok := img.Matrix.Axis(e.Key.Name); ok {
			f.failAt(CodeParamShadowsAxis, e.Key.Span, "the param `"+e.Key.Name+"` has the name of an axis",
				"give the param another name: `${"+e.Key.Name+"}` is the value of the axis",
				diag.Label{Span: axis.Span, Text: "the axis"})
		}
	}
}

// pathNames returns the names that the paths of includes in a section may use.
func (img *Image) pathNames(section string, c *Cell) directives.PathNames {
	out := directives.PathNames{Known: img.Matrix.AxisNames()}
	if c != nil {
		out.Value = c.pathValue
	}
	if _, isAxis := img.Matrix.Axis(matrix.ArchAxis); !isAxis && section == "config" {
		out.Known = append(out.Known, matrix.ArchAxis)
	} else if !isAxis {
		out.Banned = map[string]string{matrix.ArchAxis: archBan}
	}
	if !slices.Contains(out.Known, "name") {
		out.Known = append(out.Known, "name")
	}
	return out
}

// pathValue returns the value of a name in the path of an include. It is "" without a cell.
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

// specialize replaces the layers with names in the paths of their includes by those for the cell.
func (c *Cell) specialize(which int) {
	for i, l := range c.Layers {
		if len(l.parts[which].names) == 0 {
			continue
		}
		copied := *l
		copied.parts[which] = l.parts[which].in(c, l, which)
		copied.Includes = slices.Concat(copied.parts[setup].includes, copied.parts[conf].includes)
		c.add(copied.parts[which].faults...)
		c.Layers[i] = &copied
	}
}

// in returns the variant of a part for a cell.
func (p *part) in(c *Cell, l *Layer, which int) *part {
	var room [64]byte
	values := room[:0]
	for _, n := range p.names {
		values = append(append(values, c.pathValue(n.Axis)...), ' ')
	}
	for _, v := range p.byValues[string(values)] { // the included files may use more names
		if !slices.ContainsFunc(v.names, func(n matrix.Pair) bool { return n.Value != c.pathValue(n.Axis) }) {
			return v
		}
	}
	v := c.Image.part(l, which, c)
	v.faults = slices.DeleteFunc(v.faults, func(d diag.Diagnostic) bool {
		if d.Severity == diag.Warning { // it is about the file, and must not stop the cell
			c.Image.w.report.Add(d)
		}
		return d.Severity == diag.Warning
	})
	if p.byValues == nil {
		p.byValues = map[string][]*part{}
	}
	p.variants, p.byValues[string(values)] = append(p.variants, v), append(p.byValues[string(values)], v)
	return v
}

// Sources returns the file of the layer and all files that it includes, as paths from the root. A file that is included
// twice occurs twice.
func (l *Layer) Sources(img *Image) []string {
	out := []string{l.file.Path}
	img.eachInclude(l.Includes, func(name string, _ directives.Include) { out = append(out, name) })
	return out
}

// eachInclude calls visit for includes and those in them, with the paths of their files from the root.
func (img *Image) eachInclude(includes []directives.Include, visit func(name string, in directives.Include)) {
	for _, in := range includes {
		visit(path.Join(img.Dir, in.Path), in)
		img.eachInclude(in.Includes, visit)
	}
}

// allParts returns the parts of all layers, with all their variants.
func (img *Image) allParts() []*part {
	var out []*part
	for _, l := range img.layers {
		for _, p := range l.parts {
			out = append(append(out, p), p.variants...)
		}
	}
	return out
}

// Included returns the files that an image includes in any cell so far, as paths from the root. texts are those of
// `$text`; a config may name them too.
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
