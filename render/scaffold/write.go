package scaffold

import (
	"bytes"
	"context"
	"errors"
	"io"
	"io/fs"

	"tailor/docs/schema"
	"tailor/internal/diag"
	"tailor/render"
	"tailor/render/internal/edit/changeset"
)

// CodeThere is a new file that exists already.
const CodeThere = changeset.CodeExists

// Dir is a directory with new and edited files.
type Dir struct {
	Path string
	// Shown returns the path of a file as the user knows it.
	Shown func(name string) string
}

// Write creates files and makes an edit, which may be nil. It does all of it or nothing, overwrites no other file, and
// follows no links out of the directory. The error is that of ctx.
//
// Deprecated: Use [tailor/render/engine.Init] or [tailor/render/engine.Add], which check what an edit does to images.
func (d Dir) Write(ctx context.Context, files []File, edit *Edit) ([]diag.Diagnostic, error) {
	set := changeset.New(render.Place{Dir: d.Path})
	set.Shown = d.Shown
	release, err := set.Begin(ctx, func(string) {})
	if err != nil {
		return diag.Split(err)
	}
	defer release()
	if err := Stage(set, files, edit); err != nil {
		return diag.Split(err)
	}
	return diag.Split(set.Commit(ctx))
}

// Changes are changes of files that are not written yet.
type Changes interface {
	// Read returns nil for a missing file.
	Read(name string) ([]byte, error)
	// Create adds a file that must not exist, and Write replaces one.
	Create(name string, content []byte) error
	Write(name string, content []byte) error
	// Fault makes the error about a file that cannot be written.
	Fault(name string, err error) *diag.Diagnostic
}

// Stage adds files and an edit, which may be nil, to some changes. While the edit or the last file is still to be made,
// files that are there with the very content are accepted. The error joins diagnostics.
func Stage(to Changes, files []File, edit *Edit) error {
	has := func(name string) bool {
		there, _ := to.Read(name) // Create returns the error
		return there != nil
	}
	var errs []error
	accepts := edit != nil || len(files) > 0 && !has(files[len(files)-1].Path)
	staged := map[string]bool{}
	for _, f := range files {
		template, err := fs.ReadFile(f.FS, f.Template)
		if err != nil {
			return to.Fault(f.Path, err)
		}
		if !has(schema.Path(f.Schema)) { // then it gets no line for editors
			f.Schema = ""
		}
		text, _ := io.ReadAll(f.Fill(bytes.NewReader(template))) // it is in memory
		if there, _ := to.Read(f.Path); !accepts || staged[f.Path] || there == nil || !bytes.Equal(there, text) {
			errs = append(errs, to.Create(f.Path, text))
		}
		staged[f.Path] = true
	}
	if edit != nil {
		errs = append(errs, edit.stage(to))
	}
	return errors.Join(errs...)
}
