package commands

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"tailor/matrix"
)

// printMake writes a file for GNU make. A slug is a phony target whose recipe is empty while its image is current, so
// `make -n` and `make -q` give the right answer.
func (l *List) printMake(w io.Writer) {
	text := strings.NewReplacer("$", "$$", "#", "$(tailor.hash)").Replace
	file := strings.NewReplacer("$", "$$", "#", `\#`, " ", `\ `, ":", `\:`).Replace
	arches := strings.Join(matrix.Arches, " ")
	fmt.Fprintf(w, `%s
tailor.hash := \#
tailor.current = %s
tailor.build = echo "building $$t_slug"; %s
tailor.stale = $(or $(findstring B,$(firstword -$(MAKEFLAGS))),$(shell $(tailor.$@); $(tailor.current) || echo stale))
tailor.recipe = $(if $(tailor.stale),@$(tailor.$@); $(tailor.build))

.PHONY: %[4]s %[5]s
%[4]s: %[5]s
`, header, text(isCurrent), text(buildImage()), allTarget, arches)
	for _, arch := range matrix.Arches {
		fmt.Fprintf(w, "%s:%s\n", arch, l.slugsOf(arch, " \\\n  "))
	}
	makers := make(map[string]string, len(l.Calls))
	for _, c := range l.Calls {
		makers[c.Output] = c.Slug
		needs, optional := []string{c.Slug + ":"}, []string{}
		for i, name := range append([]string{c.base}, c.made...) {
			if makers[name] != "" {
				needs = append(needs, makers[name])
			} else if name != "" && makeCanName(name) {
				if needs = append(needs, file(name)); i > 0 {
					optional = append(optional, fmt.Sprintf(mayBeMissing, file(name)))
				}
			}
		}
		fmt.Fprintf(w, "\ntailor.%s = %s\n.PHONY: %[1]s\n", c.Slug, text(l.variables(c)))
		fmt.Fprintf(w, "%s\n\t$(tailor.recipe)\n%s", strings.Join(needs, " "), strings.Join(optional, ""))
		if makeCanName(c.Output) && filepath.Clean(c.Output) != c.Slug {
			fmt.Fprintf(w, "%s: %s ;\n", file(c.Output), c.Slug)
		}
	}
}

// mayBeMissing lets make go on without a file that has no rule: it may be in the output directory. A file that is there
// gets no such empty rule, because make allows none beside a user's rule with `::`.
const mayBeMissing = `tailor.file := %s
ifeq ($(wildcard $(tailor.file)),)
%[1]s:
endif
`

// makeCanName reports whether a path can stand in a rule. The recipe works with any path: rules name files only so that
// those of the user can make a base or depend on an image.
func makeCanName(name string) bool {
	return !strings.ContainsAny(name, "%*?[;=|(\\\t\v\f") && !strings.HasSuffix(name, " ") && !strings.HasPrefix(name, "~")
}
