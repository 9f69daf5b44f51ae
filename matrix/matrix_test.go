package matrix_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/matrix"
)

// words are the words of a command line with their places.
func words(text string) []source.Word {
	f := source.NewCommandLine(text)
	var out []source.Word
	start := 0
	for word := range strings.SplitSeq(text, " ") {
		out = append(out, source.Word{Value: word, Span: f.Span(start, start+len(word))})
		start += len(word) + 1
	}
	return out
}

// axes reads `edition=home,pro arch=amd64,arm64`.
func axes(text string) []matrix.Axis {
	var list []matrix.Axis
	if text == "" {
		return nil
	}
	for _, word := range words(text) {
		name, values, _ := strings.Cut(word.Value, "=")
		axis := matrix.NewAxis(source.Word{Value: name, Span: word.Part(0, len(name))})
		at := len(name) + 1
		for value := range strings.SplitSeq(values, ",") {
			if values != "" {
				axis.Add(source.Word{Value: value, Span: word.Part(at, at+len(value))})
			}
			at += len(value) + 1
		}
		list = append(list, axis)
	}
	return list
}

func made(t *testing.T, text string) matrix.Matrix {
	t.Helper()
	m, faults := matrix.New(axes(text))
	if len(faults) > 0 {
		t.Fatalf("New(%s): %s", text, describe(faults))
	}
	return m
}

// describe prints faults with their columns.
func describe(faults []diag.Diagnostic) string {
	var b strings.Builder
	for _, d := range faults {
		_, column := d.Primary().Span.Position()
		fmt.Fprintf(&b, "%d %s %s: %s (%s)\n", column, d.Primary().Span.Text(), d.Code, d.Message, d.Help)
	}
	return b.String()
}

// numbers are the values of an axis with n of them.
func numbers(n int) string {
	var list []string
	for i := range n {
		list = append(list, strconv.Itoa(i))
	}
	return strings.Join(list, ",")
}

func TestNewFaults(t *testing.T) {
	t.Parallel()
	const (
		name  = " (use letters, digits, `.` and `-`, and begin with a letter or a digit)\n"
		merge = " (merge the two lists of values, or rename one of the axes)\n"
		few   = " (the limit is 100000, before `selectors` are applied, so split the image)\n"
	)
	for _, test := range []struct{ axes, want string }{
		{"", ""},
		{"edition=home,pro arch=amd64,arm64 v=3.0,1-a,true", ""},
		{"ed_ition=a -x=c", "1 ed_ition T0301: `ed_ition` cannot be the name of an axis" + name +
			"12 -x T0301: `-x` cannot be the name of an axis" + name},
		{"a=x_y,,ok", "3 x_y T0302: `x_y` cannot be a value of axis `a`" + name + "7  T0302: `` cannot be a value of axis `a`" + name},
		{"a=x feature=y", "5 feature T0301: an axis cannot be called `feature` " +
			"(choose another name, because `by-feature` is reserved for `features`)\n"},
		{"arch=amd64,x86_64", "12 x86_64 T0302: unknown architecture `x86_64` (the values are `amd64` and `arm64`)\n"},
		{"a b=x", "1 a T0303: axis `a` has no values (give it at least one value, or remove it)\n"},
		{"a=x a=y b=p,q,p", "5 a T0304: axis `a` is declared twice" + merge +
			"15 p T0304: axis `b` has the value `p` twice (remove one of the two)\n"},
		{"a=" + numbers(100) + " b=" + numbers(1000), ""},
		{"a=0,1 b=0,1 c=" + numbers(30000) + " d=0,1", "13 c T0305: with axis `c`, the matrix has 120000 cells" + few},
	} {
		if _, faults := matrix.New(axes(test.axes)); describe(faults) != test.want {
			t.Errorf("%.40s: %s", test.axes, cmp.Diff(test.want, describe(faults)))
		}
	}
}

// TestNewKeepsNames checks that a matrix with faults still knows its names, and the places of values.
func TestNewKeepsNames(t *testing.T) {
	t.Parallel()
	m, _ := matrix.New(axes("a=x,x,y a=z b=_"))
	if diff := cmp.Diff([]string{"a", "b"}, m.AxisNames()); diff != "" {
		t.Error(diff)
	}
	if _, column := m.Place("a", "y").Position(); column != 7 || !m.Place("a", "z").IsZero() || !m.Place("c", "z").IsZero() {
		t.Error(m.Place("a", "y"), m.Place("a", "z"))
	}
}

func TestCells(t *testing.T) {
	t.Parallel()
	cells := made(t, "edition=home,pro arch=amd64,arm64").Cells()
	want := "[edition=home, arch=amd64 edition=home, arch=arm64 edition=pro, arch=amd64 edition=pro, arch=arm64]"
	if got := fmt.Sprint(cells); got != want {
		t.Error(got)
	}
	if v, ok := cells[2].Value("edition"); v != "pro" || !ok {
		t.Errorf("Value(edition) = %s, %t", v, ok)
	}
	if v, ok := cells[2].Value("channel"); v != "" || ok {
		t.Errorf("Value(channel) = %s, %t", v, ok)
	}
	if none := made(t, "").Cells(); len(none) != 1 || none[0].String() != "" {
		t.Errorf("%d cells without axes", len(none))
	}
}

// TestCellJSON keeps the order of the axes: JSON objects of a Go map would be sorted.
func TestCellJSON(t *testing.T) {
	t.Parallel()
	got, err := json.Marshal([]matrix.Cell{{{Axis: "z", Value: "1.10"}, {Axis: "a", Value: "true"}}, nil})
	if want := `[{"z":"1.10","a":"true"},{}]`; err != nil || string(got) != want {
		t.Errorf("%s, %v, want %s", got, err, want)
	}
}

func TestValidNames(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		text              string
		name, image, arch bool
	}{
		{text: ""},
		{text: "."},
		{text: ".."},
		{text: "...", image: true},
		{text: "-x", image: true},
		{text: ".x", image: true},
		{text: "3.0", name: true, image: true},
		{text: "Gizmo-2", name: true, image: true},
		{text: "a_b"},
		{text: "a+b"},
		{text: "a b"},
		{text: "a/b"},
		{text: "é"},
		{text: "a\n"},
		{text: "arm64", name: true, image: true, arch: true},
		{text: "ARM64", name: true, image: true},
		{text: "vhd-fixed", name: true, image: true},
		{text: "vhd-Fixed", name: true, image: true},
	} {
		got := []bool{
			matrix.ValidName(test.text), matrix.ValidImageName(test.text), matrix.ValidArch(test.text),
		}
		if !slices.Equal(got, []bool{test.name, test.image, test.arch}) {
			t.Errorf("%q: %v", test.text, got)
		}
	}
}

// drawAxes draws valid axes, with few values so that selectors often meet them.
func drawAxes(t *rapid.T) []matrix.Axis {
	names := rapid.SliceOfNDistinct(rapid.SampledFrom([]string{"a", "b", "arch"}), 0, 3, rapid.ID[string]).Draw(t, "names")
	list := make([]matrix.Axis, len(names))
	for i, name := range names {
		values := rapid.SampledFrom([]string{"x", "y", "z", "3.0", "t-1"})
		if name == matrix.ArchAxis {
			values = rapid.SampledFrom(matrix.Arches)
		}
		list[i] = matrix.Axis{Name: name, Values: rapid.SliceOfNDistinct(values, 1, 2, rapid.ID[string]).Draw(t, "values")}
	}
	return list
}

// TestSlugProperty checks that no two cells and formats share a slug, and that it begins with the image.
func TestSlugProperty(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		m, _ := matrix.New(drawAxes(t))
		_, isAxis := m.Axis(matrix.ArchAxis)
		seen := map[string]bool{}
		for _, c := range m.Cells() {
			for _, format := range matrix.Formats {
				slug := matrix.Slug("gizmo.x-1", c, "amd64", format)
				parts := len(m) + 2
				if !isAxis {
					parts++
				}
				if seen[slug] || matrix.Image(slug) != "gizmo.x-1" || strings.Count(slug, "_") != parts-1 {
					t.Fatal(slug)
				}
				seen[slug] = true
			}
		}
	})
}
