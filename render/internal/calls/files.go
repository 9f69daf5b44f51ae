package calls

import (
	"io/fs"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/render"
	"tailor/render/bundle"
)

// input is a file or directory whose content the record of a build has.
type input struct {
	kind inputKind
	name string // for the record and for messages; it does not depend on the current directory
	path string
}

// inputKind tells the script how to compare an input. add_input there describes the kinds.
type inputKind string

const (
	baseInput      inputKind = "base"
	parentInput    inputKind = "parent"
	packedInput    inputKind = "packed"
	rpmInput       inputKind = "rpms"
	toolsInput     inputKind = "tools"
	generatedPlain inputKind = "generated"
	fileInput      inputKind = "file"
	strayInput     inputKind = "stray"
)

// flagInput returns the input for a path after `--`. Its directory is no part of its name, because that may be another
// one on each machine.
func flagInput(kind inputKind, path string) input {
	return input{kind, filepath.Base(path), argPath(path)}
}

// files lists what a call reads and writes, apart from its config, the assets of that, and its output image.
type files struct {
	base, tools   input            // the base image file and the directory of --tools-dir; each may be zero
	watched       []input          // other inputs that are read where they are
	generated     []generatedInput // inputs that may be created after the render
	repoPaths     []input          // the watched inputs that a `.repo` file names
	givenPaths    []string         // the inputs after `--`, as they were written
	needs         []need           // the inputs that should exist before the build starts
	prerequisites []string         // inputs that a rule of the user or another call may create
	optional      map[string]bool  // true for the prerequisites that may be missing
	sideDirs      []string         // the directories that get the files to sign or the SELinux policy
	sharedDirs    []string         // directories that Image Customizer writes into, symlinks resolved
	lock          string           // the name of the lock that guards sharedDirs, or ""

	tempDir      string       // has staged and uncompressed while the call runs; "" if there are none
	staged       []stagedFile // see stage.go
	stagedConfig string       // the copy of the config among them
	uncompressed string       // the image before it is compressed, or ""
	zstdAt       source.Span  // see [ZstdSetting]
	buildDir     string       // the build directory below BuildDirBase, or ""

	cache, downloadID string // for a base image from a registry: its cache, and a hash that identifies it
}

// directInputs returns the inputs that have no copy in the output directory, apart from generated ones.
func (f *files) directInputs() []input {
	all := slices.Concat([]input{f.base, f.tools}, f.watched)
	return slices.DeleteFunc(all, func(in input) bool { return in.path == "" })
}

// isWatched reports whether the file or directory name is among the watched inputs.
func (f *files) isWatched(name string) bool {
	return slices.ContainsFunc(f.watched, func(in input) bool { return in.path == name })
}

// addBundleFiles records the inputs that the bundle found for config: the images of its parents, and the files that its
// digest does not cover.
func (c *callBuilder) addBundleFiles(config *bundle.Config) {
	f := &c.call.files
	packed := map[string]bool{}
	for _, parent := range config.Parents {
		if !slices.Contains(c.call.Parents, parent.Output.Slug) {
			c.call.Parents = append(c.call.Parents, parent.Output.Slug)
		}
		image := c.imagePath(parent.Output)
		if parent.OrderOnly {
			c.call.orderOnly = append(c.call.orderOnly, parent.Output.Slug)
			f.prerequisites = append(f.prerequisites, image)
			continue
		}
		if !parent.IsBase && !slices.Contains(f.prerequisites, image) {
			f.watched = append(f.watched, input{packedInput, parent.Output.Slug, image})
			f.prerequisites = append(f.prerequisites, image)
		}
		if parent.Packed != "" && !packed[parent.Packed] {
			packed[parent.Packed] = true
			c.addPackedImage(image, parent)
		}
	}
	c.addUntracked(config, packed)
}

// addUntracked records the untracked files of config, apart from the images in packed.
func (c *callBuilder) addUntracked(config *bundle.Config, packed map[string]bool) {
	f := &c.call.files
	images := slices.Collect(maps.Keys(packed))
	for _, u := range config.Untracked() {
		isPacked := slices.ContainsFunc(images, func(image string) bool { return relpath.IsWithin(u.Path, image) })
		switch name := c.fromBundleRoot(u.Path); {
		case isPacked || strings.ContainsFunc(name, unicode.IsControl):
		case u.Generated:
			c.addGenerated(name, u)
		default:
			in := input{fileInput, u.Path, name}
			if !f.isWatched(name) {
				f.watched = append(f.watched, in)
			}
			if u.Required {
				c.need(need{input: in, what: "the file", at: diag.Label{Span: u.NamedAt}, isRequired: true})
			}
		}
	}
}

// addFlagFiles records the files and directories that the flags after `--` name.
func (c *callBuilder) addFlagFiles() {
	for _, f := range c.extraFlags {
		c.call.givenPaths = append(c.call.givenPaths, f.inputPaths()...)
		switch f.name {
		case ic.FlagRPMSource:
			for _, name := range f.inputPaths() {
				c.call.watched = append(c.call.watched, c.addRPMSource(flagInput(fileInput, name), f.at)...)
			}
		case ic.FlagToolsDir:
			c.call.tools = flagInput(toolsInput, f.value)
			c.need(need{input: c.call.tools, what: "the tools directory", at: f.at, isRequired: true})
			c.addSharedDir(f.value)
		case ic.FlagBuildDir:
			c.addSharedDir(f.value)
		}
	}
}

// addRPMInputs records the RPM sources of the cell. The digest covers them too, but as they were when it was computed.
// They are not copied, so the record must say what the build has really read.
func (c *callBuilder) addRPMInputs() {
	if !c.op.Accepts(ic.FlagRPMSource) {
		return
	}
	for _, n := range c.RPMSources.List() {
		name := relpath.Resolve(c.Cell.Image.Dir, n.Value)
		for _, in := range c.addRPMSource(input{rpmInput, name, c.relToWorkDir(name)}, labelOf(n)) {
			if !c.call.isWatched(in.path) && !strings.ContainsFunc(in.path, unicode.IsControl) {
				c.call.watched = append(c.call.watched, in)
			}
		}
	}
}

// addRPMSource records that the call needs the RPM source, which at names, and that it writes into it if it is a
// directory. It returns the source and, for a `.repo` file, the local paths in it.
func (c *callBuilder) addRPMSource(rpms input, at diag.Label) []input {
	c.need(need{input: rpms, what: "the RPM source", at: at, isRequired: true})
	c.addSharedDir(rpms.path)
	all := []input{rpms}
	if ic.IsRepoFile(rpms.path) {
		text, _ := fs.ReadFile(view.Disk{}, rpms.path) // a missing one is reported as a need
		for _, more := range ic.RepoPaths(string(text)) {
			name := relpath.Resolve(filepath.Dir(rpms.name), more)
			all = append(all, input{rpms.kind, name, argPath(relpath.Resolve(filepath.Dir(rpms.path), more))})
		}
		c.call.repoPaths = append(c.call.repoPaths, all[1:]...)
	}
	return all
}

// addSharedDir records that Image Customizer writes into dir. It ignores the path of a `.repo` file.
func (c *callBuilder) addSharedDir(dir string) {
	if !ic.IsRepoFile(dir) {
		c.call.sharedDirs = append(c.call.sharedDirs, render.WithoutLinks(dir))
	}
}

// assignLocks gives the same lock to all calls that share a directory, directly or through other calls. No call gets
// more than one such lock, so they cannot deadlock. root is the root of the workspace.
func assignLocks(calls []Call, root string) {
	leader := map[string]string{}
	find := func(dir string) string {
		for leader[dir] != "" {
			dir = leader[dir]
		}
		return dir
	}
	for _, c := range calls {
		for _, dir := range c.sharedDirs {
			if a, b := find(c.sharedDirs[0]), find(dir); a != b {
				leader[max(a, b)] = min(a, b)
			}
		}
	}
	for i, c := range calls {
		if len(c.sharedDirs) > 0 {
			dir, _ := filepath.Rel(root, find(c.sharedDirs[0])) // both are absolute
			calls[i].lock = shortHash(dir)
		}
	}
}

// shortHash returns the first 12 hexadecimal digits of the SHA-256 of text.
func shortHash(text string) string { return bundle.Sum([]byte(text))[:12] }
