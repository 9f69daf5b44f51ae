package output

import (
	"io/fs"
	"os"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/packed"
	"tailor/render/bundle"
)

// Changes are the differences between a directory and its wanted content. Apply them once.
type Changes struct {
	// Files are the wanted files in their order, configs before assets, and then the stale ones.
	Files []*Change

	want       Want
	committed  bool // the directory is that of an export
	objections []diag.Diagnostic
	needed     bool // a file is to be written or removed
	upToDate   bool // no file and no manifest is to be written
	leftovers  bool // there are temporary files or a lock, of a killed run or of one at work

	past         *bundle.Manifest  // the manifest that was found, without the wanted files
	pastSum      string            // hash of its text, or ""
	next         []*Change         // the files of the next manifest, sorted by path
	alreadyGone  []string          // stale files that do not exist any more
	root         *os.Root          // nil when the directory does not exist
	unnamed      map[string]string // the temporary names of directories that Apply makes, by name; "" if one exists
	predecessors predecessors

	mu       sync.Mutex
	done     int
	progress func(done, total int)
	err      error // the first error of Apply
}

// Change is one file, and what is to be done with it.
type Change struct {
	// Path is relative to the directory.
	Path string
	// Image is the name of the image for a config, "" for an asset.
	Image  string
	Status Status
	// SameData is true if a config differs only in its layout. [Changes.Diffs] sets it.
	SameData bool
	// Done is true if Apply changed the file.
	Done bool

	config   *bundle.Config // one of these three is set
	asset    *bundle.Asset
	stale    *bundle.Entry
	old      string      // hash of the existing file, if it is to be replaced or removed
	info     fs.FileInfo // of the existing file
	mode     bool        // only the permissions differ
	left     bool        // the existing file is not tailor's, and stays
	rescue   bool        // a copy of the existing file is kept
	line     packed.Text // its entry, from the pending manifest to the final one
	accepted string      // hash of the existing file, if it stays with the wanted data in a person's layout
	verdict  *Case       // of an exported config that differs
	listed   *record     // nil if the old manifest does not have the file
}

// kind returns the kind of a wanted file in the manifest.
func (ch *Change) kind() string {
	if ch.config != nil {
		return bundle.KindConfig
	}
	return ch.asset.Entry().Kind
}

// entry returns the entry of the file in the manifest.
func (ch *Change) entry() bundle.Entry {
	switch {
	case ch.config != nil:
		e := ch.config.Entry()
		if e.Old = ch.accepted; ch.customText() != nil {
			e.Old = bundle.Sum(ch.customText())
		}
		return e
	case ch.asset != nil:
		return ch.asset.Entry()
	}
	return *ch.stale
}

// Objections returns an error that names all files in the way that tailor did not write, and warnings about edited
// files. After an error, do not call Apply.
func (c *Changes) Objections() []diag.Diagnostic { return c.objections }

// Idle reports whether Apply has nothing to do.
func (c *Changes) Idle() bool { return c.upToDate && !c.leftovers }

// Unchanged reports whether the manifest is still the one that Compare saw. If so, no other run has written since.
func (c *Changes) Unchanged() bool {
	file, sum, _ := openManifest(c.want.Dir)
	_ = file.Close()
	return sum == c.pastSum
}

// Current reports whether the manifest is unchanged and no run was pending.
func (c *Changes) Current() bool { return c.Unchanged() && !c.past.Pending }
