// Package screen fits text to the width of a terminal.
//
// Text is first formatted as it goes into a pipe. [Terminal.Fit] then breaks the lines that are too long, between words
// and between the columns of a table. The command line wraps its streams in a [Writer], so that a printer can ask [Of]
// how wide its output may be.
package screen

import (
	"io"
	"strings"

	"github.com/rivo/uniseg"
)

// Terminal describes where text is shown. The zero value is a pipe or a file: it has no width and no colors.
type Terminal struct {
	Width int  // in columns
	Color bool // whether YAML is highlighted
}

// Writer is a stream that knows its terminal. It does not change what is written to it.
type Writer struct {
	io.Writer
	Terminal
}

// Of returns the terminal of w, or the zero value if w is not a [Writer].
func Of(w io.Writer) Terminal {
	shown, _ := w.(Writer)
	return shown.Terminal
}

// Width returns how many columns text takes on a terminal. Color codes take none.
func Width(text string) int {
	if before, rest, colored := strings.Cut(text, "\x1b["); colored {
		_, after, _ := strings.Cut(rest, "m")
		return Width(before) + Width(after)
	}
	for i := range len(text) {
		if text[i] < ' ' || text[i] > '~' {
			return uniseg.StringWidth(text)
		}
	}
	return len(text)
}

// fits reports whether line needs no break.
func (t Terminal) fits(line string) bool { return t.Width == 0 || Width(line) <= t.Width }
