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

// trace is everything that one value of a config leads to. Base configs, scripts and `.repo` files name more files.
type trace struct {
	start    mention
	followed bool

	found    []*found
	counted  []*found // without what only a generated file names
	bases    []BaseConfig
	packed   []reference
	problems []diag.Diagnostic
}

// tracer makes a trace. It is passed by value: its fields describe the file in which the current value stands.
type tracer struct {
	*finder
	*trace

	img       *image
	seen      map[request]bool // the files that were searched for names
	dir       string           // where paths start
	inBase    bool             // the value stands in a base config
	uncounted bool             // the file is generated, or only such a file names it
}

// complete follows the value of a trace, unless that was done.
func (f *finder) complete(img *image, t *trace) {
	if !t.followed {
		t.followed = true
		tracer{finder: f, trace: t, img: img, seen: map[request]bool{}, dir: img.dir}.follow(t.start)
	}
}

func (t tracer) follow(m mention) {
	if m.kind == inScript {
		t.scriptPaths(m, t.dir, ic.ScriptPaths(m.value))
		return
	}
	got := t.add(m)
	if len(got.assets) != 1 || got.assets[0].Path != path.Join(t.dir, m.value) || !got.assets[0].Mode.IsRegular() {
		return
	}
	file := got.assets[0]
	t.uncounted = t.uncounted || isLeftToBuild(got, file)
	switch {
	case m.use == ic.BaseConfig:
		t.baseConfig(m, file)
	case m.use == ic.ScriptFile:
		t.script(m, file)
	case m.kind == inRPMSources && ic.IsRepoFile(file.Path):
		text, _ := t.read(file.Path, maxScript) // hashFiles reports the error
		t.dir = path.Dir(file.Path)
		for _, m.value = range ic.RepoPaths(string(text)) {
			t.add(m)
		}
	}
}

// isLeftToBuild reports whether a file does not count because it is generated. The files that it names do not count
// either, so that a digest is the same before and after it is made. An ignored file is on both sides of a comparison.
func isLeftToBuild(got *found, a *Asset) bool {
	return !holds(got.counted, a) && (!a.ignored || a.Optional)
}

// add adds the files that a value names, and their problems.
func (t tracer) add(m mention) *found {
	var got *found
	if t.packs(m) && m.kind == inDependencies {
		return &found{}
	}
	if m.use == ic.BaseConfig && !path.IsAbs(m.value) {
		got = t.baseCell(path.Join(t.dir, m.value))
	}
	if got == nil {
		got = t.find(t.img, request{m.kind, t.dir, m.value}, m.label())
	}
	if len(got.assets)+len(got.untracked) > 0 {
		t.found = append(t.found, got)
	}
	if len(got.counted) > 0 && !t.uncounted {
		t.counted = append(t.counted, got)
	}
	if d := t.refusal(m, got); d != nil {
		t.problems = append(t.problems, *d)
	} else {
		t.problems = append(t.problems, t.warnings(got, m)...)
	}
	return got
}

// packs reports whether a value names the image of a cell. That file then counts as generated.
func (t tracer) packs(m mention) bool {
	if !m.kind.isDeclared() || m.kind == inRPMSources {
		return false
	}
	ref := reference{Parent: Parent{At: m.label()}, makers: t.makers.at(t.img, t.absolute(t.dir, m.value))}
	if ref.makers == nil {
		return false
	}
	if m.kind.isCopied() {
		ref.Packed = relpath.Resolve(t.dir, m.value)
		t.img.generated = append(t.img.generated, layout.EscapeGlob(ref.Packed))
	}
	t.packed = append(t.packed, ref)
	return true
}

// once reports whether a request is new to the trace.
func (t tracer) once(r request) bool {
	seen := t.seen[r]
	t.seen[r] = true
	return !seen
}

// maxScript is how many bytes of a script are searched for names.
const maxScript = 4 << 20

// script adds the files that a script names.
func (t tracer) script(m mention, file *Asset) {
	if !t.once(request{isRead, t.dir, file.Path}) {
		return
	}
	paths, known := t.scripts[file.Path]
	if !known {
		text, _ := t.read(file.Path, maxScript) // hashFiles reports the error
		text, _, _ = bytes.Cut(text, []byte{0}) // a program, or an archive after a script
		paths = ic.ScriptPaths(string(text))
		t.scripts[file.Path] = paths
	}
	t.scriptPaths(m, path.Dir(file.Path), paths)
}

// scriptPaths adds the words of a script that name files. own is the directory of the script.
func (t tracer) scriptPaths(m mention, own string, paths []ic.ScriptPath) {
	m.use = ic.ScriptText
	for _, p := range paths {
		dir := own
		if m.kind = nearScript; p.Mounted {
			dir, m.kind = t.dir, inScript
		}
		t.noteStart(m, dir, p)
		if p.Computed {
			continue
		}
		// A sourced script uses the variables of its caller, which is often further up.
		for !t.scriptPath(m, path.Join(dir, p.Path), p.FileOnly) && dir != t.dir && dir != "." {
			dir = path.Dir(dir)
		}
	}
}

// noteStart notes the paths that a script may go on to compute from a word. dir is where that starts.
func (t tracer) noteStart(m mention, dir string, p ic.ScriptPath) {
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
		*starts = append(*starts, PathStart{from + "/" + p.Path, t.img.of, m.label()})
	}
}

// scriptPath adds what a path or pattern of a script names, and reports whether there is anything.
func (t tracer) scriptPath(m mention, name string, fileOnly bool) bool {
	if m.value, _ = filepath.Rel(t.dir, name); !filepath.IsLocal(m.value) || m.value == "." && m.kind != inScript {
		return false // a script sees only the directory of its config
	}
	if fileOnly {
		if info, err := (searchedFS{t.finder}).Stat(name); err != nil || info.IsDir() {
			t.await(name)
			return false
		}
	}
	r := request{m.kind, t.dir, m.value}
	if !t.once(r) {
		return len(t.img.found[r].assets) > 0
	}
	got := t.add(m)
	for _, a := range got.assets {
		if a.Mode.IsRegular() && (a.Path == name && path.Ext(name) == "" || isScript(a)) {
			below := t
			below.uncounted = t.uncounted || isLeftToBuild(got, a)
			below.script(m, a)
		}
	}
	return len(got.assets) > 0
}

// isScript reports whether a file that a script names may be run or sourced, and so name more files.
func isScript(a *Asset) bool {
	endings := []string{".sh", ".bash", ".zsh", ".inc", ".lib", ".env", ".rc", ".conf", ".py", ".pl", ".rb", ".js"}
	return a.Mode&0o100 != 0 || slices.Contains(endings, path.Ext(a.Path))
}
