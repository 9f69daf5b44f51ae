package cli_test

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"mvdan.cc/sh/v3/shell"

	"tailor/internal/cli"
	"tailor/internal/dev/long"
	"tailor/internal/habit"
)

func enterWorkspace(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := os.WriteFile("image.yaml", []byte("name: hub\nmatrix: { edition: [home, pro] }\n"), 0o600); err != nil {
		t.Fatal(err)
	}
}

var suggestion = regexp.MustCompile("(?:run|did you mean) `tailor (.*)`")

// advice returns the help of the error about word, and the line that it suggests as a shell would split it.
func advice(t *testing.T, word string, line []string) (help string, suggested []string) {
	t.Helper()
	_, faults := cli.Read(line...)
	for _, d := range faults {
		if strings.HasSuffix(d.Message, "has no flag `"+word+"`") || d.Message == "unknown command `"+word+"`" {
			help = d.Help
		}
	}
	match := suggestion.FindStringSubmatch(help)
	if match == nil {
		return help, nil
	}
	suggested, err := shell.Fields(match[1], func(string) string { return "" })
	if err != nil || strings.Contains(help, "\n") {
		t.Errorf("%q cannot be pasted: %v", help, err)
	}
	return help, suggested
}

// allFlags returns each of flags twice, with values that need quotes.
func allFlags(flags []cli.Flag) (words []string) {
	for _, f := range flags {
		switch {
		case f.Name == "--help" || f.Name == "--manifest":
		case f.Words != nil:
			words = append(words, f.Name, f.Words[0], f.Name+"="+f.Words[1])
		case f.TakesValue:
			words = append(words, f.Name, "a=it's $HOME `id` *", f.Name+"=b=\"two\"\nlines\\ 'x'")
		default:
			words = append(words, f.Name, f.Name+"=false")
		}
	}
	return words
}

// TestSuggestionKeepsTheLine gives each command all of its flags and one mistake. Only the mistake may change.
func TestSuggestionKeepsTheLine(t *testing.T) { //nolint:paralleltest // it changes the directory
	enterWorkspace(t)
	names, flags := cli.Commands()
	aliases := map[string]string{"validate": "lint", "render": "generate", "matrix": "cells", "list": "ls"}
	for _, name := range names {
		own := allFlags(flags[name])
		mistakes := map[string]string{"--silent": "--quiet", name + name[len(name)-1:]: name}
		if aliases[name] != "" {
			mistakes[aliases[name]] = name
		}
		want := slices.Concat([]string{name, "hub"}, own, []string{"--quiet"}, own, []string{"--", "--extra", "${a b}"})
		for wrong, right := range mistakes {
			line := slices.Clone(want)
			line[slices.Index(line, right)] = wrong
			if _, got := advice(t, wrong, line); !slices.Equal(got, want) {
				t.Errorf("%s with %s:\n got %q\nwant %q", name, wrong, got, want)
			}
		}
	}
}

// TestFlagAdvice tries each row of the flags of other tools with every command that can print it.
func TestFlagAdvice(t *testing.T) { //nolint:paralleltest // it changes the directory
	enterWorkspace(t)
	commands, _ := cli.Commands()
	values := map[string]string{"-f": "image.yaml", "-o": "dist", "-t": "hub", "-j": "4", "--set-string": "v=1"}
	for _, row := range habit.Flags() {
		words := strings.Fields(row.Words)
		value := ""
		if row.Kind == habit.ValuedFlag {
			value = cmp.Or(values[words[0]], "edition=pro")
		}
		printed := map[string]bool{}
		for _, command := range commands {
			for _, word := range words[len(words)-long.Rounds(1, len(words)):] {
				if h, _ := habit.FindFlag(word, row.Kind, command); h == row.Habit && checkAdvice(t, h, command, word, value) {
					printed[command] = true
				}
			}
		}
		if len(printed) == 0 {
			t.Errorf("no command prints the row of %s for %q", row.Words, row.Commands)
		}
	}
}

var mentionedFlag = regexp.MustCompile("`(--?[a-z][a-z-]*)")

// checkAdvice checks the help for the flag word, and reports whether it comes from h. A suggested line must replace the
// flag as h says, and all flags that a help names must be flags of the command.
func checkAdvice(t *testing.T, h habit.Habit, command, word, value string) bool {
	t.Helper()
	help, suggested := advice(t, word, strings.Fields(command+" "+word+" "+value))
	if suggested == nil && (h.Says == "" || help != h.Says) {
		return false
	}
	line := []string{command}
	if suggested != nil {
		line = suggested
		replacements := strings.Split(strings.ReplaceAll(h.Ours, "VALUE", value), "|")
		if line[0] != command || !slices.Contains(replacements, cmp.Or(strings.Join(line[1:], " "), habit.Needless)) {
			t.Errorf("%s %s: %s", command, word, help)
		}
	}
	for _, match := range mentionedFlag.FindAllStringSubmatch(help, -1) {
		line = append(line, match[1])
	}
	for _, flag := range line[1:] {
		if again, _ := advice(t, flag, line); again != "" {
			t.Errorf("%s has no %s, but the help for %s is: %s", command, flag, word, help)
		}
	}
	return true
}
