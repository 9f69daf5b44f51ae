package checks

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/contents"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// Forbid returns the test for `noneOf` and `notMatch`, one of which may be nil. Unlike other tests, it also looks into
// base configs and the files that a config names. The test belongs to one rule.
func Forbid(noneOf []*yamltree.Node, notMatch *regexp.Regexp) Test {
	p := &prohibition{noneOf: noneOf, notMatch: notMatch}
	texts := make([]string, 0, len(noneOf))
	for _, n := range noneOf {
		if text := strings.TrimSpace(n.Value); text != "" {
			texts = append(texts, regexp.QuoteMeta(text))
		}
	}
	if len(texts) > 0 {
		p.listedLine, _ = regexp.Compile(`(?m)^[ \t]*(?:` + strings.Join(texts, "|") + `)[ \t]*$`)
	}
	return p.test
}

type prohibition struct {
	noneOf     []*yamltree.Node
	listedLine *regexp.Regexp // matches a line that is in noneOf; may be nil
	notMatch   *regexp.Regexp // may be nil

	byFile sync.Map // caches the []violation of each fileKey, because many cells name the same files
}

type fileKey struct {
	tree *yamltree.Node
	at   string
}

// violation is a forbidden scalar, or a forbidden line of one.
type violation struct {
	contents.Line

	path string // see displayPath
	node *yamltree.Node
}

func (p *prohibition) test(c Config, r *Rule) []diag.Diagnostic {
	// It is no mistake to forbid something in a field that no config uses yet.
	if !r.matched.Load() && isKnownField(r.At.Start(), ic.Config) {
		r.matched.Store(true)
	}
	var out []diag.Diagnostic
	for _, piece := range c.Pieces(func(at yamltree.Path) bool { return contents.Reaches(r.At, at) }) {
		if piece.Problem != "" {
			out = append(out, uncheckedFault(piece))
		}
		for _, v := range p.cachedViolations(r, piece) {
			out = append(out, c.forbiddenFault(r, piece, v))
		}
	}
	return out
}

// isKnownField reports whether the pattern of cursor matches a field of Image Customizer in a value of the type t.
func isKnownField(cursor yamltree.Cursor, t *ic.Type) bool {
	switch {
	case cursor.Lost():
		return false
	case cursor.Matches():
		return true
	case t.Shape == ic.List:
		return isKnownField(cursor.Down(yamltree.Step{}), t.Item)
	}
	return slices.ContainsFunc(t.Keys, func(key ic.Key) bool {
		return isKnownField(cursor.Down(yamltree.Step{Key: key.Name, Index: -1}), key.Type)
	})
}

func (p *prohibition) cachedViolations(r *Rule, piece contents.Piece) []violation {
	if len(piece.At) == 0 { // each cell has its own config
		return p.violations(r, piece)
	}
	key := fileKey{piece.Tree, piece.At.String()}
	cached, _ := p.byFile.Load(key)
	found, isCached := cached.([]violation)
	if !isCached {
		found = p.violations(r, piece)
		p.byFile.Store(key, found)
	}
	return found
}

func (p *prohibition) violations(r *Rule, piece contents.Piece) (found []violation) {
	piece.EachScalar(r.At, func(path yamltree.Path, n *yamltree.Node) {
		r.matched.Store(true)
		if len(found) > maxFaults {
			return
		}
		for _, line := range p.forbiddenLines(n) {
			found = append(found, violation{line, displayPath(path), n})
		}
	})
	return found
}

// forbiddenLines returns what is forbidden in the scalar n. Most scalars have only one line.
func (p *prohibition) forbiddenLines(n *yamltree.Node) (lines []contents.Line) {
	isSame := func(listed *yamltree.Node) bool {
		return withoutLeadingZeros(listed.Value) == withoutLeadingZeros(n.Value) || yamltree.Equal(listed, n)
	}
	if slices.ContainsFunc(p.noneOf, isSame) {
		return []contents.Line{{Text: n.Value, Span: n.Span}}
	}
	if p.listedLine != nil && strings.ContainsAny(n.Value, " \t\n") {
		lines = contents.MatchingLines(n, p.listedLine, maxFaults)
	}
	if p.notMatch != nil {
		lines = append(lines, contents.MatchingLines(n, p.notMatch, maxFaults)...)
	}
	return lines
}

// withoutLeadingZeros makes the file modes `777` and `0777` equal. It changes only a text of digits.
func withoutLeadingZeros(text string) string {
	if !strings.HasPrefix(text, "0") || strings.Trim(text, "0123456789") != "" {
		return text
	}
	return cmp.Or(strings.TrimLeft(text, "0"), "0")
}

// forbiddenFault returns the error for v, with a label for each value that leads from the config to its file.
func (c Config) forbiddenFault(r *Rule, piece contents.Piece, v violation) diag.Diagnostic {
	labels := make([]diag.Label, 0, 2+len(piece.NamedBy))
	labels = append(labels, diag.Label{Span: v.Span, Text: c.withReason("", v.node), Via: v.node.Via.Sites()})
	for _, n := range piece.NamedBy {
		labels = append(labels, n.Label(c.withReason("referenced here", n)))
	}
	if piece.NamedBy == nil {
		for _, use := range c.Uses(v.node) {
			if use.Param != nil && strings.Contains(v.Span.Text(), template.Ref(use.Name)) {
				labels = append(labels, use.Param.Label(c.withReason("`"+use.Name+"` is set here", use.Param)))
			}
		}
	}
	labels = append(labels, diag.Label{Span: r.Span, Text: "forbidden by this rule"})
	shown := directives.ShownText(yamltree.NewScalar(v.Text, yamltree.String, yamltree.Literal, v.Span))
	return diag.Diagnostic{
		Code: CodeValue, Path: v.path, Message: shown + " is forbidden in `" + v.path + "`", Labels: labels,
	}
}

// uncheckedFault returns the warning for a piece that cannot be read. It is the same for all rules.
func uncheckedFault(piece contents.Piece) diag.Diagnostic {
	return diag.Diagnostic{
		Severity: diag.Warning, Code: CodeUnchecked, Labels: []diag.Label{piece.NamedBy[0].Label("")},
		Message: "`noneOf` and `notMatch` cannot check `" + piece.NamedBy[0].Value + "`: " + piece.Problem,
		Help:    "correct or move the file, or check it in another way and turn this warning off",
	}
}
