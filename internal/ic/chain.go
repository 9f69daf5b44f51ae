package ic

import (
	"path"

	"tailor/internal/yamltree"
)

// Chain returns the config at name and its direct and indirect base configs, each before those that it overrides. read
// returns the config at a path, or nil, which is then an element of the chain. Absolute paths are not followed.
func Chain(name string, read func(name string) *yamltree.Node) (chain []*yamltree.Node) {
	seen := map[string]bool{name: true}
	for stack := []string{name}; len(stack) > 0; {
		name, stack = stack[len(stack)-1], stack[:len(stack)-1]
		config := read(name)
		chain = append(chain, config)
		EachPath(config, func(n, _ *yamltree.Node, use Use) {
			if base := path.Join(path.Dir(name), n.Value); use == BaseConfig && !path.IsAbs(n.Value) && !seen[base] {
				stack = append(stack, base)
				seen[base] = true
			}
		})
	}
	return chain
}
