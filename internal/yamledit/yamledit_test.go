package yamledit_test

import (
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// edit sets the value at a path, removes it if the value is empty, or inserts an item if the path starts with `+`.
func edit(t *testing.T, text, path, value string) string {
	t.Helper()
	doc, faults := yamledit.Open("f", []byte(text))
	from, _ := yamledit.Open("v", []byte(value))
	at, err := yamltree.ParsePath(strings.TrimPrefix(path, "+"))
	if err != nil || len(faults) > 0 {
		t.Fatal(err, faults)
	}
	n := from.Root
	last := len(at) - 1
	if path[0] == '+' {
		at, n = at[:last], yamledit.WithItems(doc.Root.At(at[:last]), at[last].Index, n.Items...)
	}
	raw, err := doc.Rewrite(yamledit.With(doc.Root, at, n), from.Comments())
	if err != nil {
		t.Fatal(err)
	}
	return string(raw)
}

func TestRewrite(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ name, text, path, value, want string }{
		{"scalar", "a:   &x 1  # why\nb: 2\n", "a", "3", "a:   &x 3  # why\nb: 2\n"},
		{"scalar to map", "a: 1 # why\nb: 2\n", "a", "c: 3", "a: # why\n  c: 3\nb: 2\n"},
		{"map to scalar", "a: # why\n  c: 3\nb: 2\n", "a", "1", "a: 1 # why\nb: 2\n"},
		{"indentation", "a:\n    l:\n    - 1\n", "b.c", "- 2", "a:\n    l:\n    - 1\nb:\n    c:\n    - 2\n"},
		{"empty file", "# top\n", "a.b", "1", "# top\na:\n  b: 1\n"},
		{"empty map", "a: {}\n", "a.b", "1", "a:\n  b: 1\n"},
		{"no last line feed", "a: 1\nb: 2", "b", "", "a: 1"},
		{"comments go along", "- a\n# on c\n- c\n", "+[1]", "# 1\n- b # 2", "- a\n# 1\n- b # 2\n# on c\n- c\n"},
		{"a heading stays", "l:\n# all\n- a # one\n- b\n", "l[0]", "", "l:\n# all\n- b\n"},
		{"its own comment goes", "l:\n- a\n# on b\n- b\n", "l[1]", "", "l:\n- a\n"},
		{"last item", "l:\n- a\n", "l[0]", "", "l: []\n"},
		{"key after a dash", "- a: 1\n  b: 2\n", "[0].a", "", "- b: 2\n"},
		{"into brackets", "[ a,b ]\n", "+[1]", "- x,y", "[ a, \"x,y\",b ]\n"},
		{"out of brackets", "[a, b] # c\n", "[1]", "", "[a] # c\n"},
		{"line in brackets", "[\n a, # 1\n b # 2\n]\n", "[0]", "", "[\n b # 2\n]\n"},
		{"block scalar", "a: | # c\n    x\n    y\n", "a", "|\n x\n z\n", "a: | # c\n    x\n    z\n"},
		{"kept blank lines", "a: |+\n  x\n\n", "b", "1", "a: |+\n  x\n\nb: 1\n"},
		{"alias stays", "a: &x [1]\nb: *x\n", "c", "1", "a: &x [1]\nb: *x\nc: 1\n"},
		{"alias differs", "a: &x [1]\nb: *x\n", "+a[1]", "[2]", "a: &x [1, 2]\nb: [1]\n"},
		{"merged key", "a: &x {k: 1}\nb:\n  <<: *x\n", "b.k", "2", "a: &x {k: 1}\nb:\n  k: 2\n  <<: *x\n"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			windows := func(s string) string { return "\ufeff" + strings.ReplaceAll(s, "\n", "\r\n") }
			for text, want := range map[string]string{tt.text: tt.want, windows(tt.text): windows(tt.want)} {
				if got := edit(t, text, tt.path, tt.value); got != want {
					t.Errorf("got %q, want %q", got, want)
				}
			}
		})
	}
}

func TestMixedLineEnds(t *testing.T) {
	t.Parallel()
	if got := edit(t, "a: 1\r\nb: 2\nc: 3\r\n", "b", "4"); got != "a: 1\r\nb: 4\nc: 3\r\n" {
		t.Errorf("%q", got)
	}
}

const forms = `# top
---
first:   stays  # as it is
all:
  map: &m
      a: 1 # one
      # above
      "b c": 'two'

      none:
  list:
  - &s x
  -   k: v
      l: [1, {a: b, c: }, [], ]
      # deeper
  - - p
    - q
  -
    z: >-
      folded
      text
  - &i
    y: !!str 1
  flow: {
    a: *s, # one
    b: [c,
      d]
  }
  merged:
    <<: *m
    a: plain
      on two lines
  again: *m
  keep: |+
    # text

  last: |
    text`

// TestAnyEdit checks that any edits of a text with many forms succeed, and leave other lines alone.
func TestAnyEdit(t *testing.T) {
	t.Parallel()
	values := []string{"1", "a,b", "{}", "[x, y]", "k: v # c\nl:\n# d\n- 1", "- a: 1\n  b:", "|\n a\n b\n", "|+\n a\n\n"}
	rapid.Check(t, func(t *rapid.T) {
		doc, _ := yamledit.Open("f", []byte(forms+rapid.SampledFrom([]string{"", "\n"}).Draw(t, "end")))
		want := doc.Root
		comments := yamledit.Comments{}
		for range rapid.IntRange(1, 4).Draw(t, "edits") {
			at := rapid.SampledFrom(yamltree.Lines(want)[2:]).Draw(t, "line").Steps
			at = slices.Clip(at[:rapid.IntRange(2, len(at)).Draw(t, "depth")])
			n := want.At(at)
			value := yamledit.Value(rapid.SampledFrom(values).Draw(t, "value"))
			switch op := rapid.IntRange(0, 3).Draw(t, "op"); {
			case op == 0:
				value = nil
			case op == 1 && n.Kind == yamltree.List:
				value = yamledit.WithItems(n, rapid.IntRange(0, len(n.Items)).Draw(t, "at"), value)
			case op == 1 && n.Kind == yamltree.Map && n.Get("new") == nil:
				value = yamledit.WithEntry(n, rapid.IntRange(0, len(n.Entries)).Draw(t, "at"), yamledit.Entry("new", value))
			case op == 2:
				value = n
				comments[n.Span] = yamledit.Comment{Above: []string{"# a"}, Behind: []string{"# b"}, Below: []string{"# c"}}
			}
			t.Log(at, string(yamltree.AppendJSON(nil, value)))
			want = yamledit.With(want, at, value)
		}
		raw, err := doc.Rewrite(want, comments)
		if head, _, _ := strings.Cut(forms, "  map:"); err != nil || !strings.HasPrefix(string(raw), head) {
			t.Fatalf("%v\n%s", err, raw)
		}
	})
}

func TestCommentOfKeyThatMovesToTheDash(t *testing.T) {
	t.Parallel()
	doc, _ := yamledit.Open("f", []byte("- a: 1\n  b: 2\n"))
	comments := yamledit.Comments{doc.Root.Items[0].Get("b").Span: {Above: []string{"# why"}}}
	raw, err := doc.Rewrite(yamledit.With(doc.Root, yamltree.Path{}.Item(0).Key("a"), nil), comments)
	if err != nil || string(raw) != "- # why\n  b: 2\n" {
		t.Errorf("%q, %v", raw, err)
	}
}
