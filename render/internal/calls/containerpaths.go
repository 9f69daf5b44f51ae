package calls

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/render/internal/inputs"
)

// findMounts returns the mounts for all that the call reads and writes, and notes those paths in its container.
func (c *callBuilder) findMounts() *mounts {
	box := &c.call.container
	m := &mounts{workDir: c.finder.WorkDir}
	if c.finder.Root != "/" {
		m.add(c.finder.FromRoot("."), true)
	}
	m.add(c.options.Images, true)
	c.addContainerOutputs()
	for _, dir := range box.outputDirs {
		m.add(dir, true)
	}
	var readOnly []inputs.Input
	for _, in := range c.call.inputs.Files {
		// A path in a `.repo` file that this machine lacks is left out, because the container has the keys of Azure Linux.
		if !in.IsReadInPlace() && (!in.IsIndirect || !exists(in.Path)) {
			continue
		}
		// Image Customizer writes into the tools directory and into directories of RPMs.
		if !slices.Contains(c.call.sharedDirs, c.finder.RealPath(in.Path)) {
			readOnly = append(readOnly, in)
			continue
		}
		if m.add(in.Path, true) {
			box.inputs = append(box.inputs, in.Path)
		}
		if in.Kind != inputs.Tools {
			box.owned = append(box.owned, relpath.Arg(in.Path, ic.RepoData))
		}
	}
	for _, in := range readOnly {
		if m.add(in.Path, false) {
			box.inputs = append(box.inputs, in.Path)
		}
		if in.Kind == inputs.File || in.Kind == inputs.Generated {
			m.addLinksIn(in.Path)
		}
	}
	m.add(c.options.Configs, false)
	return m
}

// addContainerOutputs notes the directories that the call fills, apart from that of the images, and what the user
// should own afterwards.
func (c *callBuilder) addContainerOutputs() {
	box := &c.call.container
	box.owned = []string{c.call.outputArg()}
	for _, dir := range c.call.sideDirs {
		box.outputDirs = append(box.outputDirs, dir)
		if !c.hasOtherFilesOfRoot(dir) {
			box.owned = append(box.owned, dir)
		}
	}
	if c.call.cache != "" {
		box.outputDirs = append(box.outputDirs, c.call.cache)
		box.owned = append(box.owned, relpath.Arg(c.call.cache, ic.CacheContent))
	}
	for _, f := range c.extraFlags {
		if f.Name == ic.FlagBuildDir {
			box.outputDirs = append(box.outputDirs, relpath.Arg(f.Value))
		} else if slices.Contains(ic.LogFileFlags, f.Name) && !strings.HasPrefix(f.Value, "/dev/") {
			box.outputDirs = append(box.outputDirs, relpath.Arg(filepath.Dir(f.Value)))
			box.owned = append(box.owned, relpath.Arg(f.Value))
		}
	}
}

// hasOtherFilesOfRoot reports whether dir may have files that must remain those of root. That is so if it contains the
// workspace, or if it is outside and belongs to another user, as /tmp does.
func (c *callBuilder) hasOtherFilesOfRoot(dir string) bool {
	dir = c.finder.RealPath(dir)
	owner, exists := relpath.Owner(dir)
	return relpath.IsWithin(c.finder.Root, dir) || exists && owner != os.Geteuid() && !relpath.IsWithin(dir, c.finder.Root)
}
