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

// unusedImageParams warns of params that img defines and does not use.
func (l *Linter) unusedImageParams(img *render.Image) { l.reportUnusedParams(l.paramUsage(img)) }

// unusedSharedParams warns of params of tailor.yaml that no image uses.
func (l *Linter) unusedSharedParams() {
	if l.w.Params() == nil || !l.w.LoadAll() {
		return // a broken image may use any param
	}
	used := map[string]bool{}
	for _, img := range l.w.Images {
		_, names := l.paramUsage(img)
		maps.Copy(used, names)
	}
	defined := map[string][]source.Span{}
	for _, p := range paramEntries(l.w.Params()) {
		defined[p.Key.Name] = []source.Span{p.Key.Span}
	}
	l.reportUnusedParams(defined, used)
}

// reportUnusedParams warns of the params that are defined and not used.
func (l *Linter) reportUnusedParams(defined map[string][]source.Span, used map[string]bool) {
	names := slices.Sorted(maps.Keys(used))
	folded := map[string]string{}
	for _, name := range slices.Backward(names) {
		folded[diag.Fold(name)] = name
	}
	for _, name := range slices.Sorted(maps.Keys(defined)) {
		if !used[name] {
			other := cmp.Or(folded[diag.Fold(name)], diag.Nearest(name, l.withinSuggestionBudget(names)))
			l.report.Add(unusedParam(name, defined[name], other))
		}
	}
}

// paramUsage returns where an image defines params, and the names that its templates use, also through other params.
// All fragments count, even those that apply to no cell.
func (l *Linter) paramUsage(img *render.Image) (defined map[string][]source.Span, used map[string]bool) {
	defined = map[string][]source.Span{}
	used = map[string]bool{}
	// The names that each param uses; "" is for everything else.
	uses := map[string][]string{"": slices.Concat(
		templateNames(l.w.DefaultOutputs()), templateNames(img.Node().Get("fileName")), templateNames(img.ImageName()),
		templateNames(img.Node().Get(render.KeyInputs)),
	)}
	add := func(params *yamltree.Node) {
		for _, p := range paramEntries(params) {
			uses[p.Key.Name] = append(uses[p.Key.Name], templateNames(p.Value)...)
		}
	}
	add(l.w.Params())
	for _, doc := range img.Documents() {
		for _, e := range doc.Entries {
			if e.Key.Name != "params" {
				uses[""] = append(uses[""], templateNames(e.Value)...)
				continue
			}
			add(e.Value)
			for _, p := range paramEntries(e.Value) {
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
	if hasUnresolvedInclude(img) {
		for name := range uses {
			use(name)
		}
	}
	delete(used, "")
	return defined, used
}

// hasUnresolvedInclude reports whether an image has an include that no cell resolves, as in a feature that is not
// enabled. Its files may use any param.
func hasUnresolvedInclude(img *render.Image) bool {
	unread := map[*yamltree.Key]bool{} // by the first key of a document, so that the last version of each document decides
	for _, doc := range img.Documents() {
		unread[doc.Entries[0].Key] = doc.Has(yamltree.HasUnresolved)
	}
	return slices.Contains(slices.Collect(maps.Values(unread)), true)
}

// paramEntries returns the entries of a `params` map, also inside `$default`, `$force` or `$set`. params may be nil.
func paramEntries(params *yamltree.Node) []yamltree.Entry {
	if params == nil || isEdit(directives.Body(params)) {
		return nil
	}
	return directives.Body(params).Entries
}

// unusedPartParams warns of entries of `$params` that neither the part nor any file that it includes uses.
func (l *Linter) unusedPartParams() {
	type use struct {
		params source.Span
		file   *source.File
	}
	declared := map[source.Span]*yamltree.Node{}
	used := map[source.Span]map[string]bool{}
	scanned := map[use]bool{}
	note := func(n *yamltree.Node) {
		file := n.Span.File
		for via := n.Via; via != nil; file, via = via.Site.File, via.Outer {
			if via.Params == nil || scanned[use{via.Params.Span, file}] {
				continue
			}
			at := via.Params.Span
			scanned[use{at, file}] = true
			if declared[at] == nil {
				declared[at] = via.Params
				used[at] = map[string]bool{}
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

// unusedParam returns the warning about the param name, which is defined at spans. similar is a similar name that is
// used, or "". If the two differ only in case or punctuation, the result is an error.
func unusedParam(name string, spans []source.Span, similar string) diag.Diagnostic {
	slices.SortFunc(spans, source.Span.Compare)
	spans = slices.Compact(spans)
	labels := make([]diag.Label, len(spans))
	for i, at := range spans {
		labels[i] = diag.Label{Span: at, Text: "and here"}
	}
	labels[0].Text = ""
	d := warning(render.CodeUnusedParam, "the param `"+name+"` is not used by any config or setting",
		"use it as `${"+name+"}`, or remove it", labels...)
	if similar != "" && diag.Fold(similar) == diag.Fold(name) {
		d.Severity = diag.Error
		d.Help = "did you mean `" + similar + "`?"
	} else {
		d.Notes = didYouMeanNotes(similar)
	}
	return d
}

// didYouMeanNotes returns a note that suggests name, or nil if name is "".
func didYouMeanNotes(name string) []string {
	if name == "" {
		return nil
	}
	return []string{"did you mean `" + name + "`?"}
}

// templateNames returns the name of each `${name}` in the values and keys of tree.
func templateNames(tree *yamltree.Node) []string {
	var out []string
	tree.Walk(func(n *yamltree.Node) {
		out = append(out, directives.UsedNames(n)...)
		for _, e := range n.Entries {
			out = append(out, template.Names(e.Key.Name)...) // never filled in, but that has its own warning
		}
	})
	return out
}
