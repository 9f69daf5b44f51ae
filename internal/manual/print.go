package manual

import (
	"cmp"
	"regexp"
	"strings"

	"tailor/internal/screen"
	"tailor/internal/yamltree"
)

const (
	pipeWidth = 80  // the width of prose in a pipe or a file
	maxWidth  = 100 // the width of prose on a wide terminal
	indent    = "  "
)

// printer formats the blocks of one page.
type printer struct {
	manual   Manual
	page     string          // links are relative to it
	terminal screen.Terminal // for examples, which are wrapped only on a terminal
	prose    screen.Terminal // for everything else

	listMarker, markup *regexp.Regexp
	pointedTo          map[string]bool // where the links of the current block have sent the reader already
}

func (m Manual) newPrinter(page string, t screen.Terminal) *printer {
	return &printer{
		manual:     m,
		page:       page,
		terminal:   t,
		prose:      screen.Terminal{Width: min(cmp.Or(t.Width, pipeWidth), maxWidth)},
		listMarker: regexp.MustCompile(`^ *([*-]|\d\d?\.) `),
		markup:     regexp.MustCompile(markupPattern),
	}
}

// format returns the text of blocks, with an empty line between them.
func (p *printer) format(blocks []block) string {
	var out strings.Builder
	followsCaption := false
	for _, b := range blocks {
		p.pointedTo = map[string]bool{}
		switch b.kind {
		case heading:
			out.WriteString(p.heading(b.lines[0]) + "\n\n")
		case caption:
			out.WriteString(strings.Trim(b.lines[0], "*`") + ":\n")
		case table:
			out.WriteString(p.table(b.lines) + "\n\n")
		case code:
			out.WriteString(p.code(b, followsCaption) + "\n\n")
		case paragraph:
			out.WriteString(p.paragraph(b.lines) + "\n\n")
		}
		followsCaption = b.kind == caption
	}
	return strings.TrimSuffix(out.String(), "\n")
}

// heading underlines a heading according to its level.
func (p *printer) heading(line string) string {
	const underlines = "=-~"
	marks, text, _ := strings.Cut(line, " ")
	text = strings.ReplaceAll(p.inline(text), "`", "")
	underline := string(underlines[min(len(marks), len(underlines))-1])
	return p.bold(p.prose.Wrap(text, 0)) + "\n" + strings.Repeat(underline, min(screen.Width(text), p.prose.Width))
}

// paragraph wraps a paragraph, or each item of a list.
func (p *printer) paragraph(lines []string) string {
	items := []string{lines[0]}
	isList := p.listMarker.MatchString(lines[0])
	for _, line := range lines[1:] {
		if isList && p.listMarker.MatchString(line) {
			items = append(items, line)
		} else {
			items[len(items)-1] += " " + strings.TrimSpace(line)
		}
	}
	for i, item := range items {
		hang := max(len(p.listMarker.FindString(item)), indentOf(item))
		items[i] = p.prose.Wrap(item[:hang]+p.inline(item[hang:]), hang)
	}
	return strings.Join(items, "\n")
}

// code indents a code block. It never wraps a file, because the reader may copy it.
func (p *printer) code(b block, isFile bool) string {
	text := strings.Join(b.lines, "\n")
	switch {
	case b.language == "makefile" || b.language == "ninja":
		return text // a copy with indented lines would not work
	case b.language == "yaml" && p.terminal.Color:
		text = yamltree.Highlight(text)
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(indent+line, " ")
		switch {
		case b.language == "console" && strings.HasPrefix(line, "$ "):
			lines[i] = p.bold(p.wrapCommand(lines[i]))
		case b.language == "sh" && !isFile:
			lines[i] = p.wrapCommand(lines[i])
		case b.language == "console", b.language == "text" && !isFile:
			lines[i] = p.wrapOutput(lines[i])
		}
	}
	return strings.Join(lines, "\n")
}

// wrapCommand wraps a shell command, unless a break in double quotes or in a comment could change it.
func (p *printer) wrapCommand(line string) string {
	if strings.ContainsAny(line, `"#`) {
		return line
	}
	return p.terminal.WrapCommand(line, len(indent+"$ "+indent))
}

// wrapOutput wraps what a command has printed, except for the source lines in a message and the marks below them.
func (p *printer) wrapOutput(line string) string {
	if strings.Contains(line, " | ") {
		return line
	}
	return p.terminal.Wrap(line, indentOf(line)+len(indent))
}

// bold makes text bold if the terminal has colors. Each line gets its own codes, because less resets them at its end.
func (p *printer) bold(text string) string {
	const on, off = "\x1b[1m", "\x1b[0m"
	if !p.terminal.Color {
		return text
	}
	return on + strings.ReplaceAll(text, "\n", off+"\n"+on) + off
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " ")) }
