package manual

import (
	"path"
	"strings"
)

// These patterns match the markup within a line. Code matches too, so that nothing in it is taken for markup.
const (
	codePattern   = "``.+?``|`[^`]+`"
	markupPattern = codePattern +
		`|\[(?P<label>(?:` + codePattern + `|[^]])+?)\]\((?P<target>[^)]+)\)` +
		`|\*\*(?P<strong>.+?)\*\*` +
		`|\*(?P<emphasis>\w[^*]*)\*`
)

// inline removes the markup from text. Code keeps its backquotes, as in all of tailor's messages.
func (p *printer) inline(text string) string {
	return p.markup.ReplaceAllStringFunc(text, func(match string) string {
		parts := p.markup.FindStringSubmatch(match)
		part := func(name string) string { return parts[p.markup.SubexpIndex(name)] }
		switch match[0] {
		case '[':
			return p.link(part("label"), part("target"))
		case '*':
			return p.inline(part("strong") + part("emphasis"))
		}
		return match
	})
}

// link returns the label of a link, and says where it leads unless the block has said so already.
func (p *printer) link(label, target string) string {
	destination := p.destination(target)
	if destination == "" || p.pointedTo[destination] {
		return label
	}
	p.pointedTo[destination] = true
	return label + " (" + strings.TrimPrefix(destination, label+" ") + ")" // the label may be the path itself
}

// destination returns the command that shows the target of a link, or else its address. It returns "" for a link within
// the page.
func (p *printer) destination(target string) string {
	file, anchor, _ := strings.Cut(target, "#")
	page := path.Join(path.Dir(p.page), file)
	firstWord, _, _ := strings.Cut(anchor, "-")
	topic, isTopic := p.manual.Find(page)
	switch {
	case file == "":
		return ""
	case strings.Contains(target, "://"):
		return target
	case page == errorsPage && len(firstWord) == len("t0401"):
		return "`tailor explain " + strings.ToUpper(firstWord) + "`"
	case isTopic:
		return "`tailor help " + topic.Name + "`"
	}
	return path.Join("docs", page) + " in tailor's repository"
}
