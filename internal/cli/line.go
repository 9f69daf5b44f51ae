package cli

import (
	"strconv"
	"strings"

	"tailor/internal/source"
	"tailor/render"
)

// line is the words of a command line, sorted into flags and names, each with its place for messages.
type line struct {
	words   []string // without the name of the program
	file    *source.File
	command render.Arg // the zero one when there is none
	flags   []typedFlag
	names   []render.Arg
	dashes  int  // how many names stand before a `--`; -1 without one
	open    bool // the line ends with a flag whose value is missing
}

// typedFlag is a flag on the command line.
type typedFlag struct {
	word  string     // such as `-o=out`
	typed render.Arg // its name, such as `-o`
	name  string     // its long name, without dashes; "" for an unknown flag
	value render.Arg // "true" for a flag without a value
}

// sortLine sorts the words of a line. find returns the flag of a word such as `-o`, or nil.
func sortLine(words []string, find func(string) flag) line {
	text := strings.Join(append([]string{"tailor"}, words...), " ")
	l, start := line{words: words, file: source.NewCommandLine(text), dashes: -1}, len("tailor ")
	for _, text := range words {
		word := render.Arg{Value: text, Span: l.file.Span(start, start+len(text))}
		name, _, _ := strings.Cut(text, "=")
		switch {
		case l.dashes < 0 && text == "--":
			l.dashes, l.open = len(l.names), false
		case l.open && find(name) == nil:
			l.flags[len(l.flags)-1].value, l.open = word, false
		case l.dashes < 0 && l.command.Value == "build" && text != "-j" && strings.TrimRight(text, "0123456789") == "-j":
			l.addFlag(render.Arg{Value: "-j", Span: word.Part(0, 2)}, find("-j")) // `-j4`, as for make
			l.flags[len(l.flags)-1].value, l.open = render.Arg{Value: text[2:], Span: word.Part(2, len(text))}, false
		case l.dashes < 0 && len(text) > 1 && text[0] == '-':
			l.addFlag(word, find(name))
		case l.command.Span.IsZero():
			l.command = word
		default:
			l.names = append(l.names, word)
		}
		start += len(text) + 1
	}
	return l
}

// addFlag adds a flag, perhaps with a value in the same word. f is nil for an unknown flag.
func (l *line) addFlag(word render.Arg, f flag) {
	name, value, joined := strings.Cut(word.Value, "=")
	t := typedFlag{word: word.Value, typed: render.Arg{Value: name, Span: word.Part(0, len(name))}}
	if l.open = !joined && f != nil && f.TakesValue(); joined {
		t.value = render.Arg{Value: value, Span: word.Part(len(name)+1, len(word.Value))}
	} else if !l.open {
		t.value = render.Arg{Value: "true", Span: word.Span}
	}
	l.flags = append(l.flags, t)
}

// flagsFirst returns the line for the library, which takes no flag after a name, and not both names of one flag.
func (l *line) flagsFirst() []string {
	args := strings.Fields(l.title())
	for _, t := range l.flags {
		args = append(args, "--"+t.name+"="+t.value.Value)
	}
	if !l.isOn("help") { // else the library would take a name for the topic
		args = append(args, "--")
		for _, name := range l.names {
			args = append(args, name.Value)
		}
	}
	return args
}

// values returns what stands behind each occurrence of a flag.
func (l *line) values(name string) []render.Arg {
	var values []render.Arg
	for _, t := range l.flags {
		if t.name == name {
			values = append(values, t.value)
		}
	}
	return values
}

// last returns the last of the values. If there is none, it is empty and its place is the whole line.
func (l *line) last(name string) render.Arg {
	if all := l.values(name); len(all) > 0 {
		return all[len(all)-1]
	}
	return render.Arg{Span: l.file.Whole()}
}

// isOn reports whether a flag is on. It is for the few flags that count also on a line with faults.
func (l *line) isOn(name string) bool {
	on, _ := strconv.ParseBool(l.last(name).Value)
	return on
}

// title returns the command as messages name it, such as `tailor render`.
func (l *line) title() string { return strings.TrimSpace("tailor " + l.command.Value) }
