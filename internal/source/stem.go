package source

import (
	"path"
	"slices"
	"strings"
)

// YAMLStem returns name without its extension, and reports whether that extension is `.yaml` or a likely mistake for
// it: `.yml`, another letter case, a typo, an appended `.txt`, or a repeated YAML extension. ok is false for backups
// such as `.yaml.bak`.
func YAMLStem(name string) (stem string, ok bool) {
	stem = strings.TrimRight(name, " .")
	if ext := path.Ext(stem); strings.EqualFold(ext, ".txt") {
		stem = strings.TrimSuffix(stem, ext)
	}
	extensions := []string{".yaml", ".yml", ".yam", ".yal", ".ymal", ".yalm", ".yamll", ".aml"}
	for slices.Contains(extensions, strings.ToLower(path.Ext(stem))) {
		stem = strings.TrimSuffix(stem, path.Ext(stem))
		ok = true
	}
	return stem, ok
}
