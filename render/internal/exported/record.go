package exported

import (
	"bytes"
	"cmp"
	"encoding/gob"
	"io"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"sync"

	"github.com/klauspost/compress/gzip"

	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/output"
)

// record is a local cache of the configs as the last export, absorb or import left them. It belongs to one checkout, so
// git ignores its directory. Losing it only makes a review rely on the commits and the manifest, so a record that
// cannot be read is empty, and one that cannot be written is left as it is.
//
// The file is a gzip stream with a gob-encoded entry for each config. The comment in its gzip header is the stamp of
// the last run over all configs.
type record struct {
	file    string
	stamp   string                   // hash of the current [revision.HeadStamp], or outsideGit
	entries func() map[string]*entry // by path; reads the file on the first call
}

// maxRecordSize is the number of bytes up to which a record is unpacked.
const maxRecordSize = 400 << 20

// outsideGit is the stamp of a directory that is not in a git repository.
const outsideGit = "none"

// entry is the snapshot of a config in the record, taken when the config had the same data as its sources.
type entry struct {
	Path  string
	Stamp string // the stamp of the record when the snapshot was taken
	Text  []byte
	// Data is the hash of the config's data, as in the manifest. If the manifest has a different hash, the entry is out
	// of date.
	Data string
	// Absorbed is true if some of its values were written by a person.
	Absorbed bool
	// Notes are the comments of the config that were absorbed, or that came from the sources.
	Notes lines
	// Complete is true if Notes has all such comments, so that the commits need not be searched for more.
	Complete bool
}

// openRecord returns the record of the export directory dir. The file is read on first use.
func openRecord(dir string) *record {
	dir = render.WithoutLinks(dir)
	r := &record{file: filepath.Join(dir, layout.RecordDir, "configs.gz"), stamp: outsideGit}
	if stamp, ok := revision.HeadStamp(dir); ok {
		r.stamp = bundle.Sum([]byte(stamp))
	}
	r.entries = sync.OnceValue(func() map[string]*entry {
		all := map[string]*entry{}
		r.read(func(text *gzip.Reader) {
			for d, e := gob.NewDecoder(io.LimitReader(text, maxRecordSize)), new(entry); d.Decode(e) == nil; e = new(entry) {
				all[e.Path] = e
			}
		})
		return all
	})
	return r
}

// read calls do with the decompressed file. It does nothing if the file is missing, not regular, or not in gzip format.
func (r *record) read(do func(*gzip.Reader)) {
	if info, err := os.Lstat(r.file); err != nil || !info.Mode().IsRegular() {
		return
	}
	file, err := os.Open(r.file)
	if err != nil {
		return
	}
	defer file.Close()
	if text, err := gzip.NewReader(file); err == nil {
		do(text)
	}
}

// isCurrent reports whether a command has looked at all configs since HEAD moved.
func (r *record) isCurrent() (is bool) {
	r.read(func(text *gzip.Reader) { is = text.Comment == r.stamp })
	return is
}

func (r *record) isEmpty() bool { return len(r.entries()) == 0 }

// validEntry returns the entry of the config name, or nil if it has none, if HEAD has moved since, or if its hash is
// not data, the hash in the manifest.
func (r *record) validEntry(name, data string) *entry {
	if data == "" {
		return nil
	}
	if e := r.entries()[name]; e != nil && e.Stamp == r.stamp && e.Data == data {
		return e
	}
	return nil
}

// write replaces the file. full says that the run has looked at all configs.
func (r *record) write(full bool) {
	var packed bytes.Buffer
	text, _ := gzip.NewWriterLevel(&packed, gzip.BestSpeed) // the level is valid
	if full || r.isCurrent() {
		text.Comment = r.stamp
	}
	var err error
	encoder := gob.NewEncoder(text)
	for _, name := range slices.Sorted(maps.Keys(r.entries())) {
		err = cmp.Or(err, encoder.Encode(r.entries()[name]))
	}
	if cmp.Or(err, text.Close()) == nil {
		_ = output.WriteUntracked(r.file, packed.Bytes(), 0o600)
	}
}

// UpdateRecord stores the configs of want that have the same data as their sources in the record. Call it after changes
// are applied. absorbed has a key for each config whose comments the sources are up to date with, and the value true if
// absorbing it changed the sources.
func (r *Review) UpdateRecord(want output.Want, changes *output.Changes, absorbed map[string]bool) {
	full := want.Full && !want.Record
	isAbsorbed := slices.Contains(slices.Collect(maps.Values(absorbed)), true)
	if len(want.Configs) == 0 || !isAbsorbed && changes.Idle() && (r.record.isCurrent() || want.Record && !r.InGit()) {
		return
	}
	entries := r.record.entries()
	changed := r.forgetDeleted() || full
	for i := range want.Configs {
		c := &want.Configs[i]
		e := r.nextEntry(c, cmp.Or(entries[c.Path], &entry{}))
		if e == nil {
			continue
		}
		if hasChanged, ok := absorbed[c.Path]; ok {
			e.Notes = humanComments(e.Text)
			e.Complete = !bytes.Equal(e.Text, c.Text)
			e.Absorbed = e.Absorbed || hasChanged
		}
		changed = changed || !reflect.DeepEqual(entries[c.Path], e)
		entries[c.Path] = e
	}
	if changed {
		r.record.write(full)
	}
}

// nextEntry returns the record entry of c that replaces old, or nil if the file does not have the data of its sources.
func (r *Review) nextEntry(c *bundle.Config, old *entry) *entry {
	before, after := c.Text, c.Text
	if f := r.findings[c.Path]; f != nil {
		before, after = f.Text, f.Next
		if after == nil && f.State != output.InSync {
			return nil
		} else if after == nil {
			after = before
		}
	}
	isSame := old.Stamp == r.record.stamp || bytes.Equal(old.Text, before)
	e := &entry{
		Path: c.Path, Stamp: r.record.stamp, Text: after, Data: c.DataSum(),
		Absorbed: old.Absorbed && isSame, Notes: old.Notes, Complete: old.Complete && isSame,
	}
	if before == nil {
		e.Notes = nil
	} else if !bytes.Equal(before, after) {
		had, has := humanComments(before), humanComments(after)
		e.Notes = append(e.Notes.minus(had.minus(has)), has.minus(had)...)
	}
	return e
}

// forgetDeleted removes the entries of configs that are gone, and reports whether there were any.
func (r *Review) forgetDeleted() bool {
	all := len(r.record.entries())
	maps.DeleteFunc(r.record.entries(), func(name string, _ *entry) bool {
		_, err := os.Lstat(filepath.Join(r.dir, name))
		return err != nil
	})
	return len(r.record.entries()) < all
}
