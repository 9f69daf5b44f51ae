package calls

import (
	"os"
	"path/filepath"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/render/bundle"
)

// propagateVersioned sets isVersioned on the ancestors of each versioned call, because their content ends up in its
// image. It clears the field for conversions, which have no config to check. calls must be sorted with parents first.
func propagateVersioned(calls []Call) {
	hasVersionedChild := map[string]bool{}
	for i, c := range slices.Backward(calls) {
		versioned := c.isVersioned || hasVersionedChild[c.Slug]
		for _, slug := range MadeFrom(c) {
			hasVersionedChild[slug] = hasVersionedChild[slug] || versioned
		}
		calls[i].isVersioned = versioned && c.Args[0] != ic.Convert
	}
}

// manifestEntries returns the entries of the manifest in the file name. There are none if nothing is rendered yet.
func manifestEntries(name string) []bundle.Entry {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil
	}
	manifest, _ := bundle.ParseManifest(text) // `tailor render` reports a damaged one
	return manifest.Files
}

// checkRenderedDigests rejects each versioned call whose digest differs from the one in the manifest, because its
// config was rendered from other values. Only the format `json` needs it: the other formats check this when they run.
func (l *List) checkRenderedDigests(report *diag.Report) {
	name := filepath.Join(l.options.Configs, bundle.ManifestName)
	digests := map[string]string{}
	for _, e := range manifestEntries(name) {
		if e.ConfigEntry != nil {
			digests[e.Slug] = e.Digest
		}
	}
	for _, c := range l.Calls {
		if rendered, ok := digests[c.Slug]; c.isVersioned && ok && rendered != c.Digest {
			report.AddIn(c.Slug, diag.New(ic.CodeArgument, source.NewOutputPath(name).Whole(),
				"the configs in `"+l.options.Configs+"` were rendered from different sources or with a different `--set`",
				"run `tailor render` first"))
		}
	}
}
