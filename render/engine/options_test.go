package engine_test

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"tailor/render/engine"
)

// enterSmall changes to a new workspace with two cells, an asset and a dependency.
func enterSmall(t *testing.T) {
	t.Helper()
	t.Chdir(t.TempDir())
	if err := os.CopyFS(".", fstest.MapFS{
		"tailor.yaml": {Data: []byte("schemaVersion: 1\n")}, "g/motd": {}, "g/dep": {},
		"g/image.yaml": {Data: []byte("name: g\nmatrix: {e: [a, b]}\nextraDependencies: [dep]\n" +
			"config: {os: {additionalFiles: [{source: motd, destination: /m}]}}\n")},
	}); err != nil {
		t.Fatal(err)
	}
}

func TestModesWrite(t *testing.T) {
	for mode, want := range map[engine.Mode]string{
		engine.Write: "[x.d x.out x.stamp]", engine.Piped: "[x.d x.stamp]",
		engine.InMemory: "[]", engine.DryRun: "[]", engine.Check: "[]",
	} {
		enterSmall(t)
		_, problems := engine.Render(t.Context(), engine.Options{}, engine.RenderOptions{
			Mode: mode, OutputDir: "x.out", Stamp: engine.Word("x.stamp"), Depfile: engine.Word("x.d"),
		})
		if got, _ := filepath.Glob("x.*"); problems.Err() != nil || fmt.Sprint(got) != want {
			t.Errorf("mode %d writes %v, want %s\n%s", mode, got, want, problems)
		}
	}
}

func TestInMemoryAndBrief(t *testing.T) {
	enterSmall(t)
	for brief, want := range map[bool]string{false: "true 1 1", true: "false 0 0"} {
		o := engine.RenderOptions{Mode: engine.InMemory, Brief: brief}
		r, problems := engine.Render(t.Context(), engine.Options{}, o)
		if problems.Err() != nil || len(r.Configs) != 2 || r.Changes != nil {
			t.Fatal(r, problems)
		}
		for _, c := range r.Configs {
			if got := fmt.Sprint(c.Config != nil, len(c.Assets), len(c.Dependencies)); got != want {
				t.Errorf("brief %t: tree, assets and dependencies are %s, want %s", brief, got, want)
			}
			if len(c.Text) == 0 || len(slices.Collect(c.Inputs())) != 2 {
				t.Errorf("brief %t: the text or an input is missing", brief)
			}
		}
	}
}

func TestExplainAndListShard(t *testing.T) {
	enterSmall(t)
	for shard, want := range map[string]string{"1/2": "g_a_", "2/2": "g_b_"} {
		o := engine.Options{Shard: engine.Word(shard)}
		e, problems := engine.Explain(t.Context(), o, engine.ExplainOptions{Configs: true})
		if problems.Err() != nil || len(e.Cells) != 1 || !strings.HasPrefix(e.Renderings[0].Output.Slug, want) {
			t.Error(shard, e, problems)
		}
		if images, problems := engine.List(t.Context(), o); len(images) != 1 || images[0].Cells != 1 {
			t.Error(shard, images, problems)
		}
	}
}

func TestCommandsUnknownFormat(t *testing.T) {
	enterSmall(t)
	list, problems := engine.Commands(t.Context(), engine.Options{}, engine.CommandOptions{Format: "bat"})
	if list != nil || fmt.Sprint(problems.Err()) != "T0606: `Format` cannot be `bat`" {
		t.Error(list, problems)
	}
}

func TestSummaryFiles(t *testing.T) {
	enterSmall(t)
	ctx := t.Context()
	o := engine.Options{}
	word := engine.Word
	files := func(want string) func(*engine.Summary, engine.Diagnostics) {
		return func(s *engine.Summary, problems engine.Diagnostics) {
			t.Helper()
			if problems.Err() != nil || fmt.Sprint(s.Files) != want {
				t.Fatalf("got %+v, want %s\n%s", s, want, problems)
			}
		}
	}
	put := func(name, text string) {
		if err := errors.Join(os.MkdirAll("h", 0o755), os.WriteFile(name, []byte(text), 0o644)); err != nil {
			t.Fatal(err)
		}
	}
	const schemas = ".tailor/fragment.schema.json .tailor/image.schema.json .tailor/tailor.schema.json"
	files("{[" + schemas + "] [] []}")(engine.WriteSchemas(ctx, o))
	files("{[] [] []}")(engine.WriteSchemas(ctx, o))
	files("{[g/by-e/b.yaml] [] []}")(engine.Add(ctx, o, word("fragment"), engine.Words("g", "e=b")))
	for _, dry := range []bool{true, false} {
		v := engine.VariantOptions{Target: word("e=b"), DryRun: dry}
		files("{[g/by-e/c.yaml] [g/image.yaml] [g/by-e/b.yaml]}")(engine.Rename(ctx, o, v, word("c")))
	}
	files("{[] [g/image.yaml] [g/by-e/c.yaml]}")(engine.Remove(ctx, o, engine.VariantOptions{Target: word("e=c")}))
	put("h/h.yaml", "os: {hostname: old}\n")
	files("{[h/image.yaml] [] []}")(engine.Import(ctx, o, engine.ImportOptions{Paths: engine.Words("h")}))
	put("h/h.yaml", "os: {hostname: new}\n")
	for _, dry := range []bool{true, false} {
		files("{[] [h/image.yaml] []}")(engine.Absorb(ctx, o, engine.AbsorbOptions{DryRun: dry}))
	}
	o.Workspace = word(t.TempDir())
	created := ".gitignore " + schemas + " n/image.yaml n/layouts/disk.yaml tailor.yaml"
	files("{[" + created + "] [] []}")(engine.Init(ctx, o, word("n"), ""))
}
