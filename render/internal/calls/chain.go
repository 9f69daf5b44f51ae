package calls

import (
	"path/filepath"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// configChain is a config followed by its base configs. For a single value, the first config that sets it wins.
type configChain struct {
	configs []configFile
	// incomplete is true if a base config could not be read, for example a generated one. That config may set any
	// value.
	incomplete bool
}

// configFile is a parsed config. Its relative paths are resolved against dir, which is relative to the workspace root.
type configFile struct {
	root *yamltree.Node
	dir  string
}

// get returns the value of field in the first config that sets it, or nil.
func (c configChain) get(field ic.Field) *yamltree.Node {
	for _, config := range c.configs {
		if n := field.In(config.root); n != nil {
			return n
		}
	}
	return nil
}

// lacksPreview reports whether it is certain that no config of c enables the preview feature.
func (c configChain) lacksPreview(preview string) bool {
	return !c.incomplete && !slices.ContainsFunc(c.configs, func(f configFile) bool {
		return ic.EnablesPreview(f.root, preview)
	})
}

// newConfigChain returns a chain that has only the config of r, without its base configs.
func newConfigChain(r render.Rendering) configChain {
	return configChain{configs: []configFile{{r.Config, r.Cell.Image.Dir}}}
}

// addBaseConfigs appends the base configs that the bundle has read, and marks c incomplete if any is missing.
// bundleRoot is the root of the bundle, relative to the workspace root.
func (c *configChain) addBaseConfigs(bases []bundle.BaseConfig, bundleRoot string) {
	unread := len(ic.FieldBaseConfigs.In(c.configs[0].root).List())
	for _, base := range slices.Backward(bases) {
		if base.Root != nil {
			c.configs = append(c.configs, configFile{base.Root, filepath.Join(bundleRoot, filepath.Dir(base.Path))})
			unread += len(ic.FieldBaseConfigs.In(base.Root).List()) - 1
		}
	}
	c.incomplete = unread > 0
}
