package screen

import "strings"

// Wrap breaks line between words, and indents the lines after the first by hang columns. It keeps a text in backquotes
// on one line if it can, so that users can copy it. Only a word that is wider than the terminal overflows.
func (t Terminal) Wrap(line string, hang int) string {
	if t.fits(line) {
		return line
	}
	text := strings.TrimLeft(line, " ")
	w := wrapper{width: t.Width, hang: hang, line: line[:len(line)-len(text)]}
	for _, phrase := range SplitPhrases(text) {
		w.addPhrase(phrase)
	}
	return w.done.String() + strings.TrimRight(w.line, " ")
}

// WrapCommand is like [Terminal.Wrap] for a line that is a shell command. The result works when it is pasted.
func (t Terminal) WrapCommand(line string, hang int) string {
	if t.fits(line) {
		return line
	}
	command := strings.TrimLeft(line, " ")
	w := wrapper{width: t.Width, hang: hang, line: line[:len(line)-len(command)]}
	w.addCommand(command)
	return w.done.String() + w.line
}

// wrapper collects the lines of a wrapped text.
type wrapper struct {
	width, hang int
	done        strings.Builder // the finished lines
	line        string          // the current line
}

// addPhrase adds a result of SplitPhrases. If no line has room for it, it is split at spaces, and then at commas.
func (w *wrapper) addPhrase(phrase string) {
	switch {
	case w.hang+trimmedWidth(phrase) <= w.width:
		w.add(phrase)
	case strings.HasPrefix(phrase, "`tailor "):
		w.addCommand(phrase)
	default:
		for word := range strings.SplitAfterSeq(phrase, " ") {
			if w.hang+trimmedWidth(word) <= w.width {
				w.add(word)
				continue
			}
			for part := range strings.SplitAfterSeq(word, ",") {
				w.addPath(part)
			}
		}
	}
}

// addPath adds a word, and splits it after slashes if it is wider than the terminal.
func (w *wrapper) addPath(word string) {
	if trimmedWidth(word) <= w.width {
		w.add(word)
		return
	}
	for part := range strings.SplitAfterSeq(word, "/") {
		w.add(part)
	}
}

// addCommand adds a command that needs several lines. They end in a backslash, so the command works when it is pasted.
func (w *wrapper) addCommand(command string) {
	const continued = ` \`
	inQuotes := false
	for i, word := range strings.SplitAfter(command, " ") {
		if size := trimmedWidth(word); size > 0 && !inQuotes && Width(w.line)+size+len(continued) > w.width {
			w.line = strings.TrimRight(w.line, " ") + strings.Repeat(continued, min(i, 1))
			w.startNewLine(size + len(continued))
		}
		w.line += word
		inQuotes = inQuotes != (strings.Count(strings.ReplaceAll(word, `\'`, ""), "'")%2 == 1)
	}
}

// add appends text to the current line, or starts a new line with it if it does not fit.
func (w *wrapper) add(text string) {
	if size := trimmedWidth(text); size > 0 && Width(w.line)+size > w.width {
		w.startNewLine(size)
	}
	w.line += text
}

// startNewLine finishes the current line, and indents the next one by w.hang. It indents less if the text that comes
// next, which takes nextWidth columns, would not fit otherwise.
func (w *wrapper) startNewLine(nextWidth int) {
	if finished := strings.TrimRight(w.line, " "); finished != "" {
		w.done.WriteString(finished + "\n")
	}
	w.line = strings.Repeat(" ", max(0, min(w.hang, w.width-nextWidth)))
}

// SplitPhrases splits text after each run of spaces, except between a pair of backquotes.
func SplitPhrases(text string) (phrases []string) {
	start := 0
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == '`':
			i += 1 + strings.IndexByte(text[i+1:], '`') // no step if it is not closed
		case text[i] == ' ' && !strings.HasPrefix(text[i+1:], " "):
			phrases = append(phrases, text[start:i+1])
			start = i + 1
		}
	}
	return append(phrases, text[start:])
}

// trimmedWidth returns the width of text without the spaces at its end.
func trimmedWidth(text string) int { return Width(strings.TrimRight(text, " ")) }
