// Package docpage finds the examples and the links in a page of the manual, so that tests can do what its reader does.
//
// A page is ordinary Markdown. These parts of it are steps:
//
//   - A file is a code block below a caption, which is the name of the file in bold code, alone on its line. An empty
//     file has no block, and its caption ends with "is an empty file."
//   - A `console` block has commands after "$ ", each followed by what it prints.
//   - A `text` block whose first line is "." is the directory tree of the example.
//   - The comment <!-- empty --> starts a new example in an empty directory, and <!-- example --> starts one in a copy
//     of the example workspace.
//   - The comment <!-- provided: NAME... --> lists what the reader is assumed to have, such as a base image.
package docpage

import (
	"path"
	"regexp"
	"strings"
	"unicode/utf8"
)

// Kind says what a reader does in a step.
type Kind int

// The kinds of steps.
const (
	StartEmpty   Kind = iota // change into an empty directory
	StartExample             // change into a copy of the example workspace
	File                     // write Text to the file Name
	Console                  // run the commands in Text
	Tree                     // look at the directory tree in Text
	Snippet                  // read any other code block
	Provided                 // have the files, directories and programs whose names are in Text
)

// Step is a marker or a code block of a page.
type Step struct {
	Kind     Kind
	Name     string // of a file
	Language string // of a code block
	Text     string // the content of a code block
	Offset   int    // where Text starts in the page
}

var (
	caption   = regexp.MustCompile("^\\*\\*`([^`]+)`\\*\\*( is an empty file\\.)?\n$")
	provided  = regexp.MustCompile("^<!-- provided: (.+) -->\n$")
	openFence = regexp.MustCompile("^(```+)(.*)\n$")
)

// Parse returns the steps of a page in their order.
func Parse(page string) []Step {
	var steps []Step
	name := "" // from a caption that waits for its block
	for offset := 0; offset < len(page); {
		line := firstLine(page[offset:])
		offset += len(line)
		if line == "\n" {
			continue
		}
		fileName := name
		name = ""
		fence := openFence.FindStringSubmatch(line)
		title := caption.FindStringSubmatch(line)
		switch {
		case fence != nil:
			closing := fence[1] + "\n"
			text, _, _ := strings.Cut(page[offset-1:], "\n"+closing)
			text = (text + "\n")[1:]
			steps = append(steps, Step{blockKind(fileName, fence[2], text), fileName, fence[2], text, offset})
			offset += len(text) + len(closing)
		case len(title) > 0 && title[2] != "":
			steps = append(steps, Step{Kind: File, Name: title[1]})
		case len(title) > 0:
			name = title[1]
		case line == "<!-- empty -->\n":
			steps = append(steps, Step{Kind: StartEmpty})
		case line == "<!-- example -->\n":
			steps = append(steps, Step{Kind: StartExample})
		case provided.MatchString(line):
			steps = append(steps, Step{Kind: Provided, Text: provided.FindStringSubmatch(line)[1]})
		}
	}
	return steps
}

func firstLine(text string) string {
	for line := range strings.Lines(text) {
		return line
	}
	return ""
}

func blockKind(name, language, text string) Kind {
	switch {
	case name != "":
		return File
	case language == "console":
		return Console
	case language == "text" && strings.HasPrefix(text, ".\n"):
		return Tree
	}
	return Snippet
}

// Examples returns the steps of a page, split at each marker that starts a new example.
func Examples(page string) [][]Step {
	var examples [][]Step
	for i, step := range Parse(page) {
		if i == 0 || step.Kind == StartEmpty || step.Kind == StartExample {
			examples = append(examples, nil)
		}
		examples[len(examples)-1] = append(examples[len(examples)-1], step)
	}
	return examples
}

// Files returns the files that steps show, by name. If a file is shown twice, the later text wins.
func Files(steps []Step) map[string]string {
	files := map[string]string{}
	for _, step := range steps {
		if step.Kind == File {
			files[step.Name] = step.Text
		}
	}
	return files
}

// TreeFiles returns the paths of the files in a directory tree. The tree is drawn as the program `tree -F` draws it,
// and a name may be followed by a remark.
func TreeFiles(tree string) []string {
	const levelWidth = 4
	var files, dirs []string
	for line := range strings.Lines(tree) {
		indent, entry, ok := strings.Cut(line, "── ")
		if !ok {
			continue
		}
		dirs = dirs[:min(len(dirs), utf8.RuneCountInString(indent)/levelWidth)]
		if name := strings.Fields(entry)[0]; strings.HasSuffix(name, "/") {
			dirs = append(dirs, name)
		} else {
			files = append(files, path.Join(path.Join(dirs...), name))
		}
	}
	return files
}
