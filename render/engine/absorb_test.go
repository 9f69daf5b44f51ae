package engine_test

import (
	"context"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"

	"tailor/internal/dev/long"
	"tailor/render/engine"
)

// actsAt is a context that calls act when it has been asked for its error a number of times.
type actsAt struct {
	context.Context

	left atomic.Int64
	act  func()
}

func (c *actsAt) Err() error {
	if c.left.Add(-1) == 0 {
		c.act()
	}
	return c.Context.Err()
}

// TestSavedDuringAbsorb saves a config at each point where absorb looks at its context: first the config that is being
// absorbed, then another one. It must stay as saved, and the next run must absorb it.
func TestSavedDuringAbsorb(t *testing.T) {
	t.Parallel()
	const edited, saved = "wide_p_amd64_cosi.yaml", "version: 3\n"
	for _, name := range []string{edited, "wide_q_amd64_cosi.yaml"} {
		for n := 1; ; n += long.Rounds(19, 1) {
			dir := t.TempDir()
			o := wideWorkspace(t, dir, 1, 1)
			config := filepath.Join(dir, name)
			engine.Export(t.Context(), o, engine.RenderOptions{})
			os.WriteFile(filepath.Join(dir, edited), []byte("version: 2\n"), 0o644)
			ctx := &actsAt{Context: t.Context(), act: func() { os.WriteFile(config, []byte(saved), 0o644) }}
			ctx.left.Store(int64(n))
			_, first := engine.Absorb(ctx, o, engine.AbsorbOptions{})
			if ctx.left.Load() > 0 {
				if n == 1 || first.Err() != nil {
					t.Fatal("absorb fails, or never looks at its context:", first.Err())
				}
				break
			}
			_, second := engine.Absorb(t.Context(), o, engine.AbsorbOptions{})
			_, last := engine.Export(t.Context(), o, engine.RenderOptions{}) // writes what the sources give
			if text, _ := os.ReadFile(config); string(text) != saved || second.Err() != nil || last.Err() != nil {
				t.Errorf("point %d: %s has %q after %v, %v, %v", n, name, text, first.Err(), second.Err(), last.Err())
			}
		}
	}
}
