package engine_test

import (
	"os"
	"path/filepath"
	"testing"

	"tailor/render/engine"
)

// TestExplainOpensOnce checks that the parents come from the same workspace as the cells, and that finding them reports
// nothing, although a config has an error.
func TestExplainOpensOnce(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	const manifest = `images:
  inline:
    - { name: a, outputs: [{ format: vhdx }], config: { os: { hostname: a } } }
    - { name: b, base: { cell: a_amd64_vhdx }, config: { os: { hostname: b } } }
    - { name: c, config: { os: { hostname: "${undefined}" } } }
`
	if err := os.WriteFile(filepath.Join(dir, "tailor.yaml"), []byte(manifest), 0o644); err != nil {
		t.Fatal(err)
	}
	e, problems := engine.Explain(t.Context(), engine.Options{Workspace: engine.Word(dir)}, engine.ExplainOptions{})
	if len(problems.All()) > 0 {
		t.Fatal(problems)
	}
	parents := e.Printer.Parents["b_amd64_cosi"]
	if len(parents) != 1 || parents[0].Cell != e.Cells[0] {
		t.Errorf("the parents of b are %+v, want the first cell", parents)
	}
}
