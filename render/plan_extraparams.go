package render

import (
	"slices"
	"strings"
	"unicode"

	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

const extraParamsKey = "extraParams"

var extraParamKeys = keySpec{where: "an item of `extraParams`", names: []string{"param", "value"}}

// reservedParams are the flags that `extraParams` cannot have, each with what to do instead.
var reservedParams = []struct {
	flags []string
	help  string
}{
	{[]string{ic.FlagConfig}, "write the config under `config`"},
	{[]string{ic.FlagImage, ic.FlagImageFile}, "name the base image under `base`"},
	{[]string{ic.FlagFormat, ic.FlagCompression}, "set it under `outputs`"},
	{[]string{ic.FlagOutput, ic.FlagOutputAlias}, "name the image with `imageName`, and its directory with `--images-dir`"},
	{[]string{ic.FlagRPMSource}, "list the source under `rpmSources`"},
	{
		[]string{
			ic.FlagBuildDir, ic.FlagImageCache, ic.FlagToolsDir,
			"--log-format", "--log-color", "--log-level", "--log-file",
		},
		"it depends on the machine, so write it after `--` on the command line",
	},
}

// checkExtraParams adds an error for each invalid item of the merged `extraParams`.
func (c *Cell) checkExtraParams() {
	const help = "write `- { param: --FLAG, value: VALUE }`, or `- { param: --FLAG }` for a flag without a value"
	for _, item := range c.mapList(c.setup, extraParamsKey, "an item of `extraParams`", help) {
		c.checkKeys(item, extraParamsKey, extraParamKeys)
		param := c.get(item, "param", yamltree.Scalar)
		value := c.get(item, "value", yamltree.Scalar)
		switch {
		case scalarText(param) == "" && !extraParamKeys.hasTypoOf(item, "param"):
			c.fail(CodeMissingKey, item, "an item of `extraParams` needs a `param`", help)
		case strings.ContainsFunc(scalarText(param)+scalarText(value), unicode.IsControl):
			c.fail(CodeBadValue, item, "a flag cannot have a line break or another control character",
				"write it on one line, without `|` or `>`")
		case strings.Contains(scalarText(param), " ") || scalarText(param) == "--":
			c.fail(CodeBadValue, param, "`param` must be a single flag", help)
		case param != nil:
			c.checkReservedParam(param)
		}
	}
}

// checkReservedParam adds an error if param is one of reservedParams.
func (c *Cell) checkReservedParam(param *yamltree.Node) {
	flag, _, _ := strings.Cut(param.Value, "=")
	for _, reserved := range reservedParams {
		if slices.Contains(reserved.flags, flag) {
			c.fail(CodeBadValue, param, "`extraParams` cannot have the flag `"+flag+"`", reserved.help)
		}
	}
}
