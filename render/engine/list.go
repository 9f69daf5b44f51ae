package engine

import (
	"context"
	"encoding/json"
	"path/filepath"
	"slices"

	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// List describes the images that have selected cells.
func List(ctx context.Context, o Options) ([]ImageInfo, Diagnostics) {
	r := newRun(ctx, o)
	images, err := r.list()
	return finish(r, images, err)
}

// list has the steps of [List]. Without a selection it needs no plan.
func (r *run) list() ([]ImageInfo, error) {
	if err := r.open(); err != nil {
		return nil, err
	}
	if selection := r.Selection(); selection.IsEmpty() && !selection.Partial {
		counts := map[*render.Image]cellCount{}
		for _, img := range r.workspace.Images {
			counts[img] = countAll(r.workspace, img)
		}
		return infosOf(r.workspace, counts), nil
	}
	if err := r.planCells(); err != nil {
		return nil, err
	}
	return infosOf(r.workspace, countSelected(r.plan)), nil
}

// cellCount has the two numbers of an [ImageInfo].
type cellCount struct{ cells, combinations int }

// countAll returns the numbers of the whole image.
func countAll(w *render.Workspace, img *render.Image) cellCount {
	cells := w.CountCells(img, nil) // it also fills in img.Cells
	return cellCount{cells: cells, combinations: len(img.Cells)}
}

// countSelected returns the numbers of each image that has cells in plan.
func countSelected(plan *render.Plan) map[*render.Image]cellCount {
	counts := map[*render.Image]cellCount{}
	for _, cell := range plan.Cells {
		n := counts[cell.Image]
		counts[cell.Image] = cellCount{cells: n.cells + len(cell.Outputs), combinations: n.combinations + 1}
	}
	return counts
}

// infosOf describes the images of w that are keys of counts.
func infosOf(w *render.Workspace, counts map[*render.Image]cellCount) []ImageInfo {
	images := []ImageInfo{}
	for _, img := range w.Images {
		if n, ok := counts[img]; ok {
			images = append(images, infoOf(img, n))
		}
	}
	return images
}

// Show describes one image, which may be named by one of its cells.
func Show(ctx context.Context, o Options, image render.Arg) (*ImageDetails, Diagnostics) {
	r := newRun(ctx, o)
	details, err := r.show(image)
	return finish(r, details, err)
}

// show has the steps of [Show].
func (r *run) show(image render.Arg) (*ImageDetails, error) {
	if err := r.open(); err != nil {
		return nil, err
	}
	w := r.workspace
	if slug := w.Slug(image.Value); slug != "" && w.Image(image.Value) == nil {
		image.Value = matrix.Image(slug)
	}
	img := w.FindImage(image)
	if img == nil || r.failed() {
		return nil, errReported
	}
	return detailsOf(w, img), nil
}

// ImageInfo is an image in the output of `tailor list`.
type ImageInfo struct {
	Image     string        `json:"image"`
	Path      string        `json:"path"`
	Operation string        `json:"operation"`
	Skip      bool          `json:"skip"`
	Cells     int           `json:"cells"`
	Features  []string      `json:"features"`
	Axes      matrix.Matrix `json:"axes"`
	// Combinations counts each combination of axis values once, whereas Cells counts slugs. Without a selection, it
	// includes those that a fragment skips.
	Combinations int `json:"combinations"`
}

func infoOf(img *render.Image, count cellCount) ImageInfo {
	return ImageInfo{
		img.Name, img.Path, img.Operation, img.Skip, count.cells,
		append([]string{}, img.Features...), append(matrix.Matrix{}, img.Matrix...), count.combinations,
	}
}

// ImageDetails is the output of `tailor show`: the image with its formats, bases and fragments.
type ImageDetails struct {
	ImageInfo

	Outputs   []string          `json:"outputs"`
	Bases     []json.RawMessage `json:"bases"`
	Fragments []FragmentInfo    `json:"fragments"`
	// Dir is the absolute path of its directory.
	Dir string `json:"-"`
}

// FragmentInfo is a fragment, and when it applies.
type FragmentInfo struct {
	Path    string `json:"path"`
	Reason  string `json:"reason"`
	Enabled bool   `json:"enabled"` // false for a feature that the image does not list
}

// detailsOf evaluates all cells of img, and returns its details with their distinct formats and bases. Faults are added
// to the report of w.
func detailsOf(w *render.Workspace, img *render.Image) *ImageDetails {
	cells := w.Evaluate(img)
	d := &ImageDetails{
		ImageInfo: infoOf(img, countAll(w, img)), Dir: filepath.Join(w.Dir(), img.Dir),
		Outputs: []string{}, Bases: []json.RawMessage{}, Fragments: []FragmentInfo{},
	}
	seen := map[string]bool{}
	for _, c := range cells {
		for _, o := range c.Outputs {
			if !slices.Contains(d.Outputs, o.Format) {
				d.Outputs = append(d.Outputs, o.Format)
			}
		}
		if c.Base() == nil {
			continue
		}
		base := yamltree.AppendJSON(nil, c.Base())
		if !seen[string(base)] {
			seen[string(base)] = true
			d.Bases = append(d.Bases, base)
		}
	}
	for _, f := range img.Fragments {
		d.Fragments = append(d.Fragments, FragmentInfo{f.Path, f.Reason(), f.Feature == "" || f.FeatureAt >= 0})
	}
	return d
}
