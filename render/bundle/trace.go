package bundle

import (
	"bytes"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
)

// trace holds all files that one mention names, directly or through base configs, scripts and `.repo` files.
type trace struct {
	start    mention
	followed bool

	results       []*searchResult
	digestResults []*searchResult // omits files that only a generated file names
	bases         []BaseConfig
	imageRefs     []parentRef // the images of other cells that are named
	problems      []diag.Diagnostic
}

// tracer fills in a trace. It is passed by value, because its fields describe the file that contains the current value.
type tracer struct {
	*finder
	*trace

	img        *image
	seen       map[request]bool // the files and requests that were already followed
	dir        string           // the directory that paths are relative to
	inBase     bool             // the current value is in a base config
	skipDigest bool             // the current file is generated, or only a generated file names it
}

// ensureTraced fills in t by following its mention, unless that was done before.
func (f *finder) ensureTraced(img *image, t *trace) {
	if !t.followed {
		t.followed = true
		tracer{finder: f, trace: t, img: img, seen: map[request]bool{}, dir: img.dir}.follow(t.start)
	}
}

// follow adds the files that m names to the trace. If m names a base config, a script or a `.repo` file, it also adds
// the files which that file names.
func (t tracer) follow(m mention) {
	if m.kind == inMountedPath {
		t.followScriptPaths(m, t.dir, ic.ScriptPaths(m.value))
		return
	}
	got := t.add(m)
	if len(got.assets) != 1 || got.assets[0].Path != path.Join(t.dir, m.value) || !got.assets[0].Mode.IsRegular() {
		return
	}
	file := got.assets[0]
	t.skipDigest = t.skipDigest || isOmittedGenerated(got, file)
	switch {
	case m.use == ic.BaseConfig:
		t.followBaseConfig(m, file)
	case m.use == ic.ScriptFile:
		t.followScript(m, file)
	case m.kind == inRPMSources && ic.IsRepoFile(file.Path):
		text, _ := t.readPrefix(file.Path, maxScriptBytes) // hashFiles reports the error
		t.dir = path.Dir(file.Path)
		for _, m.value = range ic.RepoPaths(string(text)) {
			t.add(m)
		}
	}
}

// isOmittedGenerated reports whether got omits a from the digest because a is generated. The files that a names must be
// omitted too, so that the digest is the same before and after a is generated. That does not apply to a file that git
// merely ignores, which exists on both sides of a comparison.
func isOmittedGenerated(got *searchResult, a *Asset) bool {
	return !containsPath(got.digestAssets, a) && (!a.gitIgnored || a.Optional)
}

// add searches for the files that m names, adds them and their problems to the trace, and returns the result.
func (t tracer) add(m mention) *searchResult {
	var got *searchResult
	if t.addImageRef(m) && m.kind == inDependencies {
		return &searchResult{}
	}
	if m.use == ic.BaseConfig && !path.IsAbs(m.value) {
		got = t.findRenderedBase(path.Join(t.dir, m.value))
	}
	if got == nil {
		got = t.find(t.img, request{m.kind, t.dir, m.value}, m.label())
	}
	if len(got.assets)+len(got.untracked)+len(got.openPlaces) > 0 {
		t.results = append(t.results, got)
	}
	if len(got.digestAssets) > 0 && !t.skipDigest {
		t.digestResults = append(t.digestResults, got)
	}
	if d := t.checkUsable(m, got); d != nil {
		t.problems = append(t.problems, *d)
	} else {
		t.problems = append(t.problems, t.diagnose(got, m)...)
	}
	return got
}

// addImageRef reports whether m names the image of a cell, or a file in an image that is a directory. If so, it adds a
// reference to the trace. If the config packs that image, its path is also marked as generated.
func (t tracer) addImageRef(m mention) bool {
	mayBeInput := m.kind == inConfig && t.img.hasInputs // in a field that tailor does not know
	if !m.kind.isDeclared() && !mayBeInput || m.kind == inRPMSources {
		return false
	}
	name := relpath.Resolve(t.dir, m.value)
	ref := parentRef{Parent: Parent{At: m.label()}, producers: t.producers.forPath(t.img, t.absPath(".", name))}
	if dir := builtDirOf(name); ref.producers == nil && dir != "" {
		name = dir
		ref.producers = t.producers.forPath(t.img, t.absPath(".", dir))
	}
	if ref.producers == nil {
		return false
	}
	if m.kind.isCopied() {
		ref.Packed = name
		t.img.generated = append(t.img.generated, layout.EscapeGlob(ref.Packed))
	}
	t.imageRefs = append(t.imageRefs, ref)
	return true
}

// builtDirOf returns the ancestor of name that is directly in a directory of images and may be an image, or "".
func builtDirOf(name string) string {
	for dir := path.Dir(name); dir != path.Dir(dir); dir = path.Dir(dir) {
		if path.Base(path.Dir(dir)) == layout.DefaultImages {
			return dir
		}
	}
	return ""
}

// firstVisit marks r as seen, and reports whether it was new to the trace.
func (t tracer) firstVisit(r request) bool {
	seen := t.seen[r]
	t.seen[r] = true
	return !seen
}

// maxScriptBytes is how many bytes of a script are searched for names.
const maxScriptBytes = 4 << 20

// followScript adds the files that a script names.
func (t tracer) followScript(m mention, file *Asset) {
	if !t.firstVisit(request{inFileField, t.dir, file.Path}) {
		return
	}
	paths, cached := t.scriptCache[file.Path]
	if !cached {
		text, _ := t.readPrefix(file.Path, maxScriptBytes) // hashFiles reports the error
		text, _, _ = bytes.Cut(text, []byte{0})            // skip binary data: a program, or an archive appended to a script
		paths = ic.ScriptPaths(string(text))
		t.scriptCache[file.Path] = paths
	}
	t.followScriptPaths(m, path.Dir(file.Path), paths)
}

// followScriptPaths adds the files that paths name. They come from a script in scriptDir.
func (t tracer) followScriptPaths(m mention, scriptDir string, paths []ic.ScriptPath) {
	m.use = ic.ScriptText
	for _, p := range paths {
		dir := scriptDir
		m.kind = inScriptWord
		if p.Mounted {
			dir = t.dir
			m.kind = inMountedPath
		}
		t.notePathStart(m, dir, p)
		if p.Computed {
			continue
		}
		// A sourced script uses the variables of its caller, which is often further up.
		for !t.followScriptPath(m, path.Join(dir, p.Path), p.FileOnly) && dir != t.dir && dir != "." {
			dir = path.Dir(dir)
		}
	}
}

// notePathStart records p as a prefix of paths that the script may compute: in Bundle.Unlisted if that is certain, and
// otherwise, with [Options.ByStamp], in Bundle.Guessed. p is recorded relative to both dir and the directory of the
// config.
func (t tracer) notePathStart(m mention, dir string, p ic.ScriptPath) {
	starts := &t.b.Guessed
	switch {
	case p.Computed && !p.Guessed:
		starts = &t.b.Unlisted
	case !t.o.ByStamp:
		return
	case !p.Computed && !p.Mounted: // as in `join(dir, "files", name)`
		p.Path += "/"
	}
	for _, from := range []string{dir, t.dir} {
		*starts = append(*starts, PathStart{from + "/" + p.Path, t.img.def, m.label()})
	}
}

// followScriptPath adds the files at name, a path or glob from a script, and follows those that may be scripts too. It
// reports whether it found any. With fileOnly, name must be an existing file.
func (t tracer) followScriptPath(m mention, name string, fileOnly bool) bool {
	if m.value, _ = filepath.Rel(t.dir, name); !filepath.IsLocal(m.value) || m.value == "." && m.kind != inMountedPath {
		return false // a script sees only the directory of its config
	}
	if fileOnly {
		if info, err := (cachingFS{t.finder}).Stat(name); err != nil || info.IsDir() {
			t.dependOnParentDir(name)
			return false
		}
	}
	r := request{m.kind, t.dir, m.value}
	if !t.firstVisit(r) {
		return len(t.img.results[r].assets) > 0
	}
	got := t.add(m)
	for _, a := range got.assets {
		if a.Mode.IsRegular() && (a.Path == name && path.Ext(name) == "" || isScript(a)) {
			nested := t
			nested.skipDigest = t.skipDigest || isOmittedGenerated(got, a)
			nested.followScript(m, a)
		}
	}
	return len(got.assets) > 0
}

// isScript reports whether a file that a script names may be run or sourced, and so name more files.
func isScript(a *Asset) bool {
	endings := []string{".sh", ".bash", ".zsh", ".inc", ".lib", ".env", ".rc", ".conf", ".py", ".pl", ".rb", ".js"}
	return a.Mode&0o100 != 0 || slices.Contains(endings, path.Ext(a.Path))
}
