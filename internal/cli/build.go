package cli

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func (s *run) build(ctx context.Context) error {
	o := engine.BuildOptions{
		Images: s.text("images-dir"), Logs: s.text("log-dir"), Program: s.imageCustomizer(), Extra: s.takeExtra(),
		Arch: os.Getenv(archVariable), Jobs: s.jobs(), Force: s.is("force"), DryRun: s.is("dry-run"),
		Changed: s.printImage,
	}
	if !s.ok() {
		return nil
	}
	if s.is("verbose") {
		o.Log = s.err
	}
	if s.style.Format != diag.JSON { // that is one list for the whole run
		o.Warned = func(found engine.Diagnostics) { _ = found.Print(s.err, s.style) }
	}
	s.noteIgnoredFlags()
	var results []engine.BuildResult
	results, s.found = engine.Build(ctx, s.options(), o)
	switch {
	case ctx.Err() != nil:
		s.remark("interrupted; unfinished images were removed")
	case s.is("quiet"):
	case len(results) > 0:
		s.remark(buildSummary(results))
	case s.ok():
		s.remark("no image to build")
	}
	return nil
}

// jobs reads --jobs.
func (s *run) jobs() int {
	n, err := strconv.ParseUint(s.text("jobs"), 10, 31)
	if err != nil || n == 0 {
		s.misuse(s.arg("jobs").Span, "`--jobs` cannot be `"+s.text("jobs")+"`", "write a number, such as `-j 4`")
	}
	return int(n)
}

// buildFlagHelp returns the help about `tailor build --output-dir`, or "" for another flag or command. The original
// tailor wrote the images there.
func (s *run) buildFlagHelp(t typedFlag) string {
	if s.cmd.Name != "build" || t.name != "output-dir" {
		return ""
	}
	return "write `--images-dir` for the directory of the images; the configs go to `render.outputDir` of tailor.yaml"
}

// noteIgnoredFlags mentions the flags with which the original tailor changed a build.
func (s *run) noteIgnoredFlags() {
	const nameProgram = "`--ic` names the program that starts Image Customizer"
	for _, f := range [][2]string{
		{"engine", nameProgram}, {"host", nameProgram},
		{"ic-log-level", "end the command with `-- --log-level LEVEL`"},
	} {
		if s.flags.IsSet(f[0]) {
			s.remark("note: `--" + f[0] + "` has no effect; " + f[1])
		}
	}
}

// printImage prints the line of an image.
func (s *run) printImage(r engine.BuildResult) {
	name := r.Output
	if s.is("dry-run") && !strings.HasPrefix(filepath.Base(name), r.Slug) {
		name += "  (" + r.Slug + ")"
	}
	size, took := "", ""
	if r.State == engine.ImageCurrent || r.State == engine.ImageBuilt {
		size = byteSize(r.Size)
	}
	if r.State == engine.ImageBuilt || r.State == engine.ImageFailed {
		took = r.Duration.Round(time.Second).String()
	}
	switch {
	case r.State == engine.ImageOutdated:
		fmt.Fprintf(s.out, "%-11s  %s\n", "would build", name)
	case s.is("quiet"):
	case s.is("dry-run"):
		fmt.Fprintf(s.out, "%-11s  %s\n", r.State, name)
	case r.State != engine.ImageBuilding:
		fmt.Fprintf(s.out, "%-7s %9s %7s  %s\n", r.State, size, took, name)
	case !isTerminal(s.streams.Err) && !s.is("verbose"): // else the status line or the log says so
		s.remark("building " + r.Slug)
	}
	_ = s.out.Flush() // it keeps its error
}

// byteSize returns a size such as `412.0 MiB`.
func byteSize(bytes int64) string {
	const step = 1024
	if bytes < step {
		return strconv.FormatInt(bytes, 10) + " B"
	}
	size, units := float64(bytes)/step, "KMGT"
	for ; size >= 1000 && len(units) > 1; units = units[1:] {
		size /= step
	}
	return fmt.Sprintf("%.1f %ciB", size, units[0])
}

// buildSummary says how many images are in each state.
func buildSummary(results []engine.BuildResult) string {
	counts := map[engine.BuildState]int{}
	for _, r := range results {
		counts[r.State]++
	}
	var parts []string
	for _, state := range []engine.BuildState{
		engine.ImageBuilt, engine.ImageOutdated, engine.ImageCurrent, engine.ImageFailed, engine.ImageNotStarted,
	} {
		if counts[state] > 0 {
			parts = append(parts, strconv.Itoa(counts[state])+" "+string(state))
		}
	}
	return diag.Count(len(results), "image") + ": " + strings.Join(parts, ", ")
}
