package build

import (
	"cmp"
	"context"
	"os"
	"path/filepath"

	"tailor/internal/dirlock"
	"tailor/internal/records"
)

// This file has what `tailor build` itself keeps among the records of the script.

func (o Options) images() records.Dir { return records.Dir(o.Images) }

// store replaces a file among the records in one step, if it can. No build depends on such a file.
func store(name, text string) {
	file, err := os.CreateTemp(filepath.Dir(name), ".new-")
	if err != nil {
		return
	}
	_, err = file.WriteString(text)
	if cmp.Or(err, file.Chmod(0o644), file.Close()) != nil || os.Rename(file.Name(), name) != nil {
		_ = os.Remove(file.Name())
	}
}

// readText returns the content of a file, or "" if it cannot be read.
func readText(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}

func exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}

// lockImages keeps `tailor clean` waiting until unlockImages, if there are records yet. Each script does so too, but an
// image must also remain until its children are built.
func (b *builder) lockImages(ctx context.Context) {
	if name := b.images().CleanLock(); b.unlock == nil && !b.DryRun && exists(filepath.Dir(name)) {
		b.unlock = dirlock.Hold(ctx, name, true, func() { b.Notify("waiting for `tailor clean`") })
	}
}

func (b *builder) unlockImages() {
	if b.unlock != nil {
		b.unlock()
	}
}
