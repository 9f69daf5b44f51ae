package work

import (
	"context"
	"sync/atomic"
)

// Progress tracks how far a run is. Another goroutine may read it at any time. The zero value is ready for use.
type Progress struct{ current atomic.Pointer[phase] }

// phase is a named stage of a run, with its step counts.
type phase struct {
	name        string
	done, total atomic.Int64
}

// Now returns the current phase, such as `rendering`, and how many of its steps are done. total is 0 if the steps are
// not counted, and name is "" while the run is idle.
func (p *Progress) Now() (name string, done, total int) {
	if now := p.current.Load(); now != nil {
		return now.name, int(now.done.Load()), int(now.total.Load())
	}
	return "", 0, 0
}

// progressKey is the context key for a [Progress].
type progressKey struct{}

// WithProgress returns a context whose phases are reported to p, which may be nil.
func WithProgress(ctx context.Context, p *Progress) context.Context {
	return context.WithValue(ctx, progressKey{}, p)
}

// Begin starts a phase called name in the [Progress] of ctx. If its steps can be counted, call update to report them.
func Begin(ctx context.Context, name string) (update func(done, total int)) {
	p := startPhase(ctx, name)
	return func(done, total int) {
		p.total.Store(int64(total))
		p.done.Store(int64(done))
	}
}

// startPhase returns a new phase, and makes it the current one if ctx has a [Progress].
func startPhase(ctx context.Context, name string) *phase {
	next := &phase{name: name}
	if p, _ := ctx.Value(progressKey{}).(*Progress); p != nil {
		p.current.Store(next)
	}
	return next
}
