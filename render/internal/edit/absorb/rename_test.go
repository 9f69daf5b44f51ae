package absorb_test

import (
	"maps"
	"math/rand/v2"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"tailor/internal/yamltree"
	"tailor/render/engine"
)

// TestRenameAndRemove renames a value and its axis in random workspaces, and removes it. The other cells must keep
// their configs.
func TestRenameAndRemove(t *testing.T) {
	t.Parallel()
	for seed := range *cases / 3 {
		r := rand.New(rand.NewPCG(uint64(seed), 0))
		dir := t.TempDir()
		files := fstest.MapFS{}
		for name, text := range workspace(r) {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
		if err := os.CopyFS(dir, files); err != nil {
			t.Fatal(err)
		}
		want := export(t, dir)
		value := pick(r, "home", "pro", "lab")
		maps.DeleteFunc(want, func(name string, _ *yamltree.Node) bool { return strings.Contains(name, "img-"+value) })
		must := func(_ *engine.Summary, problems engine.Diagnostics) {
			if err := problems.Err(); err != nil {
				t.Errorf("seed %d: %v", seed, err)
			}
		}
		o := engine.Options{Workspace: engine.Word(dir)}
		must(engine.Rename(t.Context(), o, variant("edition="+value), engine.Word("3.0")))
		must(engine.Rename(t.Context(), o, variant("edition"), engine.Word("tier")))
		must(engine.Remove(t.Context(), o, variant("tier=3.0")))
		if !maps.EqualFunc(export(t, dir), want, yamltree.Equal) {
			t.Errorf("seed %d: other configs changed", seed)
		}
	}
}
