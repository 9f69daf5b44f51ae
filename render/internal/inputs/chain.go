package inputs

import (
	"cmp"
	"path/filepath"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// Chain is a config followed by its base configs. For a single value, the first config that sets it wins.
type Chain struct {
	Configs []ConfigFile
	// Incomplete is true if a base config could not be read, for example a generated one. That config may set any
	// value.
	Incomplete bool
}

// ConfigFile is a parsed config. Its relative paths are resolved against Dir, which is relative to the workspace root.
type ConfigFile struct {
	Root *yamltree.Node
	Dir  string
}

// Get returns the value of field in the first config that sets it, or nil.
func (c Chain) Get(field ic.Field) *yamltree.Node {
	for _, config := range c.Configs {
		if n := field.In(config.Root); n != nil {
			return n
		}
	}
	return nil
}

// LacksPreview reports whether it is certain that no config of c enables the preview feature.
func (c Chain) LacksPreview(preview string) bool {
	return !c.Incomplete && !slices.ContainsFunc(c.Configs, func(f ConfigFile) bool {
		return ic.EnablesPreview(f.Root, preview)
	})
}

// WithInputImage returns the first config that names a base image in `input.image`, or the zero ConfigFile.
func (c Chain) WithInputImage() ConfigFile {
	for _, config := range c.Configs {
		file := ic.FieldInputFile.In(config.Root)
		inRegistry := cmp.Or(ic.FieldInputOCI.In(config.Root), ic.FieldInputAzureLinux.In(config.Root))
		if file != nil && file.Value != "" || inRegistry != nil {
			return config
		}
	}
	return ConfigFile{}
}

// NewChain returns config with the base configs that its bundle has read.
func NewChain(w *render.Workspace, config *bundle.Config) Chain {
	c := Chain{Configs: []ConfigFile{{config.Config, config.Cell.Image.Dir}}}
	unread := len(ic.FieldBaseConfigs.In(config.Config).List())
	for _, base := range slices.Backward(config.BaseConfigs()) {
		if base.Root != nil {
			dir := filepath.Join(w.Settings.BundleRoot, filepath.Dir(base.Path))
			c.Configs = append(c.Configs, ConfigFile{base.Root, dir})
			unread += len(ic.FieldBaseConfigs.In(base.Root).List()) - 1
		}
	}
	c.Incomplete = unread > 0
	return c
}
