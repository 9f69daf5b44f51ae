// Package dirlock has advisory locks on directories and existing files, which leave no file behind.
package dirlock

import (
	"context"
	"os"
	"syscall"
	"time"

	"github.com/gofrs/flock"
)

// RetryDelay is the time between two attempts to get a lock.
const RetryDelay = 20 * time.Millisecond

// Try locks dir itself, and returns the function that unlocks it. It goes on without the lock if the file system has no
// locks, when ctx ends, and after timeout: the holder may be waiting for this process, as in `flock DIR COMMAND`.
func Try(ctx context.Context, dir string, timeout time.Duration) (unlock func()) {
	ctx, stop := context.WithTimeout(ctx, timeout)
	defer stop()
	l := flock.New(dir, flock.SetFlag(os.O_RDONLY))
	_, _ = l.TryLockContext(ctx, RetryDelay)
	return func() { _ = l.Close() }
}

// Share takes a shared lock on each of the files and directories names, to mark them as being read until release is
// called. It does not wait, and skips what it cannot lock.
func Share(names ...string) (release func()) {
	locks := make([]*flock.Flock, len(names))
	for i, name := range names {
		locks[i] = flock.New(name, flock.SetFlag(os.O_RDONLY))
		_, _ = locks[i].TryRLock()
	}
	return func() {
		for _, l := range locks {
			_ = l.Close()
		}
	}
}

// Hold locks the file name, which it creates if necessary, until release is called. If it has to wait, it calls waiting
// first. It goes on without the lock if the file cannot be locked at all, and when ctx ends.
func Hold(ctx context.Context, name string, isShared bool, waiting func()) (release func()) {
	l := flock.New(name, flock.SetPermissions(0o666))
	try := l.TryLock
	if isShared {
		try = l.TryRLock
	}
	for isFirst := true; ctx.Err() == nil; isFirst = false {
		if ok, err := try(); ok || err != nil {
			break
		}
		if isFirst {
			waiting()
		}
		time.Sleep(RetryDelay)
	}
	return func() { _ = l.Close() }
}

// IsHeld reports whether somebody has a lock on a file or directory, such as that of [Share].
func IsHeld(name string) bool {
	l := flock.New(name, flock.SetFlag(os.O_RDONLY|syscall.O_NONBLOCK)) // a pipe must not block it
	ok, err := l.TryLock()
	_ = l.Close()
	return !ok && err == nil
}

// Await returns when nobody has a lock on a file or directory any more, or with the error of ctx.
func Await(ctx context.Context, name string) error {
	for IsHeld(name) {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(RetryDelay):
		}
	}
	return nil
}
