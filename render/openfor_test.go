package render_test

import (
	"testing"

	"tailor/render"
)

func TestOpenForExpandsOnlyWhatIsPlanned(t *testing.T) {
	t.Parallel()
	place, err := render.Find("../testdata/examples/appliance")
	if err != nil {
		t.Fatal(err)
	}
	s := render.Selection{Names: []render.Arg{{Value: "recovery"}}}
	w, err := render.OpenContext(t.Context(), place, render.OpenOptions{For: s}, nil)
	if err != nil {
		t.Fatal(err)
	}
	defer w.Close()
	plan := w.Plan(s)
	other := w.Image("gateway")
	if len(plan.Cells) != 2 || len(w.Image("recovery").Cells) != 2 || other.Cells != nil {
		t.Errorf("%d cells are planned, and the other image has %d", len(plan.Cells), len(other.Cells))
	}
	if got := len(w.Evaluate(other)); got != 10 {
		t.Errorf("the other image has %d cells", got)
	}
}
