package calls

import (
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/render"
)

const signingKey = "signing"

// unsupportedKeys are the keys of images and fragments that would change the image, but that no call implements.
var unsupportedKeys = []struct{ key, help string }{
	{signingKey, "the image will not be signed, so sign it in a separate step"},
	{"injectFiles", "run `" + ic.Program + " inject-files` in a separate step"},
	{"toolsDir", "prepare the directory yourself, and add `-- " + ic.FlagToolsDir + " DIR` at the end of the command"},
	{toolchainKey, "add `--ic docker` to build in that container"},
}

// warnIgnored warns of a setting that has no effect on the call. It does nothing for [Check].
func (c *callBuilder) warnIgnored(at diag.Label, message, help string) {
	if !c.checkOnly {
		c.warn(ic.CodeIgnored, at, message, help)
	}
}

// checkOutputOptions warns of each key in the entry of `outputs` that has no flag in Image Customizer.
func (c *callBuilder) checkOutputOptions() {
	options := c.Cell.Options(c.Output)
	for _, key := range options.Keys() {
		if n := yamltree.NonNull(options, key); n != nil && key != "format" && key != compressionKey && key != zstdKey {
			c.warnIgnored(labelOf(n), "the output option `"+key+"` is unsupported and ignored",
				diag.Suggest(key, []string{compressionKey, zstdKey}, "remove it, or do that in a separate step"))
		}
	}
}

// checkOutputPath warns if `output.image.path` in the config is not where the call writes the image.
func (c *callBuilder) checkOutputPath() {
	n := c.chain.Get(ic.FieldOutputFile)
	if n == nil || n.Value == "" || c.Output.ImageName != "" && path.Base(n.Value) == c.Output.ImageFile() {
		return
	}
	named := relpath.Resolve(filepath.Join(c.options.Configs, c.Cell.Image.Dir), n.Value)
	if samePath(named, c.finder.ImagePath(c.Output)) {
		return
	}
	name := strings.TrimSuffix(path.Base(strings.Trim(n.Span.Text(), `"'`)), ic.Extension(c.Output.Format))
	help := "remove this `path`; to name the image, write `imageName: " + strconv.Quote(name) +
		"` next to the image's `name`"
	if len(c.Cell.Image.Matrix) > 0 && !template.Is(name) { // all cells would get this name
		help = "remove this `path`; to name the images, set `imageName` to a name with a `${...}` for each axis"
	}
	c.warnIgnored(labelOf(n),
		"the image is written to the directory `"+c.options.Images+"`, not to `"+string(ic.FieldOutputFile)+"`",
		help)
}

// checkSigning rejects a cell that enables `signing`, if RefuseUnsigned is set. The last layer with `signing` decides.
func (c *callBuilder) checkSigning() {
	if !c.RefuseUnsigned {
		return
	}
	for _, l := range slices.Backward(c.Cell.Layers) {
		document := l.Node(c.Cell.Image)
		if yamltree.NonNull(document, signingKey) == nil {
			continue
		}
		if at, isOn := findEnabledKey(document, signingKey); isOn {
			c.reportUnbuildable(ic.CodeIgnored, at, "tailor cannot sign images, so this one would be unsigned",
				"remove `signing`, and sign the image in a separate step; `tailor commands` prints rules for make")
		}
		return
	}
}

// checkUnsupportedKeys returns a warning for each of unsupportedKeys that a layer of a selected cell sets.
func (p *Planner) checkUnsupportedKeys() []diag.Diagnostic {
	var out []diag.Diagnostic
	seen := map[*render.Layer]bool{}
	for _, c := range p.plan.Cells {
		for _, l := range c.Layers {
			if !seen[l] {
				seen[l] = true
				out = append(out, p.unsupportedKeysIn(l.Node(c.Image))...)
			}
		}
	}
	return out
}

// unsupportedKeysIn returns the warnings for one layer. With RefuseUnsigned, it leaves `signing` to checkSigning.
func (p *Planner) unsupportedKeysIn(document *yamltree.Node) []diag.Diagnostic {
	var out []diag.Diagnostic
	for _, setting := range unsupportedKeys {
		isHandled := setting.key == signingKey && p.RefuseUnsigned || setting.key == toolchainKey && p.program.engine != ""
		if at, isOn := findEnabledKey(document, setting.key); isOn && !isHandled {
			out = append(out, newWarning(ic.CodeIgnored, at, "`"+setting.key+"` is unsupported and ignored", setting.help))
		}
	}
	return out
}

// findEnabledKey reports whether document sets key to a value other than null or `false` and, if so, returns a label
// for the key.
func findEnabledKey(document *yamltree.Node, key string) (at diag.Label, isOn bool) {
	if n := yamltree.NonNull(document, key); n == nil || strings.EqualFold(n.Value, "false") {
		return at, false
	}
	return diag.Label{Span: document.Entries[document.Index(key)].Key.Span}, true
}
