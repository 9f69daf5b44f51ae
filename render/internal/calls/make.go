package calls

import (
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"tailor/matrix"
)

// makeRecipe follows the script in a makefile. The shell of make evaluates the script itself, which saves a process for
// each image. See BenchmarkCurrent.
const makeRecipe = `tailor.hash := \#
define tailor.newline


endef

# The recipes of the images get the script in a variable. For all other recipes, it is empty.
export tailor_script = $(if $(filter $@,$(tailor.slugs)),$(value tailor.script))

# The recipe of an image is empty while the image is current, so that make -n and make -q are right.
# Before make 4.4, $(shell) gets no exported variables, so the check passes the script line by line,
# and exports the variables of the command itself, unless they come from the environment.
tailor.lines := '$(subst $(tailor.newline),' ',$(value tailor.script))'
tailor.export = $(if $(filter-out environment undefined,$(origin $1)),export $1='$(subst ','\'',$($1))';)
tailor.exports = $(foreach name,$(tailor.variables),$(call tailor.export,$(name)))
tailor.check = $(shell $(tailor.exports) set -- check $(tailor.$@); eval "$$(printf '%s\n' $(tailor.lines))")
tailor.run = @set -- $1 $(tailor.$@); eval "unset tailor_script; $$tailor_script"
tailor.always = $(findstring B,$(filter-out --% -I%,$(filter -%,$(MFLAGS))))
tailor.update = $(if $(subst <current>,,<$(tailor.check)>),$(call tailor.run,update))
tailor.recipe = $(if $(tailor.always),$(call tailor.run,build),$(tailor.update))
`

// makeOptional precedes the list of generated files. Whether they are missing is decided when make runs: the makefile
// may have been copied to a machine that has only the output directory.
const makeOptional = `
# A generated file needs no rule, because it may be in the output directory already. So a missing file
# gets an empty rule. But make refuses that if the file also has a rule with two colons, so the
# makefiles are searched for the targets of such rules. With $$%, a target with a variable counts too.
# The rule may well be for another file then, so make is told where the copy is, with vpath.
tailor.makefiles := $(foreach name,$(MAKEFILE_LIST),'$(subst ','\'',$(name))') ./*.mk
tailor.double-colon := $(shell cat $(tailor.makefiles) 2>/dev/null | \
  sed -n -e '/^define tailor/,/^endef/d' -e 's/^\([^:=$(tailor.hash)[:cntrl:]]*\)::[^=]*$$/\1/p')
tailor.optional = $(if $(wildcard $(tailor.file))$(filter $(tailor.file) $1,$(tailor.double-colon)),,$(tailor.file))
tailor.unsure = $(and $(call tailor.optional,),$(filter $$%,$(tailor.double-colon)))
`

const makeContinuation = " \\\n  "

// printMake writes a file for GNU make, in which each slug is a phony target.
func (l *List) printMake(w io.Writer) {
	fmt.Fprintf(w, "%s\n\ndefine tailor.script\n%sendef\n%s", header, script(), makeRecipe)
	fmt.Fprintf(w, "tailor.variables += %s\n", strings.Join(append([]string{"PATH"}, l.program.variables...), " "))
	fmt.Fprintf(w, "\n.PHONY: %s %s\n%[1]s: %[2]s\n", allTarget, strings.Join(matrix.Arches, " "))
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "%s:%s\n", arch, l.slugsOf(arch, makeContinuation))
	}
	slugs := map[string]string{} // by the path of the image
	optional := map[string]bool{}
	for _, c := range l.Calls {
		slugs[c.Output] = c.Slug
		var needs []string
		for _, name := range append([]string{c.base.Path}, c.prerequisites...) {
			if slugs[name] != "" {
				needs = append(needs, slugs[name])
			} else if name != "" && isValidMakeTarget(name) {
				needs = append(needs, escapeMakePath(name))
				if name != c.base.Path {
					optional[name] = true
				}
			}
		}
		printMakeArgs(w, c.Slug, l.scriptArgLines(c))
		rule := strings.TrimSpace(c.Slug + ": " + strings.Join(needs, makeContinuation))
		fmt.Fprintf(w, "tailor.slugs += %s\n.PHONY: %[1]s\n%s\n\t$(tailor.recipe)\n", c.Slug, rule)
		if isValidMakeTarget(c.Output) && filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "%s: %s ;\n", escapeMakePath(c.Output), c.Slug)
		}
	}
	l.printOptional(w, slices.Sorted(maps.Keys(optional)))
}

// printOptional writes the rules that let make go on if one of the generated files names is missing.
func (l *List) printOptional(w io.Writer, names []string) {
	if len(names) == 0 {
		return
	}
	_, _ = io.WriteString(w, makeOptional) // Print checks the writer

	copyRoots := map[string]string{} // for each name, the directory below which its copy has the same path
	for _, c := range l.Calls {
		for g := range c.inputs.Copied() {
			if root, ok := strings.CutSuffix(g.Copy, "/"+g.Path); ok && !strings.ContainsAny(g.Copy, " :$#") {
				copyRoots[g.Path] = root
			}
		}
	}
	for _, name := range names {
		fmt.Fprintf(w, "tailor.file := %s\n", escapeMakePath(name))
		if !exists(name) {
			fmt.Fprint(w, "$(call tailor.optional,):\n")
			continue
		}
		fmt.Fprintf(w, "$(call tailor.optional,$$%%):\n") // it has been generated before, so it probably has a rule
		if copyRoots[name] != "" {
			fmt.Fprintf(w, "ifneq ($(tailor.unsure),)\nvpath %s %s\nendif\n", name, copyRoots[name])
		}
	}
}

func escapeMakePath(name string) string {
	return strings.NewReplacer("$", "$$", "#", `\#`, " ", `\ `, ":", `\:`).Replace(name)
}

// isValidMakeTarget reports whether the path name can be a target or prerequisite in a makefile. The recipe works with
// any path: rules name files only so that the user's rules can create a base image or depend on an image.
func isValidMakeTarget(name string) bool {
	return !strings.ContainsAny(name, "%*?[;=|(\\\t\v\f") && !strings.HasSuffix(name, " ") && !strings.HasPrefix(name, "~")
}
