// Package diag has the errors and warnings of tailor, and prints them.
//
// A [Diagnostic] is a value with a severity, a stable code, a message, a primary place, and optionally other labeled
// places, notes and a help text. Callers collect diagnostics in a [Report] and continue, to find more. Only the
// printers of this package turn them into text.
//
//	report.Add(diag.Diagnostic{
//		Code:    CodeDuplicateKey,
//		Message: "duplicate key `os`",
//		Labels:  []diag.Label{{Span: second}, {Span: first, Text: "first written here"}},
//		Help:    "merge the two maps, or rename one of the keys",
//	})
//
// Texts are lower case, without a full stop, and quote the words of the user in backticks. The codes are constants of
// the packages that report them: T01 for YAML, T02 for the workspace and its images, T03 for matrix and fragment paths,
// T04 for merging, T05 for interpolation, T06 for the command line, T07 for reading and writing files, T08 for output
// directories.
package diag

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/source"
)

// Severity says whether a diagnostic makes the run fail. The zero value is Error.
type Severity uint8

const (
	// Error makes the run fail: nothing is written.
	Error Severity = iota
	// Warning makes the run fail only with --strict.
	Warning
)

// String returns "error" or "warning".
func (s Severity) String() string {
	if s == Warning {
		return "warning"
	}
	return "error"
}

// Code names a kind of diagnostic: `T` and four digits. docs/errors.md lists the codes.
type Code string

// Label is a place in a diagnostic.
type Label struct {
	Span source.Span
	// Text says what is at the place; it may be empty.
	Text string
	// Via holds the spans of the `$include`s that the file came from, the innermost first.
	Via []source.Span
}

// Diagnostic is an error or a warning.
type Diagnostic struct {
	Severity Severity
	Code     Code
	Message  string
	// Path is the path of the value in the merged tree, such as `config.os.hostname`; it may be empty.
	Path string
	// Labels are the places. The first one is the primary place. Diagnostics are sorted by it.
	Labels []Label
	Notes  []string
	// Help says what to write instead; it may be empty.
	Help string
	// Cells are the cells with this fault, in order. Nil means that it does not depend on a cell. A Report sets it.
	Cells []string
	// Where summarizes Cells, as in `2 of 4 cells: edition=pro`; it may be empty. [Report.All] sets it.
	Where string
}

// New returns an error with one place. help may be empty.
func New(code Code, at source.Span, message, help string) Diagnostic {
	return Diagnostic{Code: code, Message: message, Help: help, Labels: []Label{{Span: at}}}
}

// Warn is [New] for a warning.
func Warn(code Code, at source.Span, message, help string) Diagnostic {
	d := New(code, at, message, help)
	d.Severity = Warning
	return d
}

// Error returns the code and the message, without the place.
func (d *Diagnostic) Error() string { return string(d.Code) + ": " + d.Message }

// Join combines the diagnostics of severity Error into one error, and ignores warnings. It returns nil if there are no
// errors.
func Join(all []Diagnostic) error {
	var out []error
	for _, d := range all {
		if d.Severity == Error {
			out = append(out, &d)
		}
	}
	return errors.Join(out...)
}

// Split separates err, which may be the result of [errors.Join], into its diagnostics and the remaining errors.
func Split(err error) (found []Diagnostic, rest error) {
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		for _, err := range joined.Unwrap() {
			more, other := Split(err)
			found = append(found, more...)
			rest = errors.Join(rest, other)
		}
		return found, rest
	}
	if d, ok := errors.AsType[*Diagnostic](err); ok {
		return []Diagnostic{*d}, nil
	}
	return nil, err
}

// Primary returns the first label, or the zero Label.
func (d *Diagnostic) Primary() Label {
	if len(d.Labels) == 0 {
		return Label{}
	}
	return d.Labels[0]
}

// locatedLabels returns the labels whose span is not zero.
func (d *Diagnostic) locatedLabels() []Label {
	return slices.DeleteFunc(slices.Clone(d.Labels), func(l Label) bool { return l.Span.IsZero() })
}

// footers returns the texts that are printed below the labels: the affected cells, the notes and the help.
func (d *Diagnostic) footers() []string {
	var out []string
	switch n := len(d.Cells); n {
	case 0:
	case 1:
		out = append(out, "in 1 cell, "+d.Cells[0])
	default:
		where := strconv.Itoa(n) + " cells, first "
		if d.Where != "" {
			where = d.Where + "; first "
		}
		out = append(out, "in "+where+d.Cells[0])
	}
	for _, note := range d.Notes {
		out = append(out, "note: "+note)
	}
	if d.Help != "" {
		out = append(out, "help: "+d.Help)
	}
	return out
}

// Report collects the diagnostics of a run. The zero value is an empty report. It is not safe for concurrent use.
type Report struct {
	// Strict turns warnings into errors at the end of the run.
	Strict bool
	// Off silences warnings by code. It does not silence errors.
	Off map[Code]bool
	// Where summarizes the named cells, as in `2 of 4 cells: edition=pro`, or returns "" if it has no summary. It may
	// be nil.
	Where func(cells []string) string

	list       []Diagnostic
	index      map[string]int     // position in list, by Diagnostic.dedupKey
	seenInCell map[[2]string]bool // the pairs of dedupKey and cell that are already recorded
}

// Add adds diagnostics that do not depend on a cell. It ignores repeated ones.
func (r *Report) Add(ds ...Diagnostic) { r.AddIn("", ds...) }

// AddIn adds diagnostics that occurred in the named cell. A fault that occurs in several cells is stored once, with the
// list of those cells. A fault in a file that is included several times is also stored once.
func (r *Report) AddIn(cell string, ds ...Diagnostic) {
	for _, d := range ds {
		if d.Severity == Warning && r.Off[d.Code] {
			continue
		}
		if r.index == nil {
			r.index = map[string]int{}
			r.seenInCell = map[[2]string]bool{}
		}
		key := d.dedupKey()
		i, ok := r.index[key]
		if !ok {
			i = len(r.list)
			r.index[key] = i
			r.list = append(r.list, d)
		} else if d.compareVia(&r.list[i]) < 0 {
			r.list[i].Labels = d.Labels // keep the include that comes first in source order
		}
		if at := [2]string{key, cell}; cell != "" && !r.seenInCell[at] {
			r.seenInCell[at] = true
			r.list[i].Cells = append(r.list[i].Cells, cell)
		}
	}
}

// Merge adds the diagnostics of another report, with their cells.
func (r *Report) Merge(other *Report) {
	for _, d := range other.list {
		cells := d.Cells
		d.Cells = nil
		r.Add(d)
		for _, cell := range cells {
			r.AddIn(cell, d)
		}
	}
}

// All returns all diagnostics, sorted by place, code and message.
func (r *Report) All() []Diagnostic {
	all := slices.Clone(r.list)
	for i := range all {
		if r.Where != nil && len(all[i].Cells) > 1 {
			all[i].Where = r.Where(all[i].Cells)
		}
	}
	slices.SortStableFunc(all, func(a, b Diagnostic) int {
		if order := a.Primary().Span.Compare(b.Primary().Span); order != 0 {
			return order // making keys is slow
		}
		return strings.Compare(a.dedupKey(), b.dedupKey())
	})
	if r.Strict {
		for i := range all {
			all[i].Severity = Error
		}
	}
	return all
}

// dedupKey identifies a fault by its code, message, path and labels. It ignores the cells and the chains of includes.
func (d *Diagnostic) dedupKey() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s %q %q", d.Code, d.Message, d.Path)
	for _, l := range d.Labels {
		file := ""
		if !l.Span.IsZero() {
			file = l.Span.File.Path
		}
		fmt.Fprintf(&b, " %q %q %d-%d", l.Text, file, l.Span.Start, l.Span.End)
	}
	return b.String()
}

// compareVia orders two diagnostics with the same dedupKey by the include chains of their labels.
func (d *Diagnostic) compareVia(other *Diagnostic) int {
	for i, l := range d.Labels {
		if c := slices.CompareFunc(l.Via, other.Labels[i].Via, source.Span.Compare); c != 0 {
			return c
		}
	}
	return 0
}

// HasErrors reports whether the run fails: r has an error, or r is Strict and has a warning.
func (r *Report) HasErrors() bool { return r.Strict && len(r.list) > 0 || r.Errors() > 0 }

// Errors returns the number of errors. It does not count warnings even if r is Strict, so that a strict run continues
// as far as any other and finds the same problems.
func (r *Report) Errors() int {
	n := 0
	for i := range r.list {
		if r.list[i].Severity == Error {
			n++
		}
	}
	return n
}
