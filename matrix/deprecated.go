package matrix

// This file keeps the names of an earlier API compiling. Nothing else in tailor uses them; docs/compatibility.md says
// what replaces them.

import (
	"iter"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
)

// ValidFormat reports whether s is one of [Formats].
//
// Deprecated: Use slices.Contains(Formats, s).
func ValidFormat(s string) bool { return slices.Contains(Formats, s) }

// All returns the cells in order.
//
// Deprecated: Use [Matrix.Cells].
func (m Matrix) All() iter.Seq[Cell] { return slices.Values(m.Cells()) }

// Axes returns the axes in order.
//
// Deprecated: A Matrix is the list of its axes.
func (m Matrix) Axes() []Axis { return m }

// Len returns the number of cells.
//
// Deprecated: Use len(m.Cells()).
func (m Matrix) Len() int { return len(m.Cells()) }

// Value returns the position of a value on the axis at a position, and whether the axis has it.
//
// Deprecated: Use slices.Index(m[axis].Values, value).
func (m Matrix) Value(axis int, value string) (int, bool) {
	i := slices.Index(m[axis].Values, value)
	return max(i, 0), i >= 0
}

// Pairs are axes with a value each.
//
// Deprecated: Use [Cell].
type Pairs = Cell

// Pairs returns the axes and values of the cell.
//
// Deprecated: A Cell is the list of its pairs.
func (c Cell) Pairs() Pairs { return slices.Clone(c) }

// Pin is an axis and its values that match.
//
// Deprecated: A [Selector] is a list of [Axis].
type Pin struct {
	Axis   string
	Values []string
}

// Selectors keep and drop cells.
//
// Deprecated: Pass the two lists to [Matrix.Select].
type Selectors struct {
	Include, Exclude []Selector
}

// Selection is what [ParseSelect] returns.
//
// Deprecated: Use [Selector].
type Selection = Selector

// Axes returns the axes that the selector names.
//
// Deprecated: A Selector is the list of its axes.
func (s Selector) Axes() []string { return Matrix(s).AxisNames() }

// Values returns the values that the selector names of an axis.
//
// Deprecated: A Selector is the list of its axes.
func (s Selector) Values(axis string) []string {
	a, _ := Matrix(s).Axis(axis)
	return slices.Clone(a.Values)
}

// Pins reports whether the selector asks for a value of an axis.
//
// Deprecated: Use [Selector.Has].
func (s Selector) Pins(axis, value string) bool { return s.Has(axis, value) }

// Check returns the axes and values of the selector that none of the matrices has. A nil matrix has no axes.
//
// Deprecated: Use [Selectable] and [Matrix.Check].
func (s Selector) Check(matrices []*Matrix) []Problem {
	all := make([]Matrix, len(matrices))
	for i, m := range matrices {
		if m != nil {
			all[i] = *m
		}
	}
	known := Selectable(all)
	var out []Problem
	for i, named := range s {
		axis, ok := known.Axis(named.Name)
		at := Place{Axis: i, Value: -1, Other: -1}
		if !ok {
			out = append(out, Problem{Kind: UnknownAxis, Word: named.Name, Known: known.AxisNames(), At: at})
			continue
		}
		for j, v := range named.Values {
			at.Value = j
			if !slices.Contains(axis.Values, v) {
				out = append(out, Problem{Kind: UnknownValue, Word: v, Axis: axis.Name, Known: axis.Values, At: at})
			}
		}
	}
	return out
}

// Kind says what a [Problem] is about.
//
// Deprecated: Diagnostics have codes, such as [CodeBadAxis].
type Kind uint8

// The kinds of problems.
//
// Deprecated: Use the codes.
const (
	BadAxis Kind = iota
	ReservedAxis
	DuplicateAxis
	EmptyAxis
	BadValue
	BadArch
	DuplicateValue
	TooManyCells
	UnknownAxis
	UnknownValue
	EmptyPin
	NoAxis
	EmptyName
	EmptyValue
	EmptyArgument
)

// List names one of the lists of [Selectors].
//
// Deprecated: Diagnostics have places.
type List uint8

// The lists of selectors.
//
// Deprecated: Diagnostics have places.
const (
	None List = iota
	Include
	Exclude
)

// String returns the key of the list in image.yaml, "" for None.
func (l List) String() string { return [...]string{"", "include", "exclude"}[l] }

// Place says by positions where a [Problem] is.
//
// Deprecated: Diagnostics have places.
type Place struct {
	List                         List
	Selector, Axis, Value, Other int
	Arg, Start, End              int
}

// Problem is a fault in axes or in a selector.
//
// Deprecated: [New], [ParseSelect] and [Matrix.Check] return diagnostics.
type Problem struct {
	Kind       Kind
	Word, Axis string
	Known      []string // what could stand in place of Word
	Count      uint64   // of cells, for TooManyCells
	At         Place
}

// problemTexts has the message and the help of each kind. Without a help, Known is suggested.
var problemTexts = [...]struct{ message, help string }{
	BadAxis:        {"`{word}` cannot be the name of an axis", "use letters, digits, `.` and `-`"},
	ReservedAxis:   {"an axis cannot be called `feature`", "choose another name"},
	DuplicateAxis:  {"axis `{word}` is declared twice", "merge the two lists of values"},
	EmptyAxis:      {"axis `{word}` has no values", "give it at least one value, or remove it"},
	BadValue:       {"`{word}` cannot be a value of axis `{axis}`", "use letters, digits, `.` and `-`"},
	BadArch:        {"`{word}` is no architecture", ""},
	DuplicateValue: {"axis `{axis}` has the value `{word}` twice", "remove one of the two"},
	TooManyCells:   {"axis `{word}` brings the matrix to {count} cells", "make several images of it"},
	UnknownAxis:    {"there is no axis `{word}`", ""},
	UnknownValue:   {"axis `{axis}` has no value `{word}`", ""},
	EmptyPin:       {"axis `{word}` is pinned to no value", "name at least one value, or leave the axis out"},
	NoAxis:         {"`{word}` stands without an axis", "write `axis=value`"},
	EmptyName:      {"`{word}` has no axis before the `=`", "write `axis=value`"},
	EmptyValue:     {"a value of axis `{axis}` is empty", "write `axis=value`"},
	EmptyArgument:  {"an axis and its value are missing", "write `axis=value`"},
}

// Error says what is wrong.
func (p Problem) Error() string {
	fill := strings.NewReplacer("{word}", p.Word, "{axis}", p.Axis, "{count}", strconv.FormatUint(p.Count, 10))
	return fill.Replace(problemTexts[p.Kind].message)
}

// Help says what to write instead. nearest picks the candidate that was probably meant, or ""; it may be nil.
func (p Problem) Help(nearest func(word string, candidates []string) string) string {
	if help := problemTexts[p.Kind].help; help != "" {
		return help
	}
	if nearest != nil {
		if near := nearest(p.Word, p.Known); near != "" {
			return "did you mean `" + near + "`?"
		}
	}
	return "write " + diag.Either(p.Known)
}
