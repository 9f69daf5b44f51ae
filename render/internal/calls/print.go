package calls

import (
	"bufio"
	"fmt"
	"io"
	"strings"

	"tailor/internal/jsonout"
)

const (
	// header is the first line of the files for make and ninja.
	header = "# Written by `tailor commands`. Do not edit."
	// allTarget builds all images. No slug can have this name.
	allTarget = "tailor-all"
)

// Print writes the calls in the format of the options.
func (l *List) Print(w io.Writer) error {
	b := bufio.NewWriter(w)
	switch l.options.Format {
	case "json":
		return jsonout.Print(w, l.Calls)
	case "make":
		l.printMake(b)
	case "ninja":
		l.printNinja(b)
	case "sh", "":
		l.printShell(b)
	default:
		return fmt.Errorf("commands: unknown format %q", l.options.Format)
	}
	return b.Flush()
}

// slugsOf returns the slugs of the calls for arch as one string, with separator before each.
func (l *List) slugsOf(arch, separator string) string {
	var out strings.Builder
	for _, c := range l.Calls {
		if c.Arch == arch {
			out.WriteString(separator + c.Slug)
		}
	}
	return out.String()
}
