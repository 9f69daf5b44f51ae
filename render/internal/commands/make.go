package commands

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
const makeRecipe = `export tailor_script := $(value tailor_script)
tailor.hash := \#
define tailor.newline


endef

# The recipe of an image is empty while the image is current, so that make -n and make -q are right.
# Before make 4.4, $(shell) gets no exported variables, so the check passes the script line by line.
tailor.lines := '$(subst $(tailor.newline),' ',$(tailor_script))'
tailor.check = $(shell set -- check $(tailor.$@); eval "$$(printf '%s\n' $(tailor.lines))")
tailor.build = @set -- build $(tailor.$@); eval "$$tailor_script"
tailor.always = $(findstring B,$(filter-out --% -I%,$(filter -%,$(MFLAGS))))
tailor.recipe = $(if $(tailor.always),$(tailor.build),$(if $(filter current,$(tailor.check)),,$(tailor.build)))
`

// makeOptional precedes the list of generated files. Whether they are missing is decided when make runs: the makefile
// may have been copied to a machine that has only the output directory.
const makeOptional = `
# A generated file needs no rule, because it may be in the output directory already. So a missing file
# gets an empty rule. But make refuses that if the file also has a rule with two colons, so the
# makefiles are searched for the targets of such rules. With $$%, a target with a variable counts too.
tailor.makefiles := $(foreach name,$(MAKEFILE_LIST),'$(subst ','\'',$(name))') ./*.mk
tailor.double-colon := $(shell cat $(tailor.makefiles) 2>/dev/null | \
  sed -n 's/^\([^:=$(tailor.hash)[:cntrl:]]*\)::[^=]*$$/\1/p')
tailor.optional = $(if $(wildcard $(tailor.file))$(filter $(tailor.file) $1,$(tailor.double-colon)),,$(tailor.file))
`

// printMake writes a file for GNU make, in which each slug is a phony target.
func (l *List) printMake(w io.Writer) {
	escapeText := strings.NewReplacer("$", "$$", "#", "$(tailor.hash)").Replace
	escapePath := strings.NewReplacer("$", "$$", "#", `\#`, " ", `\ `, ":", `\:`).Replace
	const continuation = " \\\n  "
	fmt.Fprintf(w, "%s\n\ndefine tailor_script\n%sendef\n%s", header, script, makeRecipe)
	fmt.Fprintf(w, "\n.PHONY: %s %s\n%[1]s: %[2]s\n", allTarget, strings.Join(matrix.Arches, " "))
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "%s:%s\n", arch, l.slugsOf(arch, continuation))
	}
	slugs, optional := map[string]string{}, map[string]bool{} // slugs is keyed by the path of the image
	for _, c := range l.Calls {
		slugs[c.Output] = c.Slug
		var needs []string
		for _, name := range append([]string{c.base}, c.prerequisites...) {
			if slugs[name] != "" {
				needs = append(needs, slugs[name])
			} else if name != "" && isValidMakeTarget(name) {
				if needs = append(needs, escapePath(name)); name != c.base {
					optional[name] = true
				}
			}
		}
		fmt.Fprintf(w, "\ntailor.%s = %s\n", c.Slug, escapeText(strings.Join(l.scriptArgLines(c), continuation)))
		rule := strings.TrimSpace(c.Slug + ": " + strings.Join(needs, continuation))
		fmt.Fprintf(w, ".PHONY: %s\n%s\n\t$(tailor.recipe)\n", c.Slug, rule)
		if isValidMakeTarget(c.Output) && filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "%s: %s ;\n", escapePath(c.Output), c.Slug)
		}
	}
	if len(optional) > 0 {
		_, _ = io.WriteString(w, makeOptional) // Print checks the writer
	}
	for _, name := range slices.Sorted(maps.Keys(optional)) {
		variables := ""
		if exists(name) { // it has been generated before, so it probably has a rule
			variables = "$$%"
		}
		fmt.Fprintf(w, "tailor.file := %s\n$(call tailor.optional,%s):\n", escapePath(name), variables)
	}
}

// isValidMakeTarget reports whether the path name can be a target or prerequisite in a makefile. The recipe works with
// any path: rules name files only so that the user's rules can create a base image or depend on an image.
func isValidMakeTarget(name string) bool {
	return !strings.ContainsAny(name, "%*?[;=|(\\\t\v\f") && !strings.HasSuffix(name, " ") && !strings.HasPrefix(name, "~")
}
