// Package bundle collects rendered configs and the files that they name.
//
// Image Customizer reads relative paths in a config from the directory of the config. So the output directory has the
// same tree as the workspace. A [Bundle] lists what belongs into it: the configs, and as assets the files that configs
// name. Each config has a digest. The digest changes with the config, its files and its parent cells, but not with the
// content of a base image or a generated file.
//
//	b, err := bundle.Collect(ws, plan, &report, bundle.Options{})
//	defer b.Close()
//	for _, c := range b.Configs {
//		fmt.Println(c.Path, c.Digest)
//	}
//
// docs/reference/bundles.md describes bundles.
package bundle

import (
	"crypto/sha256"
	"io/fs"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/packed"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/render"
)

// Options control what [Collect] puts into a bundle. The zero value matches `tailor render`.
type Options struct {
	// OutputDir is where the bundle will be written, or "". Files that tailor writes there are not assets.
	OutputDir string
	// NoAssets leaves out the assets. Digests still depend on them.
	NoAssets bool
	// Flat puts all configs into one directory, without assets.
	Flat bool
	// Beside puts each config beside its image.yaml, without assets. OutputDir is then the root of the workspace.
	Beside bool
	// Trees keeps the tree of each config. Otherwise the Config of a [Config] is nil.
	Trees bool
	// CheckOnly only finds problems. Configs have no Text and no Digest.
	CheckOnly bool
	// AllowMissing accepts configs that name missing files.
	AllowMissing bool
	// ForBuild says that images will be built. A Git LFS pointer, an empty submodule, a script that Image Customizer
	// refuses and a file that it cannot reach are then errors, even with NoAssets, unless their warning is turned off.
	ForBuild bool
	// Conversions also collects the images that are only converted. They follow the other selected configs.
	Conversions bool
	// WithParents also collects the parent cells that are not selected. They come last, after any conversions.
	WithParents bool
	// Brief leaves out Assets and Dependencies of each [Config], which are large if many cells name a large directory.
	Brief bool
	// Packed stores the text of each [Config] compressed, in a fraction of the memory. Text is then nil; use
	// [Config.Content].
	Packed bool
	// ByStamp uses the identity, size and modification time of a file on disk in place of a hash of its content, which
	// is not read. Such digests are only good for comparing two views at one moment, so they include generated files
	// too.
	ByStamp bool
	// Git, if set, makes digests that can be compared with those of a revision: they cover only what git can store, and
	// so omit ignored files, empty directories and set-id bits. Do not write such a bundle.
	Git Git
}

// Git reports how git would store the files of a working tree.
type Git interface {
	// Keeps returns the mode that a commit would give to a file, or false if git ignores the file. name is absolute.
	// If mode is that of a symbolic link, the result describes the link and not its target.
	Keeps(name string, mode fs.FileMode) (fs.FileMode, bool)
}

// Bundle is the content of an output directory.
type Bundle struct {
	// Configs are in the order of the plan.
	Configs []Config
	// Assets are the files to copy, the empty directories and the links to make, sorted by path.
	Assets []*Asset
	// FS holds the assets.
	FS fs.FS
	// Dir is the root of FS, an absolute path of the operating system.
	Dir string
	// Files are the files that were read and Dirs the directories that were searched, apart from those that define the
	// workspace. Both are relative to Dir. In a workspace of the original tailor, they may be above it.
	Files, Dirs []string
	// Patterns are the globs with which scripts and `assets:` name assets. They are relative to Dir.
	Patterns []string
	// Unlisted are prefixes of paths that images may read but that are not in Files, because a script computes the rest
	// of the path, or the path is absolute, or it contains the directory of the image.
	Unlisted []PathStart
	// Guessed are less certain prefixes of the same kind; most are just words of a script. It is set only with
	// [Options.ByStamp].
	Guessed []PathStart
	// Sources are the files that the bundle is made from. They must not be overwritten or removed.
	Sources FileSet
	// Overlaps is true if the output directory contains source files.
	Overlaps bool
	// InPlace is true if the output directory is Dir, as with `-o .`. Assets then need no copying.
	InPlace bool

	root   view.Root
	listed map[string][]string // the entries of `assets:` as globs from the root, by the name of the image
}

// Lists reports whether `assets:` of an image covers the bundle path name. The image need not be selected. Such files
// belong to every config of the image, so [Config.Named] does not repeat them.
func (b *Bundle) Lists(image, name string) bool { return layout.Covers(b.listed[image], name) }

// PathStart is a prefix of paths that an image may read.
type PathStart struct {
	// Path is relative to the root of the bundle.
	Path  string
	Image *render.Image
	// By is the config value that contains the path, or that names the script which contains it.
	By diag.Label
}

// Config is one config of a bundle.
type Config struct {
	render.Rendering

	// Path is relative to the output directory.
	Path string
	// Text is the rendered config. It is nil with [Options.Packed] or [Options.CheckOnly].
	Text []byte
	// Named are the files and directories that the config names. Directories end in a slash.
	Named []string
	// Assets are the files in Named, sorted by path.
	Assets []*Asset
	// Dependencies are the files of `extraDependencies` and `rpmSources`. They are not copied.
	Dependencies []*Asset
	// Parents are the cells that the image is made from or waits for, whether they are selected or not.
	Parents []Parent
	// Digest is a hash of everything that the image is made from.
	Digest string
	// Withheld are the permission bits to clear on the config's file, because the group or others cannot read one of
	// its sources.
	Withheld fs.FileMode

	inputs   *inputs
	dataHash [sha256.Size]byte // see [DataSum]
	exported bool              // collected for `tailor export`
	packed   packed.Text       // replaces Text, see [Options.Packed]
	textHash [sha256.Size]byte // of the text; set only with packed
}

// Asset is a file that configs name, an empty directory, or a link to a base image.
type Asset struct {
	// Path is relative to the root of the bundle, and the same in the output directory.
	Path string
	// Mode has the type, the permissions, and the set-id bits that a copy can keep.
	Mode fs.FileMode
	// Sum is the SHA-256 of the content of a file in hexadecimal.
	Sum string
	// Target is the absolute path that a link leads to.
	Target string
	// Optional is true for a base image and a generated file, which users may put into the output directory themselves.
	Optional bool
	// Config is set for a base config that a cell renders. It is written instead of a copy of the file, and Sum is its
	// [DataSum].
	Config *Config

	namedAt    diag.Label  // the first value that names the file
	copied     bool        // it belongs in the output directory; false for a mere dependency
	digestBits fs.FileMode // the bits of the source's mode that affect a digest
	lfsID      string      // the hash of the real content, if the file is a pointer of Git LFS
	gitIgnored bool        // git would not store it; set only with [Options.Git]
	needed     bool        // it is an error if it cannot be read
}

// openBundle returns an empty bundle whose root is open. prefix is the path of the workspace relative to that root.
func openBundle(w *render.Workspace) (b *Bundle, prefix string, err error) {
	b = &Bundle{Sources: FileSet{}}
	dir := view.WithoutLinks(w.View(), w.Dir())
	b.Dir = filepath.Join(dir, w.Settings.BundleRoot)
	if w.IsForOriginal() {
		if top, _ := w.Boundary(); top != b.Dir && relpath.IsWithin(b.Dir, top) {
			b.root, err = openWideRoot(w.View(), b.Dir, top)
		}
	}
	if b.root == nil || err != nil {
		b.root, err = view.OpenRoot(w.View(), b.Dir)
	}
	if err == nil {
		prefix, err = filepath.Rel(b.Dir, dir)
	}
	if err != nil {
		at := source.NewOutputPath(b.Dir)
		d := diag.New(render.CodeRead, at.Whole(), "cannot read `"+at.Path+"`: "+diag.Cause(err), "")
		return nil, "", &d
	}
	b.FS = b.root
	return b, prefix, nil
}

// Close closes FS.
func (b *Bundle) Close() { _ = b.root.Close() }
