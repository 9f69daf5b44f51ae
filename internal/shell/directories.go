package shell

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"
)

// unknown is the placeholder for text that is only known when the script runs.
const unknown = "\x00"

// DirectoryGlobs returns an absolute glob for each directory whose entire content script may read, because it expands a
// `*` there or passes the directory to a program such as cp. self is the path of the script. The analysis follows
// variables, `cd` and the usual ways to derive a directory from `$0`, and assumes that every branch runs. Some of the
// supposed directories may be files.
func DirectoryGlobs(script, self string) []string {
	t := &shellState{variables: map[string]string{"0": self, "BASH_SOURCE": self, "PWD": unknown}, globs: new([]string)}
	walk(strings.TrimPrefix(script, "\ufeff"), t.visit)
	for _, body := range t.functions { // they may use variables that are set below them
		t.evalSubshell([]*syntax.Stmt{body})
	}
	return *t.globs
}

// shellState is the statically known state of a shell or subshell.
type shellState struct {
	variables map[string]string
	output    string         // what the last command printed, or unknown
	globs     *[]string      // the result, shared with subshells
	functions []*syntax.Stmt // the bodies of the functions declared so far
}

// visit is the callback for [syntax.Walk]. It applies the effect of n to t.
func (t *shellState) visit(n syntax.Node) bool {
	switch n := n.(type) {
	case *syntax.FuncDecl:
		t.functions = append(t.functions, n.Body)
		return true
	case *syntax.Subshell:
		t.evalSubshell(n.Stmts)
	case *syntax.CaseItem: // its patterns are not file names
		for _, s := range n.Stmts {
			syntax.Walk(s, t.visit)
		}
	case *syntax.Word:
		t.evalWord(n)
	case *syntax.Assign:
		if n.Name == nil || n.Value == nil {
			return true
		}
		t.variables[n.Name.Value] = t.evalWord(n.Value)
	case *syntax.CallExpr:
		if len(n.Args) == 0 {
			return true
		}
		t.evalCommand(n.Args)
	default:
		return true
	}
	return false
}

// evalSubshell evaluates statements with a copy of the variables, and returns the output of the last command.
func (t *shellState) evalSubshell(statements []*syntax.Stmt) (output string) {
	inner := &shellState{maps.Clone(t.variables), unknown, t.globs, nil}
	for _, s := range statements {
		syntax.Walk(s, inner.visit)
	}
	return inner.output
}

// evalCommand evaluates a simple command. It simulates `cd`, `dirname` and similar commands, and records the
// directories that other programs read.
func (t *shellState) evalCommand(words []*syntax.Word) {
	args := make([]string, len(words))
	for i, w := range words {
		args[i] = t.evalWord(w)
	}
	for len(args) > 1 && (slices.Contains(wrappers, args[0]) || strings.HasPrefix(args[0], "-")) {
		args = args[1:]
	}
	last := args[len(args)-1]
	if last == "-" {
		last = cmp.Or(t.variables["OLDPWD"], unknown)
	}
	t.output = unknown
	switch path.Base(args[0]) {
	case "cd", "pushd":
		t.variables["OLDPWD"] = t.variables["PWD"]
		t.variables["PWD"] = t.absolute(last)
	case "popd":
		t.variables["PWD"] = t.variables["OLDPWD"]
	case "pwd":
		t.output = t.variables["PWD"]
	case "dirname":
		t.output = dirname(last)
	case "readlink", "realpath":
		t.output = t.absolute(last)
	default:
		t.addGlobs(recursiveReadArgs(path.Base(args[0]), args[1:]), "*")
	}
}

// wrappers are programs that run the command in their arguments.
var wrappers = []string{"sudo", "command", "exec", "env", "nice", "busybox"}

// recursiveReadArgs returns those args that program may read with all their content, such as the sources of `cp`. It
// may modify args.
func recursiveReadArgs(program string, args []string) []string {
	isFlag := func(arg string) bool { return strings.HasPrefix(arg, "-") }
	namesTarget := func(arg string) bool {
		return strings.HasPrefix(arg, "--target") || isFlag(arg) && !isFlag(arg[1:]) && strings.HasSuffix(arg, "t")
	}
	switch {
	case program == "find" && (len(args) == 0 || isFlag(args[0]) && len(args[0]) > len("-L")):
		return []string{"."}
	case program == "rsync" || program == "cp" && !slices.ContainsFunc(args, namesTarget):
		return args[:max(len(args)-1, 0)]
	case slices.Contains([]string{"cp", "tar", "zip", "find", "ls", "run-parts"}, program):
		for i, arg := range args {
			args[i] = strings.TrimPrefix(arg, "--directory=")
		}
		return args
	}
	return nil
}

func dirname(name string) string {
	if strings.Contains(name, unknown) {
		return unknown
	}
	return path.Dir(name)
}

// addGlobs records the pattern glob in each of dirs whose absolute path is known.
func (t *shellState) addGlobs(dirs []string, glob string) {
	for _, dir := range dirs {
		if dir = t.absolute(dir); path.IsAbs(dir) && !strings.Contains(dir, unknown) {
			*t.globs = append(*t.globs, path.Join(dir, glob))
		}
	}
}

// absolute resolves name against the script's working directory. The result may contain unknown.
func (t *shellState) absolute(name string) string {
	if path.IsAbs(name) || strings.HasPrefix(name, unknown) {
		return name
	}
	return cmp.Or(t.variables["PWD"], unknown) + "/" + name
}

// evalWord returns the expanded text of w. If w ends in an unquoted `*` or `*.*` as its last path element, it records a
// glob for that directory.
func (t *shellState) evalWord(w *syntax.Word) string {
	text := t.expand(w.Parts)
	if _, isBare := w.Parts[len(w.Parts)-1].(*syntax.Lit); isBare &&
		slices.Contains([]string{"*", "*.*"}, path.Base(text)) {
		t.addGlobs([]string{dirname(text)}, "[!.]*") // a shell leaves out hidden files
	}
	return text
}

// expand returns the text of parts, with unknown for each expansion that it cannot evaluate.
func (t *shellState) expand(parts []syntax.WordPart) string {
	const maxLen = 4096 // the limit for a path; a script can double a value on each line
	var b strings.Builder
	for _, part := range parts {
		text := unknown
		switch p := part.(type) {
		case *syntax.Lit:
			text = p.Value
		case *syntax.SglQuoted:
			text = p.Value
		case *syntax.DblQuoted:
			text = t.expand(p.Parts)
		case *syntax.CmdSubst:
			text = t.evalSubshell(p.Stmts)
		case *syntax.ParamExp:
			text = t.expandParam(p)
		}
		b.WriteString(text)
		if b.Len() > maxLen {
			return unknown
		}
	}
	return b.String()
}

// expandParam returns the value of a variable, or unknown. It evaluates `${x%/*}` and `${x:-default}`, and ignores
// other operators.
func (t *shellState) expandParam(p *syntax.ParamExp) string {
	value := t.variables[p.Param.Value]
	switch {
	case p.Exp == nil || p.Exp.Word == nil:
	case p.Exp.Op == syntax.RemSmallSuffix && p.Exp.Word.Lit() == "/*":
		return dirname(cmp.Or(value, unknown))
	case value == "" && p.Exp.Op == syntax.DefaultUnsetOrNull:
		return t.expand(p.Exp.Word.Parts)
	}
	return cmp.Or(value, unknown)
}
