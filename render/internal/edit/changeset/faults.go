package changeset

import (
	"errors"
	"io/fs"
	"path"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/render/output"
)

// The codes of this package; docs/errors.md has an example of each.
const (
	CodeExists     diag.Code = "T0630" // a new file that exists already
	CodeUneditable diag.Code = "T0631" // a file that tailor cannot edit without other changes
)

// The errors for which [Set.Fault] has a specific message or help.
var (
	ErrChanged = errors.New("it changed while tailor was running")
	ErrLink    = errors.New("it is a symbolic link")

	errNoDirectory = errors.New("no directory")
	errGit         = errors.New("git keeps its own files there")
	errJournal     = errors.New("it is damaged")
)

// Fault makes the error about a file that cannot be written.
func (s *Set) Fault(name string, err error) *diag.Diagnostic {
	shown := s.Shown(name)
	cause := diag.Cause(err)
	code := output.CodeWrite
	message := "cannot write `" + shown + "`: " + cause
	help := diag.WriteHelp(err) + "; nothing was written"
	switch {
	case errors.Is(err, yamledit.ErrUnsupportedForm):
		code = CodeUneditable
		help = "nothing was written; edit this file manually"
	case errors.Is(err, errJournal):
		code = CodeUneditable
		message = "`" + shown + "` is damaged"
		help = "check your sources, and remove this file"
	case errors.Is(err, ErrLink):
		code = CodeUneditable
		message = "`" + shown + "` is a symbolic link"
		help = "edit the file that it points to"
	case errors.Is(err, ErrChanged):
		code = CodeUneditable
		message = "`" + shown + "` changed while tailor was running"
		help = "nothing was written; run the command again"
	case errors.Is(err, errNoDirectory):
		code = CodeExists
		message = "`" + shown + "` already exists, and is not a directory"
		help = "move it away, or choose another name or directory"
	case errors.Is(err, fs.ErrExist):
		code = CodeExists
		message = "`" + shown + "` already exists"
		help = "move it away, or choose another name or directory"
		switch {
		case path.Base(name) == layout.Workspace:
			help = "add an image to its workspace with `tailor add image NAME`, or choose another directory"
		case name == layout.Image: // its name does not depend on that of the image
			help = "move it away, or run this command in another directory"
		case layout.IsFragment(name):
			help = "edit the existing file instead, or move it away"
		}
	case errors.Is(err, errGit):
		help = "nothing was written; choose another name or directory"
	case cause == diag.LeadsOutside:
		help = "nothing was written; remove the link, or choose another name or directory"
	}
	d := diag.New(code, source.NewOutputPath(shown).Whole(), message, help)
	return &d
}
