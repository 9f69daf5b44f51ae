package lint

import (
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/habit"
	"tailor/internal/yamltree"
	"tailor/render"
)

// checkKeyLevels warns of keys in doc that end up at the wrong nesting level of the config.
func (l *Linter) checkKeyLevels(img *render.Image, doc *yamltree.Node) {
	if doc.Get("config") == nil {
		return
	}
	docValue{node: doc}.walk(func(s docValue) {
		for _, e := range s.node.Entries {
			if help := l.levelHelp(img, s, e); help != "" {
				l.report.Add(warning(render.CodeWrongLevel,
					"this key ends up at `"+s.path.Key(e.Key.Name).String()+"`; check its nesting", help,
					labelAt(s.node, e.Key.Span)))
			}
		}
	})
}

// levelHelp explains where e, an entry of the map s, belongs. It returns "" if e seems to be at the right level.
func (l *Linter) levelHelp(img *render.Image, s docValue, e yamltree.Entry) string {
	if len(s.path) == 0 || e.Key.Style != yamltree.Plain {
		return ""
	}
	name := e.Key.Name
	isWholeFile := s.key.Span.File != e.Key.Span.File && len(s.node.Entries) == 1 && e.Value.Kind != yamltree.Scalar
	switch {
	case name == s.path[len(s.path)-1].Key && (isWholeFile || len(s.path) == 1):
		return "remove this `" + name + ":` and unindent what is below it, because it is already inside `" + name + "`"
	case len(s.path) == 1 && settingHelp(e) != "":
		return settingHelp(e)
	case strings.Contains(name, ".") && !isEdit(e.Value): // a directive is reported for its missing target instead
		meant := s.path
		for key := range strings.SplitSeq(name, ".") {
			meant = meant.Key(key)
		}
		if l.outlineOf(img).fromOtherFile(meant, e.Value) != nil {
			return "dots do not create nested keys, so write each key of `" + name + "` on its own, indented line"
		}
	}
	return ""
}

// isSetting reports whether e has the name and the shape of one of tailor's own keys, such as `outputs`, which belong
// beside `config`.
func isSetting(e yamltree.Entry) bool {
	v := directives.Visible(e.Value)
	switch e.Key.Name {
	case "skip":
		return v.Kind == yamltree.Scalar && v.Type == yamltree.Bool
	case "outputs":
		return slices.ContainsFunc(v.Items, func(n *yamltree.Node) bool { return n.Get("format") != nil })
	case "base":
		return v.Get("path") != nil || v.Get("ref") != nil || v.Get("oci") != nil || v.Get("azureLinux") != nil
	case "selectors":
		return v.Get("include") != nil || v.Get("exclude") != nil
	}
	return slices.Contains([]string{"rpmSources", "extraDependencies", "extraParams", "dependsOn"}, e.Key.Name)
}

// settingHelp returns the help about an entry at the top of a config that was meant for tailor, or "".
func settingHelp(e yamltree.Entry) string {
	switch name := e.Key.Name; {
	case isSetting(e):
		return "`" + name + "` is a setting of tailor, so unindent it to the same level as `config`"
	case slices.Contains([]string{"when", "if", "extends", "inherits", "vars"}, name):
		return habit.KeyHelp(name)
	}
	return ""
}
