package directives

import (
	"bytes"
	"regexp"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// Warnings returns the warnings about all that was filled in so far.
func (n *Names) Warnings() []diag.Diagnostic { return n.warnings }

// indentedLineStart matches the start of an indented line up to its value, with the `- ` or the key that YAML may have
// there. Its group is the indentation.
var indentedLineStart = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`^([ \t]+)(?:- +)?(?:[\w./-]+: +)?$`)
})

// checkIndent warns if value, the text of the param p in the template n, has several lines that need the indentation of
// the first one. before is the text that precedes it.
func (f *filler) checkIndent(n *yamltree.Node, p template.Part, before []byte, value string) {
	first, rest, _ := strings.Cut(value, "\n")
	if rest == "" || !f.hasParam(p.Text) {
		return
	}
	start := indentedLineStart().FindStringSubmatch(string(before[bytes.LastIndexByte(before, '\n')+1:]))
	if len(start) == 0 || hasIndent(first, rest, start[1]) {
		return
	}
	d := faultAtName(CodeLostIndent, n, p, "the param `"+p.Text+"` has several lines, and only the first one is indented",
		"put `"+template.Ref(p.Text)+"` at the start of a line of its own, and indent all lines in the param")
	d.Severity = diag.Warning
	d.Labels = append(d.Labels, label(f.Params.Get(p.Text), "set here"))
	f.warnings = append(f.warnings, d)
}

// hasIndent reports whether the author has already added indent to the lines in rest, which follow the line first.
func hasIndent(first, rest, indent string) bool {
	if strings.HasSuffix(first, ":") && strings.TrimSpace(rest) != "" && !strings.HasPrefix(rest, indent+" ") {
		return false // the second line is indented only because it is nested in the first
	}
	for line := range strings.Lines(rest) {
		if strings.TrimSpace(line) != "" && !strings.HasPrefix(line, indent) {
			return false
		}
	}
	return true
}
