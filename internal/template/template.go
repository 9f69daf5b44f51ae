// Package template knows the syntax of `${name}`: `$${` is a literal `${`, and any other `$` is text. Package
// directives knows which names there are.
package template

import (
	"regexp"
	"slices"
	"strings"
)

const opening, escaped = "${", "$${"

// Part is a text or a name in a template.
type Part struct {
	Text   string
	IsName bool
	// Nth is the index of a name among all `${` of the template, escaped ones included.
	Nth int
}

// Malformed is a `${` that starts no name.
type Malformed struct {
	Nth   int
	Empty bool // `${}`, else a missing `}`
}

// Parse appends the parts of a template. Texts and names take turns, and the first and the last part are texts.
func Parse(parts []Part, s string) ([]Part, *Malformed) {
	text := ""
	for nth := 0; ; nth++ {
		before, rest, found := strings.Cut(s, opening)
		if !found {
			return append(parts, Part{Text: text + s}), nil
		}
		if literal, ok := strings.CutSuffix(before, "$"); ok {
			text, s = text+literal+opening, rest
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
		text, s = "", after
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

// Is reports whether a text has a `${`, and so changes when it is filled in.
func Is(text string) bool { return strings.Contains(text, opening) }

// Of returns the template that is just a name.
func Of(name string) string { return opening + name + "}" }

// Escape returns the template that gives a text.
func Escape(text string) string { return strings.ReplaceAll(text, opening, escaped) }

// Index returns the offset of the first use of a name in a text, or -1. The text may be a whole file.
func Index(text, name string) int {
	return strings.Index(strings.ReplaceAll(text, escaped, "..."), Of(name))
}

// Replace puts another template in the place of each use of a name. The text may be a whole file.
func Replace(text, name, with string) string {
	if !Is(text) {
		return text
	}
	return strings.NewReplacer(escaped, escaped, Of(name), with).Replace(text)
}

// FillKnown fills in the names for which value returns true, and turns their escapes into text. Everything else stays
// as it is written, so the text need not be a well-formed template.
func FillKnown(text string, value func(name string) (string, bool)) string {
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

// Match returns each way in which a template gives a text, as the values of its [Names], shorter values first. allows
// says which values a name may have.
func Match(s, text string, allows func(name, value string) bool) (ways [][]string) {
	names := Names(s)
	steps := 100_000 // a long text can be split among many names in too many ways
	var from func(parts []Part, text string, values []string)
	from = func(parts []Part, text string, values []string) {
		text, ok := strings.CutPrefix(text, parts[0].Text)
		if ok && len(parts) == 1 && text == "" {
			ways = append(ways, values)
		}
		for end := 1; ok && len(parts) > 1 && end <= len(text) && steps > 0; end++ {
			steps--
			switch i, value := slices.Index(names, parts[1].Text), text[:end]; {
			case i < len(values) && values[i] == value:
				from(parts[2:], text[end:], values)
			case i == len(values) && allows(names[i], value):
				from(parts[2:], text[end:], append(slices.Clip(values), value))
			}
		}
	}
	if parts, bad := Parse(nil, s); bad == nil {
		from(parts, text, nil)
	}
	return ways
}
