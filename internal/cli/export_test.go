package cli

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
)

// Read shows what is made of a command line: the command, the flags with their values and names, one line each with
// what its place covers, and the faults.
func Read(args ...string) (read []string, faults []diag.Diagnostic) {
	inv := newInvocation(args, Streams{})
	inv.checkLine()
	if inv.line.command.Value != "" {
		read = append(read, inv.line.command.Value)
	}
	for _, t := range inv.line.flags {
		read = append(read, t.name.dashed()+"="+t.value.Value)
	}
	for _, name := range inv.posArgs {
		read = append(read, name.Value)
	}
	return read, inv.usage.All()
}

// Complete returns the words that could stand in place of the last one.
func Complete(words ...string) []string {
	last := len(words) - 1
	var texts []string
	request := shell.Request{Words: words[:last], Current: words[last]}
	for _, c := range newInvocation(words[:last], Streams{}).complete(request).Candidates {
		texts = append(texts, c.Text)
	}
	return texts
}

// Helps returns the descriptions of all commands, by their names.
func Helps() map[string]string {
	texts := map[string]string{}
	for _, c := range newInvocation(nil, Streams{}).commands {
		_, texts[c.Name] = c.helpText()
	}
	return texts
}

// Flag is a flag in the tables of the program.
type Flag struct {
	Name  string
	Words []string // that it takes, if it takes one of several

	TakesValue bool
}

// Commands returns the names of the commands in the tables of the program, and the flags of each.
func Commands() (names []string, flags map[string][]Flag) {
	flags = map[string][]Flag{}
	for _, c := range newInvocation(nil, Streams{}).commands {
		names = append(names, c.Name)
		for _, f := range c.listedFlags {
			flags[c.Name] = append(flags[c.Name], Flag{"--" + f.Names()[0], allowedValues(f), f.TakesValue()})
		}
	}
	return names, flags
}

// Built returns what `tailor version` says of a version and what the linker left in the program.
var Built = versionFromBuild

// Grouped returns the commands of all groups in the help.
func Grouped() (names []string) {
	for _, t := range commandGroups {
		names = append(names, strings.Fields(t.commands)...)
	}
	return names
}

// DeclaredFlags returns the long names of the flags of all commands, including the hidden flags.
func DeclaredFlags() (names []string) {
	for _, c := range newInvocation(nil, Streams{}).commands {
		for _, f := range c.Flags {
			names = append(names, f.Names()[0])
		}
	}
	return names
}
