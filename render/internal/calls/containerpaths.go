package calls

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/view"
	"tailor/internal/yamltree"
)

// findMounts returns the mounts for all that the call reads and writes, and notes those paths in its container.
func (c *callBuilder) findMounts() *mounts {
	box := &c.call.container
	m := &mounts{workDir: c.workDir}
	if c.root != "/" {
		m.add(c.relToWorkDir("."), true)
	}
	m.add(c.options.Images, true)
	c.addContainerOutputs()
	for _, dir := range box.outputDirs {
		m.add(dir, true)
	}
	var readOnly []input
	for _, in := range c.containerInputs() {
		// Image Customizer writes into the tools directory and into directories of RPMs.
		if !slices.Contains(c.call.sharedDirs, c.realPath(in.path)) {
			readOnly = append(readOnly, in)
			continue
		}
		if m.add(in.path, true) {
			box.inputs = append(box.inputs, in.path)
		}
		if in.kind != toolsInput {
			box.owned = append(box.owned, argPath(in.path, ic.RepoData))
		}
	}
	for _, in := range readOnly {
		if m.add(in.path, false) {
			box.inputs = append(box.inputs, in.path)
		}
		if in.kind == fileInput || in.kind == generatedPlain {
			m.addLinksIn(in.path)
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
		box.owned = append(box.owned, argPath(c.call.cache, ic.CacheContent))
	}
	for _, f := range c.extraFlags {
		if f.name == ic.FlagBuildDir {
			box.outputDirs = append(box.outputDirs, argPath(f.value))
		} else if slices.Contains(ic.LogFileFlags, f.name) && !strings.HasPrefix(f.value, "/dev/") {
			box.outputDirs = append(box.outputDirs, argPath(filepath.Dir(f.value)))
			box.owned = append(box.owned, argPath(f.value))
		}
	}
}

// hasOtherFilesOfRoot reports whether dir may have files that must remain those of root. That is so if it contains the
// workspace, or if it is outside and belongs to another user, as /tmp does.
func (c *callBuilder) hasOtherFilesOfRoot(dir string) bool {
	dir = c.realPath(dir)
	owner, exists := relpath.Owner(dir)
	return relpath.IsWithin(c.root, dir) || exists && owner != os.Geteuid() && !relpath.IsWithin(dir, c.root)
}

// containerInputs returns the inputs that Image Customizer reads where they are, and not in the output directory. A
// path in a `.repo` file that this machine lacks is left out, because the container has the keys of Azure Linux.
func (c *callBuilder) containerInputs() (inputs []input) {
	for _, n := range c.call.needs {
		if n.isRequired && n.copyPath == "" {
			inputs = append(inputs, n.input)
		}
	}
	for _, in := range c.call.repoPaths {
		if exists(in.path) {
			inputs = append(inputs, in)
		}
	}
	for _, config := range c.chain.configs {
		for _, item := range ic.FieldBaseConfigs.In(config.root).List() {
			if n := getNonNull(item, "path"); n != nil && filepath.IsAbs(n.Value) {
				inputs = appendNamedFiles(inputs, n.Value)
			}
		}
	}
	return inputs
}

// appendNamedFiles appends what a base config outside the workspace names. The bundle does not read such a config. A
// script can read the whole directory of its config.
func appendNamedFiles(inputs []input, config string) []input {
	text, _ := fs.ReadFile(view.Disk{}, config) // Image Customizer reports a missing or broken one
	root, _ := yamltree.Parse(source.New(config, text))
	ic.EachPath(root, func(n, _ *yamltree.Node, use ic.Use) {
		in := input{kind: fileInput, path: relpath.Resolve(filepath.Dir(config), n.Value)}
		if use == ic.ScriptFile {
			in.path = filepath.Dir(config)
		}
		if !use.IsRead() || strings.ContainsFunc(in.path, breaksLine) || slices.Contains(inputs, in) {
			return
		}
		inputs = append(inputs, in)
		if use == ic.BaseConfig {
			inputs = appendNamedFiles(inputs, in.path)
		}
	})
	return inputs
}
