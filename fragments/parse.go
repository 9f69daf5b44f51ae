package fragments

import (
	"path"
	"regexp"
	"slices"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/matrix"
)

const (
	dirPrefix = layout.FragmentPrefix
	extension = ".yaml"
	notPrefix = "!" // negates the values of an axis
)

// nameRegexp returns the regular expression that matches an axis name or a value in a path, with any `!` before it.
var nameRegexp = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(`!*[A-Za-z0-9][A-Za-z0-9.-]*`) })

// Path returns the path of the fragment for a selector, relative to the directory of the image. The matrix must have
// all axes and values of the selector.
func Path(m matrix.Matrix, s matrix.Selector) string { return canonicalPath(termsOf(m, s)) }

// ShortPath is Path in a short form for readers: with `!` if one or two values do not match, and many do.
//
// Deprecated: Use [Path]. A path with `!` also applies to each value that the axis gets later.
func ShortPath(m matrix.Matrix, s matrix.Selector) string {
	terms := termsOf(m, s)
	for i := range terms {
		t := &terms[i]
		others := len(t.values(false))
		if others == 0 || others > 2 || 2*others >= len(t.listedValues()) {
			continue
		}
		t.listed = t.indexes(false)
		t.negated = true
	}
	return canonicalPath(terms)
}

// termsOf converts the selector s to one term for each axis of m.
func termsOf(m matrix.Matrix, s matrix.Selector) []term {
	terms := emptyTerms(m)
	for at := range terms {
		t := &terms[at]
		pin, _ := matrix.Matrix(s).Axis(t.axis.Name)
		t.negated = pin.Not
		for _, v := range pin.Values {
			t.addValue(v)
		}
	}
	return terms
}

// FeaturePath returns the path of the fragment of a feature, relative to the directory of the image.
func FeaturePath(feature string) string {
	return dirPrefix + matrix.FeatureAxis + "/" + feature + extension
}

// canonicalPath returns the canonical fragment path for terms, such as `by-edition+arch/pro+arm64.yaml`. Terms that
// list no values are omitted.
func canonicalPath(terms []term) string {
	terms = slices.DeleteFunc(slices.Clone(terms), func(t term) bool { return len(t.listedValues()) == 0 })
	axes := make([]string, len(terms))
	values := make([]string, len(terms))
	for i, t := range terms {
		axes[i] = t.axis.Name
		switch {
		case t.negated:
			values[i] = notPrefix + strings.Join(t.listedValues(), ",")
		case len(terms) == 1:
			values[i] = strings.Join(t.listedValues(), "+")
		default:
			values[i] = strings.Join(t.listedValues(), ",")
		}
	}
	return dirPrefix + strings.Join(axes, "+") + "/" + strings.Join(values, "+") + extension
}

// Parse reads the path of a fragment, `by-AXES/VALUES.yaml`, relative to the directory of the image. With faults the
// fragment is nil.
//
// First it guesses what the path means, in whatever order and with whatever separators the names are written. Then it
// compares the path with the one that [Path] returns for that meaning. That way, the error for a misspelled path can
// name the correct one.
func Parse(name string, img Image) (*Fragment, []diag.Diagnostic) {
	p := newParser(img, name)
	dir, _, _ := strings.Cut(name, "/")
	if axes, ok := p.parseDir(dir); ok {
		return p.parseFile(name, axes), p.faults
	}
	return nil, p.faults
}

// parser reads the path of a fragment or of a directory.
type parser struct {
	img    Image
	text   *source.File // the path from the workspace root, as a source for spans
	base   int          // offset in text of the path relative to the image
	faults []diag.Diagnostic
}

// newParser returns a parser for name, a path relative to the directory of img.
func newParser(img Image, name string) *parser {
	full := path.Join(img.Dir, name)
	return &parser{img: img, text: source.NewPath(full), base: len(full) - len(name)}
}

// fail adds a fault at the bytes [start, end) of the path.
func (p *parser) fail(code diag.Code, start, end int, message, help string) {
	p.faults = append(p.faults, diag.New(code, p.text.Span(p.base+start, p.base+end), message, help))
}

// parseDir returns the indexes of the axes that a directory names; none for by-feature. ok is false after a fault.
func (p *parser) parseDir(name string) (axes []int, ok bool) {
	if name == dirPrefix+matrix.FeatureAxis {
		return nil, true
	}
	known := p.img.Matrix.AxisNames()
	for _, at := range nameRegexp().FindAllStringIndex(name[len(dirPrefix):], -1) {
		start, end := len(dirPrefix)+at[0], len(dirPrefix)+at[1]
		axis := name[start:end]
		if !slices.Contains(known, axis) {
			p.fail(CodeUnknownAxis, start, end, "unknown axis `"+axis+"`", unknownAxisHelp(axis, known))
		}
		axes = append(axes, slices.Index(known, axis))
	}
	if len(axes) == 0 {
		p.fail(CodeUnknownAxis, 0, len(name), "the path needs an axis", "name the file `by-<axis>/<value>.yaml`")
	}
	return axes, len(p.faults) == 0
}

// parseFile parses name, the path of a file in a directory that parseDir returned axes for. If axes is empty, the file
// is a feature. The result is nil after a fault.
func (p *parser) parseFile(name string, axes []int) *Fragment {
	start, end := strings.Index(name, "/")+1, len(name)-len(path.Ext(name))
	stem := name[start:end]
	switch {
	case name[end:] != extension:
		p.fail(CodeExtension, end, len(name), "`"+name+"` is ignored, because a fragment must end in `.yaml`",
			"rename it to `"+name[:end]+extension+"`; if that file exists, merge the two")
	case len(axes) > 0:
		terms := p.parseStem(stem, start, axes)
		if len(p.faults) == 0 && hasOperator(stem) && !lacksValue(terms, axes) {
			p.fail(CodeSpelling, start, end, "`"+stem+"` is not a list of values", valuesRule)
		}
		if len(p.faults) == 0 {
			p.checkCanonical(name, terms, axes)
		}
		if len(p.faults) == 0 {
			return newFragment(name, terms)
		}
	case !matrix.ValidName(stem):
		p.fail(CodeFeatureName, start, end, "`"+stem+"` cannot be the name of a feature",
			"name one feature, with letters, digits, `.` and `-`")
	default:
		return newFeature(name, stem, p.img)
	}
	return nil
}

// parseStem parses stem, a file name without its extension, into one term for each axis of the matrix. start is the
// offset of stem in the path, and axes are the axes of the directory.
func (p *parser) parseStem(stem string, start int, axes []int) []term {
	terms := emptyTerms(p.img.Matrix)
	found := nameRegexp().FindAllStringIndex(stem, -1)
	if len(found) == 0 {
		p.fail(CodeNoValue, start, start+len(stem), "the path needs a value",
			"name the file `by-<axis>/<value>.yaml`")
	}
	for _, at := range found {
		word := stem[at[0]:at[1]]
		value := strings.TrimLeft(word, notPrefix)
		expectedAxis := axes[min(strings.Count(stem[:at[0]], "+"), len(axes)-1)]
		t := termForValue(terms, value, append([]int{expectedAxis}, axes...))
		switch negated := word != value; {
		case t == nil:
			axis := terms[expectedAxis].axis
			p.fail(CodeUnknownValue, start+at[1]-len(value), start+at[1],
				"axis `"+axis.Name+"` has no value `"+value+"`", unknownValueHelp(stem, value, axis))
			continue
		case len(t.listedValues()) == 0:
			t.negated = negated
		case negated && !t.negated:
			p.fail(CodeSpelling, start+at[0], start+at[1], "`!` must come before all values of axis `"+t.axis.Name+"`",
				"write it once, before the first value, where it excludes all of them")
		}
		t.addValue(value)
	}
	return terms
}

// termForValue returns the term whose axis has value, or nil if there is none. The axes with the indexes in preferred
// are tried first.
func termForValue(terms []term, value string, preferred []int) *term {
	for axis := range terms {
		preferred = append(preferred, axis)
	}
	i := slices.IndexFunc(preferred, func(axis int) bool { return slices.Contains(terms[axis].axis.Values, value) })
	if i < 0 {
		return nil
	}
	return &terms[preferred[i]]
}

// checkCanonical reports a path that lacks a value for one of its axes, is not spelled canonically, or excludes all
// values of an axis.
func (p *parser) checkCanonical(name string, terms []term, axes []int) {
	canonical := canonicalPath(terms)
	for _, axis := range axes {
		if t := terms[axis]; len(t.listedValues()) == 0 {
			help := "add the value, or rename the file to `" + canonical + "`"
			if hasOperator(strings.Trim(layout.Stem(path.Base(name)), "+*")) {
				help = valuesRule
			}
			p.fail(CodeNoValue, 0, len(name), "the path needs a value for axis `"+t.axis.Name+"`", help)
			return
		}
	}
	if len(axes) == 1 && strings.Contains(name, ",") { // with one axis, `a,b` is accepted as well as `a+b`
		canonical = strings.ReplaceAll(canonical, "+", ",")
	}
	if canonical != name {
		p.fail(CodeSpelling, 0, len(name), "the path must be `"+canonical+"`",
			"rename the file; axes and values follow the order of `matrix`, with `+` between axes and `,` between "+
				"the values of one axis")
		return
	}
	for _, axis := range axes {
		if t := terms[axis]; len(t.matchingValues()) == 0 {
			p.fail(CodeMatchesNothing, 0, len(name),
				"`!"+strings.Join(t.listedValues(), ",")+"` excludes every value of axis `"+t.axis.Name+"`",
				"name the values that the fragment should apply to, or remove the file")
		}
	}
}

// lacksValue reports whether the path has no value for one of the axes of its directory.
func lacksValue(terms []term, axes []int) bool {
	return slices.ContainsFunc(axes, func(axis int) bool { return len(terms[axis].listed) == 0 })
}
