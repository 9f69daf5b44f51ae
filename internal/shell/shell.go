package shell

import (
	"embed"
	"io"
	"slices"
	"strings"
	"unicode"
)

// Names are the supported shells.
var Names = []string{"bash", "zsh", "fish"}

//go:embed scripts
var scripts embed.FS

// Script returns the completion script for a shell, or "".
func Script(name string) string {
	text, _ := scripts.ReadFile("scripts/tailor." + name)
	return string(text)
}

// Request is a command line to complete.
type Request struct {
	// Words are the words before the one to complete, without the program and without quotes.
	Words []string
	// Current is the word to complete, up to the cursor and without quotes. It may be empty.
	Current string
	// Redirect is true if the word is a file after `<` or `>`.
	Redirect bool

	format func(Answer) []string // formats the candidates for the shell that sent the request
}

// Answer has the possible completions of a word.
type Answer struct {
	// Candidates are complete words, in the order in which to show them.
	Candidates []Candidate
	// Open is true if a candidate may be only the start of a word, so that the shell must not add a space after it.
	Open bool
	// Files and Dirs let the shell add the names of files and directories.
	Files, Dirs bool
}

// Candidate is a possible completion.
type Candidate struct {
	Text string
	// Note is a description that the shell shows beside Text. It may be empty.
	Note string
}

// Matching returns the candidates that start with the current word.
func Matching(candidates []Candidate, current string) Answer {
	return Answer{Candidates: slices.DeleteFunc(candidates, func(c Candidate) bool {
		return !strings.HasPrefix(c.Text, current)
	})}
}

// ToCandidates returns a candidate without a note for each of words.
func ToCandidates(words []string) []Candidate {
	out := make([]Candidate, len(words))
	for i, word := range words {
		out[i].Text = word
	}
	return out
}

// Read parses the arguments that a completion script passes: the name of the shell, followed by the command line. It
// returns false if args has another form.
//
// The script for bash passes the text of the line up to the cursor, the characters at which readline breaks words, the
// type of the completion, and the width of the terminal. The scripts for zsh and fish pass the words of the line,
// ending with the one to complete.
func Read(args []string) (Request, bool) {
	if len(args) < 2 {
		return Request{}, false
	}
	name, args := args[0], args[1:]
	last := len(args) - 1
	switch {
	case name == "bash" && len(args) == bashArgCount:
		return parseBashRequest(args), true
	case name == "zsh":
		return Request{Words: args[:last], Current: args[last], format: formatZsh}, true
	case name == "fish":
		return Request{Words: args[:last], Current: args[last], format: formatFish}, true
	}
	return Request{}, false
}

// Print writes a for the completion script: a line with the mode, and a line for each candidate. It omits candidates
// with control characters, such as line breaks.
func (r Request) Print(w io.Writer, a Answer) error {
	a.Candidates = slices.DeleteFunc(slices.Clone(a.Candidates), func(c Candidate) bool {
		return strings.ContainsFunc(c.Text, unicode.IsControl)
	})
	_, err := io.WriteString(w, strings.Join(append([]string{a.mode()}, r.format(a)...), "\n")+"\n")
	return err //nolint:wrapcheck // the caller knows what it writes to
}

// mode returns the first line of the answer, which tells the script whether to add files or directories, or to omit the
// trailing space.
func (a Answer) mode() string {
	switch {
	case a.Files:
		return "files"
	case a.Dirs:
		return "dirs"
	case a.Open:
		return "open"
	}
	return "words"
}

// formatZsh formats candidates for _describe, in which a colon must be escaped.
func formatZsh(a Answer) []string {
	lines := make([]string, len(a.Candidates))
	for i, c := range a.Candidates {
		shown := strings.NewReplacer(`\`, `\\`, ":", `\:`).Replace(c.Text)
		if note := c.shortenedNote(maxNoteWidth); note != "" {
			shown += ":" + note
		}
		lines[i] = c.Text + "\t" + shown
	}
	return lines
}

// formatFish formats each candidate for fish: its text and, after a tab, its note.
func formatFish(a Answer) []string {
	lines := make([]string, len(a.Candidates))
	for i, c := range a.Candidates {
		lines[i] = c.Text
		if note := c.shortenedNote(maxNoteWidth); note != "" {
			lines[i] += "\t" + note
		}
	}
	return lines
}

// maxNoteWidth is how many characters of a note zsh and fish show.
const maxNoteWidth = 60

// shortenedNote returns c.Note on one line, without control characters, and shortened to maxLen characters.
func (c Candidate) shortenedNote(maxLen int) string {
	text := strings.Join(strings.Fields(strings.Map(func(r rune) rune {
		if !unicode.IsPrint(r) {
			return ' '
		}
		return r
	}, c.Note)), " ")
	if runes := []rune(text); len(runes) > maxLen {
		return strings.TrimRight(string(runes[:max(maxLen-3, 0)]), " ") + "..."
	}
	return text
}
