package bundle

import (
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/render"
)

// This file handles the files above the root of the bundle. They have no place in the output directory, so a build
// stages them: it copies the config and its files into a deeper directory, where their relative paths lead to copies
// too. A workspace of the original tailor cannot have `render.bundleRoot`, so the search also reads such files there,
// and the digest covers them.

// wideRoot is a root whose names start at one of its directories, and so may begin with `..`.
type wideRoot struct {
	view.Root

	start string
}

// openWideRoot opens dir so that names can lead up to top, which contains it.
func openWideRoot(v view.View, dir, top string) (view.Root, error) {
	root, err := view.OpenRoot(v, top)
	return wideRoot{root, relpath.Local(top, dir)}, err
}

func (r wideRoot) Open(name string) (fs.File, error) { return r.Root.Open(path.Join(r.start, name)) }

func (r wideRoot) Stat(name string) (fs.FileInfo, error) {
	return r.Root.Stat(path.Join(r.start, name))
}

func (r wideRoot) Lstat(name string) (fs.FileInfo, error) {
	return r.Root.Lstat(path.Join(r.start, name))
}

func (r wideRoot) ReadLink(name string) (string, error) {
	return r.Root.ReadLink(path.Join(r.start, name))
}

func (r wideRoot) ReadDir(name string) ([]fs.DirEntry, error) {
	return r.Root.ReadDir(path.Join(r.start, name))
}

// isAbove reports whether the bundle path name leads above the root by its text.
func isAbove(name string) bool { return name == ".." || strings.HasPrefix(name, "../") }

// canRead reports whether the root of the bundle has the path name, as far as its text tells.
func (b *Bundle) canRead(name string) bool {
	wide, isWide := b.root.(wideRoot)
	return fs.ValidPath(name) || isWide && fs.ValidPath(path.Join(wide.start, name))
}

// canVisit reports whether the search follows name. Above the root, it does so only for certain inputs.
func (s *search) canVisit(name string) bool {
	isCertain := s.kind.isDeclared() && s.kind != inAssets || s.kind == inScriptWord
	return fs.ValidPath(name) || isCertain && s.b.canRead(name)
}

// staging says how a build gets a file that is not copied into the output directory.
type staging uint8

const (
	notStaged     staging = iota // the build does not need it, or finds it anyway
	stagedUnread                 // the search has not read it, so the digest omits it
	stagedAsInput                // the search has read it
	unstageable                  // the build needs it, but must not take it
)

func (s staging) isStaged() bool { return s == stagedUnread || s == stagedAsInput }

// needsStaging reports whether Image Customizer would miss the file name, because it looks for it from the output
// directory. Without assets, the user decides what it finds there.
func (s *search) needsStaging(name string) bool {
	realPath := func(dir string) string { return view.WithoutLinks(s.w.View(), filepath.Join(dir, name)) }
	return s.kind.isCopied() && !s.w.Settings.NoAssets &&
		(!s.o.ForBuild || realPath(s.o.OutputDir) != realPath(s.b.Dir))
}

// noteOutside records that name is skipped because it is outside the workspace. shown is the path to use in messages.
func (s *search) noteOutside(name, shown string) {
	s.noteNotCopied(name, shown, "it is outside the workspace",
		"move it into the workspace, or set `render.bundleRoot` in tailor.yaml to a directory that contains both")
}

// noteNotCopied records that the root of the bundle does not give access to name, and whether a build can stage it.
func (s *search) noteNotCopied(name, shown, why, help string) {
	p := problem{code: render.CodeAssetOutside, shown: shown, reason: why, help: help}
	if !s.o.ForBuild || !s.kind.isDeclared() || !s.needsStaging(name) {
		s.problems = append(s.problems, p)
		return
	}
	file := view.WithoutLinks(s.w.View(), filepath.Join(s.b.Dir, name))
	p.staging = unstageable
	switch limit := s.w.Beyond(file); {
	case limit != "":
		p.reason = "it is outside " + limit
		p.help = "move it inside, or write its absolute path"
	case relpath.IsWithin(s.b.Dir, file) || render.InGit(name):
		p.reason = "it contains the workspace, or belongs to git"
		p.help = "move the files that the image needs into a separate directory, and use that one"
	case !s.isInspector:
		p.staging = stagedUnread
		s.problems = append(s.problems, s.inspect(file, shown)...)
	}
	s.problems = append(s.problems, p)
}

// noteUnreadableAbove records a file above the root that the user cannot read. That stops a build which would have to
// copy it, but no render.
func (s *search) noteUnreadableAbove(shown string) {
	s.noteSkipped(render.CodeAssetOutside, shown, "it cannot be read", "make it readable, or write its absolute path")
	if s.o.ForBuild && s.kind.isCopied() {
		s.problems[len(s.problems)-1].staging = unstageable
	}
}

// inspect returns the problems that a search finds at file, an absolute path inside the boundary of the workspace.
// That search has a bundle of its own, so it adds nothing to a digest.
func (s *search) inspect(file, shown string) []problem {
	top, _ := s.w.Boundary()
	root, err := openWideRoot(s.w.View(), s.b.Dir, top)
	if err != nil {
		return nil // the build reports what it cannot copy
	}
	separate := &Bundle{Dir: s.b.Dir, FS: root, Sources: FileSet{}, root: root}
	defer separate.Close()
	inspector := emptyFinder(s.w, separate, s.prefix, s.o)
	inspector.outputs = s.outputs
	inspector.isInspector = true
	name, _ := filepath.Rel(s.b.Dir, file) // both are absolute
	other := &search{finder: inspector, searchResult: &searchResult{kind: s.kind}, img: s.img, namedAt: s.namedAt}
	other.visit(name, shown)
	return refuseSkipped(other.problems)
}

// refuseSkipped makes the problems of the files that a search has skipped stop the build. A directory is staged as a
// whole, so the build could not leave those files out.
func refuseSkipped(problems []problem) []problem {
	for i, p := range problems {
		if !p.included && p.staging == notStaged {
			problems[i].staging = unstageable
		}
	}
	return problems
}

// noteReadAbove records the files to copy that the search has found above the root. dir is that of the request.
func (s *search) noteReadAbove(dir string) {
	for _, name := range s.named {
		isDir := strings.HasSuffix(name, "/")
		name = path.Clean(name)
		if !isAbove(name) || !s.needsStaging(name) {
			continue
		}
		if isDir && s.o.ForBuild {
			s.problems = refuseSkipped(s.problems)
		}
		shown, _ := filepath.Rel(dir, name) // name was made from dir
		s.problems = append(s.problems, problem{
			code: render.CodeAssetOutside, shown: shown, reason: "it is outside the workspace", staging: stagedAsInput,
			help: "build with `tailor build` or `tailor commands`, which pass it to Image Customizer",
		})
	}
}

// diagnoseStaged returns the diagnostics for p, a problem with staging that m has led to. isDone is false if the usual
// rules apply.
func (f *finder) diagnoseStaged(p problem, m mention) (_ []diag.Diagnostic, isDone bool) {
	namesMore := m.use == ic.BaseConfig || m.use == ic.ScriptFile // and those files are unknown
	switch {
	case p.staging == stagedAsInput: // only a user of the output directory would miss it
		return nil, f.o.ForBuild || f.o.CheckOnly || f.o.AllowMissing || !f.copiesAssets()
	case p.staging == stagedUnread && !namesMore:
		return nil, true
	case p.staging == notStaged || f.w.Report().Off[p.code]:
		return nil, false
	}
	d := m.warning(p.code, "the build cannot use `"+p.shown+"`: "+p.reason, p.help)
	d.Severity = diag.Error
	return []diag.Diagnostic{d}, true
}
