// Package bench_test measures the program against a floor: a plain Go program that writes the same bytes.
//
//	go test ./internal/dev/bench -bench . -benchtime 5x
//
// It works below BENCH_DIR, else in /dev/shm where that exists, else in the directory for temporary files.
// docs/performance.md says what the numbers are.
package bench_test

import (
	"bytes"
	"path/filepath"
	"runtime"
	"strconv"
	"testing"

	"tailor/internal/cli"
)

// BenchmarkCold renders into a directory that does not exist.
func BenchmarkCold(b *testing.B) {
	bySize(b, func(l *lab) usage {
		u := l.render("out")
		l.remove("out")
		return u
	})
}

// BenchmarkAgain renders what is there already.
func BenchmarkAgain(b *testing.B) {
	bySize(b, func(l *lab) usage { return l.render("kept") })
}

// BenchmarkExport exports into a directory that does not exist.
func BenchmarkExport(b *testing.B) {
	bySize(b, func(l *lab) usage {
		defer l.remove("out")
		return l.run(l.tailor, "export", "-q", "-o", filepath.Join(l.dir, "out"))
	})
}

// BenchmarkValidate renders in memory.
func BenchmarkValidate(b *testing.B) {
	bySize(b, func(l *lab) usage { return l.run(l.tailor, "validate", "-q") })
}

// BenchmarkBaseline compares a render into a new directory with that of the baseline. The two take turns at going
// first. It needs the history of the repository.
func BenchmarkBaseline(b *testing.B) {
	programs := []string{program(b), released(b, baseline)}
	for _, cells := range []int{8, 4_096} {
		b.Run(strconv.Itoa(cells), func(b *testing.B) {
			l := newLab(b, "", workspace(cells))
			var times [2]runs
			for round := 0; b.Loop(); round++ {
				for _, i := range []int{round % 2, 1 - round%2} {
					l.tailor = programs[i]
					times[i] = append(times[i], l.render("out"))
					l.remove("out")
				}
			}
			b.ReportMetric(float64(times[0].wall())/float64(times[1].wall()), "x-baseline")
			b.ReportMetric(float64(times[0].cpu())/float64(times[1].cpu()), "x-baseline-cpu")
			b.ReportMetric(float64(times[1].wall().Microseconds())/1000, "baseline-ms")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// bySize measures something against the floor for every size.
func bySize(b *testing.B, do func(*lab) usage) {
	b.Helper()
	tailor := program(b)
	for _, cells := range []int{8, 256, 4_096, 65_536} {
		b.Run(strconv.Itoa(cells), func(b *testing.B) {
			l := newLab(b, tailor, workspace(cells))
			l.addFloor()
			var ours, floor runs
			for b.Loop() {
				ours = append(ours, do(l))
				floor = append(floor, l.plainly())
			}
			l.report(ours, floor)
		})
	}
}

// BenchmarkStart compares the validation of eight cells with `tailor version`, which does nothing.
func BenchmarkStart(b *testing.B) {
	l := newLab(b, program(b), workspace(8))
	var ours, nothing runs
	for b.Loop() {
		ours = append(ours, l.run(l.tailor, "validate", "-q"))
		nothing = append(nothing, l.run(l.tailor, "version"))
	}
	b.ReportMetric(float64(ours.wall())/float64(nothing.wall()), "x-version")
	b.ReportMetric(float64(ours.wall().Microseconds())/1000, "ms")
	b.ReportMetric(0, "ns/op")
}

// BenchmarkFragments compares an image with 200 fragments, of which eight apply to a cell, with one that has those eight
// alone. Both have as many cells.
func BenchmarkFragments(b *testing.B) {
	tailor := program(b)
	many, few := newLab(b, tailor, fragmentsOf(200)), newLab(b, tailor, fragmentsOf(8))
	var ours, base runs
	for b.Loop() {
		ours = append(ours, many.render("out"))
		base = append(base, few.render("out"))
		many.remove("out")
		few.remove("out")
	}
	b.ReportMetric(float64(ours.wall())/float64(base.wall()), "x-eight")
	b.ReportMetric(float64(ours.cpu())/float64(base.cpu()), "x-eight-cpu")
	b.ReportMetric(0, "ns/op")
}

// BenchmarkAllocations counts what rendering 4,096 cells in memory allocates.
func BenchmarkAllocations(b *testing.B) {
	dir := b.TempDir()
	write(b, dir, workspace(4_096))
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for b.Loop() {
		var out bytes.Buffer
		args := []string{"tailor", "validate", "--manifest", dir}
		if code := cli.Main(args, cli.Streams{Out: &out, Err: &out}, "bench"); code != 0 {
			b.Fatal(out.String())
		}
	}
	runtime.ReadMemStats(&after)
	cells := float64(b.N) * 4_096
	b.ReportMetric(float64(after.Mallocs-before.Mallocs)/cells, "allocs/cell")
	b.ReportMetric(float64(after.TotalAlloc-before.TotalAlloc)/cells, "B/cell")
	b.ReportMetric(0, "ns/op")
}
