package yamltree_test

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/dev/long"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

var update = flag.Bool("update", false, "rewrite what testdata/*.txt says about each text")

// TestFaults compares the errors about each text in testdata/faults.txt. -update rewrites them.
func TestFaults(t *testing.T) {
	t.Parallel()
	var out bytes.Buffer
	for _, c := range faultCases(t) {
		_, faults := parse(c.text)
		got := list(faults)
		if got == "" {
			t.Errorf("%s: no fault", c.name)
			continue
		}
		fmt.Fprintf(&out, "=== %s\n%s-----\n%s", c.name, c.text, got)
		if diff := cmp.Diff(c.want, got); diff != "" && !*update {
			t.Errorf("%s:\n%s\n(-file +got)\n%s", c.name, c.text, diff)
		}
	}
	if *update {
		if err := os.WriteFile(faultsFile, out.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
}

const faultsFile = "testdata/faults.txt"

// faultCases returns the texts of the file, each with what is said about it.
func faultCases(tb testing.TB) []treeCase {
	tb.Helper()
	raw, err := os.ReadFile(faultsFile)
	if err != nil {
		tb.Fatal(err)
	}
	var cases []treeCase
	for block := range strings.SplitSeq(strings.TrimPrefix(string(raw), "=== "), "\n=== ") {
		name, rest, _ := strings.Cut(block, "\n")
		text, want, _ := strings.Cut(rest, "\n-----\n")
		cases = append(cases, treeCase{name, text + "\n", strings.Trim(want, "\n") + "\n"})
	}
	return cases
}

func TestParseNothing(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"", "\n", "\ufeff", "# comment\n", "---", "---\n# comment\n", "---\n...\n", "~", "null\n", "--- # c\n", "--- null"} {
		if root, faults := parse(text); root != nil || len(faults) > 0 {
			t.Errorf("%q: got %s%s", text, dump(root), list(faults))
		}
	}
}

// TestParseText has bytes and characters that cannot be in a test file.
func TestParseText(t *testing.T) {
	t.Parallel()
	wide := func(name string) string {
		return "error T0102: the file is " + name + ", not UTF-8\nat 1:1 «»\n" +
			"help: save it as UTF-8; in Windows PowerShell, write `| Out-File -Encoding utf8` instead of `>`\n"
	}
	tests := []struct{ name, text, want string }{
		{
			"invalid UTF-8", "a: 1\nb: \"x\xffy\"\n",
			"error T0102: the file is not UTF-8\n" +
				"at 2:6 «\xff»\n" +
				"help: save it as UTF-8; this byte is not valid in that encoding\n",
		},
		{"UTF-16", "a\x00:\x00", wide("UTF-16")},
		{"UTF-16 with a mark", "\xff\xfea\x00", wide("UTF-16")},
		{"UTF-16, big-endian", "\x00a\x00:", wide("UTF-16")},
		{"UTF-16, Cyrillic", "\x14\x04\x30\x04\n\x00", wide("UTF-16")},
		{"UTF-32", "a\x00\x00\x00", wide("UTF-32")},
		{"NEL", "a: ö\u0085b", "error T0103: the character U+0085 is not allowed\nat 1:5 «\u0085»\nhelp: remove it, or write it as an escape in double quotes: `\"\\u0085\"`\n"},
		{"line separator", "a: \u2028b", "error T0103: the character U+2028 is not allowed\nat 1:4 «\u2028»\nhelp: remove it, or write it as an escape in double quotes: `\"\\u2028\"`\n"},
		{"byte order mark inside", "a: \ufeff", "error T0103: the character U+FEFF is not allowed\nat 1:4 «\ufeff»\nhelp: remove it, or write it as an escape in double quotes: `\"\\ufeff\"`\n"},
		{
			"lone carriage return", "a: 1\rb: 2",
			"error T0103: the lines end with CR alone\nat 1:5 «\r»\nhelp: save the file with LF or CRLF\n",
		},
		{
			"size", "a: 1\n" + strings.Repeat("#", yamltree.MaxFile),
			"error T0101: the file is larger than 512 KiB\n" +
				"at 1:1 «»\n" +
				"help: split it into several files, and combine them with `$include`\n",
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			_, faults := parse(test.text)
			if diff := cmp.Diff(test.want, list(faults)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestParseCRLF(t *testing.T) {
	t.Parallel()
	root, faults := parse("\ufeff# c\r\na: \"x\r\n  y\"\r\nb: |\r\n  1\r\n  2\r\n")
	if len(faults) > 0 || root.Get("a").Value != "x y" || root.Get("b").Value != "1\n2\n" {
		t.Errorf("got %s%s", dump(root), list(faults))
	}
	if line, col := root.Get("b").Span.Position(); line != 4 || col != 4 {
		t.Errorf("b is at %d:%d", line, col)
	}
}

// TestParseShares checks that an alias is the very node of its anchor, also through `<<`.
func TestParseShares(t *testing.T) {
	t.Parallel()
	root, faults := parse("a: &a {x: [1]}\nb: *a\nc: {<<: *a}\n")
	if len(faults) > 0 {
		t.Fatal(list(faults))
	}
	a := root.Get("a")
	if root.Get("b") != a || root.Get("c").Get("x") != a.Get("x") {
		t.Error("nodes are copied")
	}
	if root.Size() != 10 {
		t.Errorf("size is %d", root.Size())
	}
}

// TestParseLimits has texts at each limit, and just above it.
func TestParseLimits(t *testing.T) {
	t.Parallel()
	nest := func(open, inside, end string, n int) string {
		return strings.Repeat(open, n) + inside + strings.Repeat(end, n)
	}
	steps := func(n int) string {
		var b strings.Builder
		for i := range n {
			b.WriteString(strings.Repeat(" ", i) + "a:\n")
		}
		return b.String()
	}
	bomb := func(levels int) string {
		var b strings.Builder
		b.WriteString("a0: &a0 0\n")
		for i := range levels {
			fmt.Fprintf(&b, "a%d: &a%d [%s]\n", i+1, i+1, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", i), 9), ","))
		}
		return b.String()
	}
	var merges strings.Builder
	merges.WriteString("m0: &m0 {k0: 0}\n")
	for i := range 2000 {
		fmt.Fprintf(&merges, "m%d: &m%d {<<: *m%d, k%d: 0}\n", i+1, i+1, i, i+1)
	}
	tests := []struct {
		name, text, want string
	}{
		{"values", "[" + strings.Repeat("0,", yamltree.MaxValues-1) + "]", ""},
		{"one value more", "[" + strings.Repeat("0,", yamltree.MaxValues) + "]", "T0113 1:400000"},
		{"flow levels", nest("[", "0", "]", yamltree.MaxDepth), ""},
		{"one flow level more", nest("[", "0", "]", yamltree.MaxDepth+1), "T0109 1:201"},
		{"dashes", nest("- ", "0", "", yamltree.MaxDepth), ""},
		{"one dash more", nest("- ", "0", "", yamltree.MaxDepth+1), "T0109 1:401"},
		{"block levels", steps(yamltree.MaxDepth), ""},
		{"one block level more", steps(yamltree.MaxDepth + 1), "T0109 201:201"},
		{"levels through an alias", "a: &a " + nest("[", "0", "]", 100) + "\nb: " + nest("[", "*a", "]", 99), ""},
		{"one more level through an alias", "a: &a " + nest("[", "0", "]", 100) + "\nb: " + nest("[", "*a", "]", 100), "T0109 2:104"},
		{"100000 open brackets", nest("[", "", "", 100_000), "T0109 1:201"},
		{"100000 dashes", nest("- ", "", "", 100_000), "T0109 1:401"},
		{"100000 open maps", nest("{a: ", "", "", 100_000), "T0109 1:801"},
		{"aliases", bomb(5), ""},
		{"alias bomb", bomb(6), "T0113 7:14"},
		{"bigger alias bomb", bomb(40), "T0113 7:14"},
		{"merge bomb", merges.String(), "T0113 627:18"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			_, faults := parse(test.text)
			got := ""
			if len(faults) > 0 {
				line, col := faults[0].Primary().Span.Position()
				got = fmt.Sprintf("%s %d:%d", faults[0].Code, line, col)
			}
			if got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

// TestParseHostile checks that texts which are made to cost much time or memory are answered soon.
func TestParseHostile(t *testing.T) {
	t.Parallel()
	sizes := []int{32 << 10, yamltree.MaxFile}
	for _, word := range []string{"[", "{a: ", "- ", "? ", "a: |\n", "\"", "*a ", "&a ["} {
		for _, size := range sizes[:long.Rounds(1, len(sizes))] {
			f := source.New("f.yaml", []byte(strings.Repeat(word, size/len(word))))
			_, faults := yamltree.Parse(f)
			if len(faults) == 0 {
				t.Errorf("%q: no fault", word)
			}
			checkFaults(t, f, faults)
		}
	}
}
