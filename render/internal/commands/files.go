package commands

import (
	"cmp"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/render"
	"tailor/render/bundle"
)

// files lists what a call reads and writes, apart from its base image file, the inputs that its digest covers, and its
// output image.
type files struct {
	watched       []string         // a change of size, time or mode triggers a rebuild
	generated     []generatedInput // a change of content triggers a rebuild
	prerequisites []string         // inputs that a rule of the user or another call may create
	optional      map[string]bool  // true for the prerequisites that may be missing
	toolsDir      string           // the directory of --tools-dir, or ""
	sharedDirs    []string         // directories that Image Customizer writes into, symlinks resolved
	lock          string           // the name of the lock that guards sharedDirs, or ""

	cache, downloadID string // for a base image from a registry: its cache, and a hash that identifies it
}

// addBundleFiles records the inputs that the bundle found for config: the images of its parents, and the files that its
// digest does not cover.
func (c *callBuilder) addBundleFiles(config *bundle.Config) {
	f, packed := &c.call.files, map[string]bool{}
	for _, parent := range config.Parents {
		if !slices.Contains(c.call.Parents, parent.Output.Slug) {
			c.call.Parents = append(c.call.Parents, parent.Output.Slug)
		}
		image := c.imagePath(parent.Output)
		if !parent.IsBase && !slices.Contains(f.prerequisites, image) {
			f.watched, f.prerequisites = append(f.watched, image), append(f.prerequisites, image)
		}
		if parent.Packed != "" && !packed[parent.Packed] {
			packed[parent.Packed] = true
			c.addPackedImage(image, parent)
		}
	}
	for _, u := range config.Untracked() {
		switch name := c.relToWorkDir(relpath.Resolve(c.w.Settings.BundleRoot, u.Path)); {
		case packed[u.Path] || strings.ContainsFunc(name, unicode.IsControl):
		case u.Generated:
			c.addGenerated(name, u)
		default:
			f.watched = append(f.watched, name)
		}
	}
}

// addFlagFiles records the files and directories that the flags of the call name. Of the RPM sources, it watches only
// those after `--`, because the digest covers those of the cell.
func (c *callBuilder) addFlagFiles() {
	for _, n := range c.RPMSources.List() {
		if c.op.Accepts(ic.FlagRPMSource) {
			c.addSharedDir(c.relToWorkDir(relpath.Resolve(c.Cell.Image.Dir, n.Value)))
		}
	}
	for _, f := range c.extraFlags {
		switch f.name {
		case ic.FlagRPMSource:
			for name := range strings.SplitSeq(strings.ReplaceAll(f.value, `\,`, "\x00"), ",") {
				c.watchRPMSource(argPath(strings.ReplaceAll(name, "\x00", ",")))
			}
		case ic.FlagToolsDir:
			c.call.toolsDir = argPath(f.value)
			c.addSharedDir(f.value)
		case ic.FlagBuildDir:
			c.addSharedDir(f.value)
		}
	}
}

// watchRPMSource watches the RPM source name and, for a `.repo` file, the local paths in it. A directory is also
// recorded as shared.
func (c *callBuilder) watchRPMSource(name string) {
	c.addSharedDir(name)
	if c.call.watched = append(c.call.watched, name); ic.IsRepoFile(name) {
		text, _ := fs.ReadFile(view.Disk{}, name) // Image Customizer reports a missing one
		for _, more := range ic.RepoPaths(string(text)) {
			c.call.watched = append(c.call.watched, argPath(relpath.Resolve(filepath.Dir(name), more)))
		}
	}
}

// addSharedDir records that Image Customizer writes into dir. It ignores the path of a `.repo` file.
func (c *callBuilder) addSharedDir(dir string) {
	if !ic.IsRepoFile(dir) {
		c.call.sharedDirs = append(c.call.sharedDirs, render.WithoutLinks(dir))
	}
}

// assignLocks gives the same lock to all calls that share a directory, directly or through other calls. No call gets
// more than one such lock, so they cannot deadlock.
func assignLocks(calls []Call) {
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
			calls[i].lock = shortHash(relpath.FromCwd(find(c.sharedDirs[0])))
		}
	}
}

// shortHash returns the first 12 hexadecimal digits of the SHA-256 of text.
func shortHash(text string) string { return bundle.Sum([]byte(text))[:12] }

// sideOutput is a directory into which a call writes files besides its image: files to sign, or the SELinux policy.
// field is the setting that names it.
type sideOutput struct {
	dir   string
	field ic.Field
	at    diag.Label
}

// addSideOutputs records the side outputs that the config or a flag after `--` names.
func (c *callBuilder) addSideOutputs() {
	for _, field := range []ic.Field{ic.FieldArtifacts, ic.FieldPolicy} {
		if f := c.findExtraFlag(ic.FlagPolicy); f != nil && field == ic.FieldPolicy {
			c.sideOutputs = append(c.sideOutputs, sideOutput{f.value, field, f.at})
			continue
		}
		for _, config := range c.chain.configs {
			if n := field.In(config.root); n != nil {
				c.sideOutputs = append(c.sideOutputs, sideOutput{relpath.Resolve(config.dir, n.Value), field, labelOf(n)})
				break
			}
		}
	}
}

// checkSideOutputs warns of calls that would overwrite each other's files to sign, or SELinux policy.
func checkSideOutputs(drafts []*draft, report *diag.Report) {
	first := map[[2]string]string{}
	for _, d := range drafts {
		for _, s := range d.sideOutputs {
			key := [2]string{string(s.field), s.dir}
			if first[key] = cmp.Or(first[key], d.call.Slug); first[key] != d.call.Slug {
				report.AddIn(d.call.Slug, newWarning(render.CodeSharedOutput, s.at,
					"`"+first[key]+"` writes into this directory too, and the last build wins",
					"give each cell its own directory: set `"+string(s.field)+"` to `"+strconv.Quote(path.Base(s.dir)+"/${slug}")+"`"))
			}
		}
	}
}
