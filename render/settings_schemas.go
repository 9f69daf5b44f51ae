package render

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/docs/schema"
	"tailor/internal/checks"
	"tailor/internal/configschema"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// schemaRules reads `checks.schema`. The files are read later, and only for images that are rendered.
func (f *faults) schemaRules(n *yamltree.Node) []*checks.Rule {
	if n.IsNull() {
		return nil
	}
	var rules []*checks.Rule
	for _, name := range f.stringOrList(n, "schema") {
		if name.Value == "" {
			f.failAt(CodeBadValue, name.Span, "`schema` is empty", "write the path of a JSON Schema, or remove the key")
			continue
		}
		rules = append(rules, &checks.Rule{File: name.Value, Span: name.Span, Test: checks.Fits})
	}
	return rules
}

// loadSchemas compiles the schemas of the `checks.schema` rules that apply to images, and stores them in the rules.
// Faults go to report.
func (w *Workspace) loadSchemas(images []*Image, report *diag.Report) {
	byPath := map[string]*configschema.Schema{}
	for _, img := range images {
		for _, r := range slices.Concat(w.checks, img.checks) {
			if r.File == "" || r.Schema != nil || img.Converts() {
				continue
			}
			name := Arg{Value: r.File, Span: r.Span}
			if _, tried := byPath[schemaPath(name)]; !tried {
				var found []diag.Diagnostic
				byPath[schemaPath(name)], found = configschema.Compile(name, w.readSchema)
				report.Add(found...)
			}
			r.Schema = byPath[schemaPath(name)]
		}
	}
}

// schemas returns the schemas under `checks.schema` that apply to the image and are already loaded.
func (i *Image) schemas() (all []*configschema.Schema) {
	for _, r := range slices.Concat(i.w.checks, i.checks) {
		if r.Schema != nil {
			all = append(all, r.Schema)
		}
	}
	return all
}

// SchemaDefines reports whether a schema under `checks.schema` defines the key at the config path at, and whether it
// also restricts the values of that key. The schemas of an image are loaded only when it is rendered.
func (i *Image) SchemaDefines(at directives.Path) (key, values bool) {
	for _, s := range i.schemas() {
		hasKey, hasValues := s.Defines(at)
		key = key || hasKey
		values = values || hasValues
	}
	return key, values
}

// schemaPath resolves name, which is relative to the file that it is written in, to a path from the root.
func schemaPath(name Arg) string { return path.Join(path.Dir(name.Span.File.Path), name.Value) }

// readSchema reads one file of a schema.
func (w *Workspace) readSchema(name Arg) (*yamltree.Node, []diag.Diagnostic) {
	fail := func(code diag.Code, message, help string) (*yamltree.Node, []diag.Diagnostic) {
		return nil, []diag.Diagnostic{diag.New(code, name.Span, message, help)}
	}
	file := schemaPath(name)
	doc := w.load(file)
	switch {
	case Escapes(doc.err) || path.IsAbs(name.Value) || strings.Contains(name.Value, "://"):
		return fail(configschema.CodeNotFound, "the schema `"+name.Value+"` is outside the workspace",
			"put a copy into the workspace, and write its path, relative to this file")
	case errors.Is(doc.err, fs.ErrNotExist):
		help := "the path is relative to this file, with `/` between directories"
		if near := NearFile(w.files, name.Value, file); near != "" {
			help = "did you mean `" + near + "`?"
		}
		return fail(configschema.CodeNotFound, "the schema `"+file+"` does not exist", help)
	case doc.err != nil:
		return fail(CodeRead, "cannot read the schema `"+file+"`: "+diag.Cause(doc.err), "name a JSON or YAML file")
	}
	root, found := doc.parse()
	if hasError(found) && path.Ext(file) == ".json" { // JSON may have tabs and `\/` where YAML may not
		asYAML := strings.NewReplacer("\t", " ", `\\`, `\\`, `\/`, "/")
		root, found = yamltree.Parse(source.New(file, []byte(asYAML.Replace(doc.file.Text))))
	}
	if hasError(found) {
		return nil, found
	}
	return root, nil
}

// EditorSchemas returns the JSON Schemas for editors, keyed by [schema.Names]. Below `config` they have the keys of
// Image Customizer and of the schemas that `checks.schema` names. If one of the latter cannot be loaded, it returns
// only the faults.
func (w *Workspace) EditorSchemas() (map[string][]byte, []diag.Diagnostic) {
	images := slices.DeleteFunc(slices.Clone(w.Images), (*Image).Converts)
	if len(images) == 0 { // no image can be read yet
		images = []*Image{{w: w}}
	}
	var report diag.Report
	w.loadSchemas(images, &report)
	if report.HasErrors() {
		return nil, report.All()
	}
	builtin := map[bool]*configschema.Schema{}
	var sets [][]*configschema.Schema
	for _, img := range images {
		set := img.schemas()
		closed := img.ChecksAllKeys() && set == nil // a schema may know more keys
		if builtin[closed] == nil {
			builtin[closed] = configschema.Builtin(closed)
		}
		set = append(set, builtin[closed])
		if !slices.ContainsFunc(sets, func(other []*configschema.Schema) bool { return slices.Equal(set, other) }) {
			sets = append(sets, set)
		}
	}
	out := map[string][]byte{}
	for _, name := range schema.Names {
		out[name] = configschema.ForEditor(schema.Text(name), sets)
	}
	return out, nil
}
