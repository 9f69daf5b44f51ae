package placement

import (
	"maps"
	"slices"

	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// placeComments copies the comment edits of the configs to the sources. It returns groups for the report: the deleted
// lines, and the added ones of configs that have no other edit.
func (d *Draft) placeComments() []*group {
	var groups []*group
	byText := map[string]*group{}
	for _, c := range d.Cells {
		report := func(text string, m editRecord) {
			key := c.image.Name + " " + text
			if byText[key] == nil {
				byText[key] = &group{label: text}
				groups = append(groups, byText[key])
			}
			byText[key].records = append(byText[key].records, m)
			byText[key].add(c)
		}
		if c.merged == nil || len(c.Comments)+len(c.Dropped) == 0 {
			continue
		}
		notes := c.appendCommented(nil, nil, c.Want, false)
		if len(c.Dropped) > 0 {
			d.dropComments(c, notes, report)
		}
		for _, n := range notes {
			if m, lines := d.addComment(c, n); len(lines) > 0 && len(c.records) == 0 {
				report(lines[0], m)
			}
		}
	}
	return groups
}

// addComment adds the new lines of the comment of n to the sources, and returns their position and the lines. A value
// that was added or changed also brings its end-of-line comment.
func (d *Draft) addComment(c *Cell, n commentedValue) (editRecord, []string) {
	comment := n.Without(func(line string) bool { return !slices.Contains(c.Added, line) || d.hasCommentLine(c, n, line) })
	if n.edited {
		comment.Behind = n.Behind
	}
	fresh := comment.Lines()
	if len(fresh) == 0 {
		return editRecord{}, nil
	}
	m := d.commentTarget(c, n.at)
	f := d.files[m.file]
	if f == nil {
		return m, nil
	}
	// The source and the config have different end-of-line comments. The side that has reworded its comment wins.
	if had := f.comments()[m.at].Without(n.Has).Behind; len(had) > 0 && len(comment.Behind) > 0 {
		if !slices.Contains(c.Added, comment.Behind[0]) {
			comment.Behind = nil
		} else if len(c.Dropped) > 0 {
			f.dropped[m.at] = f.dropped[m.at].Plus(yamledit.Comment{Behind: had})
		}
	}
	// The old lines of the same comment are written again, so that all have the order of the config.
	if len(comment.Above) > 0 {
		kept := f.comments()[m.at].Without(func(line string) bool { return !n.Has(line) })
		f.dropped[m.at] = f.dropped[m.at].Plus(yamledit.Comment{Above: kept.Above})
		comment.Above = n.Without(func(line string) bool { return !comment.Has(line) && !kept.Has(line) }).Above
	}
	f.added[m.at] = f.added[m.at].Plus(comment)
	return m, fresh
}

// hasCommentLine reports whether the sources of c already have line, at a site of n or at the top of such a file.
func (d *Draft) hasCommentLine(c *Cell, n commentedValue, line string) bool {
	return slices.ContainsFunc(d.sites(c, n.at), func(s site) bool {
		f := d.files[s.file]
		return !f.isText && (f.comments()[s.node.Span].Has(line) || f.comments()[f.headerSpan()].Has(line))
	})
}

// headerSpan returns the span to which the comments at the top of f are attached: that of its first value.
func (f *file) headerSpan() source.Span {
	if root := f.doc.Root; root != nil && len(root.Entries) > 0 {
		return root.Entries[0].Value.Span
	}
	return source.Span{}
}

// dropComments deletes the comment lines in c.Dropped from the sources: at the values that c still gets from them, at
// the top of its files, and at deleted values. A value that remains only for other cells keeps its comment.
func (d *Draft) dropComments(c *Cell, notes []commentedValue, report func(string, editRecord)) {
	drop := func(name string, at source.Span, stays yamledit.Comment) {
		f := d.files[name]
		if f.isText || d.isReadOnly(name) {
			return
		}
		gone := f.comments()[at].Without(func(line string) bool {
			return !slices.Contains(c.Dropped, line) || stays.Has(line)
		})
		for _, line := range gone.Lines() {
			f.dropped[at] = f.dropped[at].Plus(gone)
			report("-"+line, editRecord{file: name})
		}
	}
	var all yamledit.Comment
	for _, n := range notes {
		all = all.Plus(n.Comment)
		merged := c.merged.raw.At(n.at)
		for _, s := range d.sites(c, n.at) {
			if s.depth == len(n.at) && (s.node.Kind != yamltree.Scalar || merged != nil && s.node.Span == merged.Span) {
				drop(s.file, s.node.Span, n.Comment)
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(d.files)) {
		if slices.Contains(d.users[name], c) {
			f := d.files[name]
			drop(name, f.headerSpan(), all)
			for _, at := range f.deletedSpans() {
				drop(name, at, yamledit.Comment{})
			}
		}
	}
}

// deletedSpans returns the spans of the values that edits have deleted from f.
func (f *file) deletedSpans() (places []source.Span) {
	if !f.changed() || f.doc.Root == nil {
		return nil
	}
	stays := map[source.Span]bool{}
	if f.root != nil {
		f.root.Walk(func(n *yamltree.Node) { stays[n.Span] = true })
	}
	f.doc.Root.Walk(func(n *yamltree.Node) {
		if !stays[n.Span] {
			places = append(places, n.Span)
		}
	})
	return places
}

// commentedValue is a value of a wanted config with its comment, which may be empty.
type commentedValue struct {
	yamledit.Comment

	at     yamltree.Path
	edited bool // its value was added or changed
}

// appendCommented appends n, the value at a path of the goal config, and all values inside it to out. edited says that
// an enclosing value was added or changed.
func (c *Cell) appendCommented(out []commentedValue, at yamltree.Path, n *yamltree.Node, edited bool) []commentedValue {
	edited = edited || slices.ContainsFunc(c.records, func(m editRecord) bool { return m.goal == n })
	out = append(out, commentedValue{c.Comments[n.Span], at, edited})
	for _, e := range n.Entries {
		out = c.appendCommented(out, at.Key(e.Key.Name), e.Value, edited)
	}
	for i, item := range n.Items {
		out = c.appendCommented(out, at.Item(i), item, edited)
	}
	return out
}

// commentTarget returns where to write the comment of a config path: where an edit wrote its value, else near that path
// in a file that was edited for c, else at the origin of the value.
func (d *Draft) commentTarget(c *Cell, at yamltree.Path) editRecord {
	for _, m := range slices.Backward(c.records) {
		if below, ok := yamledit.PathOf(d.Tree(m.file), m.at); m.goal == c.Want.At(at) && ok && len(below) > 0 {
			return m
		}
	}
	var home editRecord
	best := -1
	for _, s := range d.sites(c, at) {
		score := 2 * s.depth
		if slices.ContainsFunc(c.records, func(m editRecord) bool { return m.file == s.file }) {
			score += 3 // more than one step of the path
		}
		if f := d.files[s.file]; s.depth == len(at) && len(f.dropped[s.node.Span].Lines()) > 0 {
			score += 4 // it was reworded
		}
		if score > best && len(s.at) > 0 && !d.isReadOnly(s.file) {
			home = editRecord{file: s.file, at: s.node.Span}
			best = score
		}
	}
	return home
}
