package output

import (
	"context"
	"time"

	"tailor/internal/dirlock"
)

// Turn locks a directory against other runs that call Turn. It goes on without the lock after patience.
//
// Deprecated: It has nothing to do with output directories. Use [Lock] for those.
func Turn(ctx context.Context, dir string, patience time.Duration) (release func()) {
	return dirlock.Try(ctx, dir, patience)
}
