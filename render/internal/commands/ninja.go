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
	known, usersOutputs := stamps{}, ninjaOutputs("build.ninja")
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
		fmt.Fprintf(w, "\n  slug = %s\n  stamp = %s\n  arguments = %s\n", c.Slug, known.of(c), arguments)
		if filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "build %s: phony %s\n", c.Slug, file(c.Output))
		}
	}
}

// ninjaInputs returns the files that ninja must have before a call. ninja has no optional inputs: it refuses to start if
// one is missing and has no rule. So a generated path that is missing now is replaced by the files in it, or in its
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

// ninjaOutputs returns the outputs of the build statements in a ninja file, as far as they are written without variables
// and escapes. It returns none for a file that tailor has printed.
func ninjaOutputs(name string) (outputs []string) {
	text, _ := os.ReadFile(name) // the user's file may have another name
	if strings.HasPrefix(string(text), header) {
		return nil
	}
	for _, m := range regexp.MustCompile(`(?m)^build ([^:$\n]+):`).FindAllSubmatch(text, -1) {
		for output := range strings.FieldsSeq(strings.ReplaceAll(string(m[1]), "|", " ")) {
			outputs = append(outputs, filepath.Clean(output))
		}
	}
	return outputs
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
