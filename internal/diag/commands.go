package diag

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// suggestedCommand matches a command in backquotes whose meaning depends on the current directory. That of another
// program must follow a word such as "run", which tells it from a value of the user that looks like a command.
var suggestedCommand = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile("`tailor [a-z](?:\\\\'|'[^']*'|[^`])*`|" +
		"(run|with|;) `(git (add|config|fetch|lfs|sparse-checkout|submodule)|rm|chmod) [^`]*`")
})

// shellWord matches a word of a suggested command, which may have parts in single quotes.
var shellWord = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`(?:\\'|'[^']*'|\S)+`) })

// Completer knows the user's command line, which the code that reports a diagnostic does not.
type Completer interface {
	// CompleteCommand returns a suggested `tailor COMMAND ...` with those flags of the user that it needs.
	CompleteCommand(suggested string) string
}

// KeepLocation applies [CommandFromStart] to each command in backquotes that text suggests.
func KeepLocation(p Printer, text string) string {
	if p.StartDir == "" && p.Manifest == "" && p.Completer == nil {
		return text
	}
	return suggestedCommand().ReplaceAllStringFunc(text, func(match string) string {
		before, command, _ := strings.Cut(strings.TrimSuffix(match, "`"), "`")
		return before + "`" + CommandFromStart(p, command) + "`"
	})
}

// CommandFromStart returns a shell command that does the same as command, but works in the directory in which the user
// started tailor: it repeats the `-C` and the `--manifest` of p.
func CommandFromStart(p Printer, command string) string {
	program, args, _ := strings.Cut(command, " ")
	switch {
	case program == "tailor":
		return tailorFromStart(p, command)
	case p.StartDir == "":
		return command
	case program == "git":
		return "git -C " + p.StartDir + " " + args
	}
	return "(cd " + p.StartDir + " && " + command + ")"
}

// tailorFromStart adds the flags that a tailor command lacks, before any `--`.
func tailorFromStart(p Printer, command string) string {
	if p.Completer != nil {
		command = p.Completer.CompleteCommand(command)
	}
	words := shellWord().FindAllString(command, -1)
	rest := ""
	flags := ""
	if at := slices.Index(words, "--"); at >= 0 {
		rest = " " + strings.Join(words[at:], " ")
		words = words[:at]
	}
	has := func(names ...string) bool {
		return slices.ContainsFunc(words, func(word string) bool {
			flag, _, _ := strings.Cut(strings.TrimPrefix(word, "'"), "=")
			return slices.Contains(names, flag)
		})
	}
	name := cmp.Or(words[1:]...)
	if has("--help") || name == "help" || name == "completion" || name == "version" {
		return command
	}
	if p.StartDir != "" && !has("-C", "--directory") {
		flags += " -C " + p.StartDir
	}
	if p.Manifest != "" && !has("--manifest") && name != "init" && name != "import" {
		flags += " --manifest " + p.Manifest
	}
	return strings.Join(words, " ") + flags + rest
}

// keepLocationIn applies [KeepLocation] to the help and the first line of each note of d. The other lines of a note
// quote other programs.
func keepLocationIn(p Printer, d Diagnostic) Diagnostic {
	d.Help = KeepLocation(p, d.Help)
	d.Notes = slices.Clone(d.Notes)
	for i, note := range d.Notes {
		first, _, _ := strings.Cut(note, "\n")
		d.Notes[i] = KeepLocation(p, first) + note[len(first):]
	}
	return d
}
