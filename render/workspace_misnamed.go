package render

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/internal/yamltree"
)

// findMisnamed returns the path of a file in dir whose name differs from want only in letter case or extension, such as
// `Image.yml` for `image.yaml`, or "".
func findMisnamed(fsys fs.FS, dir, want string) string {
	entries, _ := fs.ReadDir(fsys, dir) // an unreadable directory has no match
	for _, e := range entries {
		stem, ok := source.YAMLStem(e.Name())
		if ok && e.Name() != want && !e.IsDir() && strings.EqualFold(stem+".yaml", want) {
			return path.Join(dir, e.Name())
		}
	}
	return ""
}

func renameHelp(name, want string) string { return "rename `" + name + "` to `" + want + "`" }

// withRenameHelp returns d, an error about a missing workspace. If dir has a misnamed tailor.yaml or image.yaml, it
// sets the help of d to rename that file.
func withRenameHelp(dir string, d *diag.Diagnostic) *diag.Diagnostic {
	for _, want := range []string{layout.Image, layout.Workspace} {
		if other := findMisnamed(os.DirFS(dir), ".", want); other != "" {
			d.Help = renameHelp(other, want)
		}
	}
	return d
}

// notReadWarning returns the warning that tailor skips the file or link name, for the reason why.
func notReadWarning(name, why, help string) []diag.Diagnostic {
	return []diag.Diagnostic{diag.Warn(CodeNotRead, source.NewPath(name).Whole(),
		"`"+name+"` is ignored: "+why, help)}
}

// overlookedImage returns a warning if dir, which is not a member, seems to be meant as an image: it is a link that is
// not followed, has a misnamed image.yaml, or is the root and has an image.yaml.
func (w *Workspace) overlookedImage(dir string) []diag.Diagnostic {
	exclude := ", or list `" + dir + "` in `images.exclude`"
	info, err := w.root.Stat(dir)
	_, imageErr := view.Stat(w.view, filepath.Join(w.Dir(), dir, layout.Image)) // it follows any link, and reads nothing
	switch {
	case err != nil && slices.Contains([]string{layout.DefaultOutput, w.Settings.OutputDir, w.Settings.ExportDir}, dir):
	case Escapes(err) && imageErr == nil:
		return notReadWarning(dir, "the link is absolute or leaves the workspace",
			"move the image into the workspace"+exclude)
	case errors.Is(err, fs.ErrNotExist) && path.Ext(dir) == "":
		return notReadWarning(dir, "it is a broken link", "repair it if it is an image"+exclude)
	case err != nil || !info.IsDir():
	case dir == "." && imageErr == nil && w.looksLikeImage(layout.Image):
		return notReadWarning(layout.Image, "images must be in subdirectories next to `"+w.marker+"`",
			"write `images: { members: [., \"*\"] }` in that file, or move the image into a subdirectory")
	default:
		if other := findMisnamed(w.FS, dir, layout.Image); other != "" && w.looksLikeImage(other) {
			return notReadWarning(other, "an image is defined by `"+layout.Image+"`", "rename it"+exclude)
		}
	}
	return nil
}

// looksLikeImage reports whether most top-level keys of the file name are keys of an image, or the file has YAML
// faults. The name alone does not tell: a pipeline may be called image.yml too.
func (w *Workspace) looksLikeImage(name string) bool {
	raw, _, _ := w.read(name) // an empty text has no keys
	root, faults := yamltree.Parse(source.New(name, raw))
	ours := slices.DeleteFunc(root.Keys(), func(key string) bool { return !slices.Contains(imageKeys.names, key) })
	return len(faults) > 0 || 2*len(ours) > len(root.Keys())
}

// warnOfMisnamedFiles warns about a misnamed tailor.yaml, such as `tailor.yml`, in the root or in the parent of a
// standalone image, and about a misnamed second definition beside an image.yaml.
func (w *Workspace) warnOfMisnamedFiles(place Place) {
	const why = "the settings of a workspace are in `" + layout.Workspace + "`"
	const help = "rename it; if that file exists, merge the two"
	if other := findMisnamed(w.FS, ".", layout.Workspace); other != "" && !strings.EqualFold(other, w.marker) {
		w.report.Add(notReadWarning(other, why, help)...)
	} else if place.Standalone {
		above := view.WithoutLinks(w.view, filepath.Join(place.Dir, ".."))
		if other := findMisnamed(w.view, above, layout.Workspace); other != "" {
			w.report.Add(notReadWarning("../"+path.Base(other), why, help)...)
		}
	}
	for _, img := range w.Images {
		if path.Base(img.Path) != layout.Image {
			continue
		}
		other := findMisnamed(w.FS, img.Dir, layout.Image)
		if other != "" && !strings.EqualFold(other, img.Path) && w.looksLikeImage(other) {
			w.report.Add(notReadWarning(other, "the image is defined by `"+layout.Image+"`", "merge the two files")...)
		}
	}
}

// warnUnmatchedEntry adds a warning about m, an entry of `images.members` or `images.exclude` that matches no image.
// suggestion is what the user may have meant, or "".
func (f *faults) warnUnmatchedEntry(m Arg, message, suggestion string) {
	d := diag.Warn(CodeIdleMember, m.Span, message,
		"list the directories of images, relative to the workspace root, or remove the entry")
	if suggestion != "" {
		d.Help = "did you mean `" + suggestion + "`?"
	}
	f.add(d)
}

// siblingPatterns returns variants of pattern for suggestions: its first path element replaced by each other directory
// in the root.
func (w *Workspace) siblingPatterns(pattern string) []string {
	first, _, _ := strings.Cut(pattern, "/")
	entries, _ := fs.ReadDir(w.FS, ".") // an unreadable root gives no suggestions
	var out []string
	for _, e := range entries {
		if e.IsDir() && e.Name() != first {
			out = append(out, e.Name()+pattern[len(first):])
		}
	}
	return out
}
