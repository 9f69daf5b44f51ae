package bundle

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/render"
)

// request is a text that names files.
type request struct {
	kind  kind
	dir   string // where the path starts, relative to the root of the bundle
	value string
}

// kind is where a request stands.
type kind uint8

const (
	inHelp         kind = iota // a similar name that a message may suggest
	inConfig                   // any string of a config
	nearScript                 // any word of a script
	isBase                     // `input.image.path`
	isRead                     // a place of a config where Image Customizer reads a file
	inScript                   // a path of a script that starts with the directory of the config
	inAssets                   // an item of `assets:`
	inDependencies             // an item of `extraDependencies`
	inRPMSources               // an item of `rpmSources`
)

// isDeclared reports whether the request is sure to name an input of the digest.
func (k kind) isDeclared() bool { return k >= isRead }

func (k kind) isCopied() bool { return inHelp < k && k < inDependencies }

func (k kind) isOfScript() bool { return k == nearScript || k == inScript }

// isPattern reports whether the value is a pattern, unless a file has that very name.
func (r request) isPattern() bool {
	return (r.kind.isOfScript() || r.kind == inAssets || r.kind == inDependencies) &&
		strings.ContainsAny(r.value, `*?[{`) && doublestar.ValidatePattern(r.value)
}

// found are the files of a request, or of several.
type found struct {
	kind      kind
	value     string   // of the request
	named     []string // relative to the root of the bundle; directories end in a slash
	assets    []*Asset // sorted by path
	counted   []*Asset // the assets that count for the digest
	problems  []problem
	untracked []Untracked
	missing   bool   // the named file does not exist
	generated bool   // a later step makes it
	isListed  bool   // `assets:` has one of the files too
	sum       string // of counted; made when it is needed

	reduced map[string]*found // see without

	mu       sync.Mutex
	compared map[*found][]string // see differences
}

// add adds the files of another result. Call sort after the last one.
func (f *found) add(other *found) {
	f.named, f.untracked = append(f.named, other.named...), append(f.untracked, other.untracked...)
	f.assets, f.counted = append(f.assets, other.assets...), append(f.counted, other.counted...)
}

// sort sorts the files, and removes duplicates.
func (f *found) sort() {
	slices.Sort(f.named)
	slices.SortFunc(f.assets, byPath)
	slices.SortFunc(f.counted, byPath)
	f.named, f.assets, f.counted = slices.Compact(f.named), slices.Compact(f.assets), slices.Compact(f.counted)
}

func (f *found) has(a *Asset) bool { return holds(f.assets, a) }

// holds reports whether sorted assets have one with the path of a.
func holds(assets []*Asset, a *Asset) bool {
	_, ok := slices.BinarySearchFunc(assets, a, byPath)
	return ok
}

// find returns the files that a request names. by is the place of the request.
func (f *finder) find(img *image, r request, by diag.Label) *found {
	if got := img.found[r]; got != nil {
		return got
	}
	name := path.Join(r.dir, r.value)
	s := &search{finder: f, img: img, by: by}
	s.found = &found{kind: r.kind, value: r.value, generated: img.isGenerated(name)}
	s.start(r, name)
	s.sort()
	s.missing = s.missing && !s.generated
	if s.missing && !r.kind.isCopied() && len(s.problems) == 0 && !f.o.AllowMissing {
		s.leaveOut(render.CodeUncounted, r.value, "it does not exist", "paths start at the directory of the image; "+
			"when a later step makes it, list it in `generated:` and in `extraDependencies`")
	}
	if f.o.ForBuild && r.kind != isBase {
		s.noteUntracked(r, name)
	}
	s.isListed = slices.ContainsFunc(s.counted, img.listed.has)
	img.found[r] = s.found
	return s.found
}

func (s *search) start(r request, name string) {
	switch {
	case r.value == "":
	case path.IsAbs(r.value):
		if inside := relpath.Local(s.b.Dir, view.WithoutLinks(s.w.View(), r.value)); inside != "" && r.kind.isDeclared() {
			s.b.Unlisted = append(s.b.Unlisted, PathStart{strings.TrimSuffix(inside, "."), s.img.of, s.by})
		}
		s.leaveOut(render.CodeUncounted, r.value, "the path is absolute",
			"move it into the workspace and write a relative path, or build again yourself when it changes")
	case r.kind == inRPMSources && s.img.isAround(name) && fs.ValidPath(name):
		s.glob(name, ic.RPMPattern)
	case s.img.isAround(name):
		s.around(name, r.value)
	case !fs.ValidPath(name):
		s.above(name, r.value) // for an item of `assets:`, list reports an error
	case r.kind == isBase:
		s.link(name, r.value)
	case r.isPattern():
		s.pattern(r, name)
	default:
		s.visit(name, r.value)
	}
}

// isAround reports whether a path is the directory of the image, or one around it.
func (img *image) isAround(name string) bool {
	return strings.HasPrefix(img.dir+"/", name+"/") || strings.Trim(name, "./") == ""
}

// isGenerated reports whether a later step makes a file, or a directory around it.
func (img *image) isGenerated(name string) bool { return layout.Covers(img.generated, name) }

func (s *search) pattern(r request, name string) {
	if _, err := s.b.root.Lstat(name); err == nil {
		s.visit(name, r.value)
	}
	if d := render.WidePattern(render.Arg{Value: r.value}); d == nil {
		s.glob(r.dir, r.value)
		if r.kind == inDependencies && len(s.named) == 0 { // files may come later, but a missing directory is a slip
			dir, _ := doublestar.SplitPattern(r.value)
			_, err := s.b.root.Stat(path.Join(r.dir, dir))
			s.missing = err != nil
		}
	} else if !r.kind.isOfScript() {
		d.Labels = []diag.Label{s.by}
		s.report.Add(*d)
	}
}

// glob visits what a pattern matches.
func (s *search) glob(dir, pattern string) {
	full := path.Join(render.EscapeGlob(dir), pattern)
	if s.kind.isCopied() && s.copies() {
		s.b.Patterns = append(s.b.Patterns, full)
	}
	names, _ := doublestar.Glob(searchedFS{s.finder}, full, doublestar.WithNoFollow())
	if len(names) == 0 {
		s.await(path.Join(dir, pattern))
	}
	slices.Sort(names)
	whole := map[string]bool{} // `**` matches a directory and what is in it
	for _, name := range names {
		up := path.Dir(name)
		for up != "." && !whole[up] {
			up = path.Dir(up)
		}
		if before := len(s.named); up == "." && !s.img.isAround(name) {
			shown, _ := filepath.Rel(dir, name) // both are below one root
			s.visit(name, shown)
			whole[name] = len(s.named) > before
		}
	}
	s.missing = false
}
