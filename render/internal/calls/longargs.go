package calls

import (
	"fmt"
	"io"
	"strings"
)

// Linux takes at most 128 KiB in one argument, and make and ninja pass a whole command as one. So the arguments of a
// call with thousands of files reach the script through a file.

// maxArgBytes is the length up to which arguments are part of a command. It leaves room for the script, or for quoting
// the arguments once more.
const maxArgBytes = 30_000

// makeLongArgs precedes each call with long arguments in a makefile. $(file) would need make 4.
const makeLongArgs = `
# These arguments are too long for a command line. They go through a temporary file, piece by piece.
tailor.append = $(shell printf '%s ' '$(subst ','\'',$2)' >>'$1')
tailor.fill = $(foreach piece,$2,$(call tailor.append,$1,$($(piece))))
tailor.load = $(call tailor.fill,$1,$2); eval "set -- $$1 $$(cat '$1' && rm '$1')"
`

// ninjaLongRule is the rule for such a call.
const ninjaLongRule = `
rule tailor_long_image
  description = $slug
  rspfile = $arguments_file
  rspfile_content = $arguments
  command = exec sh -c 'eval "set -- update $$(cat "$$1")"; eval "$$(cat "$$0")"' $in $quoted_file # $stamp
  pool = $tailor_pool
  restat = 1
`

// splitArgLines divides lines into pieces of about [maxArgBytes]. Most calls have only one.
func splitArgLines(lines []string) (pieces [][]string) {
	start, size := 0, 0
	for i, line := range lines {
		size += len(line)
		if size > maxArgBytes || i == len(lines)-1 {
			pieces = append(pieces, lines[start:i+1])
			start, size = i+1, 0
		}
	}
	return pieces
}

// printMakeArgs writes the variable that has the arguments of the script for slug.
func printMakeArgs(w io.Writer, slug string, lines []string) {
	escape := strings.NewReplacer("$", "$$", "#", "$(tailor.hash)").Replace
	pieces := splitArgLines(lines)
	if len(pieces) == 1 {
		fmt.Fprintf(w, "\ntailor.%s = %s\n", slug, escape(strings.Join(lines, makeContinuation)))
		return
	}
	_, _ = io.WriteString(w, makeLongArgs) // Print checks the writer
	names := make([]string, len(pieces))
	for i, piece := range pieces {
		names[i] = fmt.Sprintf("tailor.%s.%d", slug, i)
		fmt.Fprintf(w, "%s = %s\n", names[i], escape(strings.Join(piece, makeContinuation)))
	}
	fmt.Fprintf(w, "tailor.%s = $(call tailor.load,$(shell mktemp),%s)\n", slug, strings.Join(names, makeContinuation))
}
