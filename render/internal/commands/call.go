package commands

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/bundle"
)

// The directories below that of the images.
const (
	buildDir = ".build" // has a directory for each slug, so that calls can run at once
	cacheDir = ".cache" // bases from registries
	doneDir  = ".done"  // the record of what each image was built from, and locks
)

// compressionKey is the option of an output for [ic.FlagCompression].
const compressionKey = "cosiCompressionLevel"

// draft is a call with its problems.
type draft struct {
	call     Call
	baseAt   diag.Label
	side     []sideOutput
	problems []diag.Diagnostic
}

// cell is the state of one draft while it is made.
type cell struct {
	*Planner
	render.Rendering
	draft

	op     *ic.Operation
	chain  chain
	parent *bundle.Parent // whose image is the base, or nil
	flags  []flag         // the extra arguments that this call takes
}

// fill adds the flags of the cell, and checks them.
func (c *cell) fill() {
	c.call.Slug = c.Output.Slug
	c.flags = slices.DeleteFunc(parseFlags(c.filledExtra()), c.isForOthers)
	c.addBase()
	c.addRPMSources()
	c.addCompression()
	c.addSideOutputs()
	c.checkFormat()
	c.checkFlags()
	c.checkConfig()
}

// finish completes the call.
func (c *cell) finish(config *bundle.Config) {
	c.ignoredOptions()
	c.ignoredOutputPath()
	c.checkSigning()
	c.checkRunner()
	c.addFiles(config)
	c.addFlagFiles()
	call := &c.call
	call.Arch, call.Digest = c.Cell.Arch, config.Digest
	call.Output, call.isDir = c.imageOf(c.Output), ic.Extension(c.Output.Format) == ""
	args := []string{c.op.Name}
	if c.given(ic.FlagBuildDir) == nil {
		args = append(args, ic.FlagBuildDir, argPath(c.options.Images, buildDir, call.Slug))
	}
	if c.op.Takes(ic.FlagConfig) {
		args = append(args, ic.FlagConfig, argPath(c.options.Configs, config.Path))
	}
	call.Args = slices.Concat(args, call.Args, []string{ic.FlagFormat, c.Output.Format, ic.FlagOutput, call.Output})
	for _, f := range c.flags {
		call.extra = append(call.extra, f.words...)
	}
	call.Args = append(call.Args, call.extra...)
	call.isVersioned = c.Output.ImageName != "" || c.Cell.Overrides() != nil
}

// add adds a flag, unless the extra arguments replace it.
func (c *cell) add(name, value string) {
	if !c.checkOnly && (name == ic.FlagRPMSource || c.given(name) == nil) {
		c.call.Args = append(c.call.Args, name, value)
	}
}

func (c *cell) addRPMSources() {
	if !c.op.Takes(ic.FlagRPMSource) {
		return
	}
	const help = "write the path of a `.repo` file or of a directory of RPMs; a URL belongs into a `.repo` file"
	for _, n := range c.RPMSources.List() {
		name := relpath.Resolve(c.Cell.Image.Dir, n.Value)
		switch {
		case n.IsNull() || n.Value == "":
			c.refuse(ic.CodeArgument, place(n), "an RPM source must be a path", help)
		case strings.Contains(n.Value, "://"), !ic.IsRepoFile(name) && c.isRegular(name):
			c.refuse(ic.CodeArgument, place(n), "`"+n.Value+"` cannot be an RPM source", help)
		default:
			c.add(ic.FlagRPMSource, ic.RPMSourceValue(c.fromRoot(name, n)))
		}
	}
}

func (c *cell) addCompression() {
	n := c.Cell.Options(c.Output).Get(compressionKey)
	if n.IsNull() {
		return
	}
	switch level, err := strconv.Atoi(n.Value); {
	case err != nil || level < ic.MinCompression || level > ic.MaxCompression:
		c.refuse(ic.CodeArgument, place(n),
			fmt.Sprintf("`%s` must be a number from %d to %d", compressionKey, ic.MinCompression, ic.MaxCompression),
			"write such a number, or remove the key for the default")
	case slices.Contains(ic.Compressed, c.Output.Format):
		c.add(ic.FlagCompression, strconv.Itoa(level))
	default:
		c.ignore(place(n), "`"+compressionKey+"` has no effect on the format `"+c.Output.Format+"`",
			"remove it: only "+diag.List(ic.Compressed)+" are compressed")
	}
}
