package records

import (
	"encoding/json"
	"io"
	"maps"
	"os"
	"slices"
)

// This file has the JSON files that `tailor build` keeps beside a record. make and ninja do not update them, so each
// says which record it belongs to.

// Parts are the hashes that a digest is made from, apart from some settings.
type Parts struct {
	Digest  string            `json:"digest"` // first, so that it can be read without the rest
	Config  string            `json:"config"`
	Base    string            `json:"base"`
	Files   map[string]string `json:"files"`
	Parents map[string]string `json:"parents"`
	// Container is the one that the workspace named at the time of the build, also if the build did not use it.
	Container string `json:"container,omitempty"`
}

// PartsFile has the [Parts] of the image called name.
func (c Cell) PartsFile(name string) string { return c.file(name + ".digest.json") }

// Parts reads that file, and reports whether it belongs to the record.
func (c Cell) Parts(name string) (p Parts, ok bool) {
	err := json.Unmarshal([]byte(readText(c.PartsFile(name))), &p)
	return p, err == nil && p.Digest == c.Record(name).Digest()
}

// HasParts reports whether that file has the parts of digest. It reads only the start.
func (c Cell) HasParts(name, digest string) bool {
	file, err := os.Open(c.PartsFile(name))
	if err != nil {
		return false
	}
	defer file.Close()
	want := `{"digest":"` + digest
	start := make([]byte, len(want))
	_, err = io.ReadFull(file, start)
	return err == nil && string(start) == want
}

// InputsOf returns the names of all files that the image called name is known to be built from, apart from parents.
func (c Cell) InputsOf(name string) []string {
	names := c.Record(name).Inputs()
	if parts, ok := c.Parts(name); ok {
		names = append(names, slices.Sorted(maps.Keys(parts.Files))...)
	}
	return names
}

// Checksums has the SHA-256 of each file of an image, by its path in the image. An image that is a file has only ".".
type Checksums struct {
	Image string            `json:"image"` // see [Record.ImageID]
	Files map[string]string `json:"files"`
}

// ChecksumsFile has the [Checksums] of the image called name.
func (c Cell) ChecksumsFile(name string) string { return c.file(name + ".sha256") }

// Checksums reads that file, and reports whether it belongs to the record.
func (c Cell) Checksums(name string) (sums Checksums, ok bool) {
	err := json.Unmarshal([]byte(readText(c.ChecksumsFile(name))), &sums)
	return sums, err == nil && sums.Image != "" && sums.Image == c.Record(name).ImageID()
}
