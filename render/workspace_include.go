package render

import (
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// loadInclude loads the file that n, the argument of directive, names. It is the Load function of the image's
// [directives.Includer]. id is the path of the file, or "" if the file cannot be used.
func (i *Image) loadInclude(directive string, n *yamltree.Node) (id string, root *yamltree.Node, _ []diag.Diagnostic) {
	name := path.Join(i.Dir, n.Value)
	doc := i.w.loadIncluded(name)
	f := faults{merged: true}
	switch {
	case path.IsAbs(n.Value):
		f.fail(CodeIncludeEscape, n, "`"+n.Value+"` must be a relative path",
			"put the file into the workspace, and write its path relative to the directory of the image")
	case strings.Contains(n.Value, `\`):
		f.fail(CodeIncludeEscape, n, "`"+n.Value+"` has a backslash", "separate directories with `/`")
	case Escapes(doc.err):
		f.fail(CodeIncludeEscape, n, "`"+n.Value+"` is outside the workspace", escapingIncludeHelp(name))
	case errors.Is(doc.err, fs.ErrNotExist) && strings.Contains(n.Value+"/", "#/"):
		f.fail(CodeIncludeTarget, n, "tailor includes only whole files, so the path cannot have a `#`",
			"move the value into a file of its own and include that, or make it a param; only an unreleased branch of the "+
				"original tailor can include one value of a file")
	case errors.Is(doc.err, fs.ErrNotExist):
		f.fail(CodeIncludeTarget, n, "the file `"+name+"` does not exist", i.w.missingIncludeHelp(n, name))
	case doc.err != nil:
		f.fail(CodeRead, n, "cannot include `"+n.Value+"`: "+diag.Cause(doc.err), "name a YAML file that can be read")
	case directive == directives.KeyText:
		id = doc.file.Path
		root, f.diags = yamltree.Text(doc.file)
	case doc.looksLikePlainText():
		f.fail(CodeIncludeText, n, "`"+n.Value+"` contains plain text, not YAML",
			"use `$text` in place of `"+directive+"` to read it as a string")
	default:
		id = doc.file.Path
		root, f.diags = doc.parse()
		switch params := root.Get(directives.KeyParams); {
		case params == nil:
		case len(params.Items) > 0:
			f.expectKind(yamltree.Map, params, directives.KeyParams)
		default:
			f.checkSection("params", params, i)
		}
	}
	return id, root, f.diags
}

// escapingIncludeHelp returns the help for an included file that is outside the workspace. name starts at the root.
func escapingIncludeHelp(name string) string {
	if filepath.IsLocal(name) {
		return "move the file into the workspace, because tailor does not follow links that leave it"
	}
	return "move the file into the workspace"
}

// looksLikePlainText reports whether the file is probably plain text and not YAML. That is so if it fails to parse and
// has no YAML or JSON extension, or if it parses as one plain scalar of several lines, which YAML would join. Without
// such an extension, lines that begin with `#` count as lines too, because YAML would drop them.
func (d *cachedFile) looksLikePlainText() bool {
	root, faults := d.parse()
	isYAML := layout.IsYAML(d.file.Path) || path.Ext(d.file.Path) == ".json"
	if hasError(faults) {
		return !isYAML
	}
	if root == nil || root.Kind != yamltree.Scalar {
		return false
	}
	text := root.Span.Text()
	if !isYAML {
		text = strings.TrimSpace(d.file.Text)
	}
	return strings.Contains(text, "\n") && !strings.ContainsAny(text[:1], `|>"'`)
}

// missingIncludeHelp returns the help for the include path n, whose file does not exist. name is the same path from the
// root.
func (w *Workspace) missingIncludeHelp(n *yamltree.Node, name string) string {
	near := NearFile(w.files, n.Value, name)
	named := template.Is(n.Span.Text()) // the path has names, so the similar file may be that of another cell
	switch {
	case near != "" && named:
		return "each selected cell needs its own file, so create it, or rename `" + near + "` if that is misspelled"
	case near != "":
		return "did you mean `" + near + "`?"
	case named:
		return "create it, since each selected cell needs its own file"
	}
	return "paths are relative to the directory of the image, also in a fragment or an included file"
}
