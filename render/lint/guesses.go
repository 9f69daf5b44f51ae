package lint

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// checkUniqueKeys warns of two unequal items from different files that share the list's unique key, such as two users
// with the same name. Other tools would merge them.
func (l *Linter) checkUniqueKeys(p directives.Place, _ []*facts) {
	key := ic.UniqueKey(strings.TrimPrefix(p.Path(), "config."))
	if key == "" {
		return
	}
	seen := map[string]*yamltree.Node{}
	for _, item := range p.Value().List() {
		name := item.Get(key)
		if name.IsNull() || name.Kind != yamltree.Scalar {
			continue
		}
		first := cmp.Or(seen[name.Value], item)
		seen[name.Value] = first
		if first.Span.File != item.Span.File && !yamltree.Equal(first, item) {
			l.report.Add(warning(render.CodeNamesake,
				"the list ends up with two items that have `"+key+": "+name.Value+"`",
				"lists are appended; to change the first item, write `$merge: { key: "+key+", items: [...] }`",
				name.Label(""), first.Get(key).Label("the first one")))
		}
	}
}

// negatedItems warns of an item such as `-vim` or `!vim` in a list of names that also has `vim`. It was probably meant
// to remove `vim`.
func (l *Linter) negatedItems(p directives.Place, all []*facts) {
	for _, f := range all {
		for _, n := range f.negations {
			isMeant := func(other *yamltree.Node) bool { return other.Value == n.Value[1:] }
			if ic.IsUnordered(strings.TrimPrefix(p.Path(), "config.")) && slices.ContainsFunc(p.Value().List(), isMeant) {
				l.report.Add(warning(render.CodeForeignOperator, "`"+n.Value+"` is written to the config as a plain string",
					"to remove that item, write `$remove: ["+yamledit.Flow(yamledit.String(n.Value[1:]))+
						"]` in place of the list, and put any other items under `$append`", n.Label("")))
			}
		}
	}
}

// foreignVarPattern matches a one-word text with a variable in the syntax of helm, Jinja, make or a shell: `{{ name
// }}`, `$(name)` or `$name`. Group 1 is the whole variable, and one of the groups 2 to 4 is its name.
var foreignVarPattern = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^[^\s$]*?(\{\{-? *(?:\w*\.)*(\w+) *(?:\|[^}]*)?-?}}|\$\((\w+)\)|\$(\w+))(?:\S|\{\{.*}})*$`)
})

// checkForeignVars warns of a reference to an axis or a param in another tool's syntax, such as `$(arch)`, and of a key
// such as `install+`.
func (l *Linter) checkForeignVars(img *render.Image, doc *yamltree.Node) {
	isName := func(name string) bool {
		return slices.Contains(img.Matrix.AxisNames(), name) || l.w.Params().Get(name) != nil ||
			img.Node().Get("params").Get(name) != nil || doc.Get("params").Get(name) != nil
	}
	doc.Walk(func(n *yamltree.Node) {
		for _, e := range n.Entries {
			if key, ok := strings.CutSuffix(e.Key.Name, "+"); ok && e.Value.Kind == yamltree.List &&
				e.Key.Style == yamltree.Plain && matrix.ValidName(key) {
				l.report.Add(warning(render.CodeForeignOperator, "`"+e.Key.Name+"` is written to the config as a plain key",
					"write `"+key+":`, because lists are appended anyway; to keep this key, quote it", labelAt(n, e.Key.Span)))
			}
		}
		if !strings.Contains(n.Value, "{{") && strings.Count(n.Value, "$") == strings.Count(n.Value, "${") {
			return
		}
		if m := foreignVarPattern().FindStringSubmatch(n.Value); m != nil && n.Style != yamltree.SingleQuoted {
			if name := m[2] + m[3] + m[4]; isName(name) || strings.Contains(m[1], ".Values.") {
				l.report.Add(warning(render.CodeForeignOperator, "`"+m[1]+"` is written to the config as a plain string",
					"write `${"+name+"}` for an axis or a param; to keep the text, put it in single quotes", n.Label("")))
			}
		}
	})
}

// conflictMarkers warns of unresolved merge conflicts in the files that img includes with `$text`.
func (l *Linter) conflictMarkers(img *render.Image) {
	_, texts := img.Included()
	for _, name := range texts {
		if file := l.w.File(name); file != nil && !file.Conflict().IsZero() {
			l.report.Add(diag.Warn(render.CodeConflictMarker, file.Conflict(),
				"the file has an unresolved merge conflict",
				"resolve it and remove the markers, or they will end up in the config"))
		}
	}
}
