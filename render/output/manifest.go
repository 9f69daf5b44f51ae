package output

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/packed"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render/bundle"
)

// maxManifest is the size in bytes up to which a manifest is read. No workspace can have a larger one.
const maxManifest = 400 << 20

// record is what the old manifest says about a wanted file, without the fields that need much memory. The zero record
// stands for the entry that the file gets now.
type record struct{ sum, old, data string }

func recordOf(e *bundle.Entry) *record {
	r := &record{sum: e.SHA256, old: e.Old}
	if e.ConfigEntry != nil {
		r.data = e.Data
	}
	return r
}

// knows reports whether tailor wrote the content with this hash, which is not the wanted one.
func (r *record) knows(sum string) bool { return sum == r.sum || sum == r.old }

// openManifest opens the manifest in a directory and hashes it. The file is nil if there is none.
func openManifest(dir string) (file *os.File, sum string, err error) {
	name := filepath.Join(dir, bundle.ManifestName)
	info, err := os.Lstat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, "", nil
	case err != nil:
		return nil, "", err
	case !info.Mode().IsRegular():
		return nil, "", errNotRegular
	case info.Size() > maxManifest:
		return nil, "", bundle.ErrDamaged
	}
	if file, err = os.Open(name); err == nil {
		sum, err = hash(file, info.Size())
	}
	return file, sum, err
}

// readPast reads the old manifest, and reports directories that this command must not write. err is that of opening it.
func (c *comparison) readPast(ctx context.Context, err error) {
	listAll := func(r *record) {
		for _, ch := range c.wanted {
			ch.listed = r
		}
	}
	if c.matched = c.isPast(ctx, c.wanted); c.matched { // writing JSON is much faster than reading it
		c.past.Command = c.want.Command
		listAll(&record{})
		return
	}
	if err == nil && c.pastFile != nil && ctx.Err() == nil {
		c.past, err = bundle.ReadManifest(c.pastFile, func(e *bundle.Entry) bool { return !c.list(e) })
	}
	if err != nil {
		listAll(nil)
	}
	for _, e := range c.past.Created { // by a killed run, or by another program
		if at := c.at(e.Path, e.Kind); at.info == nil || at.sum != e.SHA256 {
			c.alreadyGone = append(c.alreadyGone, e.Path)
		} else if !c.list(&e) {
			c.past.Files = append(c.past.Files, e)
		}
	}
	c.past.Created = nil
	if c.damaged = c.want.Force && errors.Is(err, bundle.ErrDamaged); !c.damaged {
		c.checkPast(err)
	}
}

// list gives an entry of the old manifest to its wanted file, and reports whether there is one.
func (c *comparison) list(e *bundle.Entry) bool {
	isFile := func(kind string) bool { return kind == bundle.KindConfig || kind == bundle.KindAsset }
	ch := lookup(c.wanted, e.Path)
	ok := ch != nil && (ch.kind() == e.Kind || isFile(ch.kind()) && isFile(e.Kind))
	if ok {
		ch.listed = recordOf(e)
	}
	return ok
}

func (c *comparison) checkPast(err error) {
	dir, owner := c.want.Dir, c.past.Command
	name := "`" + filepath.Join(dir, bundle.ManifestName) + "`"
	switch later, _ := errors.AsType[*bundle.VersionError](err); {
	case later != nil:
		c.faults = append(c.faults, fault(CodeLater, dir, bundle.ManifestName,
			fmt.Sprintf("%s has version %d, and this tailor reads up to version %d",
				name, later.Version, bundle.ManifestVersion),
			"a later release wrote it: upgrade tailor, or choose another directory with `--output-dir`"))
	case errors.Is(err, bundle.ErrDamaged):
		c.faults = append(c.faults, c.damagedManifest(name))
	case err != nil:
		c.faults = append(c.faults, obstacle(dir, bundle.ManifestName, err))
	case owner != "" && owner != c.want.Command:
		c.faults = append(c.faults, fault(CodeOtherCommand, dir, ".",
			"`tailor "+c.want.Command+"` cannot write to `"+filepath.Join(dir, ".")+"`, which belongs to `tailor "+owner+"`",
			"set `"+c.want.Command+".outputDir` in tailor.yaml, or `--output-dir`, to another directory than `"+
				owner+".outputDir`"))
	}
}

// damagedManifest returns the error about a manifest that cannot be read. For an export it does not suggest `--force`,
// which would also discard the edits of all configs.
func (c *comparison) damagedManifest(name string) diag.Diagnostic {
	what := " has a merge conflict"
	help := "run `tailor render --force`, which writes it anew and overwrites files that differ"
	if source.New("", c.pastText()).Conflict().IsZero() {
		what, help = " is not a valid manifest", "restore it, or "+help
	}
	if c.committed {
		help = "delete it with `" + shell.Join([]string{"rm", filepath.Join(c.want.Dir, bundle.ManifestName)}) +
			"`, and export again; it need not be committed, so add it to `.gitignore`"
	}
	return fault(CodeDamaged, c.want.Dir, bundle.ManifestName, name+what, help)
}

// isPast reports whether some sorted files make the very text of the old manifest. See BenchmarkAgain.
func (c *comparison) isPast(ctx context.Context, files []*Change) bool {
	if c.pastFile == nil {
		return false
	}
	past := &matcher{text: io.NewSectionReader(c.pastFile, 0, maxManifest)}
	err := bundle.StreamManifest(past, c.want.Command, lines(ctx, files, false), nil)
	more, _ := past.text.Read(make([]byte, 1))
	return err == nil && more == 0
}

// matcher is a writer that takes only the bytes of a text.
type matcher struct {
	text io.Reader
	next []byte
}

// Write fails at the first difference.
func (m *matcher) Write(p []byte) (int, error) {
	m.next = slices.Grow(m.next[:0], len(p))[:len(p)]
	if _, err := io.ReadFull(m.text, m.next); err != nil || !bytes.Equal(m.next, p) {
		return 0, io.ErrShortWrite
	}
	return len(p), nil
}

// json returns the entry of a file. In a pending manifest, one that will be replaced or removed has both hashes. Other
// entries are the same in the final manifest, and are kept for it, packed unless p is nil.
func (ch *Change) json(room []byte, pending bool, p *packed.Packer) []byte {
	if ch.line != (packed.Text{}) {
		return ch.line.In(room)
	}
	e := ch.entry()
	if !pending {
		return e.JSON()
	}
	if ch.old != "" {
		e.Old = ch.old
		return e.JSON()
	}
	line := e.JSON()
	if ch.line = packed.Plain(line); p != nil {
		ch.line = p.Pack(line)
	}
	return line
}

// lines returns the entries of files as JSON, until ctx ends. It makes a batch at a time, on all processors.
func lines(ctx context.Context, files []*Change, pending bool) iter.Seq[[]byte] {
	const size = 512
	const fewestPacked = 8192 // below that, the memory is not worth the time
	return func(yield func([]byte) bool) {
		texts, packers := make([][]byte, min(size, len(files))), make([]*packed.Packer, runtime.GOMAXPROCS(0))
		for i := 0; i < len(packers) && len(files) >= fewestPacked; i++ {
			packers[i] = &packed.Packer{End: ','}
		}
		for batch := range slices.Chunk(files, size) {
			work.Parallel(len(batch), len(packers),
				func(worker, i int) { texts[i] = batch[i].json(texts[i], pending, packers[worker]) })
			if ctx.Err() != nil || slices.ContainsFunc(texts[:len(batch)], func(text []byte) bool { return !yield(text) }) {
				return
			}
		}
	}
}

// writeManifest writes the manifest. A pending one has the files of before and after, and those that will be created in
// a list of their own.
func (c *Changes) writeManifest(ctx context.Context, pending bool) error {
	files, created := c.next, iter.Seq[[]byte](nil)
	if pending {
		created = lines(ctx, only(c.next, func(ch *Change) bool { return ch.Status == Missing }), true)
		files = append(only(c.next, func(ch *Change) bool { return ch.Status != Missing }),
			only(c.Files, func(ch *Change) bool { return ch.Status == Stale })...)
		slices.SortFunc(files, byPath)
	}
	dir, err := c.root.Open(".")
	if err == nil {
		defer dir.Close()
		err = writeFile(dir, bundle.ManifestName, c.want.Sync, func(file *newFile) error {
			return cmp.Or(bundle.StreamManifest(file, c.want.Command, lines(ctx, files, pending), created), ctx.Err())
		})
	}
	if err != nil {
		return cmp.Or[error](ctx.Err(), writeFault(c.want.Dir, bundle.ManifestName, err))
	}
	return nil
}

func only(files []*Change, keep func(*Change) bool) []*Change {
	return slices.DeleteFunc(slices.Clone(files), func(ch *Change) bool { return !keep(ch) })
}

// pastText returns the text of the old manifest.
func (c *comparison) pastText() []byte {
	text, _ := io.ReadAll(io.NewSectionReader(c.pastFile, 0, maxManifest)) // none without the file
	return bytes.TrimPrefix(text, []byte("\ufeff"))
}

// hasSameData reports whether the old manifest of an export is the next one after a formatter went over it.
func (c *comparison) hasSameData(ctx context.Context) bool {
	var text bytes.Buffer
	var past, next any // all that JSON can say
	return c.committed &&
		bundle.StreamManifest(&text, c.want.Command, lines(ctx, c.next, false), nil) == nil &&
		json.Unmarshal(c.pastText(), &past) == nil && json.Unmarshal(text.Bytes(), &next) == nil &&
		reflect.DeepEqual(past, next)
}
