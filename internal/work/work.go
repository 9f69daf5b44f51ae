// Package work runs long loops in parallel, with cancellation and with progress that another goroutine can read.
//
//	err := work.Each(ctx, "rendering", len(cells), runtime.GOMAXPROCS(0), func(worker, i int) { ... })
package work

import (
	"context"
	"sync"
	"sync/atomic"
)

// Parallel calls do(worker, i) for each i in [0, n) on at most workers goroutines, and waits for them. workers must be
// positive. Each worker takes batches of consecutive indexes, because neighbors share most of their work.
func Parallel(n, workers int, do func(worker, i int)) {
	batch := 1 + n/(16*workers)
	var end atomic.Int64 // of the last batch that was taken
	next := func() int { return int(end.Add(int64(batch))) - batch }
	run := func(worker int) {
		for from := next(); from < n; from = next() {
			for i := from; i < min(from+batch, n); i++ {
				do(worker, i)
			}
		}
	}
	var group sync.WaitGroup
	for worker := 1; worker < min(workers, n); worker++ {
		group.Go(func() { run(worker) })
	}
	run(0)
	group.Wait()
}

// Each runs [Parallel] as a phase called name in the [Progress] of ctx. Once ctx is done, it makes no more calls and
// returns ctx.Err().
func Each(ctx context.Context, name string, n, workers int, do func(worker, i int)) error {
	p := startPhase(ctx, name)
	p.total.Store(int64(n))
	Parallel(n, workers, func(worker, i int) {
		if ctx.Err() == nil {
			do(worker, i)
			p.done.Add(1)
		}
	})
	return ctx.Err()
}

// Await runs compute as a phase called name in the [Progress] of ctx. It returns the result, or ctx.Err() as soon as
// ctx is done. compute must not write files, because it may keep running after Await has returned.
func Await[T any](ctx context.Context, name string, compute func() T) (result T, err error) {
	startPhase(ctx, name)
	done := make(chan T, 1)
	go func() { done <- compute() }()
	select {
	case result = <-done:
	case <-ctx.Done():
	}
	return result, ctx.Err()
}
