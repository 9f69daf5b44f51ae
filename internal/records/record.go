package records

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// Record is the text that says what an image was built from. Its first line starts with the digest, the second names
// the format, and each other one has a heading, a value and a name.
type Record string

// Digest returns the digest of the config, or "" if r is no record.
func (r Record) Digest() string {
	const length = 2 * sha256.Size
	if strings.IndexAny(string(r), " \n") != length || strings.Trim(string(r[:length]), "0123456789abcdef") != "" {
		return ""
	}
	return string(r[:length])
}

// Exists reports whether r is the record of a successful build.
func (r Record) Exists() bool { return r.Digest() != "" }

// IsOld reports whether r has one of the two forms of earlier releases, which only the script can compare.
func (r Record) IsOld() bool { return r.Exists() && !strings.Contains(string(r), "\nformat ") }

// HasEdits reports whether the image was built from rendered files that somebody had edited.
func (r Record) HasEdits() bool { return strings.Contains(string(r), "\nedited ") }

// lines returns the value and the name of each line that has one of headings.
func (r Record) lines(headings ...string) (lines []string) {
	for line := range strings.SplitSeq(string(r), "\n") {
		if heading, rest, _ := strings.Cut(line, " "); slices.Contains(headings, heading) {
			lines = append(lines, rest)
		}
	}
	return lines
}

// Inputs returns the names of the files that the build has read, apart from parents and those of the digest.
func (r Record) Inputs() []string {
	names := r.lines("base", "file", "stray", "rpms", "repodata", "tools")
	for i, line := range names {
		_, names[i], _ = strings.Cut(line, " ")
	}
	return names
}

// Parents returns keys for the content of the images that the build has read.
func (r Record) Parents() []string { return r.lines("parent", "packed") }

// AsParent returns a key that is among the [Record.Parents] of each image that was built from this image of slug.
func (r Record) AsParent(slug string) string {
	if lines := r.lines("image"); lines != nil {
		return strings.Replace(lines[0], " .", " "+slug, 1)
	}
	return ""
}

// HasInput reports whether the build has read the input called name, or a file in it.
func (r Record) HasInput(name string) bool {
	return slices.ContainsFunc(r.Inputs(), func(file string) bool { return strings.HasPrefix(file+"/", name+"/") })
}

// ImageID returns a hash of what r says about the content of its image, or "" if it says nothing.
func (r Record) ImageID() string {
	_, lines, isFound := strings.Cut(string(r), "\nimage ")
	if !isFound {
		return ""
	}
	sum := sha256.Sum256([]byte(lines))
	return hex.EncodeToString(sum[:])
}

// Copies returns the SHA-256 of the files that the script has copied into the directory of the configs, by their paths
// there. The script appends a line for each copy.
func Copies(configs string) map[string]string {
	sums := map[string]string{}
	for line := range strings.SplitSeq(readText(filepath.Join(configs, ".tailor-copies")), "\n") {
		if sum, name, _ := strings.Cut(line, " "); name != "" {
			sums[path.Clean(name)] = sum
		}
	}
	return sums
}
