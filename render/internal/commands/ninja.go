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

// ninjaRules is a format string that takes the quoted lines of the script and its path. A ninja value cannot contain a
// line break, so a rule writes the script into a file.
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
	escapeText := strings.NewReplacer("$", "$$").Replace
	escapePath := strings.NewReplacer("$", "$$", " ", "$ ", ":", "$:", "|", "${tailor_bar}").Replace
	const continuation = " $\n    "
	scriptFile := escapePath(argPath(l.options.Images, doneDir, "."+scriptName))
	fmt.Fprintln(w, header)
	fmt.Fprintf(w, ninjaRules, strings.ReplaceAll(escapeText(strings.TrimSpace(script)), "\n", "'"+continuation+"'"),
		scriptFile)
	fmt.Fprintf(w, "\nbuild %s: phony %s\n", allTarget, strings.Join(matrix.Arches, " "))
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "build %s: phony%s\n", arch, l.slugsOf(arch, continuation))
	}
	stampsByPath, usersOutputs := stampCache{}, ninjaOutputs("build.ninja", map[string]string{})
	for _, c := range l.Calls {
		stampsByPath[c.Output] = "built"
		record := argPath(l.options.Images, doneDir, c.Slug)
		fmt.Fprintf(w, "\nbuild %s | %s:%stailor_image %s", escapePath(c.Output), escapePath(record), continuation,
			scriptFile)
		for i, name := range c.ninjaInputs(usersOutputs) {
			if i == 0 {
				fmt.Fprint(w, " |")
			}
			fmt.Fprint(w, continuation, escapePath(name))
		}
		arguments := strings.ReplaceAll(escapeText(strings.Join(l.scriptArgLines(c), "\n")), "\n", continuation)
		stamp := stampsByPath.inputStamp(c) + l.externalBuildStamp(c, record)
		fmt.Fprintf(w, "\n  slug = %s\n  stamp = %s\n  arguments = %s\n", c.Slug, stamp, arguments)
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
	inputs := slices.Concat([]string{c.base}, c.prerequisites)
	inputs = slices.DeleteFunc(inputs, func(name string) bool { return name == "" || c.optional[name] && !exists(name) })
	for _, g := range c.generated {
		if g.isImage || len(g.existingPaths(g.path)) > 0 {
			continue
		}
		withRules := slices.DeleteFunc(slices.Clone(usersOutputs), func(name string) bool {
			return !g.contains(name) && (g.copyPath == "" || !generatedInput{path: g.copyPath, glob: g.glob}.contains(name))
		})
		if len(withRules) > 0 || g.copyPath != "" && exists(g.copyPath) {
			inputs = append(slices.DeleteFunc(inputs, func(name string) bool { return name == g.path }), withRules...)
		}
	}
	return inputs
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

// externalBuildStamp returns a stamp of the image of c if something other than c wrote it last, and otherwise "".
// record is the path of its build record. ninja knows only of its own builds, and would keep an image that `tailor
// build` has built from other values.
func (l *List) externalBuildStamp(c Call, record string) string {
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

// stampCache caches the results of stampOf by path.
type stampCache map[string]string

// inputStamp returns a hash of the sizes, times and modes of all inputs of a call that its digest does not cover.
func (cache stampCache) inputStamp(c Call) string {
	names := slices.Concat([]string{c.base, c.toolsDir}, c.watched)
	for _, g := range c.generated {
		if !g.isImage {
			names = slices.Concat(names, g.existingPaths(g.path), g.existingPaths(g.copyPath))
		}
	}
	for i, name := range names {
		if cache[name] == "" {
			cache[name] = stampOf(name)
		}
		names[i] = cache[name]
	}
	return shortHash(strings.Join(names, " "))
}

// stampOf returns a hash of the sizes, times and modes of a file, or of the files in a directory.
func stampOf(name string) string {
	if name == "" {
		return "none"
	}
	var all strings.Builder
	// The callback never fails, so neither does WalkDir.
	_ = filepath.WalkDir(render.WithoutLinks(name), func(name string, _ fs.DirEntry, _ error) error {
		if ic.IsRepoData(filepath.Base(name)) {
			return fs.SkipDir
		}
		if info, err := os.Stat(name); err == nil && !info.IsDir() {
			fmt.Fprintln(&all, name, info.Size(), info.ModTime().UnixNano(), info.Mode())
		}
		return nil
	})
	return shortHash(all.String())
}
