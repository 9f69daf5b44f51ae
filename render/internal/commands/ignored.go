package commands

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/render"
)

const signingKey = "signing"

// ignored are the keys of images and fragments that would change the image, and that no call carries out.
var ignored = []struct{ key, help string }{
	{signingKey, "the image will not be signed: sign it in a step of your own"},
	{"injectFiles", "run `" + ic.Program + " inject-files` in a step of your own"},
	{"toolsDir", "prepare the directory yourself, and end the command with `-- " + ic.FlagToolsDir + " DIR`"},
	{"toolchain", "name that version of Image Customizer with `--ic`"},
}

// ignore reports a setting that the call leaves out.
func (c *cell) ignore(at diag.Label, message, help string) {
	if !c.checkOnly {
		c.warn(ic.CodeIgnored, at, message, help)
	}
}

// ignoredOptions reports the options of the output that have no flag.
func (c *cell) ignoredOptions() {
	options := c.Cell.Options(c.Output)
	for _, key := range options.Keys() {
		if n := set(options, key); n != nil && key != "format" && key != compressionKey {
			c.ignore(place(n), "tailor does not carry out `"+key+"` of an output",
				diag.Suggest(key, []string{compressionKey}, "remove it, or do that in a step of your own"))
		}
	}
}

// ignoredOutputPath reports an `output.image.path` that the call does not write.
func (c *cell) ignoredOutputPath() {
	n := c.chain.get(ic.FieldOutputFile)
	if n == nil || n.Value == "" || c.Output.ImageName != "" && path.Base(n.Value) == c.Output.ImageFile() {
		return
	}
	named := relpath.Resolve(filepath.Join(c.options.Configs, c.Cell.Image.Dir), n.Value)
	if samePath(named, c.imageOf(c.Output)) {
		return
	}
	name := strings.TrimSuffix(path.Base(strings.Trim(n.Span.Text(), `"'`)), ic.Extension(c.Output.Format))
	c.ignore(place(n),
		"the image is written to the directory `"+c.options.Images+"`, not to `"+string(ic.FieldOutputFile)+"`",
		"write `imageName: \""+name+"\"` in image.yaml to give it this name, or remove this `path`")
}

// checkSigning refuses a cell that is meant to be signed, see RefuseUnsigned. The last layer with `signing` decides.
func (c *cell) checkSigning() {
	if !c.RefuseUnsigned {
		return
	}
	for _, l := range slices.Backward(c.Cell.Layers) {
		document := l.Node(c.Cell.Image)
		if set(document, signingKey) == nil {
			continue
		}
		if at, isOn := settingIn(document, signingKey); isOn {
			c.refuse(ic.CodeIgnored, at, "tailor cannot sign images, so this one would be unsigned",
				"remove `signing`, and sign the image in a step of your own; `tailor commands` prints rules for make")
		}
		return
	}
}

// ignoredSettings returns a warning for each ignored key in a layer of a selected cell.
func (p *Planner) ignoredSettings() []diag.Diagnostic {
	var out []diag.Diagnostic
	seen := map[*render.Layer]bool{}
	for _, c := range p.plan.Cells {
		for _, l := range c.Layers {
			if !seen[l] {
				seen[l], out = true, append(out, p.ignoredKeys(l.Node(c.Image))...)
			}
		}
	}
	return out
}

func (p *Planner) ignoredKeys(document *yamltree.Node) []diag.Diagnostic {
	var out []diag.Diagnostic
	for _, setting := range ignored {
		if at, isOn := settingIn(document, setting.key); isOn && (setting.key != signingKey || !p.RefuseUnsigned) {
			out = append(out, warning(ic.CodeIgnored, at, "tailor does not carry out `"+setting.key+"`", setting.help))
		}
	}
	return out
}

// settingIn returns the place of a key in a document, and whether it has a value other than `false`.
func settingIn(document *yamltree.Node, key string) (at diag.Label, isOn bool) {
	if n := set(document, key); n == nil || strings.EqualFold(n.Value, "false") {
		return at, false
	}
	return diag.Label{Span: document.Entries[document.Index(key)].Key.Span}, true
}
