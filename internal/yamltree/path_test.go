package yamltree_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

func TestPathString(t *testing.T) {
	t.Parallel()
	var root yamltree.Path
	config := root.Key("config")
	tests := []struct {
		path yamltree.Path
		want string
	}{
		{root, ""},
		{config, "config"},
		{config.Key("os").Key("hostname"), "config.os.hostname"},
		{config.Key("kernel-args_2").Item(0), "config.kernel-args_2[0]"},
		{config.Item(10).Item(0).Key("x"), "config[10][0].x"},
		{root.Item(3), "[3]"},
		{config.Key("net.ipv4.ip_forward").Key("x"), `config["net.ipv4.ip_forward"].x`},
		{root.Key("a b").Item(1), `["a b"][1]`},
		{config.Key(""), `config[""]`},
		{config.Key("*"), `config["*"]`},
		{config.Key(`a"b\`), `config["a\"b\\"]`},
		{config.Key("größe"), `config["größe"]`},
		{config.Key("line\nbreak"), `config["line\nbreak"]`},
	}
	for _, tt := range tests {
		if got := tt.path.String(); got != tt.want {
			t.Errorf("got %s, want %s", got, tt.want)
		}
	}
	if got, want := config.Key("disks").Item(12).Item(0).Key("a[0]").General().String(), `config.disks[*][*]["a[0]"]`; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

func TestPatternMatches(t *testing.T) {
	t.Parallel()
	tests := []struct {
		pattern  string
		yes, not string // paths, separated by blanks
	}{
		{"os.hostname", "os.hostname", "os os.hostname.x hostname a.os.hostname"},
		{"*", "os config", "os.hostname [0]"},
		{"*.x", "a.x", "x a.b.x a[0].x"},
		{"a[*]", "a[0] a[17]", "a a.x a[0].x"},
		{"a[1]", "a[1]", "a[0] a[1][1]"},
		{"[*].x", "[0].x", "a.x"},
		{"**", "os os.hostname a[0].b", ""},
		{"services.**", "services services.a services.a[0].b", "os os.services"},
		{"**.id", "id a.id a[0].b.id", "id.x a.ids"},
		{"a.**.b", "a.b a.x.b a[0].b a.b.b", "a b a.b.c"},
		{"a.**[0]", "a[0] a.x[0] a[1][0]", "a a[1]"},
		{"a.**[*].id", "a[3].id a.b[0].c[1].id", "a.id"},
		{"**.a.**.b.**", "a.b x.a.y.b.z", "b.a a a.x"},
		{"**.**.x", "x a.x", "a"},
		{`a["*"]`, `a["*"]`, "a.x"},
		{`a["x.y"].*`, `a["x.y"].z`, "a.x.y.z"},
		{`["**"]`, `["**"]`, "a"},
	}
	for _, tt := range tests {
		p, err := yamltree.ParsePattern(tt.pattern)
		if err != nil || strings.ReplaceAll(p.String(), "**.**", "**") != strings.ReplaceAll(tt.pattern, "**.**", "**") {
			t.Errorf("%s is spelled %s: %v", tt.pattern, p, err)
		}
		for i, list := range []string{tt.yes, tt.not} {
			for text := range strings.FieldsSeq(list) {
				path, err := yamltree.ParsePath(text)
				if err != nil {
					t.Fatal(err)
				}
				c := p.Start()
				for _, s := range path {
					c = c.Down(s)
				}
				if c.Matches() != (i == 0) {
					t.Errorf("%s matches %s: %v", tt.pattern, text, i != 0)
				}
			}
		}
	}
}

func TestPathErrors(t *testing.T) {
	t.Parallel()
	const brackets = `write [*] for every item, [0] for the first item, or ["key"] for a key`
	const stars = `write * for any key, ** for any number of keys and items, or ["..."] around a key that contains a *`
	tests := []struct{ pattern, at, message, help string }{
		{"", "", "the path is empty", "write dotted keys, as in `os.hostname`"},
		{"a..b", ".", "a key is missing in the path", `write a key between the dots, with ["..."] around special characters`},
		{"os.", ".", "a key is missing in the path", `write a key between the dots, with ["..."] around special characters`},
		{"a[**]", "[**]", "`[**]` is not a position in a list", brackets},
		{"a[*", "[*", "`[*` is not a position in a list", brackets},
		{"a[-1]", "[-1]", "`[-1]` is not a position in a list", brackets},
		{"a[*]b", "b", "a key follows `]` without a `.`", "write a `.` before the key"},
		{"a[*]*", "*", "a key follows `]` without a `.`", "write a `.` before the key"},
		{"***", "***", "`*` matches a whole key, not a part of `***`", stars},
		{"os.net*.x", "net*", "`*` matches a whole key, not a part of `net*`", stars},
		{`a"*"`, `a"`, "a key with `\"` must be quoted", `write ["..."] around the key`},
		{strings.Repeat("a.", yamltree.MaxDepth) + "a", strings.Repeat("a.", yamltree.MaxDepth) + "a", "the path has more than 200 steps", "shorten it"},
	}
	for _, tt := range tests {
		_, err := yamltree.ParsePattern(tt.pattern)
		bad, ok := errors.AsType[*yamltree.PathError](err)
		if !ok {
			t.Errorf("%s: no *PathError: %v", tt.pattern, err)
			continue
		}
		got := []string{tt.pattern[bad.Start:bad.End], bad.Message, bad.Help}
		if diff := cmp.Diff([]string{tt.at, tt.message, tt.help}, got); diff != "" {
			t.Errorf("%s: %s", tt.pattern, diff)
		}
	}
	if _, err := yamltree.ParsePath("a[*].b"); err == nil {
		t.Error("a path takes a wildcard")
	}
}

func TestPatternEach(t *testing.T) {
	t.Parallel()
	tree, faults := yamltree.Parse(source.New("tree", []byte(
		"storage:\n  disks:\n    - id: a\n      parts: [{id: b}, {size: 1}, {id: ~}]\n    - id: c\nos: {id: d, list: [[1, 2], [3]]}\n")))
	if len(faults) > 0 {
		t.Fatal(faults)
	}
	tests := []struct{ pattern, want string }{
		{"storage.disks[*].id", "storage.disks[0].id storage.disks[1].id"},
		{"storage.disks[*].parts[*].id", "storage.disks[0].parts[0].id storage.disks[0].parts[2].id"},
		{"**.id", "storage.disks[0].id storage.disks[0].parts[0].id storage.disks[0].parts[2].id storage.disks[1].id os.id"},
		{"storage.**[*].**.id", "storage.disks[0].id storage.disks[0].parts[0].id storage.disks[0].parts[2].id storage.disks[1].id"},
		{"os.list.**", "os.list os.list[0] os.list[0][0] os.list[0][1] os.list[1] os.list[1][0]"},
		{"os.list[*][*]", "os.list[0][0] os.list[0][1] os.list[1][0]"},
		{"os.list[1]", "os.list[1]"},
		{"*.*", "storage.disks os.id os.list"},
		{"os.id.**", "os.id"},
		{"os.id.*", ""},
		{"nothing.**", ""},
	}
	for _, tt := range tests {
		p, err := yamltree.ParsePattern(tt.pattern)
		if err != nil {
			t.Fatal(err)
		}
		var found []string
		p.Each(tree, func(path yamltree.Path, n *yamltree.Node) {
			found = append(found, path.String())
			if tree.At(path) != n {
				t.Errorf("%s does not lead to its value", path)
			}
		})
		if got := strings.Join(found, " "); got != tt.want {
			t.Errorf("%s names\n  %s, want\n  %s", tt.pattern, got, tt.want)
		}
	}
}

// FuzzPath checks that a text is a pattern or gives a fault with a place in it, and that a path leads where it says.
func FuzzPath(f *testing.F) {
	for _, seed := range []string{"a", "a.*", "**.id", "a[*].b", `["*"].x`, "config.**", "a[0]", "***", "a[**]", "a..b", `["\x00"]`, "**.**[*]"} {
		f.Add(seed)
	}
	tree, _ := yamltree.Parse(source.New("tree", []byte("a: {b: [1, {id: x}], '*': 2}\nid: [[~]]\n")))
	f.Fuzz(func(t *testing.T, text string) {
		p, err := yamltree.ParsePattern(text)
		if err != nil {
			bad, ok := errors.AsType[*yamltree.PathError](err)
			if !ok || bad.Start < 0 || bad.Start > bad.End || bad.End > len(text) || bad.Message == "" || bad.Help == "" {
				t.Fatalf("%q gives %#v", text, err)
			}
			return
		}
		p.Each(tree, func(path yamltree.Path, n *yamltree.Node) {
			again, err := yamltree.ParsePath(path.String())
			if len(path) > 0 && (err != nil || tree.At(again) != n) {
				t.Errorf("%q: %s does not lead back: %v", text, path, err)
			}
		})
	})
}
