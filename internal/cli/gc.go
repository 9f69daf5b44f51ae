package cli

import (
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
)

const (
	// minHeap is the heap size at which Go runs its first collection with GOGC=100.
	minHeap = 4 << 20
	// firstGarbage is how many bytes are allocated before the first collection. Most runs end before that.
	firstGarbage = 64 << 20
	// minGarbage is the least number of bytes that are allocated between two collections.
	minGarbage = 32 << 20
)

// tuneGC delays the first garbage collection and paces the later ones, unless the user has set GOGC or GOMEMLIMIT. See
// BenchmarkValidate.
var tuneGC = sync.OnceFunc(func() {
	if os.Getenv("GOGC")+os.Getenv("GOMEMLIMIT") == "" {
		setGCPace(firstGarbage, minHeap)
	}
})

// setGCPace sets the GC percentage so that a heap of heap bytes grows by garbage bytes before the next collection, and
// calls itself again after each collection. By default Go lets the heap double, but for a large render, collecting more
// often takes less time than obtaining that memory.
func setGCPace(garbage, heap uint64) {
	debug.SetGCPercent(1 + int(100*garbage/heap)) //nolint:gosec // 1,600 at most
	runtime.AddCleanup(new([64]byte), func(int) {
		size := []metrics.Sample{{Name: "/gc/heap/live:bytes"}}
		metrics.Read(size)
		live := max(minHeap, size[0].Value.Uint64())
		setGCPace(max(minGarbage, live/4), live)
	}, 0)
}
