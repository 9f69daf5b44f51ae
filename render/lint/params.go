package lint

import (
	"cmp"
	"maps"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// unusedOwn warns of params of an image that it does not use.
func (l *Linter) unusedOwn(img *render.Image) { l.unused(l.params(img)) }

// unusedShared warns of params of tailor.yaml that no image uses.
func (l *Linter) unusedShared() {
	if l.w.Params() == nil || !l.w.LoadAll() {
		return // a broken image may use any param
	}
	used := map[string]bool{}
	for _, img := range l.w.Images {
		_, names := l.params(img)
		maps.Copy(used, names)
	}
	defined := map[string][]source.Span{}
	for _, p := range paramsIn(l.w.Params()) {
		defined[p.Key.Name] = []source.Span{p.Key.Span}
	}
	l.unused(defined, used)
}

// unused warns of the params that are defined and not used.
func (l *Linter) unused(defined map[string][]source.Span, used map[string]bool) {
	names := slices.Sorted(maps.Keys(used))
	folded := map[string]string{}
	for _, name := range slices.Backward(names) {
		folded[diag.Fold(name)] = name
	}
	for _, name := range slices.Sorted(maps.Keys(defined)) {
		if !used[name] {
			other := cmp.Or(folded[diag.Fold(name)], diag.Nearest(name, l.affordable(names)))
			l.report.Add(unusedParam(name, defined[name], other))
		}
	}
}

// params returns where an image defines params, and the names that its templates use, also through other params. All
// fragments count, even those that apply to no cell.
func (l *Linter) params(img *render.Image) (defined map[string][]source.Span, used map[string]bool) {
	defined, used = map[string][]source.Span{}, map[string]bool{}
	// The names that each param uses; "" is for everything else.
	uses := map[string][]string{"": slices.Concat(
		namesIn(l.w.DefaultOutputs()), namesIn(img.Node().Get("fileName")), namesIn(img.ImageName()),
	)}
	add := func(params *yamltree.Node) {
		for _, p := range paramsIn(params) {
			uses[p.Key.Name] = append(uses[p.Key.Name], namesIn(p.Value)...)
		}
	}
	add(l.w.Params())
	for _, doc := range img.Documents() {
		for _, e := range doc.Entries {
			if e.Key.Name != "params" {
				uses[""] = append(uses[""], namesIn(e.Value)...)
				continue
			}
			add(e.Value)
			for _, p := range paramsIn(e.Value) {
				defined[p.Key.Name] = append(defined[p.Key.Name], p.Key.Span)
			}
		}
	}
	var use func(name string)
	use = func(name string) {
		if !used[name] {
			used[name] = true
			for _, other := range uses[name] {
				use(other)
			}
		}
	}
	use("")
	if hasUnread(img) {
		for name := range uses {
			use(name)
		}
	}
	delete(used, "")
	return defined, used
}

// hasUnread reports whether an image has an include that no cell resolves, as in a feature that is not enabled. Its
// files may use any param.
func hasUnread(img *render.Image) bool {
	unread := map[*yamltree.Key]bool{} // by the first section of a document
	for _, doc := range img.Documents() {
		unread[doc.Entries[0].Key] = doc.Has(yamltree.HasUnresolved)
	}
	return slices.Contains(slices.Collect(maps.Values(unread)), true)
}

// paramsIn returns the entries of a `params`, also inside `$default`, `$force` and `$set`. It may be nil.
func paramsIn(params *yamltree.Node) []yamltree.Entry {
	if params == nil || isEdit(directives.Body(params)) {
		return nil
	}
	return directives.Body(params).Entries
}

// unusedInParts warns of `$params` that neither their part nor a file that it includes uses.
func (l *Linter) unusedInParts() {
	type use struct {
		params source.Span
		file   *source.File
	}
	declared, used, read := map[source.Span]*yamltree.Node{}, map[source.Span]map[string]bool{}, map[use]bool{}
	note := func(n *yamltree.Node) {
		file := n.Span.File
		for via := n.Via; via != nil; file, via = via.Site.File, via.Outer {
			if via.Params == nil || read[use{via.Params.Span, file}] {
				continue
			}
			at := via.Params.Span
			if read[use{at, file}] = true; declared[at] == nil {
				declared[at], used[at] = via.Params, map[string]bool{}
			}
			for _, name := range via.Params.Keys() {
				used[at][name] = used[at][name] || template.Index(file.Text, name) >= 0
			}
		}
	}
	for _, img := range l.plan.Images() {
		for _, doc := range img.Documents() {
			doc.Walk(note)
		}
	}
	for at, params := range declared {
		for _, p := range params.Entries {
			if !used[at][p.Key.Name] {
				l.report.Add(unusedParam(p.Key.Name, []source.Span{p.Key.Span}, ""))
			}
		}
	}
}

// unusedParam makes the warning about a param. It is an error if the name is a misspelling of other, which is used.
func unusedParam(name string, places []source.Span, other string) diag.Diagnostic {
	slices.SortFunc(places, source.Span.Compare)
	places = slices.Compact(places)
	labels := make([]diag.Label, len(places))
	for i, at := range places {
		labels[i] = diag.Label{Span: at, Text: "and here"}
	}
	labels[0].Text = ""
	d := warning(render.CodeUnusedParam, "nothing uses the param `"+name+"`",
		"write `${"+name+"}` where it belongs, or remove it", labels...)
	if other != "" && diag.Fold(other) == diag.Fold(name) {
		d.Severity, d.Help = diag.Error, "did you mean `"+other+"`?"
	} else {
		d.Notes = near(other)
	}
	return d
}

// near returns the note about a similar name, if there is one.
func near(name string) []string {
	if name == "" {
		return nil
	}
	return []string{"did you mean `" + name + "`?"}
}

// namesIn lists the names that the templates of a tree use.
func namesIn(tree *yamltree.Node) []string {
	var out []string
	tree.Walk(func(n *yamltree.Node) {
		out = append(out, directives.UsedNames(n)...)
		for _, e := range n.Entries {
			out = append(out, template.Names(e.Key.Name)...) // they get another warning
		}
	})
	return out
}
