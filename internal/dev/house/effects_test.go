package house_test

import (
	"go/ast"
	"go/build"
	"go/constant"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"
	"testing"
)

// effects are the functions of package os, and the methods of os.Root and os.File, that change the disk.
var effects = []string{
	"Chmod", "Chown", "Chtimes", "CopyFS", "Create", "CreateTemp", "Lchown", "Link", "Mkdir", "MkdirAll", "MkdirTemp",
	"OpenFile", "Remove", "RemoveAll", "Rename", "Symlink", "Truncate", "WriteFile",
}

// TestEffectsAtTheEdge checks that only writers change the disk.
func TestEffectsAtTheEdge(t *testing.T) {
	t.Parallel()

	fset, files := load(t)
	packages := map[string][]*ast.File{}

	for _, f := range files {
		built, _ := build.Default.MatchFile(path.Join(root, f.pkg), path.Base(f.name))
		if built && !slices.Contains(writers, f.pkg) {
			packages[f.pkg] = append(packages[f.pkg], f.tree)
		}
	}

	imports := compiled(t, fset, module+"/...")
	for _, trees := range packages {
		for _, id := range writes(t, fset, imports, trees...) {
			t.Errorf("%s: %s: only %s may write", fset.Position(id.Pos()), id.Name, strings.Join(writers, ", "))
		}
	}
}

// TestEffectsSeen holds what counts as a write.
func TestEffectsSeen(t *testing.T) {
	t.Parallel()

	fset := token.NewFileSet()
	imports := compiled(t, fset, "os")

	for statement, want := range map[string]int{
		`os.Remove("a")`: 1, `r.WriteFile("a", nil, 0)`: 1, `_ = struct{ *os.Root }{r}.Rename`: 1,
		`r.OpenFile("a", os.O_CREATE, 0)`: 1, `r.OpenFile("a", flags, 0)`: 1,
		`r.OpenFile("a", os.O_RDONLY, 0)`: 0, `r.Stat("a")`: 0, `list.Remove()`: 0,
	} {
		text := `package p; import "os"; func f(r *os.Root, flags int, list interface{ Remove() }) {` + statement + `}`

		tree, err := parser.ParseFile(fset, "p.go", text, 0)
		if err != nil {
			t.Fatal(err)
		}

		if got := len(writes(t, fset, imports, tree)); got != want {
			t.Errorf("%s: %d writes, want %d", statement, got, want)
		}
	}
}

// writes returns where the files of a package use one of the effects. An OpenFile with constant flags that only read
// does not count.
func writes(t *testing.T, fset *token.FileSet, imports types.Importer, trees ...*ast.File) []*ast.Ident {
	t.Helper()

	info := &types.Info{Uses: map[*ast.Ident]types.Object{}, Types: map[ast.Expr]types.TypeAndValue{}}
	if _, err := (&types.Config{Importer: imports}).Check("p", fset, trees, info); err != nil {
		t.Fatal(err)
	}

	for e := range info.Types {
		if call, ok := e.(*ast.CallExpr); ok && len(call.Args) == 3 {
			if sel, ok := call.Fun.(*ast.SelectorExpr); ok && sel.Sel.Name == "OpenFile" && onlyReads(info, call.Args[1]) {
				delete(info.Uses, sel.Sel)
			}
		}
	}

	var found []*ast.Ident

	for id, used := range info.Uses {
		if used.Pkg() != nil && used.Pkg().Path() == "os" && slices.Contains(effects, id.Name) {
			found = append(found, id)
		}
	}

	return found
}

func onlyReads(info *types.Info, flags ast.Expr) bool {
	bits, ok := constant.Val(info.Types[flags].Value).(int64)

	return ok && int(bits)&(os.O_WRONLY|os.O_RDWR|os.O_CREATE|os.O_TRUNC) == 0
}

// compiled returns an importer for some packages and their dependencies, from the build cache.
func compiled(t *testing.T, fset *token.FileSet, pattern string) types.Importer {
	t.Helper()

	out, err := exec.Command("go", "list", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", pattern).Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}

	exports := map[string]string{}

	for line := range strings.Lines(string(out)) {
		name, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		exports[name] = file
	}

	return importer.ForCompiler(fset, "gc", func(name string) (io.ReadCloser, error) { return os.Open(exports[name]) })
}
