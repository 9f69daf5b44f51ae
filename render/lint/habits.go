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
		help = "use `" + spruceEquivalent(n.Value) + "` instead; to keep the text, quote it"
	case n.Value[0] == '$' && isTypo(n.Value, directives.KeyUnset),
		slices.Contains([]string{"$delete", directives.KeyRemove, "$reset"}, n.Value):
		help = "did you mean `$unset`, which removes a key? To remove list items, use `$remove`; to keep the text, " +
			"quote it"
	case end > 0 && isDirectiveName(n.Value[:end]):
		help = "a directive must be a key, so write `{ " + n.Value[:end] + ": ... }`; to keep the text, quote it"
	default:
		return
	}
	l.report.Add(warning(render.CodeForeignOperator,
		"`"+n.Value+"` is written to the config as a plain string", help, n.Label("")))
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
		l.report.Add(warning(render.CodeForeignOperator, "`"+key.Name+"` is written to the config as a plain key",
			"did you mean `$"+key.Name+"`? To keep this key, quote it", labelAt(n, key.Span)))
	}
}
