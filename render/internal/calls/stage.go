package calls

import (
	"cmp"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/internal/inputs"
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
	copyRendered stageMethod = "-fpRP" // keeps the link to a base image
	copySource   stageMethod = "-fpRL" // follows links
	linkOutput   stageMethod = "link"
	decompress   stageMethod = "zstd"
)

// addStaging stages the config if it needs that. It must run after all other inputs are known.
func (c *callBuilder) addStaging() {
	above := slices.DeleteFunc(slices.Clone(c.call.inputs.Files), func(in inputs.Input) bool { return !in.IsStaged })
	if len(above) == 0 {
		return
	}
	if c.options.Format == "json" {
		c.warn(render.CodeAssetOutside, above[0].At,
			"these arguments cannot give Image Customizer a file that is outside the workspace",
			"build with another format of `tailor commands`, or with `tailor build`")
		return
	}
	named, listed := c.renderedInputs()
	c.call.stagingMark = c.stagingMark(listed)
	var files []stagedFile // `to` is a path in the bundle, until the depth is known
	for _, name := range slices.Concat([]string{c.call.config.Path}, named, listed) {
		files = append(files, stagedFile{copyRendered, relpath.Arg(c.options.Configs, name), path.Clean(name)})
	}
	images := c.finder.RealPath(c.options.Images)
	for _, in := range above {
		if relpath.IsWithin(images, c.finder.RealPath(in.Path)) {
			c.reportUnbuildable(ic.CodeArgument, in.At,
				"this directory contains `"+c.options.Images+"`, into which the image is built",
				"build into another directory with `--images-dir`")
		}
		files = append(files, stagedFile{copySource, in.Path, in.Name})
	}
	files = append(files, c.sideLinks(files)...)
	depth := 0
	for _, f := range files {
		depth = max(depth, strings.Count(f.to+"/", "../"))
	}
	root := relpath.Arg(c.call.cell.TempDir(), "files", strings.Repeat("_/", depth))
	for _, f := range files {
		f.to = relpath.Arg(root, f.to)
		if f.how == linkOutput {
			f.from, _ = filepath.Rel(c.finder.RealPath(filepath.Dir(f.to)), c.finder.RealPath(f.from)) // both are absolute
		}
		c.call.staged = append(c.call.staged, f)
	}
	c.call.stagedConfig = relpath.Arg(root, c.call.config.Path)
	c.call.tempDir = c.call.cell.TempDir()
}

// renderedInputs returns the bundle paths of what the call reads in the output directory, apart from its config. listed
// are those that only `assets:` has.
func (c *callBuilder) renderedInputs() (named, listed []string) {
	named, listed = c.call.inputs.Rendered()
	for in := range c.call.inputs.Copied() {
		named = append(named, relpath.Local(c.options.Configs, in.Copy))
	}
	slices.Sort(named)
	isNamed := map[string]bool{}
	for _, name := range named {
		isNamed[path.Clean(name)] = true
	}
	return named, slices.DeleteFunc(slices.Clone(listed), func(name string) bool {
		for !isNamed[name] && name != "." {
			name = path.Dir(name)
		}
		return isNamed[name]
	})
}

// stagingMark returns what staging adds to the hash of a call. It outdates the images of the releases that staged
// nothing, or that left out listed assets, which only scripts read.
func (c *callBuilder) stagingMark(listed []string) string {
	if len(listed) > 0 && (c.chain.Get("scripts") != nil || c.chain.Incomplete) {
		return " (staged with assets)"
	}
	return " (staged)"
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
		links = append(links, stagedFile{linkOutput, relpath.Arg(c.options.Configs, name), name})
	}
	return links
}

// stageSteps returns the arguments of stage_files. One step copies many files of a directory, because a process for
// each would take most of the time.
func stageSteps(files []stagedFile) (steps [][]string) {
	const maxNameBytes = 2000
	isDone := map[stagedFile]bool{}
	for _, f := range files {
		step := []string{string(f.how), relpath.Arg(f.from, ".."), relpath.Arg(f.to, ".."), filepath.Base(f.to) + "/"}
		switch last := len(steps) - 1; {
		case isDone[f]:
		case f.how == linkOutput || f.how == decompress:
			steps = append(steps, []string{string(f.how), f.from, step[2], filepath.Base(f.to)})
		case relpath.IsDir(f.from) || filepath.Base(f.from) != filepath.Base(f.to):
			steps = append(steps, []string{string(f.how), f.from, f.to, "./"})
		case last >= 0 && slices.Equal(steps[last][:3], step[:3]) && len(steps[last][3]) < maxNameBytes:
			steps[last][3] += step[3]
		default:
			steps = append(steps, step)
		}
		isDone[f] = true
	}
	return steps
}

// configArg returns the config that Image Customizer reads, or "" for a conversion.
func (c Call) configArg() string { return cmp.Or(c.stagedConfig, c.configPath) }
