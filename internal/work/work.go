// Package work runs long loops: on all processors, until a context ends, and with a count that others can watch.
//
//	err := work.Each(ctx, "rendering", len(cells), runtime.GOMAXPROCS(0), func(worker, i int) { ... })
package work

import (
	"context"
	"sync"
	"sync/atomic"
)

// Parallel calls do(worker, i) for each i below n, on some workers. Each worker takes batches of neighbors, which share
// most of their work.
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

// Each is [Parallel] as a phase of the [Progress] of ctx. It makes no more calls after ctx has ended, and then returns
// its error.
func Each(ctx context.Context, name string, n, workers int, do func(worker, i int)) error {
	p := begin(ctx, name)
	p.total.Store(int64(n))
	Parallel(n, workers, func(worker, i int) {
		if ctx.Err() == nil {
			do(worker, i)
			p.done.Add(1)
		}
	})
	return ctx.Err()
}

// Await returns the result of compute, or the error of ctx as soon as that ends. compute is a phase of the [Progress]
// of ctx. It must not write files, because it may go on after Await has returned.
func Await[T any](ctx context.Context, name string, compute func() T) (result T, err error) {
	begin(ctx, name)
	done := make(chan T, 1)
	go func() { done <- compute() }()
	select {
	case result = <-done:
	case <-ctx.Done():
	}
	return result, ctx.Err()
}
