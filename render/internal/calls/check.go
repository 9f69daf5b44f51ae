package calls

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// labelOf returns a label that points at n in a diagnostic.
func labelOf(n *yamltree.Node) diag.Label { return diag.Label{Span: n.Shown(nil), Via: n.Via.Sites()} }

func newError(code diag.Code, at diag.Label, message, help string) diag.Diagnostic {
	return diag.Diagnostic{Code: code, Message: message, Help: help, Labels: []diag.Label{at}}
}

func newWarning(code diag.Code, at diag.Label, message, help string) diag.Diagnostic {
	d := newError(code, at, message, help)
	d.Severity = diag.Warning
	return d
}

func (c *callBuilder) warn(code diag.Code, at diag.Label, message, help string) {
	c.problems = append(c.problems, newWarning(code, at, message, help))
}

// reportMissing reports an error about something that the call lacks. For [Check] it reports nothing, because a command
// line could still supply it.
func (c *callBuilder) reportMissing(code diag.Code, at diag.Label, message, help string) {
	if !c.checkOnly {
		c.problems = append(c.problems, newError(code, at, message, help))
	}
}

// reportUnbuildable reports that no call can build the cell. That is an error, but for [Check] a warning.
func (c *callBuilder) reportUnbuildable(code diag.Code, at diag.Label, message, help string) {
	if c.checkOnly {
		c.warn(code, at, message, help)
	} else {
		c.reportMissing(code, at, message, help)
	}
}

// operationLabel returns a label that points at the `operation` of the image, or else at its name.
func (c *callBuilder) operationLabel() diag.Label {
	image := c.Cell.Image.Node()
	return labelOf(cmp.Or(yamltree.NonNull(image, "operation"), image.Get("name")))
}

// checkFormat checks the format against the operation, the base and the config.
func (c *callBuilder) checkFormat() {
	format := c.Output.Format
	requireFormat := func(formats []string, subject string, cause diag.Label) {
		if slices.Contains(formats, format) {
			return
		}
		if n := c.Cell.Options(c.Output).Get("format"); n != nil {
			cause = labelOf(n)
		}
		c.reportUnbuildable(ic.CodeFormat, cause, subject+" cannot produce the format `"+format+"`",
			"write "+diag.Either(formats)+" as the `format` in `outputs`")
	}
	if c.op.Name != ic.Customize {
		requireFormat(c.op.Formats, "`operation: "+c.op.Name+"`", c.operationLabel())
	} else if ic.IsISO(c.call.base.Path) {
		requireFormat(ic.LiveFormats, "an ISO base", c.baseAt)
	}
	if n := c.chain.Get(ic.FieldRemovePackageManager); n != nil && strings.EqualFold(n.Value, "true") {
		requireFormat(ic.PlainDiskFormats, "a config with `"+string(ic.FieldRemovePackageManager)+"`", labelOf(n))
	}
	if n := c.chain.Get(ic.FieldFormat); n != nil && n.Value != format {
		c.warn(ic.CodeOtherFormat, labelOf(n), "the config asks for `"+n.Value+"`, but the cell is built as `"+format+"`",
			"write `outputs: { $replace: [{ format: "+n.Value+" }] }` next to `config`, or remove this `format`")
	}
}

// checkFlags checks that the call has the flags and preview features that its operation requires, and that the
// operation accepts the flags after `--`.
func (c *callBuilder) checkFlags() {
	if c.op.Preview != "" {
		c.checkPreview(c.op.Preview, "`operation: "+c.op.Name+"`", c.operationLabel())
	}
	for _, name := range c.op.Required {
		if name == ic.FlagConfig {
			continue
		}
		c.checkFlagPreview(name, c.operationLabel())
		switch needs := "`operation: " + c.op.Name + "` needs "; {
		case c.findExtraFlag(name) != nil:
		case name == ic.FlagDistroVersion:
			c.reportMissing(ic.CodeArgument, c.operationLabel(), needs+"`"+name+"`",
				"write `"+name+" 3.0`, or your version, after `--`")
		case name != ic.FlagRPMSource:
			c.reportMissing(ic.CodeArgument, c.operationLabel(), needs+"`"+name+"`",
				"add `-- "+name+" DIR` at the end of the command")
		case len(c.RPMSources.List()) == 0:
			c.reportMissing(ic.CodeArgument, c.operationLabel(), needs+"an RPM source", "write `rpmSources: [FILE.repo]`")
		}
	}
	for _, f := range c.extraFlags {
		if c.op.Rejects(f.Name) {
			help := "remove it"
			if f.At.Span.IsCommandLine() {
				help += ", since no image in the workspace accepts it"
			}
			c.reportUnbuildable(ic.CodeArgument, f.At, "`operation: "+c.op.Name+"` does not accept `"+f.Name+"`", help)
		} else if !slices.Contains(c.op.Required, f.Name) {
			c.checkFlagPreview(f.Name, c.operationLabel())
		}
	}
}

// checkFlagPreview reports the flag name if it needs a preview feature that the config does not enable.
func (c *callBuilder) checkFlagPreview(name string, at diag.Label) {
	if preview := c.previewFor(name); preview != "" {
		c.checkPreview(preview, "the Image Customizer flag `"+name+"`", at)
	}
}

// previewFor returns the preview that the config needs for a flag, or "".
func (c *callBuilder) previewFor(flag string) string {
	for _, need := range ic.PreviewFlags {
		if need.Flag == flag && c.op.Accepts(ic.FlagConfig) {
			return need.Preview
		}
	}
	return ""
}

// checkPreview reports that subject needs a preview feature, if the config does not enable it.
func (c *callBuilder) checkPreview(preview, subject string, at diag.Label) {
	if c.chain.LacksPreview(preview) {
		c.reportUnbuildable(ic.CodePreview, at,
			subject+" needs the preview feature `"+preview+"`", previewHelp(preview))
	}
}

// previewHelp returns the help that says how to enable the preview feature named preview.
func previewHelp(preview string) string {
	return "write `" + string(ic.FieldPreviews) + ": [" + preview + "]` in `config`"
}
