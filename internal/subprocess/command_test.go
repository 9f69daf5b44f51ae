package subprocess_test

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/subprocess"
)

func TestParse(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		"check":                             {"check", "{}"},
		"  check   --file={} -x\t{}  ":      {"check", "--file={}", "-x", "{}"},
		`check 'a  b' "c  d" e\ f g'h'"i"j`: {"check", "a  b", "c  d", "e f", "ghij", "{}"},
		`check 'it''s' "a \"b\" \\ \c" ''`:  {"check", "its", `a "b" \ \c`, "", "{}"},
		`check '$x | y; "z"' "*" \$x`:       {"check", `$x | y; "z"`, "*", "$x", "{}"},
		`check *.x ~/y {a,b} a=b #c`:        {"check", "*.x", "~/y", "{a,b}", "a=b", "#c", "{}"},
		`{} {}`:                             {"{}", "{}"},
		"check \\\n  {}":                    {"check", "{}"},
		"sh -c 'a\nb'":                      {"sh", "-c", "a\nb", "{}"},
		`check "ä ö" ü`:                     {"check", "ä ö", "ü", "{}"},
	} {
		cmd, err := subprocess.Parse(text)
		if err != nil {
			t.Errorf("Parse(%q): %v", text, err)
			continue
		}
		if diff := cmp.Diff(subprocess.Command(want), cmd); diff != "" {
			t.Errorf("Parse(%q) (-want +got):\n%s", text, diff)
		}
	}
}

// TestParseErrors marks what is wrong in brackets.
func TestParseErrors(t *testing.T) {
	t.Parallel()
	const shell = "this needs a shell, but the command runs without one"
	for _, tt := range []struct{ marked, message string }{
		{"[]", "the command is empty"},
		{"[  ]", "the command is empty"},
		{"check {} [|] head", shell},
		{"check {} [&]& other", shell},
		{"check {} [>]log", shell},
		{"check {}[;]", shell},
		{"check {}[\n]other", shell},
		{"[(]check)", shell},
		{"check [$]HOME/x", shell},
		{`check "a [$]{b}"`, shell},
		{"check \"'[`]pwd`\"", shell},
		{`check [$]'a'`, shell},
		{"check [']a b", "the quote `'` is not closed"},
		{`check a["]b`, "the quote `\"` is not closed"},
		{`check ["]$b`, "the quote `\"` is not closed"},
		{`check "a"["]\"`, "the quote `\"` is not closed"},
	} {
		text, start, end := unmark(tt.marked)
		_, err := subprocess.Parse(text)
		bad, ok := errors.AsType[*subprocess.ParseError](err)
		if !ok {
			t.Errorf("Parse(%q): %v", text, err)
			continue
		}
		if bad.Error() != tt.message || bad.Start != start || bad.End != end || bad.Help == "" {
			t.Errorf("Parse(%q): %q at %d-%d, want %q at %d-%d", text, bad.Message, bad.Start, bad.End, tt.message, start, end)
		}
	}
}

// unmark takes the only `[` and the last `]` out of a text.
func unmark(marked string) (text string, start, end int) {
	for i, r := range marked {
		switch r {
		case '[':
			start = i
		case ']':
			end = i - 1
		}
	}
	return marked[:start] + marked[start+1:end+1] + marked[end+2:], start, end
}

// FuzzParse checks that every text is a command with words, or an error with a place in the text.
func FuzzParse(f *testing.F) {
	for _, text := range []string{"check {}", `a 'b' "c" \d`, "a | b", "a $x", "'", "a (", "a\nb", "a <<x\ny\nx\n", "\x00", "a \\"} {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		cmd, err := subprocess.Parse(text)
		if bad, ok := errors.AsType[*subprocess.ParseError](err); ok {
			if bad.Start < 0 || bad.End < bad.Start || bad.End > len(text) {
				t.Errorf("%q is wrong at %d-%d of %d", text, bad.Start, bad.End, len(text))
			}
			return
		}
		if err != nil || len(cmd) == 0 {
			t.Errorf("%q: %v, %v", text, cmd, err)
		}
	})
}
