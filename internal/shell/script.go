package shell

import (
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// walk visits the nodes of a bash script, up to its first syntax error.
func walk(script string, visit func(syntax.Node) bool) {
	for statement, err := range syntax.NewParser().StmtsSeq(strings.NewReader(script)) {
		if err == nil {
			syntax.Walk(statement, visit)
		}
	}
}

// Span returns the offsets of a node in its text.
func Span(n syntax.Node) (start, end int) { return Offset(n.Pos()), Offset(n.End()) }

// Offset returns the offset of a position.
func Offset(at syntax.Pos) int { return int(at.Offset()) }

// Assignment is a place where a script sets a variable. It starts at the name, and ends after the value if it has one.
type Assignment struct {
	Name       string
	Start, End int
}

// Assignments returns where a script sets variables, also in the scripts that it writes with here-documents.
func Assignments(script string) (found []Assignment) {
	add := func(name string, n syntax.Node) {
		if syntax.ValidName(name) {
			start, end := Span(n)
			found = append(found, Assignment{name, start, min(end, len(script))})
		}
	}
	walk(script, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Stmt: // `a=1&` sets nothing, and is more likely a part of a URL
			_, isSimple := n.Cmd.(*syntax.CallExpr)
			return !isSimple || !n.Background
		case *syntax.Assign:
			if !n.Naked {
				add(n.Name.Value, n)
			}
		case *syntax.WordIter:
			add(n.Name.Value, n.Name)
		case *syntax.CallExpr:
			for i := 1; i < len(n.Args) && n.Args[0].Lit() == "read"; i++ {
				add(n.Args[i].Lit(), n.Args[i])
			}
		case *syntax.Redirect:
			found = append(found, heredocAssignments(script, n.Hdoc)...)
		}
		return true
	})
	return found
}

// heredocAssignments returns the assignments in the here-document body if it starts with `#!`, with offsets in script.
// body may be nil.
func heredocAssignments(script string, body *syntax.Word) (found []Assignment) {
	if body == nil {
		return nil
	}
	if start, end := Span(body); strings.HasPrefix(strings.TrimSpace(script[start:end]), "#!") {
		for _, a := range Assignments(script[start:end]) {
			found = append(found, Assignment{a.Name, start + a.Start, start + a.End})
		}
	}
	return found
}
