package output

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/gofrs/flock"

	"tailor/internal/dirlock"
	"tailor/render/bundle"
)

// lockName is the name of the lock file in an output directory. It exists while a run writes.
const lockName = bundle.Reserved + "lock"

// Lock lets one run at a time write into a directory. It creates the directory if necessary, and waits while another
// run holds the lock. waiting, if not nil, is called before that. release removes the lock, and the directory if it is
// empty and was created for the lock. The error is a *diag.Diagnostic, or that of ctx.
func Lock(ctx context.Context, dir string, waiting func()) (release func(), err error) {
	_, statErr := os.Stat(dir)
	name := filepath.Join(dir, lockName)
	for {
		if err := makeDir(dir); err != nil {
			return nil, writeFault(dir, ".", err)
		}
		if info, err := os.Lstat(name); err == nil && !info.Mode().IsRegular() { // flock would open it
			d := blockedPathFault(dir, lockName, errNotRegular)
			return nil, &d
		}
		l := flock.New(name, flock.SetPermissions(0o666))
		ok, err := l.TryLock()
		if err == nil && !ok {
			if waiting != nil {
				waiting()
				waiting = nil
			}
			ok, err = l.TryLockContext(ctx, dirlock.RetryDelay)
		}
		if ok && lockFileExists(l) {
			return func() {
				_ = os.Remove(name) // before the lock is released, so that nobody waits for a removed file
				_ = l.Close()
				if errors.Is(statErr, fs.ErrNotExist) {
					_ = os.Remove(dir) // fails if it is not empty
				}
			}, nil
		}
		_ = l.Close()
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case err != nil && !errors.Is(err, fs.ErrNotExist):
			return nil, writeFault(dir, ".", err)
		} // otherwise retry: the previous holder deleted the file after this run opened it
	}
}

// makeDir is like [os.MkdirAll], but retries if another run removes one of the directories at the same moment.
func makeDir(dir string) error {
	for {
		err := os.MkdirAll(dir, 0o777)
		if !errors.Is(err, fs.ErrExist) {
			return err
		}
		if info, statErr := os.Lstat(dir); statErr == nil && !info.IsDir() {
			return err
		}
	}
}

// lockFileExists reports whether the locked file still exists under its name.
func lockFileExists(l *flock.Flock) bool {
	locked, err := l.Stat()
	if err != nil {
		return false
	}
	found, err := os.Lstat(l.Path())
	return err == nil && os.SameFile(locked, found)
}
