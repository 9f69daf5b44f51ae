package manual

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/docs"
	"tailor/internal/screen"
)

// TestTopics checks that each page is a topic, with a name of its own.
func TestTopics(t *testing.T) {
	t.Parallel()
	m := Open(nil)
	top, _ := fs.Glob(docs.Pages, "*.md")
	below, _ := fs.Glob(docs.Pages, "*/*.md")
	for _, page := range slices.Concat(top, below) {
		topic, _ := m.Find(page)
		if named, _ := m.Find(topic.Name); named.page != page {
			t.Errorf("%s has the name %q, which finds the page %q", page, topic.Name, named.page)
		}
	}
}

// TestPages checks that the prose and the tables of all pages fit 80 columns, show no markup, and lose no word.
func TestPages(t *testing.T) {
	t.Parallel()
	inlineCode := regexp.MustCompile("(?s)" + codePattern)
	markup := regexp.MustCompile(`(?m)\]\(|\]\[|\S\*|\*\S|<[!a-z]|^ *[#>|]`)
	linkTarget := regexp.MustCompile(`\]\([^)]*\)`)
	word := regexp.MustCompile(`\w+`)
	m := Open(nil)
	for _, topic := range m {
		p := m.newPrinter(topic.page, screen.Terminal{Width: 80})
		for _, b := range splitBlocks(read(topic.page)) {
			if b.kind == code {
				continue
			}
			text := p.format([]block{b})
			isTooWide := func(line string) bool { return screen.Width(line) > 80 }
			if slices.ContainsFunc(strings.Split(text, "\n"), isTooWide) {
				t.Errorf("%s: this does not fit:\n%s", topic.page, text)
			}
			if left := markup.FindString(inlineCode.ReplaceAllString(text, "CODE")); left != "" {
				t.Errorf("%s: the markup %q shows:\n%s", topic.page, left, text)
			}
			for _, w := range word.FindAllString(linkTarget.ReplaceAllString(strings.Join(b.lines, " "), " "), -1) {
				if !strings.Contains(text, w) {
					t.Errorf("%s: the word %q is missing:\n%s", topic.page, w, text)
				}
			}
		}
	}
}

func TestPrint(t *testing.T) {
	t.Parallel()
	const long = "one two three four five six seven eight nine ten eleven twelve"
	const start = "one two three four five six seven eight nine ten"
	fenced := func(language, text string) string { return "```" + language + "\n" + text + "\n```" }
	for name, tt := range map[string]struct{ markdown, want string }{
		"headings":         {"# One\n\n## `Two`\n\n### Six", "One\n===\n\nTwo\n---\n\nSix\n~~~"},
		"comment, picture": {"<!-- empty -->\n\n![A page](a.png)\n\ntext", "text"},
		"emphasis":         {"*a* **b** `*c* [d](e)`", "a b `*c* [d](e)`"},
		"list":             {"1. " + long + "\n   more\n2. b", "1. " + start + "\n   eleven twelve more\n2. b"},
		"links to a topic": {"[a](merge.md#x) [b](merge.md) [c](#y)", "a (`tailor help merge`) b c"},
		"name of command":  {"[`a[*]`](build.md)", "`a[*]` (`tailor help reference/build`)"},
		"link to an error": {"[a](../errors.md#t0401-conflict)", "a (`tailor explain T0401`)"},
		"link to the web":  {"[a](https://example.org/#b)", "a (https://example.org/#b)"},
		"link to a file":   {"[a](../../LICENSE)", "a (LICENSE in tailor's repository)"},
		"link with a path": {"[LICENSE](../../LICENSE)", "LICENSE (in tailor's repository)"},
		"file":             {"**`a.sh`**\n\n" + fenced("sh", long+"\n\n# b"), "a.sh:\n  " + long + "\n\n  # b"},
		"makefile":         {fenced("makefile", "a:\n\tb"), "a:\n\tb"},
		"nested fence":     {"````text\n```\n````", "  ```"},
		"command":          {fenced("console", "$ "+long), "  $ " + start + " \\\n      eleven twelve"},
		"quoted command":   {fenced("sh", `"`+long+`"`), `  "` + long + `"`},
		"output":           {fenced("console", long+"\n1 | "+long), "  " + start + "\n    eleven twelve\n  1 | " + long},
		"table":            {"| | B |\n| --- | --- |\n| a\\|b | c |\n| d | |", "     B\n---  -\na|b  c\nd"},
		"wrapped table": {
			"| A | B |\n| --- | --- |\n| a | " + long + " |\n| b | c |",
			"A  B\n-  " + strings.Repeat("-", 52) + "\na  " + start + "\n   eleven twelve\n\nb  c",
		},
		"table as a list": {
			"| A | B |\n| --- | --- |\n| `" + start + "` | some words |",
			"A:\n  `" + start + "`\n      B: some words",
		},
	} {
		p := Open([]string{"build"}).newPrinter("reference/cli.md", screen.Terminal{Width: 55})
		if diff := cmp.Diff(tt.want+"\n", p.format(splitBlocks(tt.markdown))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
