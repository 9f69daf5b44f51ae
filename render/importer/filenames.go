package importer

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/template"
)

// shortName returns the name of the config as `fileName` says it: without `.yaml`, unless another extension is left.
func (c *Config) shortName() string {
	if layout.IsYAML(c.Name) {
		return c.FileName()
	}
	return strings.TrimSuffix(c.FileName(), ".yaml")
}

// takenNames returns the names that a new param cannot have.
func (img *Image) takenNames() names {
	return newNames(slices.Concat(img.Matrix.AxisNames(), img.Workspace.Get("params").Keys())...)
}

// fileParam returns the name of the param with the name of a config.
func (img *Image) fileParam() string { return img.takenNames().take("file") }

// nameFiles finds out how the configs are named. If no rule holds for all, the name is a param. Then it returns the
// default of the param, and the other cells keep theirs.
func (img *Image) nameFiles(documents values) (usual string) {
	names := make([]string, 0, len(documents))
	extensions := make([]string, 0, len(documents))
	for cell, d := range documents {
		names = append(names, d.Get("params").Children[0].Scalar.Value)
		extensions = append(extensions, strings.TrimSuffix(path.Ext(img.Configs[cell].FileName()), ".yaml"))
	}
	byParam := template.Ref(img.fileParam())
	switch {
	case img.FileName != "" && img.FileName != byParam && len(distinct(extensions)) == 1:
		img.FileName = strings.TrimSuffix(img.FileName, ".yml") + extensions[0]
	case len(distinct(names)) == 1:
		img.FileName = names[0]
	default:
		img.FileName = byParam
		return img.usualName(documents)
	}
	for _, d := range documents {
		d.Get("params").Children = nil
	}
	return ""
}

// usualName returns the template that gives most configs their names, or "". It removes the params of these configs.
func (img *Image) usualName(documents values) string {
	best := ""
	users := partition{}
	for cell, c := range img.Configs {
		params := documents[cell].Get("params")
		pattern := params.Children[0].Scalar.Value
		for _, pin := range c.Cell {
			pattern = withAxis(pattern, pin)
		}
		users.add(pattern, cell, params)
		axes := strings.Count(pattern, "${")
		if axes > 0 && cmp.Or(len(users[pattern])-len(users[best]), axes-strings.Count(best, "${")) > 0 {
			best = pattern
		}
	}
	for _, params := range users[best] {
		params.Children = nil
	}
	return best
}
