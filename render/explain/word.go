package explain

import (
	"regexp"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/contents"
	"tailor/internal/yamltree"
	"tailor/render"
)

// maxLinesPerText limits how often a word is listed for one text.
const maxLinesPerText = 20

// Search lists the values that contain a word, for the cells in which these are the same.
type Search struct {
	Word  string       `json:"word"`
	Cells []string     `json:"cells"`
	Found []Occurrence `json:"found"`
}

// Occurrence is a value that contains the word, or such a line of a text.
type Occurrence struct {
	place

	Path   string  `json:"path"` // with `[*]` for each position
	Value  string  `json:"value"`
	Reason string  `json:"reason"`
	Parent string  `json:"parent"` // the slug of the parent that has the value; "" for the cell itself
	Via    []place `json:"via"`    // the includes and file names that lead to its file, the innermost first
	Params []place `json:"params"` // where the params are set that bring the word into the value
}

// Search finds word among the values of configs, of the files that they name, and of their [Printer.Parents]. w must
// still be open. The result is nil if nothing has the word, or if it is more likely meant as a key.
func (p Printer) Search(w *render.Workspace, renderings []render.Rendering, word string) (all []*Search) {
	s := p.newSearcher(w, renderings, word)
	byText := map[string]*Search{}
	for _, r := range renderings {
		if w.Context().Err() != nil {
			return nil
		}
		found := s.inCellAndParents(r)
		if found == nil {
			continue
		}
		text := layout{lineWidth}.occurrences(found)
		if byText[text] == nil {
			byText[text] = &Search{Word: word, Found: found}
			all = append(all, byText[text])
		}
		byText[text].Cells = append(byText[text].Cells, r.Output.Slug)
	}
	if s.isKey && !s.isValue { // such as `hostname`, which a script may mention too
		return nil
	}
	return all
}

// searcher is the state of [Printer.Search].
type searcher struct {
	Printer

	word     string
	pattern  *regexp.Regexp
	reader   *contents.Reader
	selected map[string]render.Rendering // by slug; as parents, these cells come without their configs

	isKey, isValue bool // the word is a whole key, or a whole value
}

func (p Printer) newSearcher(w *render.Workspace, renderings []render.Rendering, word string) *searcher {
	s := &searcher{Printer: p, word: word, selected: map[string]render.Rendering{}}
	s.pattern = regexp.MustCompile(`(?m)(^|[^\w\n])` + regexp.QuoteMeta(strings.ToValidUTF8(word, "?")) + `($|\W)`)
	configAt := w.ConfigAt()
	s.reader = contents.NewReader(w, func(name string) *yamltree.Node {
		if r := configAt(name); r != nil {
			return r.Config
		}
		return nil
	})
	for _, r := range renderings {
		s.selected[r.Output.Slug] = r
	}
	return s
}

// inCellAndParents searches r, and then the cells that it is made from, the nearest first.
func (s *searcher) inCellAndParents(r render.Rendering) []Occurrence {
	found := s.inCell(r, "")
	seen := map[string]bool{}
	for queue := slices.Clone(s.Parents[r.Output.Slug]); len(queue) > 0; queue = queue[1:] {
		parent := queue[0]
		slug := parent.Output.Slug
		if parent.OrderOnly || seen[slug] {
			continue
		}
		seen[slug] = true
		rendering, isSelected := s.selected[slug]
		if !isSelected {
			rendering = parent.Rendering
		}
		found = append(found, s.inCell(rendering, slug)...)
		queue = append(queue, parent.Parents...)
	}
	return found
}

func (s *searcher) inCell(r render.Rendering, parent string) (found []Occurrence) {
	for _, piece := range s.reader.Pieces(r.Config, r.Cell.Image.Dir, func(yamltree.Path) bool { return true }) {
		piece.EachScalar(nil, func(path yamltree.Path, n *yamltree.Node) {
			s.isKey = s.isKey || slices.Contains(path, yamltree.Step{Key: s.word, Index: -1})
			s.isValue = s.isValue || n.Value == s.word
			if !strings.Contains(n.Value, s.word) { // much faster than the pattern
				return
			}
			for _, line := range contents.MatchingLines(n, s.pattern, maxLinesPerText) {
				o := s.occurrenceAt(r, piece, n, line)
				o.Path = pathOf(path.General())
				o.Parent = parent
				found = append(found, o)
			}
		})
	}
	return found
}

// occurrenceAt returns the occurrence for a line of n, a scalar of piece, without its Path and Parent.
func (s *searcher) occurrenceAt(
	r render.Rendering, piece contents.Piece, n *yamltree.Node, l contents.Line,
) Occurrence {
	o := Occurrence{place: s.placeOf(l.Span), Value: l.Text, Reason: r.Cell.Reason(n), Params: []place{}}
	via := n.Via.Sites()
	for _, name := range piece.NamedBy {
		via = append(append(via, name.Span), name.Via.Sites()...)
		o.Reason = r.Cell.Reason(name)
	}
	o.Via = s.placesOf(via)
	if piece.NamedBy == nil && !strings.Contains(l.Span.Text(), s.word) {
		o.Params = s.appendParams(o.Params, r.Names().Uses(n))
	}
	return o
}

// appendParams appends the place of each param in uses whose value has the word, or is a part of it.
func (s *searcher) appendParams(places []place, uses []directives.Use) []place {
	for _, u := range uses {
		if u.Param != nil && (strings.Contains(u.Text, s.word) || strings.Contains(s.word, u.Text)) {
			places = s.appendParams(append(places, s.placeOf(u.Param.Span)), u.Uses)
		}
	}
	return places
}
