package bundle

import (
	"path"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render"
)

// The errors of this package; docs/errors.md has an example of each.
const (
	// CodeCollision is an asset with the path of a config.
	CodeCollision diag.Code = "T0806"
	// CodeNoFile is a missing file that Image Customizer would read.
	CodeNoFile = render.CodeNoFile
	// CodeScriptOutside is a script outside of the directory of its config. Image Customizer does not run it.
	CodeScriptOutside = render.CodeScriptOutside
)

// problem is something that a search cannot take as it is.
type problem struct {
	code  diag.Code
	shown string // the path in the message
	why   string
	help  string
	taken bool // the file is copied and counted nevertheless
}

func (p problem) message() string {
	if p.taken {
		return "`" + p.shown + "` " + p.why
	}
	return "`" + p.shown + "` is not copied: " + p.why
}

func uncounted(shown, why string) string {
	return "`" + shown + "` does not count for the digest: " + why
}

// leaveOut notes a file that is neither copied nor counted.
func (s *search) leaveOut(code diag.Code, shown, why, help string) {
	s.problems = append(s.problems, problem{code, shown, why, help, false})
}

// remark notes a file whose copy is not what the image needs.
func (s *search) remark(code diag.Code, shown, what, help string) {
	s.problems = append(s.problems, problem{code, shown, what, help, true})
}

func (s *search) outside(shown string) {
	s.leaveOut(render.CodeAssetOutside, shown, "it is outside the workspace",
		"move it into the workspace, or set `render.bundleRoot` in tailor.yaml to a directory above both")
}

func (s *search) irregular(shown, why, help string) {
	s.leaveOut(render.CodeAssetIrregular, shown, why, help)
}

func (s *search) pointer(shown string) {
	s.remark(render.CodePointer, shown, "is a Git LFS pointer, not the file itself",
		"fetch it with `git lfs pull`, or write `lfs: true` for `actions/checkout`")
}

func (m mention) warning(code diag.Code, message, help string) diag.Diagnostic {
	return diag.Diagnostic{
		Severity: diag.Warning, Code: code, Message: message, Labels: []diag.Label{m.label()}, Help: help,
	}
}

// warnings returns the warnings about what a value names. Where nothing is copied, only the digest matters.
func (f *finder) warnings(got *found, m mention) []diag.Diagnostic {
	var out []diag.Diagnostic
	for _, p := range got.problems {
		switch {
		case f.exports() || p.code == render.CodeSetID && m.ownMode:
		case got.kind != isBase && f.stopsBuild(p.code): // a base may come later
			d := m.warning(p.code, p.message(), p.help)
			d.Severity = diag.Error
			out = append(out, d)
		case p.taken && !f.mentionsCopies(p.code):
		case p.taken || f.copies() && got.kind.isCopied() && p.code != render.CodeUncounted:
			out = append(out, m.warning(p.code, p.message(), p.help))
		case got.kind.isDeclared():
			out = append(out, m.warning(render.CodeUncounted, uncounted(p.shown, p.why), p.help))
		}
	}
	return out
}

// mentionsCopies reports whether to warn of a file whose copy is not what the image needs. A build copies generated
// files itself, also if the bundle has no assets.
func (f *finder) mentionsCopies(code diag.Code) bool {
	return f.copies() && !f.o.AllowMissing || code == render.CodeLateFiles
}

// stopsBuild reports whether a warning is an error, see [Options.ForBuild]. A pointer has the digest of its file, so
// the wrong image would count as current after `git lfs pull`.
func (f *finder) stopsBuild(code diag.Code) bool {
	return f.o.ForBuild && !f.w.Report().Off[code] &&
		(code == render.CodePointer || code == render.CodeEmptySubmodule || code == CodeScriptOutside)
}

// refusal returns the message about a file that Image Customizer would not find or run, or nil. It is a warning for an
// absolute path and in a base config.
func (t tracer) refusal(m mention, got *found) *diag.Diagnostic {
	var d diag.Diagnostic
	switch checks := m.use.IsRead() && !t.o.AllowMissing && t.copies(); {
	case m.use == ic.ScriptFile && !filepath.IsLocal(m.value) && (checks || t.o.ForBuild):
		d = m.warning(CodeScriptOutside, "the script `"+m.value+"` is outside "+t.where(),
			"move it there, or put a link to it there: Image Customizer refuses other scripts")
	case !checks:
		return nil
	case got.missing:
		d = t.missing(m, got)
	case got.isIrregular():
		d = m.warning(render.CodeAssetIrregular, got.problems[0].message(), got.problems[0].help)
	default:
		return nil
	}
	if !t.inBase && !path.IsAbs(m.value) || t.stopsBuild(d.Code) {
		d.Severity = diag.Error
	}
	return &d
}

// isIrregular reports whether the request names a device, a broken link or the like.
func (f *found) isIrregular() bool {
	return len(f.assets) == 0 && len(f.problems) > 0 && f.problems[0].code == render.CodeAssetIrregular
}

func (t tracer) missing(m mention, got *found) diag.Diagnostic {
	message := "`" + m.value + "` does not exist"
	if len(got.problems) > 0 {
		return m.warning(CodeNoFile, message+": the link leads nowhere", got.problems[0].help)
	}
	return m.warning(CodeNoFile, message, t.nearest(t.img, t.dir, m.value,
		"paths start at "+t.where()+"; when a later step makes the file, list it in `generated:`; "+
			"`--assets none` renders without looking for files"))
}

// where names the directory at which paths start.
func (t tracer) where() string {
	if t.inBase {
		return "the directory of this base config"
	}
	return "the directory of the image"
}
