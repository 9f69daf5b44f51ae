// Package output writes a bundle into a directory.
//
// [Compare] finds out what would change, and changes nothing. [Changes.Apply] makes the changes:
//
//	changes, faults := output.Compare(output.Want{Bundle: b, Dir: "out", Command: "render", Full: true})
//	err := changes.Apply(ctx, nil)
//
// Files that are up to date are not touched. Each other file is written under a temporary name and then renamed, so at
// any moment it is either the old or the new one. A manifest lists what tailor wrote, with hashes. All other files, and
// those that were edited, belong to the user. Nothing is written outside of the directory, not even through symbolic
// links.
//
// docs/reference/bundles.md describes all of it.
package output

import (
	"bufio"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"syscall"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/textdiff"
	"tailor/render/bundle"
)

// The codes of this package; docs/errors.md has an example of each.
const (
	// CodeWrite is a file or a directory that cannot be written.
	CodeWrite diag.Code = "T0702"
	// CodeInTheWay is a file or a directory with the path of another one.
	CodeInTheWay diag.Code = "T0703"
	// CodeForeign is a file at an output path that tailor did not write.
	CodeForeign diag.Code = "T0807"
	// CodeOtherCommand is a directory that belongs to another command of tailor.
	CodeOtherCommand diag.Code = "T0808"
	// CodeDamaged is a manifest that tailor did not write.
	CodeDamaged diag.Code = "T0809"
	// CodeLater is a manifest that a later release of tailor wrote.
	CodeLater diag.Code = "T0837"
)

// Want is the wanted content of a directory.
type Want struct {
	// Bundle has the files.
	*bundle.Bundle

	// Dir is a path of the operating system. The directory need not exist.
	Dir string
	// Command is the command that the directory belongs to: `render` or `export`.
	Command string
	// Full is true if all other files of tailor in the directory are stale.
	Full bool
	// Spared reports whether the config of a slug stays in a full run, although the bundle does not have it. It may be
	// nil.
	Spared func(slug string) bool
	// Force overwrites files that tailor did not write, and a damaged manifest.
	Force bool
	// Sync flushes each file to the disk before it is renamed.
	Sync bool
	// Hidden reports whether a sparse checkout hides a file, by its path in the workspace. Configs that were merged from
	// such a file stay. It may be nil.
	Hidden func(source string) bool
	// Accept makes [Compare] leave an exported config as it is if it has the wanted data, whatever its layout and
	// comments.
	Accept bool
	// Record changes only the manifest. A file with other data than is wanted stays, and then counts as edited.
	Record bool
	// Review may change what [Compare] has decided about the exported configs that differ.
	//
	// Deprecated: Use [Inspect], and decide each case once.
	Review func([]*Case)
}

// Status says what is to be done with a file.
type Status uint8

const (
	// Unchanged is a file that is up to date.
	Unchanged Status = iota
	// Missing is a file that does not exist yet.
	Missing
	// Changed is a file whose wanted content is different now.
	Changed
	// Edited is a file that somebody changed since it was written. It is overwritten.
	Edited
	// Foreign is a file with other content that tailor did not write.
	Foreign
	// Stale is a file that no cell needs any more. It is removed.
	Stale
	// EditedStale is a stale file that was changed after tailor wrote it. It stays, and the manifest forgets it.
	EditedStale
)

// String returns the word for lists of files.
func (s Status) String() string {
	return [...]string{"unchanged", "missing", "changed", "edited", "foreign", "stale", "stale"}[s]
}

func writeFault(dir, name string, err error) *diag.Diagnostic {
	d := fault(CodeWrite, dir, name, "cannot write `"+filepath.Join(dir, name)+"`: "+why(dir, name, err),
		"free some space, or make it writable, and run tailor again; no file is half written")
	if errors.Is(err, errMeanwhile) {
		d.Help = "tailor left it as it is: move it away if it is yours, and run tailor again"
	}
	return &d
}

func obstacle(dir, name string, err error) diag.Diagnostic {
	help := "choose another directory with `--output-dir`"
	if !errors.Is(err, errIsGit) {
		help = "move it away, or " + help
	}
	return fault(CodeInTheWay, dir, name, "cannot write `"+filepath.Join(dir, name)+"`: "+why(dir, name, err), help)
}

// why returns the reason why a file cannot be written.
func why(dir, name string, err error) string {
	at := filepath.Join(dir, name)
	if _, linkErr := os.Readlink(at); linkErr == nil && errors.Is(err, fs.ErrExist) {
		return "it is a symbolic link that leads nowhere"
	}
	for ; errors.Is(err, syscall.ENOTDIR) && at != filepath.Dir(at); at = filepath.Dir(at) {
		if info, err := os.Stat(at); err == nil && !info.IsDir() {
			return "`" + at + "` is not a directory"
		}
	}
	return diag.Cause(err)
}

func fault(code diag.Code, dir, name, message, help string) diag.Diagnostic {
	return diag.New(code, source.NewOutputPath(filepath.Join(dir, name)).Whole(), message, help)
}

// Diffs writes a line for each file that differs, with a unified diff of the data for a config. If no file exists, it
// writes a single line. It returns whether anything differs. The manifest does not count, and neither do configs with
// the same data: it sets their SameData. The error is that of Flush.
func (c *Changes) Diffs(w *bufio.Writer) (differs bool, err error) {
	isThere := func(ch *Change) bool { return ch.Status != Missing }
	if c.past.Command == "" && len(c.Files) > 0 && !slices.ContainsFunc(c.Files, isThere) {
		what := diag.Count(len(c.Files), "file")
		if !c.want.InPlace { // else the directory is there
			what = diag.Clean(filepath.Clean(c.want.Dir)) + " (" + what + ")"
		}
		fmt.Fprintf(w, "%-9s  %s\n", Missing, what)
		return true, w.Flush()
	}
	for _, ch := range c.Files {
		name := diag.Clean(filepath.Join(c.want.Dir, ch.Path))
		remark, diff := "", ""
		switch {
		case ch.Status == Unchanged:
			continue
		case ch.Status == EditedStale:
			remark = " (edited: it would stay)"
		case ch.mode:
			remark = " (permissions)"
		case ch.Image != "":
			diff = c.diff(ch, name)
			ch.SameData = ch.config != nil && diff == ""
		}
		if !ch.SameData {
			fmt.Fprintf(w, "%-9s  %s%s\n%s", ch.Status, name, remark, diff)
			differs = true
		}
	}
	return differs, w.Flush()
}

// diff returns the unified diff of a config, "" if the data is the same.
func (c *Changes) diff(ch *Change, name string) string {
	oldName, newName, oldText, newText := name, "/dev/null", "", ""
	if ch.config != nil {
		newName, newText = name, string(ch.config.Content(nil))
	}
	if ch.Status == Missing {
		oldName = "/dev/null"
	} else {
		text, _ := os.ReadFile(filepath.Join(c.want.Dir, ch.Path)) // Compare could read it
		oldText = string(inLayout(text, []byte(newText)))
	}
	return textdiff.Unified(oldName, newName, oldText, newText)
}
