package matrix_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"tailor/matrix"
)

// selectors reads selectors with a `|` between them, each like `edition=home channel=edge,beta`.
func selectors(text string) []matrix.Selector {
	if text == "" {
		return nil
	}
	var list []matrix.Selector
	for selector := range strings.SplitSeq(text, "|") {
		list = append(list, axes(selector))
	}
	return list
}

func TestSelect(t *testing.T) {
	t.Parallel()
	const idleInclude = "T0310: this `include` selector matches no cell"
	const idleExclude = "T0310: this `exclude` selector excludes no cell"
	for _, test := range []struct{ include, exclude, cells, faults string }{
		{"", "", "home/amd64 home/arm64 pro/amd64 pro/arm64", ""},
		{"edition=pro", "", "pro/amd64 pro/arm64", ""},
		{"edition=pro|arch=arm64", "", "home/arm64 pro/amd64 pro/arm64", ""},
		{"edition=pro arch=arm64", "", "pro/arm64", ""},
		{"edition=pro,home arch=arm64", "", "home/arm64 pro/arm64", ""},
		{"", "edition=pro arch=arm64", "home/amd64 home/arm64 pro/amd64", ""},
		{"edition=pro", "arch=amd64", "pro/arm64", ""},
		{"edition=pro", "edition=home|arch=arm64", "pro/amd64", idleExclude},
		{"", "edition=pro|edition=pro arch=arm64", "home/amd64 home/arm64", ""}, // the second one drops what is dropped already
		{"edition=home edition=pro|arch=amd64", "", "home/amd64 pro/amd64", idleInclude},
		{"editon=pro", "arch=x", "", "T0306: unknown axis `editon`; T0307: axis `arch` has no value `x`"},
		{"edition", "", "", "T0303: the selector has no value for axis `edition`"},
	} {
		cells, faults := made(t, "edition=home,pro arch=amd64,arm64").Select(selectors(test.include), selectors(test.exclude))
		var got, found []string
		for _, c := range cells {
			got = append(got, c[0].Value+"/"+c[1].Value)
		}
		for _, d := range faults {
			found = append(found, d.Error())
		}
		if strings.Join(got, " ") != test.cells || strings.Join(found, "; ") != test.faults {
			t.Errorf("%q, %q: %v, %v", test.include, test.exclude, got, found)
		}
	}
}

// TestSelectProperty compares Select with a simple implementation.
func TestSelectProperty(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(t *rapid.T) {
		m, _ := matrix.New(drawAxes(t))
		draw := func(label string) []matrix.Selector {
			selector := rapid.Custom(func(t *rapid.T) matrix.Selector {
				var s matrix.Selector
				pinned := rapid.SliceOfN(rapid.Bool(), len(m), len(m)+1).Draw(t, "pinned")
				for i, axis := range m {
					if pinned[i] {
						values := rapid.SliceOfNDistinct(rapid.SampledFrom(axis.Values), 1, -1, rapid.ID[string]).Draw(t, "values")
						s = append(s, matrix.Axis{Name: axis.Name, Values: values})
					}
				}
				return s
			})
			return rapid.SliceOfN(selector, 0, 3).Draw(t, label)
		}
		include, exclude := draw("include"), draw("exclude")
		var want []matrix.Cell
		for _, c := range m.Cells() {
			matches := func(s matrix.Selector) bool {
				return !slices.ContainsFunc(s, func(pin matrix.Axis) bool {
					value, _ := c.Value(pin.Name)
					return !slices.Contains(pin.Values, value)
				})
			}
			if (len(include) == 0 || slices.ContainsFunc(include, matches)) && !slices.ContainsFunc(exclude, matches) {
				want = append(want, c)
			}
		}
		if got, _ := m.Select(include, exclude); fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	})
}

func TestParseSelect(t *testing.T) {
	t.Parallel()
	const help = " (write `AXIS=VALUE`, or `AXIS=VALUE,VALUE` for several values)\n"
	for _, test := range []struct{ args, want, faults string }{
		{"edition=pro arch=arm64,channel=stable,edge edition=lite", "edition=pro,lite arch=arm64 channel=stable,edge", ""},
		{"a=b=c", "a=b=c", ""},
		{"", "", "1  T0602: `` needs an axis" + help},
		{"a=b c,d", "a=b", "5 c T0602: `c` needs an axis" + help},
		{"=pro,lite", "", "1 =pro T0602: `=pro` needs an axis" + help},
		{"edition=", "", "9  T0602: a value of axis `edition` is empty" + help},
		{"edition!=a,b arch=!amd64,!arm64", "edition!=a,b arch!=amd64,arm64", ""},
		{"edition!=a edition=!b", "edition!=a,b", ""},
		{"edition=a,!b", "edition=a", "11 !b T0602: axis `edition` has values with and without `!`" +
			" (name the values that you want, or those that you do not want)\n"},
		{"edition=a,,b", "edition=a", "11  T0602: a value of axis `edition` is empty" + help},
	} {
		s, faults := matrix.ParseSelect(words(test.args))
		var got []string
		for _, axis := range s {
			got = append(got, axis.Name+map[bool]string{true: "!"}[axis.Not]+"="+strings.Join(axis.Values, ","))
		}
		if strings.Join(got, " ") != test.want || describe(faults) != test.faults {
			t.Errorf("%q: %v %s", test.args, got, cmp.Diff(test.faults, describe(faults)))
		}
	}
}

func FuzzParseSelect(f *testing.F) {
	for _, seed := range []string{"", "a=b", "a=b,c,d=e", "=", ",", "a=,", "a=b=c", "a,b=c", "=x,y", "a!=b", "a=!b,!", "!=!,!=!"} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, arg string) {
		s, faults := matrix.ParseSelect(words(arg))
		if len(faults) == 0 && len(s) == 0 {
			t.Errorf("%q names nothing", arg)
		}
		for _, d := range append(faults, matrix.Matrix(nil).Check(s)...) {
			if at := d.Primary().Span; at.Start < 0 || at.End < at.Start || at.End > len(arg) || d.Help == "" {
				t.Errorf("%q: %+v", arg, d)
			}
		}
	})
}

func TestMatch(t *testing.T) {
	t.Parallel()
	for _, test := range []struct{ axes, args, arch, want string }{
		{"edition=home,pro arch=amd64", "edition=pro", "", "[edition=pro, arch=amd64]"},
		{"edition=home,pro arch=amd64", "arch=arm64", "arm64", "[]"},
		{"edition=home,pro", "arch=arm64", "arm64", "[edition=home edition=pro]"},
		{"edition=home,pro", "arch=arm64", "amd64", "[]"},
		{"edition=home,pro", "channel=edge", "amd64", "[]"},
		{"edition=home,pro,lab", "edition!=home,lab", "amd64", "[edition=pro]"},
		{"edition=home,pro", "arch!=arm64", "arm64", "[]"},
		{"edition=home,pro", "channel!=edge", "amd64", "[edition=home edition=pro]"},
	} {
		s, _ := matrix.ParseSelect(words(test.args))
		cells := slices.DeleteFunc(made(t, test.axes).Cells(), func(c matrix.Cell) bool { return !s.Match(c, test.arch) })
		if got := fmt.Sprint(cells); got != test.want {
			t.Errorf("%+v: %s", test, got)
		}
	}
}

// TestSelectable checks which names a selection of several images can use.
func TestSelectable(t *testing.T) {
	t.Parallel()
	gateway := made(t, "edition=home,pro arch=amd64")
	recovery := made(t, "media=usb,network edition=rescue")
	for _, test := range []struct {
		matrices     []matrix.Matrix
		args, faults string
	}{
		{[]matrix.Matrix{gateway, recovery}, "edition=home,rescue,media=usb arch=arm64", ""},
		{[]matrix.Matrix{gateway, recovery}, "medium=dvd",
			"1 medium T0603: unknown axis `medium` (did you mean `media`?)\n"},
		{[]matrix.Matrix{gateway, recovery}, "edition=max",
			"9 max T0604: axis `edition` has no value `max` (the values are `home`, `pro` and `rescue`)\n"},
		{[]matrix.Matrix{gateway}, "arch=arm64", "6 arm64 T0604: axis `arch` has no value `arm64` (the only value is `amd64`)\n"},
		{[]matrix.Matrix{nil}, "arch=arm64", ""},
		{nil, "edition=pro", "1 edition T0603: unknown axis `edition` (the only axis is `arch`)\n"},
	} {
		s, _ := matrix.ParseSelect(words(test.args))
		if diff := cmp.Diff(test.faults, describe(matrix.Selectable(test.matrices).Check(s))); diff != "" {
			t.Errorf("%s: %s", test.args, diff)
		}
	}
}
