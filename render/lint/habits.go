package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/yamltree"
	"tailor/render"
)

// foreignOperator warns of a text that was meant as a directive: an operator of spruce such as `(( append ))`, a
// `$delete` or `$unest`, or a directive that is written like a tag, as in `mode: $set permissive`.
func (l *Linter) foreignOperator(n *yamltree.Node) {
	if n.Style != yamltree.Plain || strings.IndexAny(n.Value, "($") != 0 {
		return
	}
	var help string
	switch end := strings.IndexAny(n.Value, " :"); {
	case spruceEquivalent(n.Value) != "":
		help = "use `" + spruceEquivalent(n.Value) + "` instead, or quote it to mean the text"
	case n.Value[0] == '$' && isTypo(n.Value, directives.KeyUnset),
		slices.Contains([]string{"$delete", directives.KeyRemove, "$reset"}, n.Value):
		help = "did you mean `$unset`? Quote it to mean the text"
	case end > 0 && isDirectiveName(n.Value[:end]):
		help = "a directive is a key: write `{ " + n.Value[:end] + ": ... }`, or quote it to mean the text"
	default:
		return
	}
	l.report.Add(warning(render.CodeForeignOperator, "`"+n.Value+"` goes into the config as a text", help, n.Label("")))
}

// spruceEquivalent returns tailor's equivalent of a spruce operator, such as `$unset` for `(( prune ))`. It returns ""
// for any other text.
func spruceEquivalent(text string) string {
	name, _, _ := strings.Cut(strings.Trim(text, "() "), " ")
	switch {
	case !strings.HasPrefix(text, "((") || !strings.HasSuffix(text, "))"):
		return ""
	case isDirectiveName("$" + name):
		return "$" + name
	}
	return map[string]string{
		"inline": directives.KeyMerge, "delete": directives.KeyRemove, "prune": directives.KeyUnset,
		"file": directives.KeyText, "load": directives.KeyInclude, "inject": directives.KeyUse,
		"grab": "${PARAM}", "concat": "${PARAM}",
	}[name]
}

// isDirectiveName reports whether name, such as "$set", is the name of a directive.
func isDirectiveName(name string) bool {
	return slices.ContainsFunc(directives.Table(), func(d directives.Directive) bool { return d.Name == name })
}

// missingDollar warns of a map such as `{ set: x }`, probably meant as `{ $set: x }`, that overrides a `$default`
// scalar. Over a plain scalar the merge reports a conflict itself.
func (l *Linter) missingDollar(p directives.Place, all []*facts) {
	n := p.Value()
	isLost := func(f *facts) bool { return f.hasDefault && f.node.Kind == yamltree.Scalar }
	if n == nil || len(n.Entries) != 1 || !slices.ContainsFunc(all, isLost) {
		return
	}
	if key := n.Entries[0].Key; isDirectiveName("$"+key.Name) && key.Style == yamltree.Plain {
		l.report.Add(warning(render.CodeForeignOperator, "`"+key.Name+"` goes into the config as a key",
			"did you mean `$"+key.Name+"`? Quote it to mean the key", labelAt(n, key.Span)))
	}
}
