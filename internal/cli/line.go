package cli

import (
	"strconv"
	"strings"

	"tailor/internal/source"
	"tailor/render"
)

// commandLine is a command line split into the command, flags and positional arguments, each with its span for
// diagnostics.
type commandLine struct {
	words            []string     // without the name of the program
	file             *source.File // the line as a source text, which the spans point into
	command          render.Arg   // the zero value if there is no command
	flags            []typedFlag
	posArgs          []render.Arg
	argsBeforeDashes int  // the number of posArgs before `--`; -1 if there is no `--`
	awaitsValue      bool // the line ends with a flag whose value is missing
}

// typedFlag is a flag as the user typed it on the command line.
type typedFlag struct {
	word  string     // the whole word, such as `-o=out`
	typed render.Arg // the name as typed, such as `-o`
	name  flagName   // its long name, without dashes; "" for an unknown flag
	value render.Arg // "true" for a flag without a value
}

// splitCommandLine splits words into the command, flags and positional arguments. findFlag returns the flag for a word
// such as `-o`, or nil, and takesJobs reports whether a command has the flag `-j`.
func splitCommandLine(words []string, findFlag func(string) flag, takesJobs func(command string) bool) commandLine {
	text := strings.Join(append([]string{"tailor"}, words...), " ")
	l := commandLine{words: words, file: source.NewCommandLine(text), argsBeforeDashes: -1}
	start := len("tailor ")
	for _, text := range words {
		word := render.Arg{Value: text, Span: l.file.Span(start, start+len(text))}
		name, _, _ := strings.Cut(text, "=")
		switch {
		case l.argsBeforeDashes < 0 && text == "--":
			l.argsBeforeDashes = len(l.posArgs)
			l.awaitsValue = false
		case l.awaitsValue && findFlag(name) == nil:
			l.flags[len(l.flags)-1].value = word
			l.awaitsValue = false
		case l.argsBeforeDashes < 0 && text != "-j" && strings.TrimRight(text, "0123456789") == "-j" &&
			takesJobs(l.command.Value):
			l.addFlag(render.Arg{Value: "-j", Span: word.Part(0, 2)}, findFlag("-j")) // `-j4`, as for make
			l.flags[len(l.flags)-1].value = render.Arg{Value: text[2:], Span: word.Part(2, len(text))}
			l.awaitsValue = false
		case l.argsBeforeDashes < 0 && len(text) > 1 && text[0] == '-':
			l.addFlag(word, findFlag(name))
		case l.command.Span.IsZero():
			l.command = word
		default:
			l.posArgs = append(l.posArgs, word)
		}
		start += len(text) + 1
	}
	return l
}

// addFlag adds a flag, perhaps with a value in the same word. f is nil for an unknown flag.
func (l *commandLine) addFlag(word render.Arg, f flag) {
	name, value, joined := strings.Cut(word.Value, "=")
	t := typedFlag{word: word.Value, typed: render.Arg{Value: name, Span: word.Part(0, len(name))}}
	l.awaitsValue = !joined && f != nil && f.TakesValue()
	if joined {
		t.value = render.Arg{Value: value, Span: word.Part(len(name)+1, len(word.Value))}
	} else if !l.awaitsValue {
		t.value = render.Arg{Value: "true", Span: word.Span}
	}
	l.flags = append(l.flags, t)
}

// normalizedArgs returns the line with all flags first and under their long names. urfave/cli accepts no flag after a
// positional argument, and not both names of one flag.
func (l *commandLine) normalizedArgs() []string {
	args := strings.Fields(l.title())
	for _, t := range l.flags {
		args = append(args, t.name.dashed()+"="+t.value.Value)
	}
	if !l.isOn("help") { // otherwise urfave/cli would read an argument as the help topic
		args = append(args, "--")
		for _, name := range l.posArgs {
			args = append(args, name.Value)
		}
	}
	return args
}

// values returns the value of each occurrence of the flag with the long name name.
func (l *commandLine) values(name flagName) []render.Arg {
	var values []render.Arg
	for _, t := range l.flags {
		if t.name == name {
			values = append(values, t.value)
		}
	}
	return values
}

// lastValue returns the value of the last occurrence of the flag name. If there is none, the value is empty and its
// span is the whole line.
func (l *commandLine) lastValue(name flagName) render.Arg {
	if all := l.values(name); len(all) > 0 {
		return all[len(all)-1]
	}
	return render.Arg{Span: l.file.Whole()}
}

// isOn reports whether the boolean flag name is true. Unlike [invocation.isOn], it works before urfave/cli has parsed
// the line, for the few flags that also apply to a line with faults.
func (l *commandLine) isOn(name flagName) bool {
	on, _ := strconv.ParseBool(l.lastValue(name).Value)
	return on
}

// title returns the command as messages name it, such as `tailor render`.
func (l *commandLine) title() string { return strings.TrimSpace("tailor " + l.command.Value) }
