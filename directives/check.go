package directives

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// Check reports invalid directives in root, a document whose includes are already replaced. allowUse says whether the
// section may contain `$use`.
func Check(root *yamltree.Node, allowUse bool) []diag.Diagnostic {
	c := &checker{table: Table(), allowUse: allowUse, unresolved: map[source.Span]bool{}}
	if root.Has(yamltree.HasUnresolved) {
		root.Walk(func(n *yamltree.Node) {
			if n.IsUnresolved() {
				c.unresolved[n.Span] = true
			}
		})
	}
	if root != nil {
		c.checkValue(root, valueContext{})
	}
	return c.faults
}

// checker is the state of [Check].
type checker struct {
	table      []Directive
	allowUse   bool
	unresolved map[source.Span]bool // spans of includes that failed or depend on the cell
	faults     []diag.Diagnostic
}

// valueContext describes what surrounds a value, which determines the directives that it may contain.
type valueContext struct {
	underKey       bool          // the value belongs to a plain map key
	allowMatch     bool          // the value may be a `$match`
	marker         *yamltree.Key // the enclosing `$default` or `$force`, or nil
	inList         bool          // a list or another directive is between the value and marker
	inBadDirective bool          // inside an invalid directive, which may have been meant to take a `$match`
}

// fail records d, unless one of its labels points at an unresolved include, whose value is not known yet.
func (c *checker) fail(d diag.Diagnostic) {
	if !slices.ContainsFunc(d.Labels, func(l diag.Label) bool { return c.unresolved[l.Span] }) {
		c.faults = append(c.faults, d)
	}
}

// report creates an error and passes it to fail, which drops it if at is an unresolved include.
func (c *checker) report(code diag.Code, at source.Span, message, help string) {
	c.fail(diag.New(code, at, message, help))
}

// reportBadValue reports a wrong value of a directive.
func (c *checker) reportBadValue(at source.Span, message, help string) {
	c.report(CodeDirectiveValue, at, message, help)
}

// checkValue checks the directives in n and in all values below it.
func (c *checker) checkValue(n *yamltree.Node, a valueContext) {
	switch {
	case !n.Has(yamltree.HasDirective):
	case n.Kind == yamltree.Scalar:
		c.checkUnset(n.Span, a)
	case n.Kind == yamltree.List:
		for _, item := range n.Items {
			c.checkValue(item, valueContext{
				allowMatch: a.allowMatch, marker: a.marker, inList: true, inBadDirective: a.inBadDirective,
			})
			if isMarker(item) {
				key := item.Entries[0].Key
				c.report(CodeMisplacedMarker, key.Span, "`"+key.Name+"` cannot be used on a list item",
					"put it around the whole list, or around a field of the item")
			}
		}
	default:
		c.checkMap(n, a)
	}
}

// checkMap checks the map n: as directives if its keys are a valid set of directives, and otherwise as plain entries.
func (c *checker) checkMap(n *yamltree.Node, a valueContext) {
	use := n.Index(KeyUse)
	if use >= 0 {
		c.checkUse(n, n.Entries[use], a)
	}
	if use >= 0 || !slices.ContainsFunc(n.Entries, isDirectiveKey) || !c.checkKeys(n) {
		for _, e := range n.Entries {
			if e.Key.Name != KeyUse {
				c.checkValue(e.Value, valueContext{
					underKey: true, marker: a.marker, inList: a.inList, inBadDirective: a.inBadDirective || isDirectiveKey(e),
				})
			}
		}
		return
	}
	for _, e := range n.Entries {
		c.checkDirective(e, a)
	}
}

// isDirectiveKey reports whether the key of e starts with `$` and is not `$use`.
func isDirectiveKey(e yamltree.Entry) bool {
	return strings.HasPrefix(e.Key.Name, "$") && e.Key.Name != KeyUse
}

// checkDirective checks a directive and its value.
func (c *checker) checkDirective(e yamltree.Entry, a valueContext) {
	row := lookupDirective(e.Key.Name)
	if v := e.Value; row.Value == onlyTrue && (v.Kind != yamltree.Scalar || v.Type != yamltree.Bool || v.Value != "true") {
		c.reportBadValue(v.Span, "the value of `"+row.Name+"` must be `true`", onlyTrueHelp(row.Name, v))
		return
	}
	inner := valueContext{marker: a.marker, inList: true, allowMatch: row.Value == lookupDirective(KeyRemove).Value}
	switch e.Key.Name {
	case KeySet, KeyReplace:
		c.rejectMarker(e.Key, a)
	case KeyUnset:
		c.checkUnset(e.Key.Span, a)
		return
	case KeyDefault, KeyForce:
		inner = valueContext{marker: e.Key}
	case KeyMatch:
		c.checkMatch(e, a)
		return
	case KeyInclude, KeyText:
		c.report(CodeMisplacedInclude, e.Value.Span, "`"+e.Key.Name+"` cannot be used here",
			"use it under `config`, `base` or `outputs`, or write the values here directly")
		return
	case KeyMerge:
		c.checkMerge(e.Value, inner)
		return
	case KeyInsert:
		c.checkInsert(e.Value, inner)
		return
	}
	before := len(c.faults)
	c.checkValue(e.Value, inner)
	if v := unwrapOperand(e.Value); row.TakesList() && v.Kind != yamltree.List && len(c.faults) == before {
		c.fail(faultAt(CodeDirectiveValue, v, "the value of `"+e.Key.Name+"` must be a list, not "+Shown(v),
			listOperandHelp(e.Key.Name, v)))
	}
}

// unwrapOperand returns the value that a directive receives from its operand n. It strips `$set`, `$replace`,
// `$default` and `$force`, which have no effect there. Any other directive is taken for a list edit, and yields an
// empty list because its result is a list.
func unwrapOperand(n *yamltree.Node) *yamltree.Node {
	for IsDirective(n) {
		switch n.Entries[0].Key.Name {
		case KeySet, KeyReplace, KeyDefault, KeyForce:
			n = n.Entries[0].Value
		default:
			return yamltree.NewList(nil, n.Span)
		}
	}
	return n
}

// checkUnset reports an `$unset` that is not the value of a key, or that is inside `$default` or `$force`.
func (c *checker) checkUnset(at source.Span, a valueContext) {
	if !a.underKey && (a.marker == nil || a.inList) { // otherwise rejectMarker reports it
		c.report(CodeMisplacedUnset, at, "`$unset` must be the value of a key",
			"to remove a key, write `KEY: $unset`; to remove list items, use `$remove`; to keep the text, quote it")
	}
	c.rejectMarker(&yamltree.Key{Name: KeyUnset, Span: at}, a)
}

// rejectMarker reports a `$default` or `$force` around a directive that cannot have a priority.
func (c *checker) rejectMarker(key *yamltree.Key, a valueContext) {
	if a.marker == nil || a.inList {
		return
	}
	d := diag.New(CodeMisplacedMarker, a.marker.Span, "`"+a.marker.Name+"` cannot contain `"+key.Name+"`",
		"keep one of the two")
	d.Labels = append(d.Labels, diag.Label{Span: key.Span, Text: "this one"})
	c.fail(d)
}

// checkKeys checks that the directives in the map n are known and may share a map with its other keys. It returns true
// if it reported no fault.
func (c *checker) checkKeys(n *yamltree.Node) bool {
	before := len(c.faults)
	names := make([]string, 0, len(c.table))
	var listEdits []string
	for i := range c.table {
		names = append(names, c.table[i].Name)
		if c.table[i].EditsList() {
			listEdits = append(listEdits, c.table[i].Name)
		}
	}
	var plain, alone *yamltree.Key
	for _, e := range n.Entries {
		switch name := e.Key.Name; {
		case !strings.HasPrefix(name, "$"):
			plain = cmp.Or(plain, e.Key)
		case name == "$select" || name == "$rename":
			c.report(CodeReservedDirective, e.Key.Span, "the directive `"+name+"` is reserved",
				"move this key into a fragment for each variant, such as `by-edition/pro.yaml`, with its value written directly")
		case name != KeyMatch && !slices.Contains(names, name):
			c.report(CodeUnknownDirective, e.Key.Span, unknownDirectiveMessage(name), unknownDirectiveHelp(e, names))
		case !slices.Contains(listEdits, name):
			alone = cmp.Or(alone, e.Key)
		}
	}
	if len(c.faults) > before || len(n.Entries) == 1 {
		return len(c.faults) == before
	}
	first := n.Entries[slices.IndexFunc(n.Entries, isDirectiveKey)].Key
	switch {
	case plain != nil:
		d := diag.New(CodeMixedKeys, first.Span,
			"the directive `"+first.Name+"` and the plain key `"+plain.Name+"` cannot be in "+
				"the same map", mixedKeysHelp(first.Name, c.allowUse))
		d.Labels = append(d.Labels, diag.Label{Span: plain.Span, Text: "plain key"})
		c.fail(d)
	case alone != nil:
		if alone == first {
			first = n.Entries[1].Key
		}
		d := diag.New(CodeLoneDirective, alone.Span, "the directive `"+alone.Name+"` must be the only key of its map",
			"keep one of the two; only list edits such as `$remove` and `$append` can be combined")
		d.Labels = append(d.Labels, diag.Label{Span: first.Span, Text: "also here"})
		c.fail(d)
	}
	return len(c.faults) == before
}

// checkUse checks the `$use` of a map, and its parts.
func (c *checker) checkUse(n *yamltree.Node, use yamltree.Entry, a valueContext) {
	at := label(use.Value, "")
	fault := func(message, help string, others ...diag.Label) {
		c.fail(diag.Diagnostic{Code: CodeMisplacedUse, Message: message, Help: help,
			Labels: append([]diag.Label{at}, others...)})
	}
	if !c.allowUse {
		fault("`$use` cannot be used here", "use it under `config`; `base` and `outputs` can read a file with `$include`")
		return
	}
	if i := slices.IndexFunc(n.Entries, isDirectiveKey); i >= 0 {
		other := n.Entries[i].Key
		at = diag.Label{Span: use.Key.Span}
		fault("`$use` and the directive `"+other.Name+"` cannot be in the same map",
			"put `$use` into the map that the part should be merged into, next to plain keys",
			diag.Label{Span: other.Span, Text: "this one"})
	}
	if a.marker != nil {
		fault("`$use` cannot be inside `"+a.marker.Name+"`",
			"write `"+a.marker.Name+"` below the keys of the part instead", diag.Label{Span: a.marker.Span})
	}
	for i, e := range use.Value.Entries {
		path := strings.Trim(e.Key.Span.Text(), `"'`)
		if e.Value.Kind != yamltree.Map || IsDirective(e.Value) {
			d := diag.New(CodePartShape, e.Key.Span, "the part `"+path+"` must be a map, not "+Shown(e.Value),
				"make the top level of the part a map, or use `$include` as the value of a key")
			if directive := wrappingDirective(e.Value); directive != "" {
				d.Message = "`" + directive + "` cannot be at the top level of the part `" + path + "`"
				d.Help = "write it below each key that it should apply to, as in `KEY: { " + directive + ": VALUE }`"
			}
			d.Labels = append(d.Labels, diag.Label{Span: e.Value.Span, Text: "the part"})
			c.fail(d)
			continue
		}
		if first := use.Value.Index(e.Key.Name); first < i && samePartInAllCells(use.Value.Entries[first], e) {
			d := diag.New(CodeUsedTwice, e.Key.Span, "this map already uses `"+path+"`",
				"remove one of the two, since a part is merged only once")
			d.Severity = diag.Warning
			d.Labels = append(d.Labels, diag.Label{Span: use.Value.Entries[first].Key.Span, Text: "first here"})
			c.fail(d)
		}
		c.checkValue(e.Value, valueContext{underKey: true})
	}
}

// samePartInAllCells reports whether a and b, two items of a `$use` that resolve to the same part in this cell, do so
// in every cell: their paths and params are written identically or contain no `${name}`.
func samePartInAllCells(a, b yamltree.Entry) bool {
	written := func(part yamltree.Entry) string {
		texts := []string{part.Key.Span.Text()}
		if via := part.Value.Via; via != nil {
			via.Params.Walk(func(n *yamltree.Node) { texts = append(texts, n.Span.Text()) })
		}
		return strings.Join(texts, "\n")
	}
	return written(a) == written(b) || !strings.Contains(written(a)+written(b), "${")
}
