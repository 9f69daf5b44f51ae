package calls

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/bundle"
)

// This file stages a config that names files above the output directory. Image Customizer then reads a temporary copy
// of the config, which lies so deep that each relative path leads to a copy of the right file.

// stagedFile is a file or directory to put among the temporary files of a build.
type stagedFile struct {
	how      stageMethod
	from, to string
}

// stageMethod tells the script how to stage a file. stage_files there describes the methods.
type stageMethod string

const (
	copyRendered stageMethod = "rendered"
	copySource   stageMethod = "source"
	linkOutput   stageMethod = "link"
	decompress   stageMethod = "zstd"
)

// tempDir returns the directory for the files that exist only while the call runs.
func (c *callBuilder) tempDir() string {
	return argPath(c.options.Images, layout.BuildDirs, c.Output.Slug+layout.TempSuffix)
}

// addStaging stages the config if it needs that. It must run after all other inputs are known.
func (c *callBuilder) addStaging(config *bundle.Config) {
	above := slices.DeleteFunc(slices.Clone(config.Untracked()), func(u bundle.Untracked) bool { return !u.Staged })
	if len(above) == 0 {
		return
	}
	if c.options.Format == "json" {
		c.warn(render.CodeAssetOutside, diag.Label{Span: above[0].NamedAt},
			"these arguments cannot give Image Customizer a file that is outside the workspace",
			"build with another format of `tailor commands`, or with `tailor build`")
		return
	}
	var files []stagedFile // `to` is a path in the bundle, until the depth is known
	for _, name := range c.renderedInputs(config) {
		files = append(files, stagedFile{copyRendered, argPath(c.options.Configs, name), path.Clean(name)})
	}
	for _, u := range above {
		if relpath.IsWithin(c.realPath(c.options.Images), c.realPath(c.fromBundleRoot(u.Path))) {
			c.reportUnbuildable(ic.CodeArgument, diag.Label{Span: u.NamedAt},
				"this directory contains `"+c.options.Images+"`, into which the image is built",
				"build into another directory with `--images-dir`")
		}
		files = append(files, stagedFile{copySource, c.fromBundleRoot(u.Path), u.Path})
	}
	files = append(files, c.sideLinks(files)...)
	depth := 0
	for _, f := range files {
		depth = max(depth, strings.Count(f.to+"/", "../"))
	}
	root := argPath(c.tempDir(), "files", strings.Repeat("_/", depth))
	for _, f := range slices.Compact(files) {
		f.to = argPath(root, f.to)
		if f.how == linkOutput {
			f.from, _ = filepath.Rel(c.realPath(filepath.Dir(f.to)), c.realPath(f.from)) // both are absolute
		}
		c.call.staged = append(c.call.staged, f)
	}
	c.call.stagedConfig = argPath(root, config.Path)
	c.call.tempDir = c.tempDir()
}

// renderedInputs returns the bundle paths of what the call reads in the output directory, its config first.
func (c *callBuilder) renderedInputs(config *bundle.Config) []string {
	names := slices.Concat(config.Named, config.OpenPlaces())
	for _, g := range c.call.generated {
		if g.copyPath != "" {
			names = append(names, relpath.Local(c.options.Configs, g.copyPath))
		}
	}
	slices.Sort(names)
	return append([]string{config.Path}, names...)
}

// sideLinks returns a link for each relative side output, so that those files end up where they would without staging.
// files are the other staged files.
func (c *callBuilder) sideLinks(files []stagedFile) (links []stagedFile) {
	for _, s := range c.sideOutputs {
		if s.isFlag || filepath.IsAbs(s.dir) {
			continue
		}
		name := c.inBundle(s.dir)
		if slices.ContainsFunc(files, func(f stagedFile) bool { return relpath.IsWithin(f.to, name) }) {
			c.reportUnbuildable(ic.CodeArgument, s.at,
				"this directory has inputs of the build, which also uses a file outside the workspace",
				"give `"+string(s.field)+"` a directory of its own")
		}
		links = append(links, stagedFile{linkOutput, argPath(c.options.Configs, name), name})
	}
	return links
}

// configArg returns the config that Image Customizer reads, or "" for a conversion.
func (c Call) configArg() string { return cmp.Or(c.stagedConfig, c.configPath) }
