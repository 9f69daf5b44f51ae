// Package template implements the syntax of `${name}`: `$${` is a literal `${`, and any other `$` is text. Package
// directives defines which names exist.
package template

import (
	"regexp"
	"slices"
	"strings"
)

const opening, escaped = "${", "$${"

// Part is a piece of a template: literal text, or the name in a `${name}` if IsName is set.
type Part struct {
	Text   string
	IsName bool
	// Nth is the index of a name among all `${` of the template, escaped ones included.
	Nth int
}

// Malformed describes a `${` that does not start a valid name.
type Malformed struct {
	Nth   int  // as in [Part]
	Empty bool // true for `${}`, false for a missing `}`
}

// Parse appends the parts of the template s to parts. Literal texts and names alternate, and the first and last parts
// are texts, which may be empty. If s is malformed, it returns nil and the first mistake.
func Parse(parts []Part, s string) ([]Part, *Malformed) {
	text := ""
	for nth := 0; ; nth++ {
		before, rest, found := strings.Cut(s, opening)
		if !found {
			return append(parts, Part{Text: text + s}), nil
		}
		if literal, ok := strings.CutSuffix(before, "$"); ok {
			text += literal + opening
			s = rest
			continue
		}
		name, after, ok := strings.Cut(rest, "}")
		if !ok || strings.IndexByte(name, '\n') >= 0 || strings.IndexByte(name, '{') >= 0 {
			return nil, &Malformed{Nth: nth}
		}
		if strings.TrimSpace(name) == "" {
			return nil, &Malformed{Nth: nth, Empty: true}
		}
		parts = append(parts, Part{Text: text + before}, Part{name, true, nth})
		text = ""
		s = after
	}
}

// Names returns the names in a template, each once. A malformed one has none.
func Names(s string) (names []string) {
	parts, _ := Parse(make([]Part, 0, 1), s)
	for _, p := range parts {
		if p.IsName && !slices.Contains(names, p.Text) {
			names = append(names, p.Text)
		}
	}
	return names
}

// Is reports whether text contains `${`, and so changes when it is expanded.
func Is(text string) bool { return strings.Contains(text, opening) }

// Ref returns `${name}`, the template that refers to name.
func Ref(name string) string { return opening + name + "}" }

// Escape returns the template that expands to the literal text.
func Escape(text string) string { return strings.ReplaceAll(text, opening, escaped) }

// Index returns the offset of the first unescaped `${name}` in text, or -1. text may be a whole file.
func Index(text, name string) int {
	return strings.Index(strings.ReplaceAll(text, escaped, "..."), Ref(name))
}

// Replace replaces each unescaped `${name}` in text by the template with. text may be a whole file.
func Replace(text, name, with string) string {
	if !Is(text) {
		return text
	}
	return strings.NewReplacer(escaped, escaped, Ref(name), with).Replace(text)
}

// ExpandKnown expands each `${name}` in text for which value returns true, and unescapes `$${name}` for the same names.
// Everything else is left unchanged, so text need not be a well-formed template.
func ExpandKnown(text string, value func(name string) (string, bool)) string {
	return regexp.MustCompile(`\$?\$\{[^{}]+\}`).ReplaceAllStringFunc(text, func(use string) string {
		filled, ok := value(strings.TrimSuffix(use[strings.Index(use, opening)+len(opening):], "}"))
		switch {
		case !ok:
			return use
		case strings.HasPrefix(use, escaped):
			return use[1:]
		}
		return filled
	})
}

// Match returns each assignment of non-empty values to the [Names] of the template s for which s expands to text,
// shorter values first. For example, `${a}-${b}` matches "x-y-z" as [x y-z] and [x-y z]. allows reports whether a name
// may have a value. The search stops after a fixed number of steps.
func Match(s, text string, allows func(name, value string) bool) (matches [][]string) {
	names := Names(s)
	budget := 100_000 // a long text can be split among many names in too many ways
	var matchRest func(parts []Part, text string, values []string)
	matchRest = func(parts []Part, text string, values []string) {
		text, ok := strings.CutPrefix(text, parts[0].Text)
		if ok && len(parts) == 1 && text == "" {
			matches = append(matches, values)
		}
		for end := 1; ok && len(parts) > 1 && end <= len(text) && budget > 0; end++ {
			budget--
			i := slices.Index(names, parts[1].Text)
			value := text[:end]
			switch {
			case i < len(values) && values[i] == value:
				matchRest(parts[2:], text[end:], values)
			case i == len(values) && allows(names[i], value):
				matchRest(parts[2:], text[end:], append(slices.Clip(values), value))
			}
		}
	}
	if parts, bad := Parse(nil, s); bad == nil {
		matchRest(parts, text, nil)
	}
	return matches
}
