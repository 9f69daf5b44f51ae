package doctest_test

import (
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"tailor/internal/dev/docpage"
)

var (
	// block is a block of code, which may have lines that begin like headings.
	block   = regexp.MustCompile("(?ms)^```.*?\n```$")
	heading = regexp.MustCompile(`(?m)^#+ (.+)$`)
	// target takes the target away from a link in a heading.
	target = regexp.MustCompile(`\]\([^)]*\)`)
)

// TestLinks checks that what the pages link to in this repository is there: files, directories and headings. Each page
// is linked from docs/README.md, so that nobody has to look for it.
func TestLinks(t *testing.T) {
	t.Parallel()
	pages := append(manual(t), "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
	indexed := map[string]bool{"README.md": true, "CHANGELOG.md": true, "docs/README.md": true}
	headings := map[string][]string{}
	for _, page := range pages {
		headings[page] = anchors(readPage(t, page))
	}
	for _, page := range pages {
		for _, to := range docpage.Links(readPage(t, page)) {
			name, anchor, _ := strings.Cut(to, "#")
			name = path.Join(path.Dir(page), name)
			if strings.HasPrefix(to, "#") {
				name = page
			}
			if page == "docs/README.md" {
				indexed[name] = true
			}
			if _, err := os.Stat(root + name); err != nil {
				t.Errorf("%s links to %s, which is not there", page, to)
			} else if anchor != "" && !slices.Contains(headings[name], anchor) {
				t.Errorf("%s links to %s, but %s has no such heading", page, to, name)
			}
		}
	}
	for _, page := range pages {
		if !indexed[page] {
			t.Errorf("docs/README.md does not link to %s", page)
		}
	}
}

func readPage(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(root + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// anchors returns the names under which GitHub links the headings of a page.
func anchors(page string) []string {
	var out []string
	seen := map[string]int{}
	for _, m := range heading.FindAllStringSubmatch(block.ReplaceAllString(page, ""), -1) {
		name := anchor(target.ReplaceAllString(m[1], "]"))
		seen[name]++
		if n := seen[name] - 1; n > 0 {
			name += "-" + strconv.Itoa(n)
		}
		out = append(out, name)
	}
	return out
}

// anchor is the name of a heading: letters and digits in lower case, with `-` for blanks, and without most of the rest.
func anchor(heading string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == ' ':
			return '-'
		case r == '-', r == '_', unicode.IsLetter(r), unicode.IsDigit(r):
			return unicode.ToLower(r)
		}
		return -1
	}, heading)
}

// TestLinkWords holds what TestLinks sees in a page.
func TestLinkWords(t *testing.T) {
	t.Parallel()
	const page = "# One `two`: three-four\n\n[a](b.md#c) `[x](y)` [`d`](#e), ![f](g.png)\n\n" +
		"```sh\n# [h](i)\n```\n\n[j](https://example.org/k)\n\n## [Five](l.md), six\n## Same\n## Same\n"
	if got, want := docpage.Links(page), []string{"b.md#c", "#e", "g.png", "l.md"}; !slices.Equal(got, want) {
		t.Errorf("links: %q, want %q", got, want)
	}
	if got, want := anchors(page), []string{"one-two-three-four", "five-six", "same", "same-1"}; !slices.Equal(got, want) {
		t.Errorf("anchors: %q, want %q", got, want)
	}
}
