package lint

import (
	"io/fs"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// notIncluded warns of YAML files that are not included, although others in their directory are: an `$include` may
// misspell the name. It skips files that a config refers to, because Image Customizer reads them.
func (l *Linter) notIncluded() {
	if len(l.plan.Images()) == 0 || !l.w.LoadAll() {
		return // a broken image may include any file
	}
	l.rootFragments()
	unread := map[string]string{} // maps each file that is not included to an included file in its directory
	searched := map[string]bool{}
	for _, img := range l.w.Images {
		included, _ := img.Included()
		for _, name := range included {
			if dir := path.Dir(name); !searched[dir] {
				searched[dir] = true
				l.addUnreadSiblings(unread, name)
			}
		}
	}
	if len(unread) == 0 {
		return
	}
	patterns := map[string]bool{}
	for _, img := range l.w.Images {
		for _, pattern := range referencedGlobs(img) {
			patterns[pattern] = true
		}
	}
	deleteMatching(unread, patterns)
	for _, img := range l.w.Images {
		if len(unread) == 0 {
			return
		}
		for _, c := range l.w.Evaluate(img) {
			for _, o := range c.Outputs {
				delete(unread, c.Path(o)) // `tailor export` writes it there
			}
		}
	}
	for name, included := range unread {
		w := warning(render.CodeNotIncluded, "`"+name+"` is not included anywhere",
			"`$include` it, or move it to another directory",
			diag.Label{Span: source.NewPath(name).Whole()})
		w.Notes = []string{"`" + included + "` in the same directory is included"}
		l.report.Add(w)
	}
}

// addUnreadSiblings finds the YAML files in the directory of included that no image has read, and maps each of them to
// included in unread. It does nothing if included is a fragment.
func (l *Linter) addUnreadSiblings(unread map[string]string, included string) {
	dir := path.Dir(included)
	if layout.IsFragment(included) {
		return
	}
	entries, _ := l.w.ReadDir(dir) // a file in it was just read
	if dir != "." && slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return e.Name() == layout.Workspace }) {
		return // the files of another workspace
	}
	for _, e := range entries {
		name := path.Join(dir, e.Name())
		if layout.IsYAML(name) && !layout.IsHidden(e.Name()) &&
			e.Type().IsRegular() && l.w.Info(name) == nil && unread[name] == "" {
			unread[name] = included
		}
	}
	for _, e := range entries { // a file may be included through a link
		if name := path.Join(dir, e.Name()); e.Type()&fs.ModeSymlink != 0 && l.w.Info(name) != nil {
			target, _ := filepath.Rel(render.WithoutLinks(l.w.Dir()), render.WithoutLinks(filepath.Join(l.w.Dir(), name)))
			delete(unread, filepath.ToSlash(target))
		}
	}
}

// deleteMatching deletes from files each path that matches one of patterns, or lies in a directory that does. Most
// patterns are plain paths, which need only a map lookup.
func deleteMatching(files map[string]string, patterns map[string]bool) {
	for name := range files {
		for at := name; at != "."; at = path.Dir(at) {
			if patterns[at] {
				delete(files, name)
			}
		}
	}
	for pattern := range patterns {
		if strings.ContainsAny(pattern, `*?[{\`) {
			maps.DeleteFunc(files, func(name, _ string) bool { return matchesFileOrParent(pattern, name) })
		}
	}
}

// referencedGlobs returns globs for all files that img may refer to: its assets, and every string in its documents. A
// `${name}` matches any text.
func referencedGlobs(img *render.Image) []string {
	dir := render.EscapeGlob(img.Dir)
	var out []string
	for _, arg := range img.Assets {
		out = append(out, path.Join(dir, arg.Value))
	}
	for _, doc := range img.Documents() {
		for _, e := range doc.Entries {
			e.Value.Walk(func(n *yamltree.Node) {
				if n.Kind != yamltree.Scalar || n.Type != yamltree.String || n.Value == "" {
					return
				}
				out = append(out, path.Join(dir, templateToGlob(n.Value, e.Key.Name == "extraDependencies")))
			})
		}
	}
	return out
}

// templateToGlob turns each `${name}` in text into `*`. It escapes the rest, unless isGlob says that text is already a
// glob.
func templateToGlob(text string, isGlob bool) string {
	var glob strings.Builder
	parts, _ := template.Parse(nil, text) // a malformed template refers to no file
	for _, p := range parts {
		if p.IsName {
			p.Text = "*"
		} else if !isGlob {
			p.Text = layout.EscapeGlob(p.Text)
		}
		glob.WriteString(p.Text)
	}
	return glob.String()
}

// matchesFileOrParent reports whether pattern matches the file name or one of its parent directories. A pattern that
// ends in `*` must match the file itself.
func matchesFileOrParent(pattern, name string) bool {
	for at := name; at != "."; at = path.Dir(at) {
		if ok, _ := doublestar.Match(pattern, at); ok && (at == name || !strings.HasSuffix(pattern, "*")) {
			return true
		}
	}
	return false
}
