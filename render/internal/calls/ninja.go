package calls

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"

	"tailor/internal/shell"
	"tailor/matrix"
	"tailor/render/internal/inputs"
)

// ninjaRules is a format string that takes the quoted lines of the script and its path. A ninja value cannot contain a
// line break, so a rule writes the script into a file.
const ninjaRules = `
tailor_bar = |
rule tailor_script
  description = writing $out
  command = printf '%%s\n' >$out $
    '%s'
build %s: tailor_script

# ninja runs a command again when its text changes, so $stamp has a hash of what stat says about
# the inputs. The script then decides whether to build.
rule tailor_image
  description = $slug
  command = exec sh $in update $arguments # $stamp
  pool = $tailor_pool
  restat = 1
`

// printNinja writes a file for ninja.
func (l *List) printNinja(w io.Writer) {
	escapeText := strings.NewReplacer("$", "$$").Replace
	escapePath := strings.NewReplacer("$", "$$", " ", "$ ", ":", "$:", "|", "${tailor_bar}").Replace
	const continuation = " $\n    "
	scriptFile := escapePath(l.options.images().NinjaScript())
	fmt.Fprintln(w, header)
	fmt.Fprintf(w, ninjaRules, strings.ReplaceAll(escapeText(strings.TrimSpace(script())), "\n", "'"+continuation+"'"),
		scriptFile)
	fmt.Fprintf(w, "\nbuild %s: phony %s\n", allTarget, strings.Join(matrix.Arches, " "))
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "build %s: phony%s\n", arch, l.slugsOf(arch, continuation))
	}
	stamps := newStamper(l)
	usersOutputs := ninjaOutputs("build.ninja", map[string]string{})
	printLongRule := sync.OnceFunc(func() { fmt.Fprint(w, ninjaLongRule) })
	for _, c := range l.Calls {
		stamps.isBuilt[c.Output] = true
		lines := l.scriptArgLines(c)
		rule := "tailor_image"
		variables := ""
		if len(splitArgLines(lines)) > 1 {
			printLongRule()
			rule = "tailor_long_image"
			file := c.cell.ArgumentsFile()
			variables = escapeText("  arguments_file = " + file + "\n  quoted_file = " + shell.Quote(file) + "\n")
		}
		fmt.Fprintf(w, "\nbuild %s | %s:%s%s %s", escapePath(c.Output), escapePath(c.cell.LastRecordFile()), continuation,
			rule, scriptFile)
		for i, name := range c.ninjaInputs(usersOutputs) {
			if i == 0 {
				fmt.Fprint(w, " |")
			}
			fmt.Fprint(w, continuation, escapePath(name))
		}
		arguments := strings.ReplaceAll(escapeText(strings.Join(lines, "\n")), "\n", continuation)
		fmt.Fprintf(w, "\n  slug = %s\n  stamp = %s\n  arguments = %s\n%s", c.Slug, stamps.of(c), arguments, variables)
		if filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "build %s: phony %s\n", c.Slug, escapePath(c.Output))
		}
	}
}

// ninjaInputs returns the files that ninja must have before it runs c. usersOutputs are the files that the user's ninja
// rules create.
//
// ninja has no optional inputs: it refuses to start if an input is missing and has no rule. So a generated path that
// does not exist yet is replaced by those usersOutputs that lie in it or in its copy. If there are none, the path is
// omitted if it is optional or its copy exists.
func (c Call) ninjaInputs(usersOutputs []string) []string {
	names := slices.Concat([]string{c.base.Path}, c.prerequisites)
	names = slices.DeleteFunc(names, func(name string) bool { return name == "" || c.optional[name] && !exists(name) })
	for g := range c.inputs.Compared(inputs.Generated) {
		if len(g.Existing()) > 0 {
			continue
		}
		withRules := slices.DeleteFunc(slices.Clone(usersOutputs), func(name string) bool {
			return !g.Contains(name) && !g.AtCopy().Contains(name)
		})
		if len(withRules) > 0 || exists(g.Copy) {
			names = append(slices.DeleteFunc(names, func(name string) bool { return name == g.Path }), withRules...)
		}
	}
	return names
}

// ninjaOutputs returns the outputs of the build statements in the ninja file name and the files that it includes,
// skipping files that tailor has printed. It stores their variables in variables, and marks each file as read there
// under the key "/" + name.
func ninjaOutputs(name string, variables map[string]string) (outputs []string) {
	text, _ := os.ReadFile(name) // the user's file may have another name
	if strings.HasPrefix(string(text), header) || variables["/"+name] != "" {
		return nil
	}
	variables["/"+name] = "read"
	expand := func(s string) string {
		return os.Expand(strings.TrimSpace(s), func(name string) string { return variables[name] })
	}
	for line := range strings.Lines(regexp.MustCompile(`\$\n *`).ReplaceAllString(string(text), "")) {
		switch keyword, rest, _ := strings.Cut(line, " "); keyword {
		case "", "#": // an indented line belongs to a rule or a build statement
		case "include", "subninja":
			outputs = append(outputs, ninjaOutputs(expand(rest), variables)...)
		case "build":
			names, _, _ := strings.Cut(rest, ":")
			for output := range strings.FieldsSeq(strings.ReplaceAll(expand(names), "|", " ")) {
				outputs = append(outputs, filepath.Clean(output))
			}
		default:
			if variable, value, ok := strings.Cut(line, "="); ok {
				variables[strings.TrimSpace(variable)] = expand(value)
			}
		}
	}
	return outputs
}
