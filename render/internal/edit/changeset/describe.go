package changeset

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/textdiff"
)

// Summary returns a line for each file that changes. A new file with the content of a deleted one was moved.
func (s *Set) Summary(indent string) string {
	changes := s.Changes()
	created := map[string][]int{}
	lines := make([]string, len(changes))
	for i, c := range changes {
		lines[i] = "changed " + s.Shown(c.Path)
		if c.Before == nil {
			lines[i] = "created " + s.Shown(c.Path)
			created[string(c.After)] = append(created[string(c.After)], i)
		}
	}
	for i, c := range changes {
		if to := created[string(c.Before)]; c.After == nil && len(to) > 0 {
			lines[i] = "moved   " + s.Shown(c.Path) + " → " + s.Shown(changes[to[0]].Path)
			lines[to[0]] = ""
			created[string(c.Before)] = to[1:]
		} else if c.After == nil {
			lines[i] = "deleted " + s.Shown(c.Path)
		}
	}
	var b strings.Builder
	for _, line := range lines {
		if line != "" {
			b.WriteString(indent + diag.Clean(line) + "\n")
		}
	}
	return b.String()
}

// Diff returns the changes as a unified diff.
func (s *Set) Diff() string {
	var b strings.Builder
	for _, c := range s.Changes() {
		name := func(content []byte) string {
			if content == nil {
				return "/dev/null"
			}
			return diag.Clean(s.Shown(c.Path))
		}
		b.WriteString(textdiff.Unified(name(c.Before), name(c.After), string(c.Before), string(c.After)))
	}
	return b.String()
}
