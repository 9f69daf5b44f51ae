package render

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/view"
)

// Escapes reports whether err is the error of an os.Root for a path that leaves the root.
func Escapes(err error) bool { return view.Escapes(err) }

// NearFile suggests a correction for the path of a missing file: it returns written with one misspelled file or
// directory name replaced so that the file exists, or "". written is the path as the user wrote it, and name is the
// same path from the root.
func NearFile(root fs.FS, written, name string) string {
	for below := ""; ; name = path.Dir(name) {
		dir, missing := path.Split(name)
		stem, ok := strings.CutSuffix(written, missing+below)
		if !ok {
			return ""
		}
		if entries, err := fs.ReadDir(root, path.Clean(dir)); err == nil {
			near := nearEntry(missing, entries)
			if _, err := fs.Stat(root, path.Join(dir, near+below)); near == "" || err != nil {
				return ""
			}
			return stem + near + below
		}
		below = "/" + missing + below
	}
}

// nearEntry returns the name among entries that missing is probably a misspelling of, or "". A common extension alone
// does not make two names similar.
func nearEntry(missing string, entries []fs.DirEntry) string {
	stem := func(name string) string { return strings.TrimSuffix(name, path.Ext(name)) }
	var names []string
	for _, e := range entries {
		if path.Ext(e.Name()) != path.Ext(missing) || diag.Nearest(stem(missing), []string{stem(e.Name())}) != "" {
			names = append(names, e.Name())
		}
	}
	return diag.Nearest(missing, names)
}

// InGit reports whether a path leads into a `.git` directory. tailor neither reads nor writes there.
func InGit(name string) bool {
	isGit := func(part string) bool { return strings.EqualFold(part, ".git") }
	return slices.ContainsFunc(strings.Split(filepath.ToSlash(name), "/"), isGit)
}

// WithoutLinks returns the absolute path of a file without symbolic links. The end of the path need not exist.
func WithoutLinks(name string) string { return view.WithoutLinks(view.Disk{}, name) }
