// Package bundle collects rendered configs and the files that they name.
//
// Image Customizer reads relative paths in a config from the directory of the config. So the output directory has the
// same tree as the workspace. A [Bundle] lists what belongs into it: the configs, and as assets the files that configs
// name. Each config has a digest. It changes with the config, its files and the cells that it is made from, but not
// with the content of a base file or a generated one.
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
	"tailor/internal/packed"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/render"
)

// Options say what a bundle has. The zero Options are those of `tailor render`.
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
	// ForBuild says that images will be built. A pointer of Git LFS, an empty submodule and a script that Image
	// Customizer refuses are errors then, also with NoAssets, unless their warning is turned off.
	ForBuild bool
	// Conversions adds the images that are only converted, after all others.
	Conversions bool
	// WithParents adds the parents that are not selected, after these.
	WithParents bool
	// Brief leaves out Assets and Dependencies of each [Config], which are large if many cells name a large directory.
	Brief bool
	// Packed leaves out the Text of each [Config], and keeps it in a fraction of the memory for [Config.Content].
	Packed bool
	// ByStamp takes the identity, size and time of a file on the disk for its content, which is not read. Such digests
	// only serve to compare two views at one moment, so generated files count too.
	ByStamp bool
	// Git, if set, makes digests for a comparison with a revision: only what git keeps counts. That leaves out ignored
	// files, empty directories and set-id bits. Do not write such a bundle.
	Git Git
}

// Git knows the files of a working tree as git sees them.
type Git interface {
	// Keeps returns the mode that a commit would give to a file, or false if git ignores the file. name is absolute.
	// With the mode of a link it answers for the link itself.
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
	// Files were read and Dirs searched, besides those of the workspace. They are relative to Dir.
	Files, Dirs []string
	// Patterns are the globs with which scripts and `assets:` name assets. They start at Dir.
	Patterns []string
	// Unlisted are the starts of paths that images may read and that are not among Files: a script computes the rest, or
	// they are absolute, or hold the image itself.
	Unlisted []PathStart
	// Guessed are more such starts, of which most are mere words of a script. Only a bundle with ByStamp has them.
	Guessed []PathStart
	// Sources are the files that the bundle is made from. They must not be overwritten or removed.
	Sources FileSet
	// Overlaps is true when the output directory has sources in it.
	Overlaps bool
	// InPlace is true when the output directory is Dir, as with `-o .`. Assets are in their place already.
	InPlace bool

	root view.Root
}

// PathStart is the start of paths that an image may read.
type PathStart struct {
	// Path is relative to the root of the bundle.
	Path  string
	Image *render.Image
	// By is the value that has the path, or that names the script which has it.
	By diag.Label
}

// Config is one config of a bundle.
type Config struct {
	render.Rendering

	// Path is relative to the output directory.
	Path string
	Text []byte
	// Named are the files and directories that the config names or that its image lists. Directories end in a slash.
	Named []string
	// Assets are the files in Named, sorted by path.
	Assets []*Asset
	// Dependencies are the files of `extraDependencies` and `rpmSources`. They are not copied.
	Dependencies []*Asset
	// Parents are the cells that the image is made from, whether they are selected or not.
	Parents []Parent
	// Digest is a hash of everything that the image is made from.
	Digest string
	// Withheld are the permissions that a file with the config does not get, because one of its sources is private.
	Withheld fs.FileMode

	inputs   *inputs
	data     [sha256.Size]byte // the hash of the config as data
	exported bool
	packed   packed.Text       // in place of Text
	sum      [sha256.Size]byte // of packed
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
	// Config is set for a base config that a cell makes. It is written in place of a copy, and Sum is its [DataSum].
	Config *Config

	by      diag.Label  // the first place that names the file
	copied  bool        // not only a dependency
	bits    fs.FileMode // the part of the mode of the source that counts for a digest
	lfs     string      // the hash of the real content, if the file is a pointer of Git LFS
	ignored bool        // by git, see [Options]
	needed  bool        // it is an error if it cannot be read
}

// open opens the root of the bundle. prefix is the path of the workspace in it.
func open(w *render.Workspace) (b *Bundle, prefix string, err error) {
	b = &Bundle{Sources: FileSet{}}
	dir := view.WithoutLinks(w.View(), w.Dir())
	b.Dir = filepath.Join(dir, w.Settings.BundleRoot)
	b.root, err = view.OpenRoot(w.View(), b.Dir)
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
