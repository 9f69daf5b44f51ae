package output_test

import (
	"path/filepath"
	"testing"

	"tailor/render/output"
)

// exportOf wants a directory that belongs to `tailor export`, with one config.
func exportOf(dir, text string) output.Want {
	w := full(dir, file("x.yaml", text))
	w.Command = "export"
	return w
}

// TestInspect checks that Inspect collects the evidence and decides nothing, and that Changes obeys the caller.
func TestInspect(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		onDisk, wanted string
		want           output.Evidence
	}{
		{"{ a: 1 }\n", "a: 1\n", output.Evidence{Listed: true, SameData: true}},
		{"a: 1\n", "a: 2\n", output.Evidence{Listed: true, SourcesDiffer: true}},
		{"a: 3\n", "a: 1\n", output.Evidence{Listed: true, FileDiffers: true}},
		{"a: 3\n", "a: 2\n", output.Evidence{Listed: true, FileDiffers: true, SourcesDiffer: true}},
	} {
		dir := t.TempDir()
		must(t, exportOf(dir, "a: 1\n"), "missing x.yaml")
		put(t, filepath.Join(dir, "x.yaml"), tt.onDisk)

		in := output.Inspect(t.Context(), exportOf(dir, tt.wanted))
		if len(in.Cases) != 1 {
			t.Fatalf("%+v: %d cases", tt, len(in.Cases))
		}
		k := in.Cases[0]
		if k.Evidence != tt.want || string(k.Text) != tt.onDisk || k.State != 0 || k.Next != nil {
			t.Errorf("%+v: got %+v", tt, k)
		}
		k.State = output.SourcesChanged
		k.Next = []byte("a: decided\n")
		changes, faults, err := in.Changes(t.Context())
		if err != nil || len(faults)+len(changes.Objections()) > 0 {
			t.Fatalf("%+v: %v, %v, %v", tt, err, faults, changes.Objections())
		}
		if err := changes.Apply(t.Context(), nil); err != nil {
			t.Fatal(err)
		}
		holds(t, dir, map[string]string{"x.yaml": "a: decided\n"})
	}
}

// TestReview checks that the deprecated Want.Review gets the verdicts by the manifest, also for a config without a
// cell, and can change them.
func TestReview(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	first := exportOf(dir, "a: 1\n")
	first.Configs = append(first.Configs, file("y.yaml", "b: 1\n"))
	must(t, first, "missing x.yaml", "missing y.yaml")
	put(t, filepath.Join(dir, "x.yaml"), "a: 3\n")

	w := exportOf(dir, "a: 1\n")
	w.Review = func(cases []*output.Case) {
		if len(cases) != 2 || cases[0].State != output.FileEdited || string(cases[0].Next) != "a: 1\n" ||
			cases[1].State != output.SourcesChanged || cases[1].Config != nil {
			t.Fatalf("got %+v", cases)
		}
		cases[0].Next, cases[1].State = nil, output.NoCell
	}
	must(t, w)
	holds(t, dir, map[string]string{"x.yaml": "a: 3\n", "y.yaml": "b: 1\n"})
}
