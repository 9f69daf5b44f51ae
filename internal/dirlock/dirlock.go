// Package dirlock has an advisory lock on a directory that leaves no file behind.
package dirlock

import (
	"context"
	"os"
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
