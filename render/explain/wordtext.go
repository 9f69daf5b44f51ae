package explain

import (
	"io"
	"strings"

	"tailor/internal/diag"
)

// Searches prints the result of [Printer.Search].
func (p Printer) Searches(w io.Writer, searches []*Search) error {
	l := layoutFor(w)
	return printAll(p, w, searches, func(s *Search) string {
		return l.heading("`"+diag.Clean(s.Word)+"`", s.Cells) + l.occurrences(s.Found)
	})
}

// occurrences returns a table for each path and parent in found.
func (l layout) occurrences(found []Occurrence) string {
	var titles []string
	rows := map[string][][]string{}
	for _, o := range found {
		title := o.Path
		if o.Parent != "" {
			title += "   in the parent " + o.Parent
		}
		if rows[title] == nil {
			titles = append(titles, title)
		}
		rows[title] = append(rows[title], []string{o.String(), o.Reason, "`" + o.Value + "`"})
		for _, site := range o.Via {
			rows[title] = append(rows[title], []string{"└─ referenced at " + site.String()})
		}
		for _, site := range o.Params {
			rows[title] = append(rows[title], []string{"└─ with the param from " + site.String()})
		}
	}
	var text strings.Builder
	for _, title := range titles {
		text.WriteString(l.wrap("  "+title, "      ") + "\n" + l.formatTable("    ", rows[title]))
	}
	return text.String()
}
