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

	want         Want
	committed    bool              // the directory is that of an export
	objections   []diag.Diagnostic // see [Changes.Objections]
	changesFiles bool              // at least one file must be written or deleted
	upToDate     bool              // neither a file nor the manifest needs to change
	leftovers    bool              // a killed or running process left a lock or temporary files

	prev         *bundle.Manifest  // the previous manifest, without the entries of wanted files
	prevSum      string            // hash of the previous manifest, or "" if there is none
	nextFiles    []*Change         // the files of the next manifest, sorted by path
	alreadyGone  []string          // paths in the previous manifest that need no deletion
	root         *os.Root          // the output directory; nil if it does not exist
	tempDirs     map[string]string // top-level directory to its temporary name; "" if it exists
	predecessors predecessors

	mu       sync.Mutex
	done     int // number of files that Apply has written or deleted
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

	config       *bundle.Config // exactly one of config, asset and prevEntry is set
	asset        *bundle.Asset
	prevEntry    *bundle.Entry // for a listed file that the bundle does not have
	oldSum       string        // hash of the existing file, if it is to be replaced or removed
	oldInfo      fs.FileInfo   // of the existing file
	modeOnly     bool          // only the permissions differ
	keepExisting bool          // the existing file is the user's, and is not replaced
	backUp       bool          // back up the existing file before replacing or deleting it
	cachedJSON   packed.Text   // its entry in the pending manifest, reused for the final one
	acceptedSum  string        // hash of an existing file that is kept: only its layout differs
	verdict      *Case         // the decided case of an exported config that differs
	recorded     *recordedSums // its hashes in the previous manifest; nil if it is not listed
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
		e.Old = ch.acceptedSum
		if ch.customText() != nil {
			e.Old = bundle.Sum(ch.customText())
		}
		return e
	case ch.asset != nil:
		return ch.asset.Entry()
	}
	return *ch.prevEntry
}

// Objections returns warnings about edited files, an error that names all files which block an output path and which
// tailor did not write, and the Objection of each [Case]. If one of them is an error, do not call Apply.
func (c *Changes) Objections() []diag.Diagnostic { return c.objections }

// Idle reports whether Apply has nothing to do.
func (c *Changes) Idle() bool { return c.upToDate && !c.leftovers }

// Unchanged reports whether the manifest is still the one that Compare saw. If so, no other run has written since.
func (c *Changes) Unchanged() bool {
	file, sum, _ := openManifest(c.want.Dir)
	_ = file.Close()
	return sum == c.prevSum
}

// Current reports whether the manifest is unchanged and no run was pending.
func (c *Changes) Current() bool { return c.Unchanged() && !c.prev.Pending }
