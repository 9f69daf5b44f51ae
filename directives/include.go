package directives

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

const (
	// MaxIncluded is the most values that the includes of one image may add.
	MaxIncluded = 200_000
	// MaxIncludeDepth is the maximum nesting depth of included files.
	MaxIncludeDepth = 32
)

// Includer replaces `$include`, `$text` and `$use` in the documents of one image by the content of the files.
type Includer struct {
	// Load reads the file that a directive names. The names in path are filled in. id is the same for all paths that
	// lead to one file. root is nil for an empty file, and a string for `$text`.
	Load func(directive string, path *yamltree.Node) (id string, root *yamltree.Node, faults []diag.Diagnostic)

	valuesAdded int // by all includes so far; limited by MaxIncluded
}

// Document is a tree that is ready for the merge.
type Document struct {
	// Root is nil when the document is empty.
	Root     *yamltree.Node
	Includes []Include
	// Names are the names that the paths of its includes use, in order.
	Names []string
}

// Include is an `$include`, `$text` or `$use`, with the includes in its file.
type Include struct {
	Directive string
	// Path has its names filled in.
	Path string
	Site source.Span
	// Includes are the includes in that file.
	Includes []Include
}

// PathNames are the names that the paths of includes may use, as in `layouts/${edition}.yaml`.
type PathNames struct {
	// Known are the names that have a value.
	Known []string
	// Banned maps the names that cannot be used here to a help text that says what to write instead.
	Banned map[string]string
	// Value returns the value of a known name. If Value is nil, includes whose paths use names are left unresolved:
	// [Check] accepts them in place of any value, and the document cannot be merged.
	Value func(name string) string
}

// Include replaces each `$include` and `$text` by the content of its file, and the value of each `$use` by a map from
// files to their content. The Via of each new node records where it was included.
func (inc *Includer) Include(root *yamltree.Node, names PathNames) (Document, []diag.Diagnostic) {
	if root == nil {
		return Document{}, nil
	}
	i := &inclusion{Includer: inc, names: names, itemLists: map[*yamltree.Node]bool{}}
	out := i.expand(root, 0)
	return Document{Root: out, Includes: i.includes, Names: i.usedNames}, i.faults
}

// inclusion is the state of [Includer.Include].
type inclusion struct {
	*Includer

	names     PathNames
	usedNames []string                // becomes Document.Names
	stack     []includeFrame          // the files that are being included, outermost first
	itemLists map[*yamltree.Node]bool // the `items` of each `$merge` and `$insert`
	includes  []Include
	faults    []diag.Diagnostic
}

// includeFrame is a file that is being included.
type includeFrame struct {
	id   string
	path string // as written
	via  *yamltree.Via
}

// currentVia returns the include chain of the file that is being expanded, or nil in the top-level document.
func (i *inclusion) currentVia() *yamltree.Via {
	if len(i.stack) == 0 {
		return nil
	}
	return i.stack[len(i.stack)-1].via
}

// expand returns n with its includes replaced, or nil if n is the `$include` of an empty file. An include that fails,
// or whose path depends on the cell, becomes an unresolved node. level is the number of maps and lists around n.
func (i *inclusion) expand(n *yamltree.Node, level int) *yamltree.Node {
	via := i.currentVia()
	if via == nil && !n.Has(yamltree.HasDirective) {
		return n
	}
	if IsDirective(n) && len(n.Entries) == 1 {
		if name := n.Entries[0].Key.Name; name == KeyInclude || name == KeyText {
			if id, out := i.includeFile(name, n.Entries[0].Value, nil, level); id != "" {
				return out
			}
			return yamltree.NewUnresolved(n.Span)
		}
	}
	if level > yamltree.MaxDepth {
		i.fail(faultAt(CodeIncludeBudget, n, fmt.Sprintf("the includes nest values more than %d levels deep",
			yamltree.MaxDepth),
			"include the file at a less deeply nested key"))
		return yamltree.NewUnresolved(n.Span)
	}
	var out *yamltree.Node
	switch n.Kind {
	case yamltree.Map:
		out = yamltree.NewMap(i.expandEntries(n, level), n.Span)
	case yamltree.List:
		out = yamltree.NewList(i.expandItems(n, level), n.Span)
	default:
		out = yamltree.NewScalar(n.Value, n.Type, n.Style, n.Span)
	}
	out.Via = via
	return out
}

// expandEntries replaces the includes in the map n. It drops a plain key that includes an empty file, and moves `$use`
// to the front.
func (i *inclusion) expandEntries(n *yamltree.Node, level int) []yamltree.Entry {
	entries := make([]yamltree.Entry, 0, len(n.Entries))
	for _, e := range n.Entries {
		if e.Key.Name == KeyUse {
			continue
		}
		if e.Key.Name == KeyMerge || e.Key.Name == KeyInsert {
			for _, edit := range insertsOf(e.Value) {
				i.itemLists[edit.Get("items")] = true
			}
		}
		if v := i.expand(e.Value, level+1); v != nil {
			entries = append(entries, yamltree.Entry{Key: e.Key, Value: v})
		} else if IsDirective(n) || i.itemLists[e.Value] { // a directive needs a value
			entries = append(entries, yamltree.Entry{Key: e.Key, Value: emptyOperand(e)})
		}
	}
	if at := n.Index(KeyUse); at >= 0 { // the merge expects it as the first entry
		use := yamltree.Entry{Key: n.Entries[at].Key, Value: i.loadParts(n.Entries[at].Value, level)}
		entries = slices.Insert(entries, 0, use)
	}
	return entries
}

// emptyOperand returns the value for e, a directive or its `items`, when it includes an empty file: an empty list where
// a list is expected, else null.
func emptyOperand(e yamltree.Entry) *yamltree.Node {
	if d := lookupDirective(e.Key.Name); d.TakesList() || d.Name == KeyInsert || e.Key.Name == "items" {
		return yamltree.NewList(nil, e.Value.Span)
	}
	return yamltree.NewScalar("", yamltree.Null, yamltree.Plain, e.Value.Span)
}

// expandItems replaces the includes in a list. The items of an included list become items of the list.
func (i *inclusion) expandItems(n *yamltree.Node, level int) []*yamltree.Node {
	items := make([]*yamltree.Node, 0, len(n.Items))
	for _, item := range n.Items {
		v := i.expand(item, level+1)
		switch {
		case v == nil:
		case v.Kind == yamltree.List && IsDirective(item) && item.Entries[0].Key.Name == KeyInclude:
			items = append(items, v.Items...)
		default:
			items = append(items, v)
		}
	}
	return items
}

// loadParts loads the files that use, the value of a `$use`, names. It returns a map from the id of each file (see
// includeFile) to its content.
func (i *inclusion) loadParts(use *yamltree.Node, level int) *yamltree.Node {
	uses := []*yamltree.Node{use}
	if use.Kind == yamltree.List {
		uses = use.Items
	}
	var entries []yamltree.Entry
	for _, use := range uses {
		path, given, ok := i.parseUseItem(use)
		if !ok {
			continue
		}
		if id, root := i.includeFile(KeyUse, path, given, level); id != "" {
			if root == nil {
				root = yamltree.NewMap(nil, path.Span)
			}
			entries = append(entries, yamltree.Entry{Key: &yamltree.Key{Name: id, Span: path.Span}, Value: root})
		}
	}
	out := yamltree.NewMap(entries, use.Span)
	out.Via = i.currentVia()
	return out
}

// includeFile loads the file at path, fills in the params in given, and expands the file's own includes. id identifies
// the file together with its params. It is "" after a fault, and when a name in the path or in a param has no value
// yet.
func (i *inclusion) includeFile(directive string, path, given *yamltree.Node, level int) (id string, _ *yamltree.Node) {
	via := i.currentVia()
	site := yamltree.NewScalar(path.Value, path.Type, path.Style, path.Span)
	site.Via = via
	if path.Kind != yamltree.Scalar || path.Type != yamltree.String || path.Value == "" {
		i.fail(diag.New(CodeDirectiveValue, path.Span, "the value of `"+directive+"` must be a path, not "+shownOperand(path),
			"write `"+directive+": PATH`, relative to the directory of the image"))
		return "", nil
	}
	if !i.fillNames(site, path, "the path of an include") {
		return "", nil
	}
	id, root, faults := i.Load(directive, site)
	i.faults = append(i.faults, faults...)
	if len(faults) > 0 {
		return "", nil
	}
	if at := slices.IndexFunc(i.stack, func(l includeFrame) bool { return l.id == id }); at >= 0 {
		i.fail(i.cycleFault(site, at))
		return "", nil
	}
	if len(i.stack) == MaxIncludeDepth {
		i.fail(diag.New(CodeIncludeBudget, path.Span,
			fmt.Sprintf("the chain of includes is more than %d files long", MaxIncludeDepth),
			"include the last of these files directly"))
		return "", nil
	}
	if !i.chargeBudget(root.Size(), path.Span) {
		return "", nil
	}
	root, params, ok := i.bindParams(directive, site, root, given)
	if !ok {
		return "", nil
	}
	outer := i.includes
	i.includes = nil
	i.stack = append(i.stack, includeFrame{id, site.Value, &yamltree.Via{Site: path.Span, Outer: via, Params: params}})
	var out *yamltree.Node
	if root != nil {
		out = i.expand(root, level)
	}
	i.stack = i.stack[:len(i.stack)-1]
	if !slices.ContainsFunc(outer, func(in Include) bool { return in.Site == path.Span }) { // an alias repeats a site
		outer = append(outer, Include{directive, site.Value, path.Span, i.includes})
	}
	i.includes = outer
	if params != nil {
		id += fmt.Sprintf(" %x", sha256.Sum256(yamltree.AppendData(nil, params)))
	}
	return id, out
}

func (i *inclusion) fail(d diag.Diagnostic) { i.faults = append(i.faults, d) }

// chargeBudget adds values to the number of included values. It returns false if the total exceeds [MaxIncluded], and
// reports that the first time.
func (i *inclusion) chargeBudget(values int, at source.Span) bool {
	wasWithin := i.valuesAdded <= MaxIncluded
	i.valuesAdded += values
	if i.valuesAdded > MaxIncluded && wasWithin {
		i.fail(diag.New(CodeIncludeBudget, at,
			fmt.Sprintf("the includes of this image add up to more than %d values", MaxIncluded),
			"include less, or include the file in fewer places"))
	}
	return i.valuesAdded <= MaxIncluded
}

// fillNames sets dst.Value to the template tmpl, a path or a param of a part, with its names filled in. It returns
// false after a fault, and when a name has no value yet. what describes tmpl in messages.
func (i *inclusion) fillNames(dst, tmpl *yamltree.Node, what string) bool {
	if !strings.Contains(tmpl.Value, "${") {
		return true
	}
	parts, bad := template.Parse(nil, tmpl.Value)
	if bad != nil {
		d := templateFault(tmpl, *bad)
		if bad.Empty {
			d.Help = "write " + i.names.helpList() + ", or `$${` for a literal `${`"
		}
		i.fail(d)
		return false
	}
	ok := true
	var text strings.Builder
	for _, p := range parts {
		switch {
		case !p.IsName:
			text.WriteString(p.Text)
		case !i.checkName(tmpl, p, what):
			ok = false
		default:
			if !slices.Contains(i.usedNames, p.Text) {
				i.usedNames = append(i.usedNames, p.Text)
			}
			if ok = ok && i.names.Value != nil; ok {
				text.WriteString(i.names.Value(p.Text))
			}
		}
	}
	dst.Value = text.String()
	return ok
}

// checkName reports whether the template path may use the name p, and records an error if not. what describes path in
// messages.
func (i *inclusion) checkName(path *yamltree.Node, p template.Part, what string) bool {
	written := "`${" + p.Text + "}`"
	if help, no := i.names.Banned[p.Text]; no {
		i.fail(faultAtName(CodeUnavailableName, path, p, written+" cannot be used in "+what+" here", help))
		return false
	}
	if slices.Contains(i.names.Known, p.Text) {
		return true
	}
	help := "write " + i.names.helpList() + ", because files are included before params are known"
	if near := diag.Nearest(strings.TrimSpace(p.Text), i.names.Known); near != "" {
		help = "did you mean `${" + near + "}`?"
	}
	i.fail(faultAtName(CodeIncludeName, path, p, what+" cannot use "+written, help))
	return false
}

// helpList formats the known names for a help text, such as "one of `${edition}` and `${arch}`".
func (n PathNames) helpList() string {
	out := make([]string, len(n.Known))
	for i, name := range n.Known {
		out[i] = "${" + name + "}"
	}
	if len(out) < 2 {
		return diag.List(out)
	}
	return diag.Either(out)
}

// cycleFault returns the error for an include of path, a file that is already being included at i.stack[at].
func (i *inclusion) cycleFault(path *yamltree.Node, at int) diag.Diagnostic {
	d := diag.New(CodeIncludeCycle, path.Span, "`"+path.Value+"` includes itself",
		"remove one of these includes")
	d.Labels[0].Text = "already included"
	for _, l := range i.stack[at:] {
		d.Labels = append(d.Labels, diag.Label{Span: l.via.Site, Text: "includes `" + l.path + "`"})
	}
	return d
}
