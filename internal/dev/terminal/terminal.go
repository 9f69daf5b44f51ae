// Package terminal runs a program on a pseudo-terminal for tests, and returns what a person would see.
package terminal

import (
	"errors"
	"fmt"
	"io"
	"os/exec"
	"regexp"
	"strings"

	"github.com/creack/pty"
	"github.com/rivo/uniseg"
)

// Columns is the width of the terminal.
const Columns = 80

// Screen is what a terminal shows after a program has ended.
type Screen struct {
	// Text has the rows without colors.
	Text string
	// Colored has the rows with each color code written as `<36>`, and each reset as `</>`.
	Colored string
	// TooWide has the rows that the terminal breaks at its edge, perhaps in the middle of a word.
	TooWide []string
}

// Run runs cmd with all its streams on a terminal, and ignores its exit code. It returns an error if the screen is
// garbled: an escape code is visible, or a color is still on at the end.
func Run(cmd *exec.Cmd) (Screen, error) {
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Cols: Columns, Rows: 24})
	if err != nil {
		return Screen{}, err
	}
	defer tty.Close()
	output, _ := io.ReadAll(tty) // on Linux, the end of the output is an error
	_ = cmd.Wait()
	return show(string(output))
}

var (
	colorCode = regexp.MustCompile("\x1b\\[([0-9;]+)m")
	// statusLine matches the progress that tailor shows, and the code that erases it.
	statusLine = regexp.MustCompile("[^\r\n]*\x1b\\[K\r|\x1b\\[K")
)

// show returns the screen for the output of a program.
func show(output string) (Screen, error) {
	output = strings.ReplaceAll(statusLine.ReplaceAllString(output, ""), "\r\n", "\n")
	s := Screen{Text: colorCode.ReplaceAllString(output, "")}
	s.Colored = strings.ReplaceAll(colorCode.ReplaceAllString(output, "<$1>"), "<0>", "</>")
	var faults []error
	for row := range strings.SplitSeq(s.Text, "\n") {
		if uniseg.StringWidth(row) > Columns {
			s.TooWide = append(s.TooWide, row)
		}
		if strings.ContainsAny(row, "\x1b\r") || strings.Contains(row, `\x1b`) {
			faults = append(faults, fmt.Errorf("an escape code is visible in %q", row))
		}
	}
	if codes := colorCode.FindAllString(output, -1); len(codes) > 0 && codes[len(codes)-1] != "\x1b[0m" {
		faults = append(faults, errors.New("the last color is not reset"))
	}
	return s, errors.Join(faults...)
}
