package commands

import (
	"os"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/render/bundle"
)

// markVersioned passes isVersioned on to parents, whose content gets into their children. A conversion has no config
// that could be checked.
func markVersioned(calls []Call) {
	isNeeded := map[string]bool{}
	for i, c := range slices.Backward(calls) {
		is := c.isVersioned || isNeeded[c.Slug]
		for _, slug := range c.Parents {
			isNeeded[slug] = isNeeded[slug] || is
		}
		calls[i].isVersioned = is && c.Args[0] != ic.Convert
	}
}

// checkRendered refuses versioned calls whose configs were rendered from other values. It is for the format `json`: the
// other formats check this when they run.
func (l *List) checkRendered(report *diag.Report) {
	name := filepath.Join(l.options.Configs, bundle.ManifestName)
	text, err := os.ReadFile(name)
	if err != nil { // nothing is rendered yet
		return
	}
	manifest, _ := bundle.ParseManifest(text) // `tailor render` reports a damaged one
	digests := map[string]string{}
	for _, e := range manifest.Files {
		if e.ConfigEntry != nil {
			digests[e.Slug] = e.Digest
		}
	}
	for _, c := range l.Calls {
		if rendered := digests[c.Slug]; c.isVersioned && rendered != "" && rendered != c.Digest {
			report.AddIn(c.Slug, diag.New(ic.CodeArgument, source.NewOutputPath(name).Whole(),
				"the configs in `"+l.options.Configs+"` were rendered from other sources or with another `--set`",
				"run `tailor render` first, with the same `--set` as this command"))
		}
	}
}
