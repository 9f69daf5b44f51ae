package calls

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/inputs"
)

// compressionKey is the key in an entry of `outputs` that sets [ic.FlagCompression].
const compressionKey = "cosiCompressionLevel"

// draft is a call under construction, with the problems found in it so far.
type draft struct {
	call        Call
	baseAt      diag.Label // where the base image is named
	sideOutputs []sideOutput
	problems    []diag.Diagnostic
}

// callBuilder builds and checks the draft for one output of a cell.
type callBuilder struct {
	*Planner
	render.Rendering
	draft

	op         *ic.Operation // the subcommand of Image Customizer
	chain      inputs.Chain
	parent     *bundle.Parent // the cell whose image is the base image, or nil
	extraFlags []inputs.Flag  // those of `extraParams`, and the flags after `--` that apply to this call
}

// addAndCheckFlags adds the flags that follow from the settings of the cell, and checks them and the config. It is the
// part of building a call that [Check] runs too.
func (c *callBuilder) addAndCheckFlags() {
	c.call.Slug = c.Output.Slug
	c.extraFlags = append(c.cellFlags(), slices.DeleteFunc(parseExtraFlags(c.expandExtraArgs()), c.isForOtherCalls)...)
	c.addBaseFlags()
	c.checkIgnoredBaseKeys()
	c.addRPMSources()
	c.addCompression()
	c.checkZstdKey()
	c.addSideOutputs()
	c.checkFormat()
	c.checkFlags()
	c.checkConfig()
}

// completeCall runs the checks that only a real call needs, and fills in the files, the output and the final arguments.
func (c *callBuilder) completeCall() {
	config := c.call.config
	c.checkOutputOptions()
	c.checkOutputPath()
	c.checkSigning()
	c.checkOutputArtifacts()
	c.checkRunner()
	c.addInputs()
	c.addParents()
	c.addSideDirs()
	call := &c.call
	call.Arch = c.Cell.Arch
	call.Digest = config.Digest
	call.Output = c.finder.ImagePath(c.ownOutput())
	call.isDir = ic.Extension(c.Output.Format) == ""
	call.userFlags = c.extraFlags
	c.checkPacksItself()
	if c.op.Accepts(ic.FlagConfig) {
		call.configPath = relpath.Arg(c.options.Configs, config.Path)
	}
	c.addStaging()
	c.addZstd()
	call.isVersioned = c.Output.ImageName != "" || c.Cell.Overrides() != nil
	buildDir := call.cell.BuildDir()
	if c.program.engine == "" {
		effective := strings.ReplaceAll(c.program.effective, c.finder.Root, ".") // a workspace may move
		c.call = c.withArgs(c.options.Program, effective, buildDir)
		return
	}
	installed := c.withArgs(ic.Program, ic.Program, buildDir)
	c.call = c.withArgs(inContainer, inContainer, containerBuildDir) // the engine and the mounts change no image
	c.addContainer()
	if c.IsFallback {
		installed.isInstalled = true
		c.call.installed = &installed
	}
}

// withArgs returns c.call with its final arguments and its hashes. effective is the part of program that can change the
// image.
func (c *callBuilder) withArgs(program, effective, buildDir string) Call {
	call := c.call
	args := []string{c.op.Name}
	if c.findExtraFlag(ic.FlagBuildDir) == nil {
		args = append(args, ic.FlagBuildDir, buildDir)
	}
	if call.configPath != "" {
		args = append(args, ic.FlagConfig, call.configArg())
	}
	var flags, effectiveFlags []string //nolint:prealloc // their lengths vary
	for _, f := range c.extraFlags {
		flags = append(flags, f.Words...)
		effectiveFlags = append(effectiveFlags, effectiveWords(f)...)
	}
	output := []string{ic.FlagFormat, c.Output.Format, ic.FlagOutput, call.outputArg()}
	call.Args = slices.Concat(args, call.Args, output, flags)
	call.hash = callHash(effective+call.stagingMark, effectiveFlags)
	call.oldHash = callHash(program+call.stagingMark, flags)
	return call
}

// callHash returns a hash of the parts of a call that its digest does not cover: the program and the user's flags.
func callHash(program string, flags []string) string {
	return shortHash(program + "\n" + shell.Join(flags))
}

// addFlag appends a flag to the call, unless the user overrides it after `--`. RPM sources accumulate instead. It does
// nothing for [Check].
func (c *callBuilder) addFlag(name, value string) {
	if !c.checkOnly && (name == ic.FlagRPMSource || c.findExtraFlag(name) == nil) {
		c.call.Args = append(c.call.Args, name, value)
	}
}

// addRPMSources adds a flag for each item of `rpmSources`, if the subcommand accepts that flag. It reports an empty
// item, a URL, and a regular file other than a `.repo` file.
func (c *callBuilder) addRPMSources() {
	if !c.op.Accepts(ic.FlagRPMSource) {
		return
	}
	const help = "write the path of a `.repo` file or of a directory of RPMs; put a URL inside a `.repo` file"
	for _, n := range c.RPMSources.List() {
		name := relpath.Resolve(c.Cell.Image.Dir, n.Value)
		switch {
		case n.IsNull() || n.Value == "":
			c.reportUnbuildable(ic.CodeArgument, labelOf(n), "an RPM source must be a path", help)
		case strings.Contains(n.Value, "://"), !ic.IsRepoFile(name) && c.isRegular(name):
			c.reportUnbuildable(ic.CodeArgument, labelOf(n), "`"+n.Value+"` cannot be an RPM source", help)
		default:
			c.checkArgPath(name, labelOf(n))
			c.addFlag(ic.FlagRPMSource, ic.RPMSourceValue(c.finder.FromRoot(name)))
		}
	}
}

// addCompression adds the flag for the output's `cosiCompressionLevel`, if that is set. It reports an invalid level,
// and a format that is not compressed.
func (c *callBuilder) addCompression() {
	n := c.Cell.Options(c.Output).Get(compressionKey)
	if n.IsNull() {
		return
	}
	switch level, err := strconv.Atoi(n.Value); {
	case err != nil || level < ic.MinCompression || level > ic.MaxCompression:
		c.reportUnbuildable(ic.CodeArgument, labelOf(n),
			fmt.Sprintf("`%s` must be a number from %d to %d", compressionKey, ic.MinCompression, ic.MaxCompression),
			"write a number in that range, or remove the key to use the default")
	case slices.Contains(ic.CompressedFormats, c.Output.Format):
		c.addFlag(ic.FlagCompression, strconv.Itoa(level))
	default:
		c.warnIgnored(labelOf(n), "`"+compressionKey+"` has no effect on the format `"+c.Output.Format+"`",
			"remove it: only "+diag.List(ic.CompressedFormats)+" are compressed")
	}
}
