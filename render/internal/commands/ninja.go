package commands

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/matrix"
	"tailor/render"
)

// ninjaRules takes the quoted lines of the script, and its path. A value cannot have a line break in ninja, so a rule
// writes the script into a file.
const ninjaRules = `
tailor_bar = |
rule tailor_script
  description = writing $out
  command = printf '%%s\n' >$out $
    '%s'
build %s: tailor_script

# ninja runs a command again when its text changes, so $stamp has a hash of the sizes and times of
# the inputs. The script then decides whether to build.
rule tailor_image
  description = $slug
  command = exec sh $in update $arguments # $stamp
  pool = $tailor_pool
  restat = 1
`

// printNinja writes a file for ninja.
func (l *List) printNinja(w io.Writer) {
	text := strings.NewReplacer("$", "$$").Replace
	file := strings.NewReplacer("$", "$$", " ", "$ ", ":", "$:", "|", "${tailor_bar}").Replace
	const next = " $\n    "
	scriptFile := file(argPath(l.options.Images, doneDir, "."+scriptName))
	fmt.Fprintln(w, header)
	fmt.Fprintf(w, ninjaRules, strings.ReplaceAll(text(strings.TrimSpace(script)), "\n", "'"+next+"'"), scriptFile)
	fmt.Fprintf(w, "\nbuild %s: phony %s\n", allTarget, strings.Join(matrix.Arches, " "))
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "build %s: phony%s\n", arch, l.slugsOf(arch, next))
	}
	known, usersOutputs := stamps{}, ninjaOutputs("build.ninja", map[string]string{})
	for _, c := range l.Calls {
		known[c.Output] = "built"
		record := argPath(l.options.Images, doneDir, c.Slug)
		fmt.Fprintf(w, "\nbuild %s | %s:%stailor_image %s", file(c.Output), file(record), next, scriptFile)
		for i, name := range c.ninjaInputs(usersOutputs) {
			if i == 0 {
				fmt.Fprint(w, " |")
			}
			fmt.Fprint(w, next, file(name))
		}
		arguments := strings.ReplaceAll(text(strings.Join(l.argumentLines(c), "\n")), "\n", next)
		stamp := known.of(c) + l.otherBuild(c, record)
		fmt.Fprintf(w, "\n  slug = %s\n  stamp = %s\n  arguments = %s\n", c.Slug, stamp, arguments)
		if filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "build %s: phony %s\n", c.Slug, file(c.Output))
		}
	}
}

// ninjaInputs returns the files that ninja must have before a call. ninja has no optional inputs: it refuses to start
// if one is missing and has no rule. So a generated path that is missing now is replaced by the files in it, or in its
// copy, for which the user has rules. Without such rules it is left out if the build can do without it.
func (c Call) ninjaInputs(usersOutputs []string) []string {
	inputs := slices.Concat([]string{c.base}, c.made)
	inputs = slices.DeleteFunc(inputs, func(name string) bool { return name == "" || c.optional[name] && !exists(name) })
	for _, g := range c.generated {
		if g.isImage || len(g.matches(g.path)) > 0 {
			continue
		}
		withRules := slices.DeleteFunc(slices.Clone(usersOutputs), func(name string) bool {
			return !g.has(name) && (g.copy == "" || !generated{path: g.copy, glob: g.glob}.has(name))
		})
		if len(withRules) > 0 || g.copy != "" && exists(g.copy) {
			inputs = append(slices.DeleteFunc(inputs, func(name string) bool { return name == g.path }), withRules...)
		}
	}
	return inputs
}

// ninjaOutputs returns the outputs of the build statements in a ninja file and the files that it includes, except those
// that tailor has printed. It adds their variables to a map, in which it also marks the files that it has read.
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

// otherBuild returns a stamp of the image of a call if something else than this call has written it last, else "".
// ninja knows only of its own builds, and would keep an image that `tailor build` has made from other values.
func (l *List) otherBuild(c Call, record string) string {
	text, _ := os.ReadFile(record)
	recorded, errRecord := os.Stat(record)
	image, errImage := os.Stat(c.Output)
	if errRecord != nil || errImage != nil { // then ninja runs the script anyway
		return ""
	}
	if strings.HasPrefix(string(text), c.Digest+" "+l.callHash(c)+"\n") && !image.ModTime().After(recorded.ModTime()) {
		return ""
	}
	return "-" + stampOf(c.Output)
}

// stamps caches the results of stampOf by path.
type stamps map[string]string

// of returns a hash of the sizes, times and modes of all inputs of a call that its digest does not cover.
func (known stamps) of(c Call) string {
	names := slices.Concat([]string{c.base, c.tools}, c.watched)
	for _, g := range c.generated {
		if !g.isImage {
			names = slices.Concat(names, g.matches(g.path), g.matches(g.copy))
		}
	}
	for i, name := range names {
		if known[name] == "" {
			known[name] = stampOf(name)
		}
		names[i] = known[name]
	}
	return shortSum(strings.Join(names, " "))
}

// stampOf returns a hash of the sizes, times and modes of a file, or of the files in a directory.
func stampOf(name string) string {
	if name == "" {
		return "none"
	}
	var all strings.Builder
	// It returns no error.
	_ = filepath.WalkDir(render.WithoutLinks(name), func(name string, _ fs.DirEntry, _ error) error {
		if ic.IsRepoData(filepath.Base(name)) {
			return fs.SkipDir
		}
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			fmt.Fprintln(&all, name, info.Size(), info.ModTime().UnixNano(), info.Mode())
		}
		return nil
	})
	return shortSum(all.String())
}
