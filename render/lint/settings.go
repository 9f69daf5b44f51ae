package lint

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// warnUnusedPolicies warns of the policies under `merge:` that apply to no value of any image that has them.
func (l *Linter) warnUnusedPolicies() {
	idle := map[source.Span]diag.Diagnostic{}
	applies := map[source.Span]bool{}
	hasGuess := map[source.Span]bool{}
	for _, img := range l.plan.Images() {
		for _, p := range img.Policies() {
			if applies[p.Span] = applies[p.Span] || l.outlineOf(img).matchesPolicy(p); applies[p.Span] {
				delete(idle, p.Span)
			} else if !hasGuess[p.Span] {
				idle[p.Span], hasGuess[p.Span] = l.idlePolicyWarning(l.outlineOf(img), p)
			}
		}
	}
	if len(idle) > 0 && len(l.plan.Images()) < len(l.w.Images) {
		allLoaded := l.w.LoadAll() // a broken image may have any value
		for _, img := range l.w.Images {
			for _, p := range img.Policies() {
				if !allLoaded && p.Span.File.Path == l.w.Marker() || l.outlineOf(img).matchesPolicy(p) {
					delete(idle, p.Span)
				}
			}
		}
	}
	l.report.Add(slices.Collect(maps.Values(idle))...)
}

// policyPattern returns the pattern of p with `config` before it, so that it starts at the root of a document.
func policyPattern(p directives.Policy) yamltree.Path {
	return append(yamltree.Path{}.Key("config"), p.At...)
}

// matchesPolicy reports whether a source of the image has a value at the path of the merge policy p, and of the kind
// that p controls: a list or a scalar.
func (o *outline) matchesPolicy(p directives.Policy) bool {
	pattern := policyPattern(p)
	if !slices.ContainsFunc(pattern, func(s yamltree.Step) bool { return s.Index < 0 && s.Wild != yamltree.One }) {
		for i, s := range pattern {
			if s.Index >= len(o.values[pattern[:i+1].General().String()]) { // no list can be that long
				return false
			}
		}
		return o.hasKindFor(pattern.General(), p)
	}
	return slices.ContainsFunc(o.paths, func(path yamltree.Path) bool {
		return pattern.Covers(path) && o.hasKindFor(path, p)
	})
}

// hasKindFor reports whether path has a value of the kind that p controls: a list for a list policy, a scalar for a
// scalar policy.
func (o *outline) hasKindFor(path yamltree.Path, p directives.Policy) bool {
	return slices.ContainsFunc(o.values[path.String()], func(n *yamltree.Node) bool {
		kind := directives.Contribution{Node: n}.Kind()
		return kind == yamltree.List && p.List != "" || kind == yamltree.Scalar && p.HasScalar
	})
}

// idlePolicyWarning returns the warning that p applies to nothing. hasGuess reports whether its help suggests a similar
// path that p would apply to.
func (l *Linter) idlePolicyWarning(o *outline, p directives.Policy) (_ diag.Diagnostic, hasGuess bool) {
	kind := "list"
	if p.List == "" {
		kind = "scalar"
	}
	var fitting []string
	meant := ""
	pattern := policyPattern(p).General()
	for i := 0; meant == "" && i < len(o.paths) && l.spendBudget(len(o.paths[i])); i++ {
		other := o.paths[i]
		if other[0] != pattern[0] || slices.Equal(other, pattern) || !o.hasKindFor(other, p) {
			continue
		}
		fitting = append(fitting, other[1:].String())
		if isNearPath(pattern, other, isSimilar) {
			meant = other[1:].String()
		}
	}
	guess := diag.Suggest(cmp.Or(meant, p.At.String()), l.withinSuggestionBudget(fitting), "")
	return diag.Warn(render.CodeIdlePolicy, p.Span,
		"this policy has no effect, because no file has a "+kind+" at `"+p.At.String()+"`",
		cmp.Or(guess, "correct the pattern, or remove the policy")), guess != ""
}

// idleChecks warns of rules under `checks:` that match no value.
func (l *Linter) idleChecks() {
	if len(l.plan.Images()) > 0 {
		l.report.Add(l.plan.IdleChecks()...)
	}
}

// ignoredKeys warns of unknown keys in `base`, and of misspelt ones in `outputs` and `defaults`. Earlier releases left
// them to other tools, so they are no errors.
func (l *Linter) ignoredKeys() {
	l.ignoredKeysIn(l.w.Node(), "defaults")
	for _, img := range l.plan.Images() {
		for _, doc := range img.Documents() {
			l.ignoredKeysIn(doc, "base", "outputs")
		}
	}
}

// ignoredKeysIn is ignoredKeys for the given sections of root.
func (l *Linter) ignoredKeysIn(root *yamltree.Node, sections ...string) {
	output := []string{"format", "cosiCompressionLevel", "compression"}
	known := map[string][]string{
		"base":                {"path", "oci", "azureLinux", "ref", "image", "output", "cell", "arch"},
		"base.oci":            {"uri", "platform"},
		"base.azureLinux":     {"variant", "version"},
		"outputs[*]":          output,
		"defaults":            {"outputs"},
		"defaults.outputs[*]": output,
	}
	for _, section := range sections {
		if root.Get(section) == nil {
			continue
		}
		docValue{node: root.Get(section), path: yamltree.Path{}.Key(section)}.walk(func(s docValue) {
			keys := known[s.path.String()]
			for _, e := range s.node.Entries {
				i := slices.IndexFunc(keys, func(key string) bool { return isKeyTypo(e.Key.Name, key) })
				var help string
				switch {
				case keys == nil || slices.Contains(keys, e.Key.Name) || strings.HasPrefix(e.Key.Name, "$"):
					continue
				case i >= 0 && !isEdit(e.Value):
					help = "did you mean `" + keys[i] + "`?"
				case section == "base" && !directives.IsUnset(e.Value):
					help = "remove it; the keys of `" + s.path.String() + "` are " + diag.List(keys)
				default:
					continue
				}
				l.report.Add(warning(render.CodeIgnoredKey, "tailor ignores the key `"+e.Key.Name+"`", help,
					labelAt(s.node, e.Key.Span)))
			}
		})
	}
}

// namesInSettings warns of `${...}` in the paths of tailor.yaml, where it is never filled in.
func (l *Linter) namesInSettings() {
	root := l.w.Node()
	slots := root.Get("baseImages").List()
	paths := make([]*yamltree.Node, 0, len(slots)+2)
	paths = append(paths, root.Get("render").Get("outputDir"), root.Get("export").Get("outputDir"))
	for _, slot := range slots {
		paths = append(paths, slot.Get("path"))
	}
	for _, n := range paths {
		if n.Has(yamltree.HasTemplate) {
			l.report.Add(warning(render.CodeUnfilledName, "`${...}` is not substituted here",
				"write the literal path, since it is the same for all cells", n.Label("")))
		}
	}
}
