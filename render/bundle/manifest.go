package bundle

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"iter"
	"maps"
	"math"
	"slices"
	"strconv"

	"tailor/internal/layout"
	"tailor/render"
)

// Reserved is the prefix of the names of tailor's own files in an output directory.
const Reserved = ".tailor-"

// ManifestName is the file name of the manifest in an output directory.
const ManifestName = render.OutputManifest

// ManifestVersion is the `version` of the manifests that tailor writes, and the latest that it reads.
const ManifestVersion = 1

// Manifest lists the files that tailor wrote into a directory. docs/internals/output-directories.md has the format.
type Manifest struct {
	Command string  `json:"command"`
	Pending bool    `json:"pending"`
	Files   []Entry `json:"files"` // sorted by path
	// Created are the files that a pending run is about to create. Another program may have written them.
	Created []Entry `json:"created"`
	// Version is 0 in the manifests of releases that wrote none.
	Version int `json:"version"`
}

// ErrDamaged is the error about a manifest that tailor did not write.
var ErrDamaged = errors.New("it is damaged")

// VersionError is the error about a manifest of a later release.
type VersionError struct {
	Version int `json:"version"`
}

// Error names the version.
func (e *VersionError) Error() string { return "it has version " + strconv.Itoa(e.Version) }

// ParseManifest reads the text of a manifest.
func ParseManifest(text []byte) (*Manifest, error) {
	return ReadManifest(bytes.NewReader(text), func(*Entry) bool { return true })
}

// ReadManifest reads a manifest entry by entry, and retains only the Files for which keep returns true. The error is
// [ErrDamaged] or a *[VersionError]; the manifest is then empty.
func ReadManifest(from io.ReaderAt, keep func(*Entry) bool) (*Manifest, error) {
	decoder := func() *json.Decoder { return newDecoder(io.NewSectionReader(from, 0, math.MaxInt64)) }
	m := &Manifest{}
	if m.decode(decoder(), keep) && m.Version <= ManifestVersion && layout.Owner(m.Command).IsValid() {
		return m, nil
	}
	later := &VersionError{m.Version}
	_ = decoder().Decode(later) // a later version may have any other fields
	if later.Version > ManifestVersion {
		return &Manifest{}, later
	}
	return &Manifest{}, ErrDamaged
}

// newDecoder returns a decoder that skips a byte order mark.
func newDecoder(from io.Reader) *json.Decoder {
	text := bufio.NewReaderSize(from, 1<<16)
	if first, _, _ := text.ReadRune(); first != '\ufeff' {
		_ = text.UnreadRune() // fails only for an empty text
	}
	return json.NewDecoder(text)
}

// decode reads a manifest from d into m, and reports whether it is well-formed. It retains only the Files for which
// keep returns true.
func (m *Manifest) decode(d *json.Decoder, keep func(*Entry) bool) bool {
	ok := readDelim(d, '{')
	for ok && d.More() {
		switch key, _ := d.Token(); key {
		case "version":
			ok = d.Decode(&m.Version) == nil
		case "command":
			ok = d.Decode(&m.Command) == nil
		case "pending":
			ok = d.Decode(&m.Pending) == nil
		case "files":
			m.Files, ok = decodeEntries(d, keep)
		case "created":
			m.Created, ok = decodeEntries(d, func(*Entry) bool { return true })
		default:
			ok = key != nil && d.Decode(&json.RawMessage{}) == nil
		}
	}
	ok = ok && readDelim(d, '}')
	_, err := d.Token()
	return ok && errors.Is(err, io.EOF)
}

// decodeEntries reads a JSON array of entries, or null, and returns those for which keep returns true. ok is false if
// an entry is invalid or the paths are not strictly increasing.
func decodeEntries(d *json.Decoder, keep func(*Entry) bool) (entries []Entry, ok bool) {
	if token, err := d.Token(); token != json.Delim('[') {
		return nil, token == nil && err == nil
	}
	for prevPath := ""; d.More(); {
		var e Entry
		if d.Decode(&e) != nil || !e.isValid() || e.Path <= prevPath {
			return nil, false
		}
		prevPath = e.Path
		if keep(&e) {
			entries = append(entries, e)
		}
	}
	return entries, readDelim(d, ']')
}

// readDelim consumes the next token of d, and reports whether it is want.
func readDelim(d *json.Decoder, want json.Delim) bool {
	token, _ := d.Token()
	return token == want
}

// Entries are the files of a manifest, by path. The values are those of [Entry.JSON].
type Entries map[string][]byte

// sortedValues yields the JSON of each entry, sorted by path. It is an [iter.Seq].
func (e Entries) sortedValues(yield func([]byte) bool) {
	for _, name := range slices.Sorted(maps.Keys(e)) {
		if !yield(e[name]) {
			return
		}
	}
}

// WriteManifest is [StreamManifest] for entries that are all in memory.
//
// Deprecated: Use [StreamManifest].
func WriteManifest(to io.Writer, command string, files, created Entries) error {
	if created == nil {
		return StreamManifest(to, command, files.sortedValues, nil)
	}
	return StreamManifest(to, command, files.sortedValues, created.sortedValues)
}

// StreamManifest writes a manifest from the values of [Entry.JSON], sorted by path. created is nil if no run is
// pending.
func StreamManifest(to io.Writer, command string, files, created iter.Seq[[]byte]) error {
	b := bufio.NewWriterSize(to, 1<<16)
	fmt.Fprintf(b, "{\n\"version\": %d,\n\"command\": %q,\n", ManifestVersion, command) // Flush returns the error
	if created != nil {
		fmt.Fprint(b, "\"pending\": true,\n\"created\": [")
		writeEntries(b, created, false)
		fmt.Fprint(b, "\n],\n")
	}
	fmt.Fprint(b, "\"files\": [")
	writeEntries(b, files, layout.Owner(command).IsCommitted())
	fmt.Fprint(b, "\n]\n}\n")
	return b.Flush()
}

// writeEntries writes the items of a list. git merges two changes only if an unchanged line is between them, so each
// comma has a line. In a manifest that is committed, the path and the last brace have their own lines too: an entry can
// then be added or removed while its neighbor changes.
func writeEntries(b *bufio.Writer, entries iter.Seq[[]byte], committed bool) {
	separator := "\n"
	for line := range entries {
		text := append(b.AvailableBuffer(), separator...)
		if at := bytes.Index(line, []byte(`,"sha256":`)) + 1; committed && at > 0 {
			text = append(append(text, line[:at]...), "\n "...)
			text = append(append(text, line[at:len(line)-1]...), "\n}"...)
		} else {
			text = append(text, line...)
		}
		if _, err := b.Write(text); err != nil {
			return
		}
		separator = "\n,\n"
	}
}
