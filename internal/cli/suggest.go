package cli

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/internal/source"
)

// change replaces some words of the user's command line.
type change struct {
	// at touches the words to replace. If it is zero, the new words are inserted after `tailor`.
	at   source.Span
	with []string
}

// changed returns the words of the line with changes applied. Every suggested variant of the user's command is made
// here, so all that a change does not name stays as it was typed, and in its place.
func (l *commandLine) changed(changes ...change) (words []string) {
	for _, c := range changes {
		if c.at.IsZero() {
			words = append(words, c.with...)
		}
	}
	start := len("tailor ")
	for _, word := range l.words {
		end := start + len(word)
		i := slices.IndexFunc(changes, func(c change) bool { return c.at.Start <= end && start <= c.at.End })
		switch {
		case i < 0:
			words = append(words, word)
		case changes[i].at.Start >= start:
			words = append(words, changes[i].with...)
		}
		start = end + 1
	}
	return words
}

// suggest returns the line with changes applied, as a message shows it.
func (l *commandLine) suggest(changes ...change) string { return quotedCommand(l.changed(changes...)) }

// quotedCommand returns `tailor WORDS` in backquotes, ready to be pasted into a shell.
func quotedCommand(words []string) string { return "`tailor " + shell.JoinForPrompt(words) + "`" }

// span returns the span of the flag together with its value.
func (t typedFlag) span() source.Span {
	at := t.typed.Span
	at.End = max(at.End, t.value.Span.End)
	return at
}

// replacing returns the changes that remove each occurrence of the flag name, and put with in the place of the first.
func (l *commandLine) replacing(name flagName, with ...string) (changes []change) {
	for _, t := range l.flags {
		if t.name == name {
			changes = append(changes, change{t.span(), with})
			with = nil
		}
	}
	return changes
}

// diagnosticStyle returns the printer for the diagnostics of the run. The helps of usage errors are complete already.
func (inv *invocation) diagnosticStyle() diag.Printer {
	style := inv.style
	if !inv.usage.HasErrors() {
		style.Completer = inv
	}
	return style
}

// outputDirOwner maps each command whose `--output-dir` has configs to the command that writes them.
var outputDirOwner = map[string]string{"render": "render", "commands": "render", "export": "export", "absorb": "export"}

// CompleteCommand implements [diag.Completer]. A suggestion to render with another flag becomes the user's own line.
// Other commands get the user's `--set` and `--output-dir`, so that they work on the same configs.
func (inv *invocation) CompleteCommand(suggested string) string {
	words := strings.Fields(suggested)[1:]
	name := words[0]
	if name == "render" && inv.cmd.Name == name && len(words) > 1 && strings.HasPrefix(words[1], "--") {
		changes := append(inv.line.replacing(flagName(words[1][len("--"):])), change{inv.line.command.Span, words})
		if words[1] == "--force" { // it is meant to write
			changes = append(changes, inv.line.replacing("check")...)
		}
		return "tailor " + shell.JoinForPrompt(inv.line.changed(changes...))
	}
	var flags []string
	dir := inv.line.lastValue("output-dir").Value
	sharesDir := outputDirOwner[name] != "" && outputDirOwner[name] == outputDirOwner[inv.cmd.Name]
	if sharesDir && dir != "" && dir != "-" && !slices.Contains(words, "-o") {
		flags = append(flags, "-o", dir)
	}
	if slices.Contains([]string{"render", "explain", "validate", "diff", "build", "commands"}, name) {
		for _, value := range inv.line.values("set") {
			flags = append(flags, "--set", value.Value)
		}
	}
	return strings.TrimSpace(suggested + " " + shell.JoinForPrompt(flags))
}
