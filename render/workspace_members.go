package render

import (
	"errors"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/yamltree"
)

// memberDirs returns the sorted directories of all images: those in `images.members`, by default every direct
// subdirectory of the root with an image.yaml, and those that `images.autoDiscover` finds. It omits those in
// `images.exclude` and those that a sparse checkout hides. images is the `images` map of tailor.yaml.
func (w *Workspace) memberDirs(images *yamltree.Node, f *faults) []string {
	members := f.stringList(images.Get("members"), "members")
	var dirs, nonImages []string
	if members == nil {
		members = []Arg{{Value: "*"}}
		nonImages = append(nonImages, ".")
	}
	checkout := revision.NewWorkTree(w.Context(), w.Dir()) // asks git only about a missing file
	for _, m := range append(members, w.autoDiscovered(images, checkout, f)...) {
		dir := layout.MemberDir(m.Value)
		switch {
		case !f.expectLocalGlob(m):
		case strings.ContainsAny(dir, `*?[{`):
			with, without := w.globMembers(dir)
			dirs = append(dirs, with...)
			nonImages = append(nonImages, without...)
			if len(with)+len(without) == 0 && !m.Span.IsZero() {
				f.warnUnmatchedEntry(m, "this pattern matches nothing", diag.Nearest(dir, w.siblingPatterns(dir)))
			}
		case checkout.Hides(WithoutLinks(path.Join(w.Dir(), dir, layout.Image))) && !w.hasImage(dir):
		case w.expectMember(m, dir, f):
			dirs = append(dirs, dir)
		}
	}
	slices.Sort(dirs)
	dirs = slices.Compact(dirs)
	isExcluded := w.decodeExclude(images, dirs, nonImages, f)
	for _, dir := range slices.DeleteFunc(nonImages, isExcluded) {
		f.add(w.overlookedImage(dir)...)
	}
	return slices.DeleteFunc(dirs, isExcluded)
}

// autoDiscovered returns a pattern of members for each directory in `images.autoDiscover`.
func (w *Workspace) autoDiscovered(images *yamltree.Node, checkout *revision.WorkTree, f *faults) (patterns []Arg) {
	for _, dir := range f.stringList(images.Get("autoDiscover"), "autoDiscover") {
		name := path.Clean(dir.Value)
		switch info, err := w.Stat(name); {
		case !filepath.IsLocal(name) || Escapes(err):
			f.failAt(CodeBadPattern, dir.Span, "`"+dir.Value+"` is outside the workspace", "write a path inside the workspace")
		case err == nil && info.IsDir():
			patterns = append(patterns, Arg{Value: path.Join(EscapeGlob(name), "*")})
		case checkout.HiddenBelow(WithoutLinks(path.Join(w.Dir(), name))) == nil:
			f.failAt(CodeNoMember, dir.Span, "`"+dir.Value+"` is not a directory",
				"name a directory whose subdirectories are images; a pattern belongs in `members`")
		}
	}
	return patterns
}

// decodeExclude decodes `images.exclude` and returns a function that reports whether a directory is excluded. It warns
// about entries that exclude no image. dirs are the directories of images, and nonImages the other paths that
// `images.members` matches.
func (w *Workspace) decodeExclude(images *yamltree.Node, dirs, nonImages []string, f *faults) func(dir string) bool {
	excluded := map[string]bool{}
	for _, m := range f.stringList(images.Get("exclude"), "exclude") {
		if !f.expectLocalGlob(m) {
			continue
		}
		found := slices.DeleteFunc(slices.Concat(dirs, nonImages), func(dir string) bool {
			return !layout.Matches(m.Value, dir)
		})
		name := layout.MemberDir(m.Value)
		sameBaseName := slices.DeleteFunc(slices.Clone(dirs), func(dir string) bool { return path.Base(dir) != name })
		if len(found) == 0 && w.forOriginal { // the original tailor matches the base name of a directory
			found = sameBaseName
		}
		for _, dir := range found {
			excluded[dir] = true
		}
		isBelow := func(dir string) bool { return strings.HasPrefix(dir, name+"/") }
		const idle = "this pattern excludes no image"
		switch {
		case !slices.Contains(dirs, name) && slices.ContainsFunc(dirs, isBelow):
			f.warnUnmatchedEntry(m, idle, name+"/**")
		case len(found) > 0:
		case len(sameBaseName) > 0:
			f.warnUnmatchedEntry(m, idle, sameBaseName[0])
		default:
			f.warnUnmatchedEntry(m, idle, diag.Nearest(name, dirs))
		}
	}
	return func(dir string) bool { return excluded[dir] }
}

// globMembers returns the directories with an image.yaml that a pattern matches, and its other matches. It follows
// links inside the workspace, but not for `**`. It reports directories that cannot be read, because they may have an
// image, and broken links called image.yaml.
func (w *Workspace) globMembers(pattern string) (images, others []string) {
	var options []doublestar.GlobOption
	if strings.Contains(pattern, "**") {
		options = append(options, doublestar.WithNoFollow())
	}
	found, err := doublestar.Glob(w.files, pattern, options...)
	if err != nil {
		w.report.Add(readFault(pattern, err))
	}
	for _, dir := range found {
		if layout.IsHidden(dir) && !layout.IsHidden(pattern) || w.inOutputDir(dir) {
			continue
		}
		if w.hasImage(dir) {
			images = append(images, dir)
		} else {
			others = append(others, dir)
		}
	}
	return images, others
}

// hasImage reports whether dir has an image.yaml, and records dir as searched.
func (w *Workspace) hasImage(dir string) bool {
	if info, err := w.root.Stat(dir); err == nil && info.IsDir() {
		w.searched[dir] = w.searched[dir] || false
	}
	name := path.Join(dir, layout.Image)
	_, err := w.root.Lstat(name) // a broken link is an image that cannot be read
	if err != nil && !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, syscall.ENOTDIR) && !Escapes(err) {
		w.report.Add(readFault(name, err))
	}
	return err == nil
}

// inOutputDir reports whether dir is an output directory or inside one, where a copy of an image definition is not an
// image. An output directory has a manifest and no image.yaml of its own.
func (w *Workspace) inOutputDir(dir string) bool {
	for ; dir != "."; dir = path.Dir(dir) {
		_, manifest := w.root.Lstat(path.Join(dir, OutputManifest))
		_, image := w.root.Lstat(path.Join(dir, layout.Image))
		if manifest == nil && image != nil {
			return true
		}
	}
	return false
}

// OutputManifest is the name of the manifest in an output directory.
const OutputManifest = ".tailor-manifest.json"

// expectMember reports whether dir, which the entry m of `images.members` names, has an image.yaml. If not, it adds an
// error to f.
func (w *Workspace) expectMember(m Arg, dir string, f *faults) bool {
	_, err := w.Stat(path.Join(dir, layout.Image))
	switch {
	case err == nil:
	case errors.Is(err, fs.ErrNotExist):
		found, _ := doublestar.Glob(w.files, "*/"+layout.Image)
		for i, name := range found {
			found[i] = path.Dir(name)
		}
		slices.Sort(found)
		help := diag.Suggest(dir, found, "name a directory with an `image.yaml`, or remove the entry")
		if other := findMisnamed(w.FS, dir, layout.Image); other != "" {
			help = renameHelp(other, layout.Image)
		}
		f.failAt(CodeNoMember, m.Span, "`"+m.Value+"` is not an image: `"+path.Join(dir, layout.Image)+"` does not exist",
			help)
	default:
		f.failAt(CodeNoMember, m.Span, "`"+m.Value+"` cannot be read: "+diag.Cause(err),
			"name a directory inside the workspace")
	}
	return err == nil
}

// expectLocalGlob reports whether m is a valid path or glob inside the workspace. If not, it adds an error.
func (f *faults) expectLocalGlob(m Arg) bool {
	if dir := layout.MemberDir(m.Value); path.IsAbs(dir) || dir == ".." || strings.HasPrefix(dir, "../") {
		f.failAt(CodeBadPattern, m.Span, "`"+m.Value+"` is outside the workspace", "write a path inside the workspace")
		return false
	}
	return f.expectGlob(m)
}

// expectGlob reports whether m is a valid glob within the limits of [WidePattern]. If not, it adds an error.
func (f *faults) expectGlob(m Arg) bool {
	if !doublestar.ValidatePattern(m.Value) {
		f.failAt(CodeBadPattern, m.Span, "`"+m.Value+"` is not a valid pattern", "close every `[` and `{`, or remove them")
		return false
	}
	wide := WidePattern(m)
	if wide != nil {
		f.add(*wide)
	}
	return wide == nil
}

// WidePattern returns an error if the glob m would take too long to search, because it has too many `**` or too many
// `{...}` alternatives. Otherwise it returns nil.
func WidePattern(m Arg) *diag.Diagnostic {
	const mostStars, mostAlternatives = 2, 1000
	fault := func(what, help string) *diag.Diagnostic {
		d := diag.New(CodeBadPattern, m.Span, "the pattern has more than "+what, help)
		return &d
	}
	if strings.Count(m.Value, "**") > mostStars {
		return fault(strconv.Itoa(mostStars)+" `**`", "name some of the directories, or write several patterns")
	}
	alternatives := 1
	for group := range strings.SplitSeq(m.Value, "{") {
		if alternatives *= 1 + strings.Count(group, ","); alternatives > mostAlternatives {
			return fault(strconv.Itoa(mostAlternatives)+" alternatives, as each `{...}` multiplies them",
				"write `*` for some of them, or several patterns")
		}
	}
	return nil
}

// EscapeGlob returns a pattern of doublestar that matches only the path itself.
func EscapeGlob(name string) string { return layout.EscapeGlob(name) }
