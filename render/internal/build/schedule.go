package build

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"tailor/internal/diag"
	"tailor/internal/work"
	"tailor/render/internal/commands"
)

// job is a build that is running.
type job struct {
	start time.Time
	locks []string
}

// ending is how the script ended for a call.
type ending struct {
	call int
	err  error
}

// buildOutdated runs up to b.Jobs builds at once, until all are done, one fails or the context ends.
func (b *builder) buildOutdated(ctx context.Context) {
	running, ended, total := map[int]job{}, make(chan ending), b.count(Outdated)
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		for len(running) < max(b.Jobs, 1) && ctx.Err() == nil && b.count(Failed) == 0 {
			i, locks := b.next(running)
			if i < 0 {
				break
			}
			running[i], b.results[i].State = job{time.Now(), locks}, Building
			b.Changed(b.results[i])
			go func() { ended <- ending{i, b.build(ctx, b.list.Calls[i])} }()
		}
		if len(running) == 0 {
			return
		}
		work.Begin(ctx, b.progress(running))(b.count(Built), total)
		select {
		case e := <-ended:
			b.results[e.call].Duration = time.Since(running[e.call].start)
			delete(running, e.call)
			b.finish(ctx, e)
		case <-ticker.C:
		}
	}
}

// next returns the first call that can start and its locks, or -1. A call must not start only to wait for a lock: it
// would occupy a job, and go on to build even after the holder of the lock has failed.
func (b *builder) next(running map[int]job) (call int, locks []string) {
	var held []string
	for _, j := range running {
		held = append(held, j.locks...)
	}
	for i, c := range b.list.Calls {
		if b.results[i].State != Outdated || !b.parentsAreCurrent(c) {
			continue
		}
		locks = commands.Locks(b.list, c, time.Now())
		if !slices.ContainsFunc(locks, func(name string) bool { return slices.Contains(held, name) }) {
			return i, locks
		}
	}
	return -1, nil
}

// finish records the result of a build, and reports it.
func (b *builder) finish(ctx context.Context, e ending) {
	r := &b.results[e.call]
	if b.Log != nil && b.Jobs > 1 { // else it was shown while it was written
		_, _ = b.Log.Write(b.readLog(r.Slug))
	}
	size, exists := sizeOf(r.Output)
	switch {
	case e.err == nil && exists:
		r.State, r.Size = Built, size
	case ctx.Err() != nil:
		r.State = NotStarted
		return
	default:
		r.State = Failed
		b.report.Add(b.failure(*r, e.err))
	}
	b.Changed(*r)
}

// progress names the running builds with their times, for the status line.
func (b *builder) progress(running map[int]job) string {
	parts := make([]string, 0, len(running))
	for _, i := range slices.Sorted(maps.Keys(running)) {
		parts = append(parts, b.results[i].Slug+" ("+time.Since(running[i].start).Truncate(time.Second).String()+")")
	}
	const mostNames = 2
	if more := len(parts) - mostNames; more > 0 {
		parts = append(parts[:mostNames], diag.Count(more, "other"))
	}
	return "building " + strings.Join(parts, ", ") + "; finished"
}
