// Package manual turns the pages in docs/ into text for a terminal, for `tailor help TOPIC` and `tailor explain CODE`.
//
// It reads only the Markdown that those pages use, and TestPages fails if a page needs more. A Markdown library would
// set up its tables and patterns at every start of the program.
package manual

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"tailor/docs"
	"tailor/internal/screen"
)

const (
	indexPage  = "README.md" // links to all other pages, and gives them their groups and their order
	errorsPage = "errors.md"
)

// Topic is a page of the manual.
type Topic struct {
	// Name is the file name without `.md`. It starts with the directory if a command has the same name, or if
	// the page is about the internals.
	Name  string
	Title string

	page  string // the path below docs/
	group string // the heading in the index under which the page is first linked
}

// Manual is the list of all topics, in the order of the index.
type Manual []Topic

// Open returns the manual of a program with the given commands.
func Open(commands []string) Manual {
	var m Manual
	link := regexp.MustCompile(`\]\(([\w/-]+)\.md\)`)
	for _, section := range strings.Split(read(indexPage), "\n## ")[1:] {
		for _, match := range link.FindAllStringSubmatch(section, -1) {
			page := match[1] + ".md"
			name := path.Base(match[1])
			if slices.Contains(commands, name) || path.Dir(page) == "internals" {
				name = match[1]
			}
			if _, isListed := m.Find(page); !isListed {
				m = append(m, Topic{Name: name, Title: titleOf(page), page: page, group: firstLine(section)})
			}
		}
	}
	index := Topic{Name: "manual", Title: "All pages by task, and a glossary", page: indexPage, group: m[0].group}
	return append(Manual{index}, m...)
}

// Find returns the topic that word names, by its name or by the path of its page. `image.yaml` names `image-yaml`.
func (m Manual) Find(word string) (Topic, bool) {
	name := strings.TrimSuffix(strings.TrimPrefix(word, "docs/"), ".md")
	name = strings.ReplaceAll(name, ".", "-")
	for _, topic := range m {
		if strings.EqualFold(topic.Name, name) || topic.page == name+".md" {
			return topic, true
		}
	}
	return Topic{}, false
}

// List returns the names and titles of all topics, in their groups.
func (m Manual) List(t screen.Terminal) string {
	p := m.newPrinter(indexPage, t)
	nameWidth := 0
	for _, topic := range m {
		nameWidth = max(nameWidth, len(topic.Name))
	}
	var out strings.Builder
	out.WriteString(p.prose.Wrap("Run `tailor help TOPIC` to read one of these pages.", 0) + "\n")
	for i, topic := range m {
		if i == 0 || topic.group != m[i-1].group {
			out.WriteString("\n" + p.bold(topic.group+":") + "\n")
		}
		name := fmt.Sprintf("  %-*s  ", nameWidth, topic.Name)
		out.WriteString(p.prose.Wrap(name+topic.Title, len(name)) + "\n")
	}
	return out.String()
}

// Page returns the text of a topic.
func (m Manual) Page(topic Topic, t screen.Terminal) string {
	return m.newPrinter(topic.page, t).format(splitBlocks(read(topic.page)))
}

// ErrorEntry returns the text that explains a code such as T0401, or "" if there is no such code.
func (m Manual) ErrorEntry(code string, t screen.Terminal) string {
	_, rest, found := strings.Cut(read(errorsPage), "\n## "+code+": ")
	if !found {
		return ""
	}
	blocks := splitBlocks(code + ": " + rest)
	if end := slices.IndexFunc(blocks, func(b block) bool { return b.kind == heading }); end >= 0 {
		blocks = blocks[:end]
	}
	return m.newPrinter(errorsPage, t).format(blocks)
}

// read returns the Markdown of a page.
func read(page string) string {
	text, _ := docs.Pages.ReadFile(page) // TestLinks checks that each page in the index exists
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

func titleOf(page string) string {
	return strings.ReplaceAll(strings.TrimPrefix(firstLine(read(page)), "# "), "`", "")
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}
