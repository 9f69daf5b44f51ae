package screen_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"tailor/internal/screen"
)

func TestFit(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ name, text, want string }{
		{"a line that fits", "short  row\n", "short  row\n"},
		{
			"a sentence", "one two three four five six seven eight nine\n",
			"one two three four five six seven eight\n  nine\n",
		},
		{
			"backquotes stay together", "to override it, write `uid: { $set: 1000 }` here\n",
			"to override it, write\n  `uid: { $set: 1000 }` here\n",
		},
		{
			"the last column wraps in place, also at commas", "name  edition=professional,arch=arm64,channel=beta\n",
			"name  edition=professional,arch=arm64,\n      channel=beta\n",
		},
		{
			"a column moves in all rows", "a-rather-long-name-of-a-cell  x\nanother-long-name-of-a-cell   some more words\n",
			"a-rather-long-name-of-a-cell\n    x\nanother-long-name-of-a-cell\n    some more words\n",
		},
		{
			"a command is continued", "run `tailor absorb --force a-long-name.yaml -C 'my images dir'`\n",
			"run `tailor absorb --force \\\n  a-long-name.yaml -C 'my images dir'`\n",
		},
		{
			"colors take no room", "\x1b[1mone two three four five six seven eight\x1b[0m\n",
			"\x1b[1mone two three four five six seven eight\x1b[0m\n",
		},
		{"wide letters", strings.Repeat("漢字 ", 8) + "文字\n", strings.Repeat("漢字 ", 7) + "漢字\n  文字\n"},
	} {
		if got := (screen.Terminal{Width: 40}).Fit(test.text); got != test.want {
			t.Errorf("%s:\n%s\nwant:\n%s", test.name, got, test.want)
		}
		if got := (screen.Terminal{}).Fit(test.text); got != test.text {
			t.Errorf("%s: a pipe gets %q", test.name, got)
		}
	}
}

// TestFitKeepsWords holds that any text of short words fits, with all its words in their order.
func TestFitKeepsWords(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.StringMatching("(`?[a-zé]{1,30}`?( {1,9}|\n {0,4})){0,30}").Draw(t, "text")
		terminal := screen.Terminal{Width: rapid.IntRange(40, 100).Draw(t, "width")}
		got := terminal.Fit(text)
		if strings.Join(strings.Fields(got), " ") != strings.Join(strings.Fields(text), " ") {
			t.Fatalf("the words differ:\n%s", got)
		}
		for line := range strings.SplitSeq(got, "\n") {
			if screen.Width(strings.TrimRight(line, " ")) > terminal.Width {
				t.Fatalf("too wide: %q", line)
			}
		}
	})
}
