package bench_test

import (
	"bytes"
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"
)

// usage is what a run of a program took.
type usage struct {
	wall, cpu time.Duration
	peak      int64 // bytes
}

// runs are those of one program.
type runs []usage

func (r runs) wall() time.Duration { return median(r, func(u usage) time.Duration { return u.wall }) }

func (r runs) cpu() time.Duration { return median(r, func(u usage) time.Duration { return u.cpu }) }

func (r runs) peak() int64 { return median(r, func(u usage) int64 { return u.peak }) }

func median[T cmp.Ordered](r runs, of func(usage) T) T {
	all := make([]T, len(r))
	for i, u := range r {
		all[i] = of(u)
	}
	slices.Sort(all)
	return all[len(all)/2]
}

// lab is a directory with the programs and a workspace.
type lab struct {
	b             *testing.B
	dir           string
	tailor, floor string
	workspace     string
	archive       string // what the floor writes
}

// newLab writes a workspace.
func newLab(b *testing.B, tailor string, files map[string]string) *lab {
	b.Helper()
	dir, err := os.MkdirTemp(place(), "tailor-bench-") //nolint:usetesting // in memory, where there is such a place
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = os.RemoveAll(dir) })
	l := &lab{b: b, dir: dir, workspace: filepath.Join(dir, "ws"), tailor: tailor}
	write(b, l.workspace, files)
	return l
}

// addFloor builds the floor, renders into `kept`, and packs the result for the floor.
func (l *lab) addFloor() {
	l.b.Helper()
	l.floor = build(l.b, "tailor/internal/dev/bench/floor")
	l.archive = filepath.Join(l.dir, "archive")
	l.render("kept")
	// The floor packs it itself, because the peak of a process counts what the one that started it had in use.
	l.run(l.floor, "pack", filepath.Join(l.dir, "kept"), l.archive)
}

// place is where benchmarks work.
func place() string {
	if dir := os.Getenv("BENCH_DIR"); dir != "" {
		return dir
	}
	if info, err := os.Stat("/dev/shm"); err == nil && info.IsDir() {
		return "/dev/shm"
	}
	return ""
}

// program returns the tailor to measure: the one that BENCH_TAILOR names, or a build of this source.
func program(b *testing.B) string {
	b.Helper()
	if name := os.Getenv("BENCH_TAILOR"); name != "" {
		return name
	}
	return build(b, "tailor")
}

// build builds a program without cgo, like a release.
func build(b *testing.B, pkg string) string {
	b.Helper()
	out := filepath.Join(b.TempDir(), "program")
	cmd := exec.CommandContext(b.Context(), "go", "build", "-o", out, pkg)
	cmd.Env = append(os.Environ(), "CGO_ENABLED=0")
	if text, err := cmd.CombinedOutput(); err != nil {
		b.Fatalf("%v\n%s", err, text)
	}
	return out
}

// run runs a program in the workspace.
func (l *lab) run(name string, args ...string) usage {
	l.b.Helper()
	cmd := exec.CommandContext(l.b.Context(), name, args...)
	cmd.Dir = l.workspace
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	start := time.Now()
	err := cmd.Run()
	wall := time.Since(start)
	if err != nil {
		l.b.Fatalf("%s %v: %v\n%s", name, args, err, stderr.Bytes())
	}
	u := usage{wall: wall, cpu: cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()}
	if ru, ok := cmd.ProcessState.SysUsage().(*syscall.Rusage); ok {
		u.peak = ru.Maxrss * 1024
	}
	return u
}

// render renders into a directory of the lab.
func (l *lab) render(out string) usage {
	l.b.Helper()
	return l.run(l.tailor, "render", "-q", "-o", filepath.Join(l.dir, out))
}

// plainly has the floor write into a directory that is new.
func (l *lab) plainly() usage {
	l.b.Helper()
	out := filepath.Join(l.dir, "floor-out")
	u := l.run(l.floor, l.archive, out)
	l.remove("floor-out")
	return u
}

func (l *lab) remove(out string) {
	l.b.Helper()
	if err := os.RemoveAll(filepath.Join(l.dir, out)); err != nil {
		l.b.Fatal(err)
	}
}

// report reports medians.
func (l *lab) report(ours, floor runs) {
	l.b.ReportMetric(float64(ours.wall())/float64(floor.wall()), "x-floor")
	l.b.ReportMetric(float64(ours.cpu())/float64(floor.cpu()), "x-floor-cpu")
	l.b.ReportMetric(float64(ours.wall().Microseconds())/1000, "ms")
	l.b.ReportMetric(float64(floor.wall().Microseconds())/1000, "floor-ms")
	l.b.ReportMetric(float64(ours.peak())/(1<<20), "MB-peak")
	l.b.ReportMetric(float64(floor.peak())/(1<<20), "floor-MB-peak")
	l.b.ReportMetric(0, "ns/op")
}
