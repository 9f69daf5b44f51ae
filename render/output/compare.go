package output

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
)

// comparison is the state of [Compare].
type comparison struct {
	*Changes

	faults        []diag.Diagnostic
	prevFile      *os.File        // the previous manifest, or nil
	prevMatches   bool            // the wanted files produce exactly the previous manifest
	prevDamaged   bool            // the previous manifest cannot be parsed, and Force replaces it
	wanted        []*Change       // sorted by path
	atWantedPaths bundle.FileSet  // the existing files at wanted paths, if any file may be stale
	toRemove      map[string]bool // the stale files to delete, and their parent directories
	filesToRemove map[string]bool // toRemove without the parent directories
	toBackUp      []string        // the stale configs that the review wants backed up

	buildCopies func() map[string]string // memoizes records.Copies

	orphans      []*Case // the exported configs that no cell makes
	manifestOnly bool    // the cases are decided by the manifest alone, and there are no orphans
}

// Compare finds out what Apply would change in a directory. It changes nothing. If it returns diagnostics, the
// directory cannot be written, and the changes must not be used. Exported configs are judged by the manifest alone.
func Compare(want Want) (*Changes, []diag.Diagnostic) {
	changes, faults, _ := CompareContext(context.Background(), want) // that context never ends
	return changes, faults
}

// CompareContext is like [Compare], but stops when ctx is done. The error is that of ctx.
func CompareContext(ctx context.Context, want Want) (*Changes, []diag.Diagnostic, error) {
	in := inspect(ctx, want, want.Review == nil)
	in.decideByManifest()
	return in.Changes(ctx)
}

// Inspection is the first half of a comparison: the directory has been read, and nothing has been decided.
type Inspection struct {
	// Cases are the exported configs that need a decision: the wanted ones in their order, then those without a cell.
	Cases []*Case

	comparison *comparison
	files      []*Change
	existing   []*existingFile // for each of files; nil if the directory or its manifest cannot be used
	err        error           // of the context
}

// Inspect reads a directory and its manifest, for a caller that knows more about exported configs than the manifest
// does. Decide each of the Cases, then call [Inspection.Changes], which also closes the directory.
func Inspect(ctx context.Context, want Want) *Inspection { return inspect(ctx, want, false) }

// inspect implements [Inspect]. With manifestOnly it does not look for configs without a cell.
func inspect(ctx context.Context, want Want, manifestOnly bool) *Inspection {
	c := &comparison{
		Changes:       &Changes{want: want, committed: layout.Owner(want.Command).IsCommitted(), prev: &bundle.Manifest{}},
		atWantedPaths: bundle.FileSet{}, toRemove: map[string]bool{}, filesToRemove: map[string]bool{},
		manifestOnly: manifestOnly,
	}
	c.buildCopies = sync.OnceValue(func() map[string]string { return records.Copies(want.Dir) })
	in := &Inspection{comparison: c}
	var manifestErr error
	c.prevFile, c.prevSum, manifestErr = openManifest(want.Dir)
	if err := c.openDir(); err != nil {
		c.faults = append(c.faults, blockedPathFault(want.Dir, ".", err))
		return in
	}
	in.files = c.wantedFiles()
	c.readPreviousManifest(ctx, manifestErr)
	if len(c.faults) > 0 {
		in.err = ctx.Err()
		return in
	}
	if in.existing, in.err = c.inspect(ctx, in.files); in.err == nil && c.committed {
		c.orphans = c.findOrphans()
		in.Cases = append(c.findCases(in.files, in.existing), c.orphans...)
	}
	return in
}

// Changes completes the comparison, and returns what [CompareContext] does. Call it once.
func (in *Inspection) Changes(ctx context.Context) (*Changes, []diag.Diagnostic, error) {
	c := in.comparison
	defer c.prevFile.Close()
	if c.root != nil {
		defer c.root.Close()
	}
	if len(c.faults) > 0 || in.err != nil {
		return c.Changes, c.faults, in.err
	}
	c.applyOrphanVerdicts()
	for _, k := range in.Cases {
		if k.Objection != nil {
			c.objections = append(c.objections, *k.Objection)
		}
	}
	stale := c.findStale()
	c.Files = in.files[:0]
	for i, ch := range in.files {
		if ch.keepExisting = in.existing[i] != nil && !c.setStatus(ch, *in.existing[i]); !ch.keepExisting {
			c.Files = append(c.Files, ch)
		}
	}
	c.Files = append(c.Files, stale...)
	c.clearOutdatedDigests()
	c.summarize(ctx)
	return c.Changes, c.faults, ctx.Err()
}

// openDir opens the directory if it exists, and notes whether another run has left a lock or temporary files in it.
func (c *comparison) openDir() error {
	if render.InGit(render.WithoutLinks(c.want.Dir)) {
		return errIsGit
	}
	root, err := os.OpenRoot(c.want.Dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	_, lockErr := root.Lstat(lockName)
	c.root = root
	c.leftovers = lockErr == nil || len(tempFilesIn(root, ".")) > 0
	return nil
}

// wantedFiles returns a Change for each file of the bundle, configs before assets. It also stores them in c.wanted,
// sorted by path.
func (c *comparison) wantedFiles() []*Change {
	files := make([]*Change, 0, len(c.want.Configs)+len(c.want.Assets))
	for i := range c.want.Configs {
		config := &c.want.Configs[i]
		files = append(files, &Change{Path: config.Path, Image: config.Cell.Image.Name, config: config})
	}
	for _, a := range c.want.Assets {
		if a.Config != nil {
			files = append(files, &Change{Path: a.Path, Image: a.Config.Cell.Image.Name, config: a.Config})
		} else if !c.want.InPlace {
			files = append(files, &Change{Path: a.Path, asset: c.withRelativeLink(a)})
		}
	}
	c.wanted = slices.Clone(files)
	slices.SortFunc(c.wanted, byPath)
	return files
}

// withRelativeLink returns a itself or, if a is a symbolic link, a copy whose target is relative, so that the link
// works where the workspace is mounted into a container. The Sum of the copy is the hash of that target path.
func (c *comparison) withRelativeLink(a *bundle.Asset) *bundle.Asset {
	if a.Target == "" {
		return a
	}
	link := *a
	dir, _ := filepath.Abs(filepath.Join(c.want.Dir, path.Dir(a.Path))) // after an error the link is absolute
	if relative, err := filepath.Rel(render.WithoutLinks(dir), a.Target); err == nil {
		link.Target = relative
	}
	link.Sum = bundle.Sum([]byte(link.Target))
	return &link
}

func byPath(a, b *Change) int { return strings.Compare(a.Path, b.Path) }

// lookup returns the file whose path is name, or nil. sorted must be sorted by path.
func lookup(sorted []*Change, name string) *Change {
	if i, ok := slices.BinarySearchFunc(sorted, &Change{Path: name}, byPath); ok {
		return sorted[i]
	}
	return nil
}

// warn adds a warning about a file to the objections.
func (c *comparison) warn(code diag.Code, name, what, help string) {
	name = filepath.Join(c.want.Dir, name)
	c.objections = append(c.objections, diag.Warn(code, source.NewOutputPath(name).Whole(), "`"+name+"` "+what, help))
}

// summarize sets changesFiles, nextFiles and upToDate. Unless Force is set, it adds one objection that names all
// Foreign files to which the review has not objected.
func (c *comparison) summarize(ctx context.Context) {
	var labels []diag.Label
	for _, ch := range c.Files {
		c.changesFiles = c.changesFiles || ch.Status != Unchanged && ch.Status != EditedStale
		if ch.Status == Foreign && (ch.verdict == nil || ch.verdict.Objection == nil) {
			at := source.NewOutputPath(filepath.Join(c.want.Dir, ch.Path))
			labels = append(labels, diag.Label{Span: at.Whole()})
		}
	}
	c.buildNextManifest(ctx)
	if labels == nil || c.want.Force {
		return
	}
	d := diag.Diagnostic{
		Code: CodeForeign, Labels: labels,
		Message: fmt.Sprintf("%d files exist that tailor did not write", len(labels)),
		Help:    "move them away, choose another directory with `--output-dir`, or overwrite them with `--force`",
	}
	if len(labels) == 1 {
		d.Message = "the file exists, and tailor did not write it"
		d.Help = "move it away, choose another directory with `--output-dir`, or overwrite it with `--force`"
	}
	c.objections = append(c.objections, d)
}

// buildNextManifest adds the wanted files to nextFiles, except those with keepExisting, and sets upToDate.
func (c *comparison) buildNextManifest(ctx context.Context) {
	all := len(c.wanted)
	c.nextFiles = append(slices.DeleteFunc(c.wanted, func(ch *Change) bool { return ch.keepExisting }), c.nextFiles...)
	slices.SortFunc(c.nextFiles, byPath)
	c.nextFiles = slices.CompactFunc(c.nextFiles, func(a, b *Change) bool { return a.Path == b.Path })
	c.upToDate = !c.changesFiles &&
		(c.prevMatches && len(c.nextFiles) == all || len(c.nextFiles) == 0 && c.prevSum == "" && !c.prevDamaged ||
			c.matchesPrevious(ctx, c.nextFiles) || c.isPreviousReformatted(ctx))
}
