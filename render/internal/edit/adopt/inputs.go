package adopt

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/importer"
)

// eachInput visits the relative paths of what Image Customizer reads for a config, joined to a directory.
func eachInput(dir string, config *yamltree.Node, visit func(name string, use ic.Use)) {
	ic.EachPath(config, func(n, _ *yamltree.Node, use ic.Use) {
		if use.IsRead() && !path.IsAbs(n.Value) {
			visit(path.Join(dir, n.Value), use)
		}
	})
}

// copiedFiles returns the files and directories that configs copy or read lists from, each with such a config. These
// are data, also if they look like configs.
func (im *Import) copiedFiles(configs []importer.Config) map[string]string {
	copied := map[string]string{}
	add := func(by string, config *yamltree.Node) {
		eachInput(path.Dir(by), config, func(name string, use ic.Use) {
			if use == ic.HostFile && !strings.HasPrefix(by+"/", name+"/") {
				copied[name] = by
			}
		})
	}
	for _, c := range configs {
		add(c.File.Path, c.Root)
	}
	if im.before != nil && len(configs) > 0 {
		for _, r := range im.before.Plan(render.Selection{}).Render() {
			add(r.Path(), r.Config)
		}
	}
	return copied
}

// followPaths looks at the files that the configs of an image and their base configs name. It finds those that are
// missing, how far above the root the others are, and the format of each config.
func (im *Import) followPaths(img *Image) {
	for i, c := range img.Configs {
		chain := ic.Chain(c.FileName(), func(name string) *yamltree.Node {
			dir := path.Dir(name)
			config := c.Root
			if name != c.FileName() {
				config = parse(im.onDisk(path.Join(img.Dir, name)))
			}
			for _, glob := range importer.Missing(im.onDisk(path.Join(img.Dir, dir)), []importer.Config{{Root: config}}) {
				img.Generated = append(img.Generated, path.Join(render.EscapeGlob(dir), glob))
			}
			eachInput(dir, config, func(name string, _ ic.Use) { im.reach(path.Join(img.Dir, name)) })
			return config
		})
		img.Configs[i].Format = ic.IntendedFormat(chain)
	}
	slices.Sort(img.Generated)
	img.Generated = slices.Compact(img.Generated)
}

// reach notes how far above the root an input is. A missing one counts if it will be in the repository.
func (im *Import) reach(name string) {
	levels := levelsUp(name)
	if levels <= im.above {
		return
	}
	counts := exists(im.onDisk(name))
	for up := strings.Repeat("../", levels); !counts && im.onDisk(up) != im.onDisk(up+".."); up += "../" {
		counts = exists(im.onDisk(up + ".git"))
	}
	if counts {
		im.above = levels
	}
}

// levelsUp counts the `..` at the start of a clean path.
func levelsUp(name string) int {
	return slices.IndexFunc(strings.Split(name+"/", "/"), func(step string) bool { return step != ".." })
}
