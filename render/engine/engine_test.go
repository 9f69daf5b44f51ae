package engine_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/render"
	"tailor/render/engine"
)

// wideWorkspace writes an image with 2^axes cells, whose configs all have the text `version: VERSION`.
func wideWorkspace(t *testing.T, dir string, axes, version int) engine.Options {
	t.Helper()
	text := fmt.Appendf(nil, "name: wide\nconfig: { version: %d }\nmatrix:\n", version)
	for i := range axes {
		text = fmt.Appendf(text, "  a%d: [p, q]\n", i)
	}
	if err := os.WriteFile(filepath.Join(dir, "image.yaml"), text, 0o644); err != nil {
		t.Fatal(err)
	}
	return engine.Options{Workspace: engine.Word(dir), Progress: &engine.Progress{}}
}

// endsIn is a context that ends after ten steps of a phase.
type endsIn struct {
	context.Context

	cancel   context.CancelFunc
	progress *engine.Progress
	phase    string
}

func (c endsIn) Err() error {
	if phase, done, _ := c.progress.Now(); phase == c.phase && done >= 10 {
		c.cancel()
	}
	return c.Context.Err()
}

// cancelIn renders, cancels in a phase, and demands that the rest of the phase is left undone.
func cancelIn(t *testing.T, o engine.Options, phase string) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	result, problems := engine.Render(endsIn{ctx, cancel, o.Progress, phase}, o, engine.RenderOptions{})
	if result != nil || !errors.Is(problems.Err(), context.Canceled) || len(problems.All()) > 0 {
		t.Fatalf("%s: the render ends with %v\n%s", phase, problems.Err(), problems)
	}
	if last, done, total := o.Progress.Now(); last != phase || done > total/2 {
		t.Errorf("%s: the render went on until %s, %d of %d", phase, last, done, total)
	}
}

func TestCancelFirstRender(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	for _, phase := range []string{"planning", "rendering", "writing"} {
		cancelIn(t, wideWorkspace(t, dir, long.Rounds(10, 16), 1), phase)
		if _, err := os.Stat(filepath.Join(dir, "out")); err == nil && phase != "writing" {
			t.Errorf("%s: something was written", phase)
		}
	}
}

func TestCancelLeavesWholeFiles(t *testing.T) {
	t.Parallel()
	const axes = 10
	dir := t.TempDir()
	finish := func(version int) {
		o := wideWorkspace(t, dir, axes, version)
		if _, problems := engine.Render(t.Context(), o, engine.RenderOptions{}); len(problems.All()) > 0 {
			t.Fatal(problems)
		}
	}
	count := func() (old, now int) {
		names, _ := filepath.Glob(filepath.Join(dir, "out", "*.yaml"))
		texts := map[string]int{}
		for _, name := range names {
			text, _ := os.ReadFile(name)
			texts[string(text)]++
		}
		return texts["version: 1\n"], texts["version: 2\n"]
	}
	finish(1)
	cancelIn(t, wideWorkspace(t, dir, axes, 2), "writing")
	if old, now := count(); old == 0 || now == 0 || old+now != 1<<axes {
		t.Errorf("%d old and %d new configs are whole", old, now)
	}
	finish(2)
	if _, now := count(); now != 1<<axes {
		t.Errorf("the next render leaves %d new configs", now)
	}
}

func TestCancelledCalls(t *testing.T) {
	t.Parallel()
	o := wideWorkspace(t, t.TempDir(), 2, 1)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	found := map[string]engine.Diagnostics{}
	_, found["Export"] = engine.Export(ctx, o, engine.RenderOptions{})
	_, found["Validate"] = engine.Validate(ctx, o, engine.ValidateOptions{})
	_, found["Explain"] = engine.Explain(ctx, o, engine.ExplainOptions{})
	_, found["Diff"] = engine.Diff(ctx, o, engine.CompareOptions{From: o.Workspace})
	_, found["Affected"] = engine.Affected(ctx, o, engine.CompareOptions{From: o.Workspace})
	_, found["Report"] = engine.Report(ctx, o, engine.ReportOptions{})
	_, found["Jobs"] = engine.Jobs(ctx, o, engine.JobOptions{})
	found["Watch"] = engine.Watch(ctx, o, engine.RenderOptions{}, func(engine.Round) { t.Error("Watch rendered") })
	for name, problems := range found {
		if !errors.Is(problems.Err(), context.Canceled) {
			t.Errorf("%s ends with %v", name, problems.Err())
		}
	}
}

// TestWrongOptions holds that options without a command line behind them get diagnostics that can be printed.
func TestWrongOptions(t *testing.T) {
	t.Parallel()
	workspace := wideWorkspace(t, t.TempDir(), 1, 1).Workspace
	for want, o := range map[string]engine.Options{
		"unknown image or cell `wid`": {Names: []render.Arg{{Value: "wid"}}},
		"`a9`":                        {Select: []render.Arg{{Value: "a9=p"}}},
		"no cell matches": {
			Names: engine.Words("wide"), Select: engine.Words("a0=q"), Cells: engine.Words("wide_p_amd64_cosi"),
		},
	} {
		o.Workspace = workspace
		_, rendering := engine.Render(t.Context(), o, engine.RenderOptions{})
		_, comparing := engine.Diff(t.Context(), o, engine.CompareOptions{From: workspace})
		for _, problems := range []engine.Diagnostics{rendering, comparing} {
			if _, ok := errors.AsType[*render.Diagnostic](problems.Err()); !ok || !strings.Contains(problems.String(), want) {
				t.Errorf("want %s, got %v\n%s", want, problems.Err(), problems)
			}
		}
	}
}

func TestOpenWithoutReport(t *testing.T) {
	t.Parallel()
	w, err := render.Open(render.Place{Dir: "../../testdata/examples/appliance", Marker: "tailor.yaml"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	w.Plan(render.Selection{Names: engine.Words("nothing")})
	if w.Report().Errors() != 1 {
		t.Error(w.Report().All())
	}
}
