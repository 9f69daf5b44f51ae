package yamltree_test

import (
	"regexp"
	"strings"
	"testing"

	"tailor/internal/yamltree"
)

func TestHighlight(t *testing.T) {
	t.Parallel()
	const text = "# note\nos:\n  uid: 10\n  name: \"a b\"\n  text: |\n    x: 1\n    y\n  list:\n    - true\n"
	const want = "<2># note</>\n<36>os</>:\n  <36>uid</>: <35>10</>\n  <36>name</>: <32>\"a b\"</>\n" +
		"  <36>text</>: |\n    <32>x: 1</>\n    <32>y</>\n  <36>list</>:\n    - <35>true</>\n"
	got := strings.ReplaceAll(colorCode.ReplaceAllString(yamltree.Highlight(text), "<$1>"), "<0>", "</>")
	if got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
	if got := yamltree.Highlight("a: \"\\x1B\\e\"\nlast: 1\n"); !strings.Contains(got, "\x1b[36mlast") {
		t.Errorf("the colors end at an escape: %q", got)
	}
}

var colorCode = regexp.MustCompile("\x1b\\[(\\d+)m")

// FuzzHighlight holds that colors never change the text.
func FuzzHighlight(f *testing.F) {
	for _, seed := range []string{
		"a: \"x\\ty\\u00e9\"\nb: 'it''s'\n", "a: |+\n\n  é\n\n---\n? [\n", "- !!x &a *b\n\t\"", "a: \xff",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if got := colorCode.ReplaceAllString(yamltree.Highlight(text), ""); got != text && !strings.Contains(text, "\x1b") {
			t.Errorf("%q became %q", text, got)
		}
	})
}
