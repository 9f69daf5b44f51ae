package changeset

import (
	"maps"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
)

// GuardInputs makes Commit fail if one of the files that w has read from the disk changes, even one that the set does
// not edit.
func (s *Set) GuardInputs(w *render.Workspace) error {
	files, _, _ := w.Inputs()
	for _, name := range files {
		c, err := s.loadFile(name)
		if err != nil {
			return err
		}
		if source.New(name, c.Before).Text != w.File(name).Text {
			return s.Fault(name, ErrChanged)
		}
	}
	return nil
}

// OnDisk returns d with its locations translated from pending texts to the files on disk, so that it quotes nothing
// unwritten. A location moves to the identical line on disk. If there is no unique such line, the location is dropped;
// if none remains, d points at the whole file.
func (s *Set) OnDisk(d diag.Diagnostic) diag.Diagnostic {
	first := d.Primary().Span
	labels := make([]diag.Label, 0, len(d.Labels))
	for _, l := range d.Labels {
		l.Span = s.spanOnDisk(l.Span)
		l.Via = slices.Clone(l.Via)
		for i, site := range l.Via {
			l.Via[i] = s.spanOnDisk(site)
		}
		l.Via = slices.DeleteFunc(l.Via, source.Span.IsZero)
		if !l.Span.IsZero() {
			labels = append(labels, l)
		}
	}
	d.Labels = labels
	if len(labels) == 0 && !first.IsZero() {
		name := s.place.Marker
		if c := s.origin(first.File); c != nil {
			name = c.Path
		}
		d.Labels = []diag.Label{{Span: source.NewPath(name).Whole()}}
	}
	return d
}

// spanOnDisk translates one span for [Set.OnDisk]. It returns the zero Span if the text has no unique match on disk.
func (s *Set) spanOnDisk(at source.Span) source.Span {
	if at.IsZero() || at.File.Kind != source.Content || s.files[at.File.Path] == nil {
		return at
	}
	c := s.origin(at.File)
	if c == nil {
		return source.Span{}
	}
	file := source.New(c.Path, c.Before)
	if file.Text == at.File.Text {
		return file.Span(at.Start, at.End)
	}
	start := strings.LastIndexByte(at.File.Text[:at.Start], '\n') + 1
	lines := "\n" + at.File.Text[start:at.End]
	if strings.Count("\n"+file.Text, lines) != 1 {
		return source.Span{}
	}
	shift := strings.Index("\n"+file.Text, lines) - start
	return file.Span(at.Start+shift, at.End+shift)
}

// origin returns the file on the disk that a pending text replaces or is a copy of, or nil.
func (s *Set) origin(pending *source.File) *Change {
	if c := s.files[pending.Path]; c != nil && c.Before != nil {
		return c
	}
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		if c := s.files[name]; c.Before != nil && source.New(name, c.Before).Text == pending.Text {
			return c
		}
	}
	return nil
}
