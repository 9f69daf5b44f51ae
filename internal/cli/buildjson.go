package cli

import (
	"io"
	"time"

	"tailor/internal/jsonout"
	"tailor/matrix"
	"tailor/render/engine"
)

// builtImage is an object of `tailor build --format json`. docs/reference/results.md describes the fields.
type builtImage struct {
	Slug     string            `json:"slug"`
	Image    string            `json:"image"`
	Axes     matrix.Cell       `json:"axes"`
	Arch     string            `json:"arch"`
	Format   string            `json:"format"`
	Path     string            `json:"path"`
	State    engine.BuildState `json:"state"`
	Reason   string            `json:"reason"`
	Size     int64             `json:"size"`
	SHA256   string            `json:"sha256"`
	Digest   string            `json:"digest"`
	Parents  []string          `json:"parents"`
	Duration float64           `json:"duration"`
	Log      string            `json:"log"`
}

func printBuildJSON(w io.Writer, results []engine.BuildResult) error {
	images := make([]builtImage, len(results))
	for i, r := range results {
		images[i] = builtImage{
			Slug: r.Slug, Image: r.Cell.Image, Axes: r.Cell.Axes, Arch: r.Cell.Arch, Format: r.Cell.Format,
			Path: r.Output, State: r.State, Reason: r.Reason, Size: r.Size, SHA256: r.SHA256, Digest: r.Digest,
			Parents:  append([]string{}, r.Cell.Parents...),
			Duration: float64(r.Duration.Milliseconds()) / float64(time.Second.Milliseconds()), Log: r.Log,
		}
	}
	return jsonout.Print(w, images)
}
