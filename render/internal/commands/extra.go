package commands

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

// flag is a flag among the extra arguments. value is meaningless for a flag that takes none.
type flag struct {
	name, value string
	words       []string // as they were given, up to the next flag
	at          diag.Label
}

func (f flag) isBase() bool { return f.name == ic.FlagImageFile || f.name == ic.FlagImage }

func parseFlags(args []render.Arg) []flag {
	var flags []flag
	for i, arg := range args {
		name, value, joined := strings.Cut(arg.Value, "=")
		if !joined && i+1 < len(args) {
			value = args[i+1].Value
		}
		if strings.HasPrefix(name, "--") || flags == nil {
			flags = append(flags, flag{name: name, value: value, at: diag.Label{Span: arg.Span}})
		}
		flags[len(flags)-1].words = append(flags[len(flags)-1].words, arg.Value)
	}
	return flags
}

// filledExtra returns the extra arguments with the names of the cell filled in. Other names stay as they are, because
// they may be meant for Image Customizer or a wrapper.
func (c *cell) filledExtra() []render.Arg {
	args := slices.Clone(c.options.Extra)
	for i, arg := range args {
		if !template.Is(arg.Value) {
			continue
		}
		names := c.Cell.OutputNames(c.Output)
		args[i].Value = template.FillKnown(arg.Value, func(name string) (string, bool) {
			value, faults := names.Fill(yamltree.NewString(template.Of(name), yamltree.DoubleQuoted, arg.Span), "")
			return value.Value, len(faults) == 0
		})
		if args[i].Value != arg.Value && strings.ContainsFunc(args[i].Value, breaksLine) {
			c.refuse(ic.CodeArgument, diag.Label{Span: arg.Span},
				"with its names filled in, the argument has a line break or another control character",
				"write the value of the param on one line")
		}
	}
	return args
}

// given returns the last flag with a name among the extra arguments of the call, or nil.
func (c *cell) given(name string) *flag {
	for i, f := range slices.Backward(c.flags) {
		if f.name == name {
			return &c.flags[i]
		}
	}
	return nil
}

// isForOthers reports whether an extra flag is not for this call. All images of the workspace count, because each job
// of a pipeline gets the same flags.
func (c *cell) isForOthers(f flag) bool {
	some := func(test func(*ic.Operation) bool) bool {
		return slices.ContainsFunc(c.w.Images, func(img *render.Image) bool {
			return img.Operation != c.op.Name && test(ic.OperationNamed(img.Operation))
		})
	}
	switch {
	case f.isBase() && c.parent != nil && c.selected[c.parent.Output.Slug]:
		return true
	case c.op.Lacks(f.name):
		return some(func(op *ic.Operation) bool { return op.Takes(f.name) })
	}
	preview := c.previewFor(f.name)
	return preview != "" && c.chain.lacks(preview) &&
		some(func(op *ic.Operation) bool { return slices.Contains(op.Required, f.name) })
}

// checkExtra returns the errors about extra arguments that would make all calls read or write the same.
func (p *Planner) checkExtra() []diag.Diagnostic {
	const images = "name the directory of the images with `--images-dir`"
	helps := map[string]string{
		ic.FlagConfig: "name the directory of the configs with `--output-dir`",
		ic.FlagFormat: "write the format into `outputs`",
		ic.FlagOutput: images, ic.FlagOutputAlias: images,
	}
	var out []diag.Diagnostic
	for _, f := range p.extra {
		if help := helps[f.name]; help != "" {
			out = append(out, problem(ic.CodeArgument, f.at, "tailor writes `"+f.name+"` for each cell", help))
		}
	}
	return out
}
