package checkwith

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// standIn is the content of a file that is not generated yet. Image Customizer parses package lists and base configs,
// and refuses empty ones.
const standIn = "{}\n"

// addStandIns creates the generated files and the images of parents that are missing in a temporary copy of a bundle,
// so that a checker can go on to the rest of each config.
func addStandIns(dir string, configs []bundle.Config) error {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	all := map[string]bool{}
	for i := range configs {
		if len(configs[i].Cell.Image.Generated) > 0 || len(configs[i].Parents) > 0 {
			noteMadeLater(all, &configs[i])
		}
	}
	for name, isDir := range all {
		switch _, missing := root.Lstat(name); {
		case !errors.Is(missing, fs.ErrNotExist):
		case isDir:
			err = root.MkdirAll(name, 0o700)
		default:
			err = errors.Join(root.MkdirAll(path.Dir(name), 0o700), root.WriteFile(name, []byte(standIn), 0o600))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteMadeLater adds the generated paths and the images of parents that a config and its base configs name, and whether
// each is a directory.
func noteMadeLater(all map[string]bool, c *bundle.Config) {
	for _, file := range append(slices.Clip(c.BaseConfigs()), bundle.BaseConfig{Path: c.Path, Root: c.Config}) {
		isDir := map[*yamltree.Node]bool{}
		ic.HostDirs.Each(file.Root, func(_ yamltree.Path, n *yamltree.Node) { isDir[n] = true })
		ic.EachPath(file.Root, func(n, _ *yamltree.Node, use ic.Use) {
			name := path.Join(path.Dir(file.Path), n.Value)
			isInput := (use.IsRead() || use == ic.InputImage) && !path.IsAbs(n.Value)
			namesParent := slices.ContainsFunc(c.Parents, func(p bundle.Parent) bool { return p.At.Span == n.Span })
			if isInput && (isGenerated(c, name) || namesParent) {
				all[name] = isDir[n]
			}
		})
	}
}

// isGenerated reports whether a later step makes or fills a path of the bundle.
func isGenerated(c *bundle.Config, name string) bool {
	fromImage, err := filepath.Rel(path.Dir(c.Path), name)
	name = path.Join(c.Cell.Image.Dir, fromImage)
	return err == nil && layout.Overlaps(c.Cell.Image.Generated, name)
}
