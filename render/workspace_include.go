package render

import (
	"errors"
	"io/fs"
	"path"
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
	case path.IsAbs(n.Value) || strings.Contains(n.Value, `\`):
		f.fail(CodeIncludeEscape, n, "`"+n.Value+"` must be a relative path with `/`",
			"write a path relative to the directory of the image")
	case Escapes(doc.err):
		f.fail(CodeIncludeEscape, n, "`"+n.Value+"` is outside the workspace",
			"move the file into the workspace: links that leave it are not followed")
	case errors.Is(doc.err, fs.ErrNotExist):
		f.fail(CodeIncludeTarget, n, "the file `"+name+"` does not exist", i.w.missingIncludeHelp(n, name))
	case doc.err != nil:
		f.fail(CodeRead, n, "cannot include `"+n.Value+"`: "+diag.Cause(doc.err), "name a YAML file that can be read")
	case directive == directives.KeyText:
		id = doc.file.Path
		root, f.diags = yamltree.Text(doc.file)
	case doc.looksLikePlainText():
		f.fail(CodeIncludeText, n, "`"+n.Value+"` holds text, not YAML", "did you mean `$text: "+n.Value+"`?")
	default:
		id = doc.file.Path
		root, f.diags = doc.parse()
		if params := root.Get(directives.KeyParams); params != nil {
			f.checkSection("params", params, i)
		}
	}
	return id, root, f.diags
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
	named := template.Is(n.Span.Text()) // the path has names
	switch {
	case near != "" && named:
		return "did you mean `" + near + "`? Each selected cell needs the file that its path names"
	case near != "":
		return "did you mean `" + near + "`?"
	case named:
		return "create it: each selected cell needs the file that its path names"
	}
	return "paths are relative to the directory of the image"
}
