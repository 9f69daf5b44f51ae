package matrix

import (
	"slices"
	"strconv"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// The codes of axes, as docs/errors.md lists them.
const (
	CodeBadAxis      diag.Code = "T0301" // a name that no axis can have
	CodeBadValue     diag.Code = "T0302" // a value that the axis cannot have
	CodeEmptyAxis    diag.Code = "T0303" // an axis without values
	CodeTwice        diag.Code = "T0304" // an axis or a value that occurs twice
	CodeTooManyCells diag.Code = "T0305"
)

// MaxCells is the largest number of cells of a matrix, before selectors drop any.
const MaxCells = 100_000

const nameHelp = "use letters, digits, `.` and `-`, and begin with a letter or a digit"

// Axis is a named, ordered list of values. In a [Selector], Values are the values that match.
type Axis struct {
	Name   string   `json:"name"`
	Values []string `json:"values"`
	// Span is the source location of the name, and Spans are those of the values. Both may be missing.
	Span  source.Span   `json:"-"`
	Spans []source.Span `json:"-"`
	// Not negates the axis in a [Selector]: it then matches every value that is not in Values.
	Not bool `json:"-"`
}

// NewAxis makes an axis from a name and values that carry their source locations.
func NewAxis(name source.Word, values ...source.Word) Axis {
	a := Axis{Name: name.Value, Span: name.Span}
	for _, v := range values {
		a.Add(v)
	}
	return a
}

// Add appends a value.
func (a *Axis) Add(v source.Word) {
	a.Values = append(a.Values, v.Value)
	a.Spans = append(a.Spans, v.Span)
}

// valueWord returns value i with its source location, or with that of the axis name if the value has none.
func (a *Axis) valueWord(i int) source.Word {
	w := source.Word{Value: a.Values[i], Span: a.Span}
	if i < len(a.Spans) {
		w.Span = a.Spans[i]
	}
	return w
}

// Matrix is the list of axes of an image.
type Matrix []Axis

// New makes a matrix, and reports wrong axes. It keeps the first of duplicates, so that selectors and fragments can
// still be checked.
func New(axes []Axis) (Matrix, []diag.Diagnostic) {
	var m Matrix
	var faults []diag.Diagnostic
	size := 1
	for _, axis := range axes {
		if first, ok := m.Axis(axis.Name); ok {
			faults = append(faults, duplicateFault(axis.Span, first.Span, "axis `"+axis.Name+"` is declared twice",
				"merge the two lists of values, or rename one of the axes"))
			continue
		}
		distinct, more := axis.validate()
		m = append(m, distinct)
		faults = append(faults, more...)
		if size > MaxCells {
			continue
		}
		if size *= max(1, len(distinct.Values)); size > MaxCells {
			faults = append(faults, diag.New(CodeTooManyCells, axis.Span,
				"with axis `"+axis.Name+"`, the matrix has "+strconv.Itoa(size)+" cells",
				"the limit is "+strconv.Itoa(MaxCells)+", before `selectors` are applied, so split the image"))
		}
	}
	return m, faults
}

// validate checks the name and the values of a. It returns a copy without duplicate values, and the faults.
func (a *Axis) validate() (Axis, []diag.Diagnostic) {
	distinct := Axis{Name: a.Name, Span: a.Span}
	var faults []diag.Diagnostic
	fail := func(code diag.Code, at source.Span, message, help string) {
		faults = append(faults, diag.New(code, at, message, help))
	}
	switch {
	case a.Name == FeatureAxis:
		fail(CodeBadAxis, a.Span, "an axis cannot be called `feature`",
			"choose another name, because `by-feature` is reserved for `features`")
	case !ValidName(a.Name):
		fail(CodeBadAxis, a.Span, "`"+a.Name+"` cannot be the name of an axis", nameHelp)
	}
	if len(a.Values) == 0 {
		fail(CodeEmptyAxis, a.Span, "axis `"+a.Name+"` has no values", "give it at least one value, or remove it")
	}
	first := map[string]source.Span{}
	for i, value := range a.Values {
		v := a.valueWord(i)
		if at, ok := first[value]; ok {
			faults = append(faults, duplicateFault(v.Span, at, "axis `"+a.Name+"` has the value `"+value+"` twice",
				"remove one of the two"))
			continue
		}
		first[value] = v.Span
		distinct.Add(v)
		if a.Name == ArchAxis && !ValidArch(value) {
			fail(CodeBadValue, v.Span, "unknown architecture `"+value+"`", diag.SuggestOrList(value, "value", Arches))
		} else if !ValidName(value) {
			fail(CodeBadValue, v.Span, "`"+value+"` cannot be a value of axis `"+a.Name+"`", nameHelp)
		}
	}
	return distinct, faults
}

// duplicateFault returns the error for an axis or value that is repeated at the span at; first is its first occurrence.
func duplicateFault(at, first source.Span, message, help string) diag.Diagnostic {
	d := diag.New(CodeTwice, at, message, help)
	d.Labels = append(d.Labels, diag.Label{Span: first, Text: "first here"})
	return d
}

// Axis returns the axis with a name, and whether there is one.
func (m Matrix) Axis(name string) (Axis, bool) {
	i := slices.IndexFunc(m, func(a Axis) bool { return a.Name == name })
	if i < 0 {
		return Axis{}, false
	}
	return m[i], true
}

// AxisNames returns the names of the axes in declared order.
func (m Matrix) AxisNames() []string {
	names := make([]string, len(m))
	for i, axis := range m {
		names[i] = axis.Name
	}
	return names
}

// Place returns the source location of value on axis, or the zero Span if the matrix has no such value.
func (m Matrix) Place(axis, value string) source.Span {
	a, _ := m.Axis(axis)
	if i := slices.Index(a.Values, value); i >= 0 {
		return a.valueWord(i).Span
	}
	return source.Span{}
}
