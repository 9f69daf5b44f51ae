package bundle

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/view"
	"tailor/render"
)

// maxAssets is the most files that the configs of one run may name, including those in directories.
const maxAssets = 100_000

// maxUnasked is the size in bytes from which a file is copied only if it is sure to be needed.
const maxUnasked = 64 << 20

// search finds the files of one request. It follows symbolic links inside the root.
type search struct {
	*finder
	*found

	img     *image
	by      diag.Label
	parents []fs.FileInfo // the named directory and those below it, down to the current one
}

// above handles a path that leaves the root of the bundle.
func (s *search) above(name, shown string) {
	_, err := view.Stat(s.w.View(), filepath.Join(s.b.Dir, name))
	switch {
	case s.generated && (err != nil || s.kind == inRPMSources):
	case s.kind == isRead && isMissing(err):
		s.missing = true
	default:
		s.outside(shown)
	}
}

// around handles the directory of the image and those around it, which have sources and output.
func (s *search) around(name, shown string) {
	if s.kind.isDeclared() && s.kind != inAssets {
		s.b.Unlisted = append(s.b.Unlisted, PathStart{name + "/", s.img.of, s.by})
		s.leaveOut(render.CodeWholeDirectory, shown, "it holds the definition of the image",
			"move what the image needs into a directory of its own, and name that")
	}
}

// written handles a file or directory that tailor writes.
func (s *search) written(shown string, info fs.FileInfo) {
	const why, help = "it is in a directory that tailor writes", "move it out of the output directory"
	switch {
	case info == nil || len(s.parents) > 0 || s.kind.isOfScript():
	case info.Mode().IsRegular() && !s.generated:
		s.irregular(shown, why, help)
	case s.kind.isDeclared() && s.kind != inAssets:
		s.leaveOut(render.CodeWholeDirectory, shown, why, help)
	}
}

// skips reports whether the search does not look at a path.
func (s *search) skips(name string) bool {
	if strings.Contains("/"+path.Dir(name), "/"+Reserved) || path.Base(name) == layout.Record { // tailor's own
		return true
	}
	return s.tooMany || s.w.Context().Err() != nil ||
		s.kind == inRPMSources && (len(s.assets) > maxAssets || ic.IsRepoData(path.Base(name)) || s.img.isGenerated(name))
}

func (s *search) visit(name, shown string) {
	if s.skips(name) {
		return
	}
	defer s.countLinks(name, len(s.assets))
	info, err := searchedFS{s.finder}.Stat(name)
	s.missing = isMissing(err)
	switch {
	case render.InGit(name):
		if err == nil && len(s.parents) == 0 {
			s.irregular(shown, "git keeps its own files there", "copy what the image needs to another place")
		}
	case s.isOutput(name) || err == nil && info.IsDir() && s.isTree(name):
		s.written(shown, info)
	case err != nil:
		s.broken(name, shown, err)
	case s.needed > maxAssets:
		s.tooMany = true
		s.report.Add(diag.Diagnostic{
			Code: render.CodeTooManyAssets, Message: fmt.Sprintf("the configs name more than %d files", maxAssets),
			Labels: []diag.Label{s.by}, Help: "name what the image needs, not the directory around it",
		})
	case !utf8.ValidString(name):
		s.irregular(shown, "its name is not UTF-8", "rename it")
	case info.IsDir():
		s.directory(name, shown, info)
	case info.Mode().IsRegular():
		s.file(name, shown, info)
	default:
		s.irregular(shown, "it is neither a file nor a directory", "replace it with a regular file")
	}
}

// broken handles a file that does not exist or cannot be read.
func (s *search) broken(name, shown string, err error) {
	link, linkErr := s.b.root.ReadLink(name)
	switch {
	case linkErr == nil && filepath.IsAbs(link):
		s.leaveOut(render.CodeAssetOutside, shown, "it is an absolute link", "write the link relative to its directory")
	case render.Escapes(err):
		s.outside(shown)
	case !isMissing(err):
		s.unreadable(name, err, s.by, s.kind != inRPMSources && !s.kind.isOfScript())
	case linkErr == nil && !s.img.isGenerated(name):
		s.irregular(shown, "the link leads nowhere", "repair the link, or remove it")
	default:
		s.await(name)
	}
}

func (s *search) directory(name, shown string, info fs.FileInfo) {
	same := func(other fs.FileInfo) bool { return view.IDOf(info) == view.IDOf(other) }
	switch {
	case slices.ContainsFunc(s.img.above, same):
		s.around(name, shown)
		return
	case slices.ContainsFunc(s.parents, same):
		s.irregular(shown, "the link leads back into itself", "remove the link")
		return
	case len(s.parents) == 0:
		s.named = append(s.named, name+"/")
	}
	if s.kind == isRead && s.imageDirs[name] {
		s.remark(render.CodeWholeDirectory, shown, "is the directory of an image, so its copy gets rendered configs too",
			"move what the image needs into a directory of its own, and name that")
	}
	entries, err := searchedFS{s.finder}.ReadDir(name)
	if v := s.w.View(); len(entries) == 0 && revision.IsSubmodule(v, view.WithoutLinks(v, filepath.Join(s.b.Dir, name))) {
		s.remark(render.CodeEmptySubmodule, shown, "is a submodule that is not checked out",
			"run `git submodule update --init --recursive`, or write `submodules: recursive` for `actions/checkout`")
	}
	if err != nil {
		s.unreadable(name, err, s.by, s.kind != inRPMSources && !s.kind.isOfScript())
	} else if len(entries) == 0 && s.kind.isCopied() {
		s.take(s.asset(name, info, s.by), layout.Fills(s.img.generated, name))
	}
	s.parents = append(s.parents, info)
	for _, e := range entries {
		s.visit(path.Join(name, e.Name()), path.Join(shown, e.Name()))
	}
	s.parents = s.parents[:len(s.parents)-1]
	s.missing = false // a missing file in it does not count
}

func (s *search) file(name, shown string, info fs.FileInfo) {
	if !s.wants(name, shown, info) {
		return
	}
	if len(s.parents) == 0 {
		s.named = append(s.named, name)
	}
	a := s.asset(name, info, s.by)
	s.take(a, s.kind != inDependencies && s.img.isGenerated(name))
	if a.lfs != "" && s.kind != inDependencies {
		s.pointer(shown)
	}
	if a.bits&setID != a.Mode&setID && s.kind.isCopied() {
		s.remark(render.CodeSetID, shown, "is copied without its set-id bits: the copy has another owner or group",
			"run tailor as the owner of the file; or write `permissions`, which takes no such bits, and `chmod` in a script")
	}
}

// wants reports whether the search takes a file. Sources of the workspace and large files need a reason.
func (s *search) wants(name, shown string, info fs.FileInfo) bool {
	if (!s.kind.isDeclared() || s.kind == inAssets) && (s.sources.Has(info) || s.img.included.Has(info)) {
		return false
	}
	if info.Size() > maxUnasked && !s.kind.isDeclared() && !s.img.listed.has(&Asset{Path: name}) {
		s.leaveOut(render.CodeAssetTooLarge, shown, fmt.Sprintf("it is larger than %d MiB", maxUnasked>>20),
			"list it in `assets:` of the image to copy it")
		return false
	}
	return !s.kind.isOfScript() || s.suitsScript(name, shown)
}

// suitsScript reports whether to take a file for a word of a script, which is no reason to fail.
func (s *search) suitsScript(name, shown string) bool {
	file, err := s.b.root.Open(name)
	if err != nil {
		s.irregular(shown, diag.Cause(err), "make it readable, or remove it")
		return false
	}
	_ = file.Close()
	return s.renderedAt(name) == nil // else it is an exported config
}

func (s *search) take(a *Asset, generated bool) {
	a.copied = a.copied || s.kind.isCopied()
	if !a.needed && s.kind != inRPMSources {
		a.needed = true
		s.needed++
	}
	if s.kind == inRPMSources && len(s.assets) == maxAssets {
		s.leaveOut(render.CodeUncounted, path.Dir(a.Path), fmt.Sprintf("the source has more than %d files", maxAssets),
			"name a smaller directory, or list an index of its packages in `extraDependencies`")
	}
	a.Optional = a.Optional || generated
	s.assets = append(s.assets, a)
	if (!generated || s.o.ByStamp) && !a.ignored {
		s.counted = append(s.counted, a)
	}
}
