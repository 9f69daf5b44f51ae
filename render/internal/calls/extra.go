package calls

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/internal/inputs"
)

// effectiveWords returns the words of f that can change the image. The directories of its inputs are left out,
// because the record has the content of each input, or its whole path if it does not exist on this machine.
func effectiveWords(f inputs.Flag) []string {
	names := f.Paths()
	if len(names) == 0 || len(f.Words) > 2 {
		return f.Words[min(neutralWords(f.Words[0]), len(f.Words)):]
	}
	words := []string{f.Name}
	for _, name := range names {
		words = append(words, filepath.Base(name))
	}
	return words
}

// neutralWords returns how many words, starting with word, make up a flag that does not change the image. That is 0
// for any other word.
func neutralWords(word string) int {
	name, _, isJoined := strings.Cut(word, "=")
	values, isNeutral := ic.NeutralFlags[name]
	switch {
	case !isNeutral:
		return 0
	case isJoined:
		return 1
	}
	return 1 + values
}

// parseExtraFlags groups args into flags. The first argument starts a flag, and so does each one that begins with `--`.
func parseExtraFlags(args []render.Arg) []inputs.Flag {
	var flags []inputs.Flag
	for i, arg := range args {
		name, value, joined := strings.Cut(arg.Value, "=")
		if !joined && i+1 < len(args) {
			value = args[i+1].Value
		}
		if strings.HasPrefix(name, "--") || flags == nil {
			flags = append(flags, inputs.Flag{Name: name, Value: value, At: diag.Label{Span: arg.Span}})
		}
		flags[len(flags)-1].Words = append(flags[len(flags)-1].Words, arg.Value)
	}
	return flags
}

// cellFlags returns the flags that the cell gets apart from those after `--`: its build directory below
// BuildDirBase, and its `extraParams`.
func (c *callBuilder) cellFlags() (flags []inputs.Flag) {
	if c.BuildDirBase != "" {
		dir := relpath.Arg(c.BuildDirBase, c.Output.Slug)
		c.call.buildDir = dir
		flags = append(flags, inputs.Flag{Name: ic.FlagBuildDir, Value: dir, Words: []string{ic.FlagBuildDir, dir}})
	}
	return append(flags, inputs.CellFlags(c.Rendering)...)
}

// expandExtraArgs returns the arguments after `--` with the `${name}`s of the cell expanded. Unknown names are left as
// they are, because they may be meant for Image Customizer or a wrapper.
func (c *callBuilder) expandExtraArgs() []render.Arg {
	args := slices.Clone(c.options.Extra)
	for i, arg := range args {
		if !template.Is(arg.Value) {
			continue
		}
		names := c.Cell.OutputNames(c.Output)
		args[i].Value = template.ExpandKnown(arg.Value, func(name string) (string, bool) {
			value, faults := names.Fill(yamltree.NewString(template.Ref(name), yamltree.DoubleQuoted, arg.Span), "")
			return value.Value, len(faults) == 0
		})
		if args[i].Value != arg.Value && strings.ContainsFunc(args[i].Value, breaksLine) {
			c.reportUnbuildable(ic.CodeArgument, diag.Label{Span: arg.Span},
				"after `${...}` is substituted, the argument has a line break or another control character",
				"write the value of the param on one line")
		}
	}
	return args
}

// findExtraFlag returns the last flag called name in c.extraFlags, or nil.
func (c *callBuilder) findExtraFlag(name string) *inputs.Flag {
	return inputs.LastFlag(c.extraFlags, name)
}

// isForOtherCalls reports whether this call should drop f: f sets the base image although a selected parent provides
// it, or f is meant for an image with another operation. It considers all images of the workspace, not only the
// selected ones, because each job of a pipeline gets the same flags.
func (c *callBuilder) isForOtherCalls(f inputs.Flag) bool {
	anyOtherOp := func(test func(*ic.Operation) bool) bool {
		return slices.ContainsFunc(c.w.Images, func(img *render.Image) bool {
			return img.Operation != c.op.Name && test(ic.OperationNamed(img.Operation))
		})
	}
	switch {
	case f.SetsBaseImage() && c.parent != nil && c.selected[c.parent.Output.Slug]:
		return true
	case c.op.Rejects(f.Name):
		return anyOtherOp(func(op *ic.Operation) bool { return op.Accepts(f.Name) })
	}
	preview := c.previewFor(f.Name)
	return preview != "" && c.chain.LacksPreview(preview) &&
		anyOtherOp(func(op *ic.Operation) bool { return slices.Contains(op.Required, f.Name) })
}

// checkReservedFlags returns an error for each flag after `--` that tailor must set for each cell: the config, the
// format and the output. Such a flag would give all calls the same value.
func (p *Planner) checkReservedFlags() []diag.Diagnostic {
	const images = "use `--images-dir` to choose where the images are written"
	helps := map[string]string{
		ic.FlagConfig: "use `--output-dir` to say where the configs are",
		ic.FlagFormat: "set the format in `outputs`",
		ic.FlagOutput: images, ic.FlagOutputAlias: images,
	}
	if p.BuildDirBase != "" {
		helps[ic.FlagBuildDir] = "remove it, or remove `--build-dir-base`"
	}
	var out []diag.Diagnostic
	for _, f := range p.extra {
		if help := helps[f.Name]; help != "" {
			out = append(out, newError(ic.CodeArgument, f.At, "tailor sets `"+f.Name+"` itself for each cell", help))
		}
	}
	return out
}

// UserFlag returns the value that the user has given to a flag of c, or "".
func UserFlag(c Call, name string) (value string) {
	for _, f := range c.userFlags {
		if f.Name == name {
			value = f.Value
		}
	}
	return value
}

// HasLogFlag reports whether the user passes `--log-file` to c, among its flags or in the command.
func HasLogFlag(l *List, c Call) bool {
	return strings.Contains(l.options.Program, ic.FlagLogFile) ||
		slices.ContainsFunc(c.Args, func(arg string) bool { return strings.HasPrefix(arg, ic.FlagLogFile) })
}
