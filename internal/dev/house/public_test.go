package house_test

import (
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// publicPackages returns the packages that another module can import.
func publicPackages(t *testing.T) []*types.Package {
	t.Helper()
	listed, err := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", module).Output()
	if err != nil {
		t.Fatal(err)
	}
	compiled := map[string]string{}
	for line := range strings.Lines(string(listed)) {
		name, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		compiled[name] = file
	}
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(name string) (io.ReadCloser, error) {
		return os.Open(compiled[name])
	})
	var public []*types.Package
	for name := range compiled {
		if strings.HasPrefix(name, module+"/") && !strings.Contains(name, "/internal/") {
			pkg, err := from.Import(name)
			if err != nil {
				t.Fatal(err)
			}
			public = append(public, pkg)
		}
	}
	return public
}

// TestPublicTypes holds that another module can name every type that exported functions, methods and fields have.
func TestPublicTypes(t *testing.T) {
	t.Parallel()
	used := usedTypes{}
	named := map[types.Type]bool{}
	for _, pkg := range publicPackages(t) {
		for _, name := range pkg.Scope().Names() {
			obj := pkg.Scope().Lookup(name)
			if _, isType := obj.(*types.TypeName); isType && obj.Exported() {
				named[types.Unalias(obj.Type())] = true
			}
			if obj.Exported() {
				used.add(obj.Type(), pkg.Name()+"."+name)
			}
		}
	}
	if len(used) < 50 {
		t.Errorf("only %d types were found", len(used))
	}
	for typ, by := range used {
		if !named[typ] {
			t.Errorf("%s has the type %s, which needs an exported alias", by, typ)
		}
	}
}

// usedTypes are named types of the project, each with an exported name that leads to it.
type usedTypes map[*types.Named]string

func (u usedTypes) add(typ types.Type, by string) {
	switch typ := types.Unalias(typ).(type) {
	case *types.Named:
		if pkg := typ.Obj().Pkg(); u[typ] != "" || pkg == nil || !strings.HasPrefix(pkg.Path(), module+"/") {
			return
		}
		u[typ] = by
		u.add(typ.Underlying(), typ.String())
		for m := range typ.Methods() {
			if m.Exported() {
				u.add(m.Type(), m.FullName())
			}
		}
	case *types.Struct:
		for f := range typ.Fields() {
			if f.Exported() {
				u.add(f.Type(), by+"."+f.Name())
			}
		}
	case *types.Signature:
		u.add(typ.Params(), by)
		u.add(typ.Results(), by)
	case *types.Tuple:
		for v := range typ.Variables() {
			u.add(v.Type(), by)
		}
	case *types.Map:
		u.add(typ.Key(), by)
		u.add(typ.Elem(), by)
	case interface{ Elem() types.Type }:
		u.add(typ.Elem(), by)
	}
}

// TestExamplesArePublic holds that the examples of public packages can be pasted into another module.
func TestExamplesArePublic(t *testing.T) {
	t.Parallel()
	for _, pkg := range publicPackages(t) {
		names, _ := filepath.Glob(filepath.Join(root, strings.TrimPrefix(pkg.Path(), module), "example*_test.go"))
		for _, name := range names {
			tree, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
			if err != nil {
				t.Fatal(err)
			}
			for _, spec := range tree.Imports {
				if strings.Contains(spec.Path.Value, "/internal/") {
					t.Errorf("%s imports %s", name, spec.Path.Value)
				}
			}
		}
	}
}
