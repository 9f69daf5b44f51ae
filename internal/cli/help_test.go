package cli_test

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"tailor/docs/schema"
	"tailor/internal/cli"
)

// example is a line with an example in the help of a command, and where the words about it begin, if there are any.
var example = regexp.MustCompile(`(?m)^ {3}[^ ].*?(?:  +([^ ].*))?$`)

// TestHelpOfSchema holds that the help of `tailor schema` names the files that `tailor init` makes.
func TestHelpOfSchema(t *testing.T) {
	t.Parallel()
	for _, want := range []string{schema.Dir + "/", schema.Modeline("image", "gizmo")} {
		if text := cli.Helps()["schema"]; !strings.Contains(text, want) {
			t.Errorf("the help has no %q:\n%s", want, text)
		}
	}
}

// TestHelpHasExamples holds that the help of every command has an example, and that what is said about several of them
// stands in one column.
func TestHelpHasExamples(t *testing.T) {
	t.Parallel()
	for name, text := range cli.Helps() {
		found := example.FindAllStringSubmatchIndex(text, -1)
		if len(found) == 0 {
			t.Errorf("the help of %s has no example", name)
		}
		column := 0
		for _, m := range found {
			if m[2] < 0 {
				continue
			}
			at := m[2] - m[0]
			if column == 0 {
				column = at
			} else if at != column {
				t.Errorf("the help of %s has words in columns %d and %d:\n%s", name, column, at, text[m[0]:m[1]])
			}
		}
	}
}

// TestHelpGroups holds that every command is in exactly one group of the help.
func TestHelpGroups(t *testing.T) {
	t.Parallel()
	want, _ := cli.Commands()
	slices.Sort(want)
	if got := slices.Sorted(slices.Values(cli.Grouped())); !slices.Equal(got, want) {
		t.Errorf("the groups have %v, want %v", got, want)
	}
}

// TestHelpPointsToManual checks that the help of each command names a topic, and that the topic describes the command.
func TestHelpPointsToManual(t *testing.T) {
	t.Parallel()
	pointer := regexp.MustCompile(`SEE ALSO:\n +tailor help (\S+)`)
	help := func(word string) string {
		var out strings.Builder
		cli.Main([]string{"tailor", "help", word}, cli.Streams{Out: &out, Err: io.Discard}, "")
		return out.String()
	}
	names, _ := cli.Commands()
	for _, name := range names {
		topic := pointer.FindStringSubmatch(help(name))[1]
		page := help(topic)
		if !strings.Contains(page, "\n===") || !regexp.MustCompile("(tailor |`)"+name).MatchString(page) {
			t.Errorf("the help of %s points to %s, which is not a page about it", name, topic)
		}
	}
}
