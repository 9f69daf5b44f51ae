package house_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const (
	module = "tailor"
	root   = "../../.."
	dev    = "internal/dev/..." // what no user runs
)

// layer is what one package may import, and a note that says why.
type layer struct {
	pkg  string
	may  []string
	note string
}

// layers says for each package what of the project it may import. `...` after a slash stands for a package
// and all below it; the first row that fits a package holds. Test files may import anything.
var layers = []layer{
	{"internal/source", nil, "the bottom"},
	{"internal/screen", nil, "knows terminals"},
	{"internal/diag", []string{"internal/source", "internal/screen"}, "prints places"},
	{"internal/yamltree", []string{"internal/diag", "internal/source"}, "knows YAML, not tailor"},
	{"internal/habit", nil, "a table of words"},
	{"internal/dirlock", nil, "knows directories"},
	{"internal/packed", nil, "knows texts only"},
	{"internal/work", nil, "knows loops and contexts"},
	{"internal/jsonout", nil, "knows JSON"},
	{"internal/relpath", nil, "knows paths"},
	{"internal/layout", nil, "knows the paths of a workspace"},
	{"internal/records", []string{"internal/relpath"}, "knows the directory of the images, and no workspace"},
	{"internal/template", nil, "knows the syntax of names"},
	{"internal/view", nil, "knows files and links"},
	{"internal/ic", withTrees("internal/shell"), "knows Image Customizer"},
	{"internal/yamledit", withTrees(), "edits YAML text"},
	{"internal/textdiff", nil, "knows texts only"},
	{"internal/items", withTrees("internal/ic", "internal/textdiff"), "pairs the members of trees"},
	{"internal/threeway", withTrees("internal/items"), "joins two trees"},
	{"internal/subprocess", []string{"internal/shell"}, "knows processes and their output"},
	{"internal/watch", nil, "knows directories and their news"},
	{"internal/revision", []string{"internal/view", "internal/relpath"}, "knows git and directories, nothing of tailor"},
	{"internal/shell", nil, "knows shells, nothing of tailor"},
	{"docs", nil, "the pages of the manual"},
	{"internal/manual", withTrees("docs"), "formats the pages of the manual"},
	{"docs/schema", nil, "files and their names"},

	{"matrix", []string{"internal/diag", "internal/source"}, "knows no YAML"},
	{"directives", withTrees("internal/template", "internal/habit"), "merges trees and knows neither matrix nor fragments"},
	{"fragments", withTrees("matrix", "internal/layout"), "orders files and knows no merge"},
	{"internal/idle", withTrees("directives", "fragments"), "a lint that render still forwards to"},
	{
		"internal/configschema", withTrees("directives", "internal/ic", "internal/template", "internal/yamledit"),
		"knows JSON Schemas and no workspace",
	},
	{
		"internal/keycheck", withTrees("directives", "internal/ic", "internal/template", "internal/yamledit"),
		"compares one config with the keys of Image Customizer",
	},
	{
		"internal/contents", withTrees("internal/ic", "internal/relpath", "internal/view", "internal/yamledit"),
		"reads what a config refers to and knows no cell",
	},
	{
		"internal/checks",
		withTrees("internal/configschema", "internal/contents", "internal/ic", "internal/template", "directives", "matrix"),
		"holds a config to rules and knows no workspace",
	},
	{"render", tasks(""), "plans and renders, and knows no task"},

	{"render/bundle", tasks(""), "finds the inputs of images"},
	{"render/output", tasks("bundle"), "writes a bundle"},
	{"render/jobs", tasks("bundle"), "makes matrices"},
	{"render/internal/inputs", tasks("bundle"), "lists what builds read"},
	{"render/internal/calls", tasks("bundle internal/inputs"), "prints calls"},
	{"render/explain", tasks("bundle"), "only looks"},
	{"render/lint", tasks(""), "only looks"},
	{"render/complete", tasks(""), "only looks"},
	{"render/diff", tasks("bundle explain"), "only looks"},
	{"render/report", tasks("diff explain lint"), "only looks"},

	{"render/internal/edit/cover", tasks(""), "names fragments"},
	{"render/internal/edit/changeset", tasks("bundle output"), "writes what others decide"},
	{"render/internal/edit/prove", tasks("bundle lint @changeset"), "must not share the mistakes of what it checks"},
	{"render/internal/edit/axes", tasks("@changeset @cover"), "edits the matrix and proves nothing"},
	{"render/internal/edit/placement", tasks("@changeset @cover @axes @spell"), "edits values and proves nothing"},
	{"render/importer/...", tasks("bundle importer/... @cover"), "makes new files in memory"},
	{"render/scaffold", tasks("@changeset @axes"), "has templates"},
	{"render/internal/edit/absorb", tasks("bundle output importer internal/exported internal/edit/..."), "absorbs"},
	{"render/internal/edit/tidy", tasks("importer @changeset @cover @axes @placement @spell"), "proposes plainer sources"},
	{"render/internal/edit/spell", tasks(""), "makes trees"},
	{"render/internal/edit/adopt", tasks("bundle importer @changeset @prove"), "imports"},
	{"render/internal/edit/add", tasks("jobs scaffold internal/load internal/problem @changeset @prove"), "adds"},

	{"render/internal/problem", tasks("output"), "has the errors that commands share"},
	{"render/internal/load", tasks("bundle diff importer @changeset"), "finds workspaces and renders bundles"},
	{
		"render/internal/compare", tasks("bundle diff internal/inputs internal/load internal/problem"),
		"reads the sides of a comparison",
	},
	{"render/internal/exported", tasks("bundle output internal/load"), "says who changed a config"},
	{"render/internal/trace", tasks("bundle explain"), "finds the sources that a program complains of"},
	{"render/internal/checkwith", tasks("bundle output internal/trace internal/problem"), "runs a checker"},
	{"render/internal/build", tasks("bundle output internal/calls internal/inputs internal/problem"), "runs calls"},
	{"render/engine", tasks("..."), "calls the tasks"},
	{
		"internal/cli",
		[]string{
			"render/...", "docs/schema", "matrix", "internal/habit", "internal/layout",
			"internal/manual", "internal/screen", "internal/yamltree",
			"internal/diag", "internal/source", "internal/revision", "internal/shell", "internal/jsonout", "internal/relpath",
		},
		"reads flags and prints",
	},
	{".", []string{"internal/cli"}, "a stub"},
	{"internal/dev/house", nil, "tests only"},
	{"internal/dev/long", nil, "tests only"},
	{"internal/dev/isolate", nil, "tests only"},
	{"internal/dev/docpage", nil, "tests only"},
	{"internal/dev/terminal", nil, "tests only"},
	{"internal/dev/e2e", nil, "tests only"},
	{"internal/dev/bench/floor", nil, "what rendering is measured against"},
	{"internal/dev/release", []string{"internal/cli", "internal/shell"}, "writes what a release has besides the program"},
}

func withTrees(more ...string) []string {
	return append(more, "internal/yamltree", "internal/diag", "internal/source", "internal/screen")
}

// tasks returns the floors up to the workspace, and some packages below render. `@` stands for `internal/edit/`.
func tasks(names string) []string {
	all := []string{"render", "directives", "fragments", "matrix", "internal/...", "docs/schema"}
	for name := range strings.FieldsSeq(strings.ReplaceAll(names, "@", "internal/edit/")) {
		all = append(all, "render/"+name)
	}
	return all
}

// writers are the packages that may change the disk.
var writers = []string{
	"render/output", "render/internal/checkwith", "internal/revision", "internal/dev/bench/floor", "internal/dev/release",
	"render/internal/edit/changeset", "render/internal/build", "internal/dev/isolate",
}

// file is one Go file of the project.
type file struct {
	name string // slash-separated, from the top of the repository
	pkg  string // its directory, likewise
	tree *ast.File
}

// TestImports holds the arrows of docs/architecture.md: imports only point down.
func TestImports(t *testing.T) {
	t.Parallel()

	_, files := load(t)
	for _, f := range files {
		row := slices.IndexFunc(layers, func(l layer) bool { return fits(l.pkg, f.pkg) })
		if row < 0 {
			t.Errorf("%s: package %s has no row in layers", f.name, f.pkg)

			continue
		}

		for _, spec := range f.tree.Imports {
			target, ours := projectPath(spec)
			if ours && fits(dev, target) && !fits(dev, f.pkg) {
				t.Errorf("%s: %s is not part of the program", f.name, target)
			}
			if ours && !slices.ContainsFunc(layers[row].may, func(p string) bool { return fits(p, target) }) {
				t.Errorf("%s: %s may not import %s: it %s", f.name, f.pkg, target, layers[row].note)
			}
		}
	}
}

// TestNoState checks that no package does work when it is loaded (init functions), and that none changes
// its variables afterwards: a package-level var is a table or an error.
func TestNoState(t *testing.T) {
	t.Parallel()

	fset, files := load(t)
	vars := packageVars(files)

	for _, f := range files {
		for _, decl := range f.tree.Decls {
			fn, ok := decl.(*ast.FuncDecl)
			if !ok {
				continue
			}

			if fn.Recv == nil && fn.Name.Name == "init" {
				t.Errorf("%s: init function", place(fset, f, fn))
			}

			for _, id := range assigned(fn) {
				if vars[f.pkg+"."+id.Name] {
					t.Errorf("%s: changes the package-level variable %s", place(fset, f, id), id.Name)
				}
			}
		}
	}
}

// load parses the project's Go files, tests and nested modules left out.
func load(t *testing.T) (*token.FileSet, []file) {
	t.Helper()

	return loadFiles(t, func(name string) bool { return !strings.HasSuffix(name, "_test.go") })
}

// loadFiles parses the Go files whose names are wanted, outside of nested modules.
func loadFiles(t *testing.T, isWanted func(name string) bool) (*token.FileSet, []file) {
	t.Helper()

	fset := token.NewFileSet()

	var files []file

	err := filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && name != root && skipped(d.Name()):
			return filepath.SkipDir
		case d.IsDir() || !strings.HasSuffix(name, ".go") || !isWanted(name):
			return nil
		}

		tree, err := parser.ParseFile(fset, name, nil, parser.SkipObjectResolution)
		if err != nil {
			return fmt.Errorf("parse: %w", err)
		}

		rel, err := filepath.Rel(root, name)
		rel = filepath.ToSlash(rel)
		files = append(files, file{name: rel, pkg: path.Dir(rel), tree: tree})

		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	if len(files) == 0 {
		t.Fatalf("no Go file under %s", root)
	}

	return fset, files
}

// skipped says whether the go command would not look into a directory of this name.
func skipped(name string) bool {
	return name == "testdata" || strings.HasPrefix(name, ".") || strings.HasPrefix(name, "_")
}

// fits says whether a package is what a pattern of layers names.
func fits(pattern, pkg string) bool {
	dir, below := strings.CutSuffix(pattern, "/...")

	return pkg == dir || below && strings.HasPrefix(pkg, dir+"/")
}

// projectPath returns the directory that an import names, and whether it is of this project.
func projectPath(spec *ast.ImportSpec) (string, bool) {
	name, err := strconv.Unquote(spec.Path.Value)
	if err != nil {
		return "", false
	}

	return strings.CutPrefix(name, module+"/")
}

// packageVars returns the package-level variables of the files, as package.name.
func packageVars(files []file) map[string]bool {
	vars := map[string]bool{}

	for _, f := range files {
		for _, decl := range f.tree.Decls {
			gen, ok := decl.(*ast.GenDecl)
			if !ok || gen.Tok != token.VAR {
				continue
			}

			for _, spec := range gen.Specs {
				for _, id := range spec.(*ast.ValueSpec).Names {
					vars[f.pkg+"."+id.Name] = true
				}
			}
		}
	}

	return vars
}

// assigned returns the names that a function assigns to, or into, and does not declare itself.
func assigned(fn *ast.FuncDecl) []*ast.Ident {
	own := map[string]bool{}

	var targets []*ast.Ident

	ast.Inspect(fn, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.AssignStmt:
			for _, lhs := range n.Lhs {
				id := target(lhs)
				if id != nil && n.Tok == token.DEFINE {
					own[id.Name] = true
				} else if id != nil {
					targets = append(targets, id)
				}
			}
		case *ast.IncDecStmt:
			if id := target(n.X); id != nil {
				targets = append(targets, id)
			}
		case *ast.RangeStmt:
			declare(own, n.Key, n.Value)
		case *ast.Field:
			declare(own, idents(n.Names)...)
		case *ast.ValueSpec:
			declare(own, idents(n.Names)...)
		}

		return true
	})

	return slices.DeleteFunc(targets, func(id *ast.Ident) bool { return own[id.Name] })
}

// target returns the variable that an assignment to an expression changes, in full or in part.
func target(e ast.Expr) *ast.Ident {
	switch e := e.(type) {
	case *ast.Ident:
		return e
	case *ast.IndexExpr:
		return target(e.X)
	case *ast.SelectorExpr:
		return target(e.X)
	case *ast.StarExpr:
		return target(e.X)
	case *ast.ParenExpr:
		return target(e.X)
	default:
		return nil
	}
}

// declare notes the names among expressions.
func declare(own map[string]bool, exprs ...ast.Expr) {
	for _, e := range exprs {
		if id, ok := e.(*ast.Ident); ok {
			own[id.Name] = true
		}
	}
}

// idents returns names as expressions.
func idents(names []*ast.Ident) []ast.Expr {
	exprs := make([]ast.Expr, len(names))
	for i, id := range names {
		exprs[i] = id
	}

	return exprs
}

// place says where a node is, as an editor finds it.
func place(fset *token.FileSet, f file, n ast.Node) string {
	return fmt.Sprintf("%s:%d", f.name, fset.Position(n.Pos()).Line)
}
