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

// problem is something wrong with a file that a search came across. finder.diagnose turns it into a diagnostic.
type problem struct {
	code     diag.Code
	shown    string // the path in the message
	reason   string
	help     string
	included bool // the file is still copied and still affects the digest
	staging  staging
}

// message returns the text of the diagnostic for p. Unless p.included is set, it says that the file is not copied.
func (p problem) message() string {
	if p.included {
		return "`" + p.shown + "` " + p.reason
	}
	return "`" + p.shown + "` is not copied: " + p.reason
}

// isOutside reports whether the file of p is outside the bundle. A build then compares it itself; see [Untracked].
func (p problem) isOutside() bool { return p.code == render.CodeAssetOutside || path.IsAbs(p.shown) }

// notInDigestMessage returns the message that the file of p does not affect the digest.
func (p problem) notInDigestMessage() string {
	if p.isOutside() {
		return "`tailor affected` and `--changed-since` will miss changes to `" + p.shown + "` unless git tracks it, " +
			"because " + p.reason
	}
	return "changes to `" + p.shown + "` will not trigger a rebuild, because " + p.reason
}

// noteSkipped records a problem with a file that is neither copied nor included in the digest.
func (s *search) noteSkipped(code diag.Code, shown, why, help string) {
	s.problems = append(s.problems, problem{code: code, shown: shown, reason: why, help: help})
}

// noteBadCopy records a problem with a file that is copied, but whose copy is not what the image needs.
func (s *search) noteBadCopy(code diag.Code, shown, what, help string) {
	s.problems = append(s.problems, problem{code: code, shown: shown, reason: what, help: help, included: true})
}

// noteIrregular records that the path shown is skipped because it cannot be an asset, such as a device or a broken
// link.
func (s *search) noteIrregular(shown, why, help string) {
	s.noteSkipped(render.CodeAssetIrregular, shown, why, help)
}

func (s *search) noteLFSPointer(shown string) {
	s.noteBadCopy(render.CodePointer, shown, "is a Git LFS pointer, not the file itself",
		"fetch it with `git lfs pull`, or write `lfs: true` for `actions/checkout`")
}

// warning returns a warning that points at m.
func (m mention) warning(code diag.Code, message, help string) diag.Diagnostic {
	return diag.Diagnostic{
		Severity: diag.Warning, Code: code, Message: message, Labels: []diag.Label{m.label()}, Help: help,
	}
}

// diagnose turns the problems of got into diagnostics at m: warnings, or errors if they stop a build. For files that
// are not copied, it warns only that the digest omits them. For an export it returns nothing.
func (f *finder) diagnose(got *searchResult, m mention) []diag.Diagnostic {
	var out []diag.Diagnostic
	for _, p := range got.problems {
		found, isDone := f.diagnoseStaged(p, m)
		if !isDone {
			found = f.diagnoseProblem(p, got.kind, m)
		}
		out = append(out, found...)
	}
	return out
}

// diagnoseProblem is diagnose for one problem of a request of some kind.
func (f *finder) diagnoseProblem(p problem, kind requestKind, m mention) (out []diag.Diagnostic) {
	switch {
	case f.isExport() || p.code == render.CodeSetID && m.setsMode:
	case kind != inInputImage && f.stopsBuild(p.code): // a base image may be fetched later
		d := m.warning(p.code, p.message(), p.help)
		d.Severity = diag.Error
		out = append(out, d)
	case p.included && !f.warnsOfBadCopy(p.code):
	case p.included || f.copiesAssets() && kind.isCopied() && p.code != render.CodeUncounted:
		out = append(out, m.warning(p.code, p.message(), p.help))
	case kind.isDeclared() && !f.buildTracks(p, kind):
		out = append(out, m.warning(render.CodeUncounted, p.notInDigestMessage(), p.help))
	}
	return out
}

// buildTracks reports whether the coming build compares the file of p itself. That is false for a file to copy at a
// relative path outside the bundle, because the config would look for it beside the output directory.
func (f *finder) buildTracks(p problem, kind requestKind) bool {
	return f.o.ForBuild && (path.IsAbs(p.shown) || p.isOutside() && !kind.isCopied())
}

// warnsOfBadCopy reports whether to warn of a file whose copy is not what the image needs. A build copies generated
// files itself, also if the bundle has no assets.
func (f *finder) warnsOfBadCopy(code diag.Code) bool {
	return f.copiesAssets() && !f.o.AllowMissing || code == render.CodeLateFiles
}

// stopsBuild reports whether a warning with this code becomes an error, see [Options.ForBuild]. A Git LFS pointer has
// the same digest as its file, so an image built from the pointer would still look up to date after `git lfs pull`.
func (f *finder) stopsBuild(code diag.Code) bool {
	return f.o.ForBuild && !f.w.Report().Off[code] &&
		(code == render.CodePointer || code == render.CodeEmptySubmodule || code == CodeScriptOutside)
}

// checkUsable returns a diagnostic if Image Customizer would not find or run the file that m names, and nil otherwise.
// It is an error, but only a warning for an absolute path or in a base config, unless it stops a build.
func (t tracer) checkUsable(m mention, got *searchResult) *diag.Diagnostic {
	var d diag.Diagnostic
	switch checks := m.use.IsRead() && !t.o.AllowMissing && t.copiesAssets(); {
	case m.use == ic.ScriptFile && !filepath.IsLocal(m.value) && (checks || t.o.ForBuild):
		d = m.warning(CodeScriptOutside, "the script `"+m.value+"` is outside "+t.describeDir(),
			"move it there or put a link to it there, because Image Customizer refuses scripts from elsewhere")
	case !checks:
		return nil
	case got.missing:
		d = t.missingFileWarning(m, got)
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
func (f *searchResult) isIrregular() bool {
	return len(f.assets) == 0 && len(f.problems) > 0 && f.problems[0].code == render.CodeAssetIrregular
}

// missingFileWarning returns the warning that the file that m names does not exist. got is the result of the search for
// it; a problem in got means a broken link.
func (t tracer) missingFileWarning(m mention, got *searchResult) diag.Diagnostic {
	message := "`" + m.value + "` does not exist"
	if len(got.problems) > 0 {
		return m.warning(CodeNoFile, message+": it is a broken link", got.problems[0].help)
	}
	return m.warning(CodeNoFile, message, t.suggestPath(t.img, t.dir, m.value,
		"paths are relative to "+t.describeDir()+"; if a later step creates the file, list it in `generated:`; "+
			"`tailor render --assets none` skips this check"))
}

// describeDir describes, for a message, the directory that paths are relative to.
func (t tracer) describeDir() string {
	if t.inBase {
		return "the directory of this base config"
	}
	return "the directory of the image"
}
