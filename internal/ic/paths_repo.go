package ic

import (
	"path"
	"slices"
	"strings"
)

// RPMPattern matches the packages in a directory of `--rpm-source`.
const RPMPattern = "**/*.rpm"

// IsRepoFile reports whether an RPM source is a file that describes repositories.
func IsRepoFile(name string) bool { return path.Ext(name) == ".repo" }

// RepoData is the directory that Image Customizer leaves in an RPM source.
const RepoData = "repodata"

// IsRepoData reports whether Image Customizer writes a directory with this name into an RPM source.
func IsRepoData(name string) bool { return name == RepoData || name == "."+RepoData }

// RepoPaths returns the host files and directories that the text of a `.repo` file names. They are absolute, or
// relative to the directory of that file.
func RepoPaths(text string) []string { return localURLs(text, "baseurl", "gpgkey") }

// RepoDirs returns those [RepoPaths] that are directories of packages.
func RepoDirs(text string) []string { return localURLs(text, "baseurl") }

// localURLs returns the paths of the local URLs that some keys of a `.repo` file have.
func localURLs(text string, keys ...string) []string {
	var out []string
	for line := range strings.Lines(text) {
		key, values, _ := strings.Cut(line, "=")
		if !slices.Contains(keys, strings.TrimSpace(key)) {
			continue
		}
		for value := range strings.FieldsSeq(values) {
			value = strings.Trim(value, `"'`)
			if name, ok := strings.CutPrefix(value, "file+rel://"); ok {
				out = append(out, path.Join(".", name))
			} else if name, ok := strings.CutPrefix(value, "file://"); ok {
				out = append(out, path.Join("/", name))
			}
		}
	}
	return out
}
