package fragments

import (
	"errors"
	"io/fs"
	"path"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/matrix"
)

// The codes of this package; docs/errors.md has an example of each and what to do.
const (
	CodeUnknownAxis    diag.Code = "T0321" // a directory with an axis that the image does not have
	CodeUnknownValue   diag.Code = "T0322" // a file with a value that no axis has
	CodeSpelling       diag.Code = "T0324" // a path that must be written in another way
	CodeNoValue        diag.Code = "T0325" // a file without a value of an axis of its directory
	CodeFeatureName    diag.Code = "T0327" // a file in by-feature without the name of a feature
	CodeExtension      diag.Code = "T0328" // a file that ends in `.yml` or the like
	CodeSubdirectory   diag.Code = "T0330" // warning: a directory in a fragment directory
	CodeNeverApplies   diag.Code = "T0331" // warning: a file or directory that looks like a fragment and is not one
	CodeMatchesNothing diag.Code = "T0336" // a `!` that leaves no value of its axis
	CodeSameCondition  diag.Code = "T0338" // warning: two fragments that apply to the same cells
	CodeUnreadable     diag.Code = "T0701" // a file or a directory that cannot be read
)

// Warnings lists the codes that are warnings.
var Warnings = []diag.Code{CodeSubdirectory, CodeNeverApplies, CodeSameCondition}

// Discover finds the fragments of an image in its `by-*` directories. It returns them in the order in which they apply,
// without those that have an error. fsys starts at the root of the workspace, and decides which symbolic links are
// followed. Hidden files and files that are not YAML are ignored.
func Discover(fsys fs.FS, img Image) ([]*Fragment, []diag.Diagnostic) {
	d := &discovery{fsys: fsys, img: img}
	for _, e := range d.readDir("") {
		if name := e.Name(); len(name) > len("by") && strings.EqualFold(name[:len("by")], "by") {
			d.scanEntry(name, e)
		}
	}
	slices.SortFunc(d.fragments, Compare)
	for i := 1; i < len(d.fragments); i++ {
		if first, second := d.fragments[i-1], d.fragments[i]; SameCondition(first, second) {
			d.warn(CodeSameCondition, second.Path, "`"+second.Path+"` applies to the same cells as `"+first.Path+"`",
				"merge one of the two files into the other")
			w := &d.faults[len(d.faults)-1]
			w.Labels = append(w.Labels, diag.Label{Span: newParser(img, first.Path).text.Whole(), Text: "the same condition"})
		}
	}
	return d.fragments, d.faults
}

// discovery is the state of [Discover]. Its methods take paths relative to the directory of the image.
type discovery struct {
	fsys      fs.FS
	img       Image
	fragments []*Fragment
	faults    []diag.Diagnostic
}

// readDir returns the entries of the directory name, and reports a fault if it cannot be read.
func (d *discovery) readDir(name string) []fs.DirEntry {
	entries, err := fs.ReadDir(d.fsys, d.fullPath(name))
	if err != nil {
		d.reportUnreadable(name, err)
	}
	return entries
}

// fullPath converts a path relative to the image to a path in d.fsys.
func (d *discovery) fullPath(name string) string { return path.Join(".", d.img.Dir, name) }

// stat returns the FileInfo of e, whose path is name. It follows symbolic links.
func (d *discovery) stat(name string, e fs.DirEntry) (fs.FileInfo, error) {
	if e.Type()&fs.ModeSymlink == 0 {
		return e.Info()
	}
	return fs.Stat(d.fsys, d.fullPath(name))
}

// scanEntry handles a file or directory beside image.yaml whose name starts with `by`. It scans a `by-*` directory for
// fragments, and warns of a near miss such as `by_edition`.
func (d *discovery) scanEntry(name string, e fs.DirEntry) {
	info, err := d.stat(name, e)
	axis := d.guessAxis(name)
	switch {
	case err != nil:
		if strings.HasPrefix(name, dirPrefix) {
			d.reportUnreadable(name, err)
		}
	case info.IsDir() && strings.HasPrefix(name, dirPrefix):
		d.scanDir(name)
	case axis != "" && (isYAML(name) || info.IsDir() && slices.ContainsFunc(d.readDir(name), isYAMLEntry)):
		d.warn(CodeNeverApplies, name, "`"+name+"` looks like a fragment, but tailor ignores it",
			"rename it to `by-"+axis+"/<value>.yaml`, or to something else if it is not a fragment")
	}
}

// guessAxis returns the axis that name probably refers to, such as `edition` for `by_edition`, or "".
func (d *discovery) guessAxis(name string) string {
	rest := strings.ToLower(strings.TrimLeft(name[len("by"):], "-_.+ "))
	for _, axis := range append(d.img.Matrix.AxisNames(), matrix.FeatureAxis) {
		after, ok := strings.CutPrefix(rest, strings.ToLower(axis))
		if ok && (after == "" || !matrix.ValidName(after[:1])) {
			return axis
		}
	}
	return ""
}

// scanDir reads the fragments in a directory. The name of the directory is checked once, and only if it has files.
func (d *discovery) scanDir(name string) {
	files := d.yamlFiles(name)
	if len(files) == 0 {
		return
	}
	p := newParser(d.img, name)
	axes, ok := p.parseDir(name)
	d.faults = append(d.faults, p.faults...)
	for _, file := range files {
		if !ok {
			return
		}
		p := newParser(d.img, file)
		if f := p.parseFile(file, axes); f != nil {
			d.fragments = append(d.fragments, f)
		}
		d.faults = append(d.faults, p.faults...)
	}
}

// warnSubdirectory warns of a directory inside a fragment directory, unless it has no files. A nested fragment such as
// `by-edition/pro/by-arch/arm64.yaml` was meant for two axes, so the help has the path for that.
func (d *discovery) warnSubdirectory(name string) {
	first := ""
	_ = fs.WalkDir(d.fsys, d.fullPath(name), func(file string, e fs.DirEntry, err error) error { // never fails
		if err == nil && (e.IsDir() || strings.HasPrefix(e.Name(), ".")) {
			return nil
		}
		first = name + strings.TrimPrefix(file, d.fullPath(name))
		return fs.SkipAll
	})
	if first == "" {
		return
	}
	help := "move its fragments up into `" + path.Dir(name) + "`, and other files out of it"
	if meant := d.pathFor(strings.Split(strings.TrimSuffix(first, extension), "/")); isYAML(first) && meant != "" {
		help = "fragments cannot be nested: move `" + first + "` to `" + meant + "`"
		if _, err := fs.Stat(d.fsys, d.fullPath(meant)); err == nil {
			help = "fragments cannot be nested: merge `" + first + "` into `" + meant + "`"
		}
	}
	d.warn(CodeSubdirectory, name, "tailor ignores the files in the subdirectory `"+name+"`", help)
}

// pathFor returns the path of the fragment for those of words that are values of an axis, or "" if there are none.
func (d *discovery) pathFor(words []string) string {
	var axes, values []string
	for _, axis := range d.img.Matrix {
		if i := slices.IndexFunc(words, func(word string) bool { return slices.Contains(axis.Values, word) }); i >= 0 {
			axes = append(axes, axis.Name)
			values = append(values, words[i])
			words = slices.Delete(words, i, i+1)
		}
	}
	isCondition := func(word string) bool { return !strings.HasPrefix(word, dirPrefix) && !matrix.ValidName(word) }
	if axes == nil || slices.ContainsFunc(words, isCondition) { // the path would lose it
		return ""
	}
	return dirPrefix + strings.Join(axes, "+") + "/" + strings.Join(values, "+") + extension
}

// yamlFiles returns the paths of the YAML files in the fragment directory dir. It skips hidden entries, and reports
// subdirectories, unreadable files and misnamed fragments.
func (d *discovery) yamlFiles(dir string) []string {
	var files []string
	for _, e := range d.readDir(dir) {
		name := path.Join(dir, e.Name())
		info, err := d.stat(name, e)
		switch {
		case strings.HasPrefix(e.Name(), "."):
		case err == nil && info.IsDir():
			d.warnSubdirectory(name)
		case !isYAML(name):
			d.warnBadExtension(name)
		case err != nil:
			d.reportUnreadable(name, err)
		case !info.Mode().IsRegular():
			d.reportUnreadable(name, errors.New("it is not a regular file"))
		default:
			files = append(files, name)
		}
	}
	return files
}

// warnBadExtension warns if the file name has a misspelled YAML extension, or would be a fragment of the image with
// `.yaml` appended.
func (d *discovery) warnBadExtension(name string) {
	stem, ok := source.YAMLStem(name)
	if !ok {
		stem = name
		if f, _ := Parse(stem+extension, d.img); f == nil || f.Feature != "" && f.FeatureAt < 0 {
			return
		}
	}
	d.warn(CodeNeverApplies, name, "`"+name+"` looks like a fragment, but tailor ignores it",
		"rename it to `"+stem+extension+"`, or to something else if it is not a fragment")
}

// isYAML reports whether name ends in `.yaml` or `.yml`, in any letter case. Only `.yaml` is valid for a fragment.
func isYAML(name string) bool {
	ext := strings.ToLower(path.Ext(name))
	return layout.IsYAML(ext)
}

// isYAMLEntry reports whether the name of e satisfies isYAML. e may be a directory.
func isYAMLEntry(e fs.DirEntry) bool { return isYAML(e.Name()) }

func (d *discovery) reportUnreadable(name string, err error) {
	d.report(CodeUnreadable, name, "cannot read `"+d.fullPath(name)+"`: "+diag.Cause(err),
		"make it a readable file or directory in the workspace, or remove it")
}

// warn is like report, but adds a warning.
func (d *discovery) warn(code diag.Code, name, message, help string) {
	d.report(code, name, message, help)
	d.faults[len(d.faults)-1].Severity = diag.Warning
}

// report adds a fault that points at the whole path name.
func (d *discovery) report(code diag.Code, name, message, help string) {
	p := newParser(d.img, name)
	p.fail(code, 0, len(name), message, help)
	d.faults = append(d.faults, p.faults...)
}
