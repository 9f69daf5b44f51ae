package changeset

import (
	"bytes"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/render"
)

// InStyle returns the text of a new source with the line ends of the workspace.
func (s *Set) InStyle(text []byte) []byte {
	marker, _ := s.Read(s.place.Marker) // there may be none yet
	return bytes.ReplaceAll(text, []byte("\n"), []byte(yamledit.LineEnd(marker)))
}

// IgnoreFile is the file that [Set.IgnoreOutputs] edits.
const IgnoreFile = ".gitignore"

// IgnoreOutputs adds the default output directory and the manifest to .gitignore, unless they are listed. It does
// nothing if .gitignore is unreadable or a symbolic link.
func (s *Set) IgnoreOutputs() {
	const name = IgnoreFile
	lines := []string{"/" + layout.DefaultOutput + "/", render.OutputManifest}
	text, err := s.Read(name)
	if err != nil || s.IsLink(name) {
		return
	}
	end := yamledit.LineEnd(text)
	for _, line := range lines {
		names := func(old string) bool { return strings.Trim(old, "/!\r \ufeff") == strings.Trim(line, "/") }
		if slices.ContainsFunc(strings.Split(string(text), "\n"), names) {
			continue
		}
		if len(text) > 0 && !bytes.HasSuffix(text, []byte("\n")) {
			line = end + line
		}
		text = slices.Concat(text, []byte(line+end))
	}
	_ = s.Write(name, text) // it could be read
}
