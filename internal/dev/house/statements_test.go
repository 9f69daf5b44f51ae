package house_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
	"testing"
)

// TestOneStatementPerLine checks that an `if` has an initial statement only if its condition tests the result.
func TestOneStatementPerLine(t *testing.T) {
	t.Parallel()

	fset, files := loadFiles(t, func(string) bool { return true })
	for _, f := range files {
		for _, statement := range hiddenStatements(f.tree) {
			t.Errorf("%s: the condition does not test this statement; move it to its own line", place(fset, f, statement))
		}
	}
}

func TestHiddenStatementsSeen(t *testing.T) {
	t.Parallel()

	for statement, want := range map[string]int{
		`if err := f(); err != nil {}`:           0,
		`if v, ok := m[k]; ok {}`:                0,
		`if c.parts[i] = f(); g(c.parts[i]) {}`:  0,
		`if n++; n > 1 {}`:                       0,
		`if a, b := f(), g(); a < b {}`:          0,
		`if cmd.Stdout = log; cmd.Log != nil {}`: 1,
		`if name := f(); c.name == "" {}`:        1,
		`if a, b := f(), g(); a {}`:              1,
		`if a {} else if n++; b {}`:              1,
		`if f(); a {}`:                           1,
	} {
		tree, err := parser.ParseFile(token.NewFileSet(), "p.go", "package p; func _() {"+statement+"}", 0)
		if err != nil {
			t.Fatal(err)
		}
		if got := len(hiddenStatements(tree)); got != want {
			t.Errorf("%s: %d hidden statements, want %d", statement, got, want)
		}
	}
}

// hiddenStatements returns the initial statement of each `if` whose condition does not test it.
func hiddenStatements(tree *ast.File) (found []ast.Stmt) {
	for n := range ast.Preorder(tree) {
		if s, ok := n.(*ast.IfStmt); ok && s.Init != nil && !testsResult(s.Cond, s.Init) {
			found = append(found, s.Init)
		}
	}
	return found
}

// testsResult reports whether condition uses what statement assigns. Of the results of a single call, one is enough.
func testsResult(condition ast.Expr, statement ast.Stmt) bool {
	isUsed := func(e ast.Expr) bool { return mentions(condition, types.ExprString(e)) }
	switch s := statement.(type) {
	case *ast.IncDecStmt:
		return isUsed(s.X)
	case *ast.AssignStmt:
		if len(s.Rhs) == 1 {
			return slices.ContainsFunc(s.Lhs, isUsed)
		}
		return !slices.ContainsFunc(s.Lhs, func(e ast.Expr) bool { return !isUsed(e) })
	}
	return false
}

// mentions reports whether e contains the expression that is written as text.
func mentions(e ast.Expr, text string) bool {
	isField := map[ast.Node]bool{} // `c.name` does not mention the variable `name`
	for n := range ast.Preorder(e) {
		if selector, ok := n.(*ast.SelectorExpr); ok {
			isField[selector.Sel] = true
		}
		if part, ok := n.(ast.Expr); ok && !isField[n] && types.ExprString(part) == text {
			return true
		}
	}
	return false
}
