package build

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/layout"
	"tailor/internal/records"
	"tailor/render/bundle"
)

// This file deletes the copies of the images that [Clean] deletes.

// deleteCopies deletes the copies that builds and renders have made in the output directory for the configs that pack
// one of images, if that is gone. A copy that the user has changed remains.
func (c *cleaner) deleteCopies(ctx context.Context, images []*recordedImage) {
	sums := map[string][]string{}
	for name, sum := range records.Copies(c.Configs) {
		sums[name] = []string{sum}
	}
	manifest, _ := bundle.ParseManifest([]byte(readText(filepath.Join(c.Configs, bundle.ManifestName))))
	for _, e := range manifest.Files {
		if e.Generated {
			sums[e.Path] = append(sums[e.Path], e.SHA256)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		isCopyOf := func(image *recordedImage) bool {
			return strings.Contains("/"+name+"/", "/"+layout.DefaultImages+"/"+image.name+"/") &&
				!c.isKept[image.name] && !c.remains(filepath.Join(c.Images, image.name))
		}
		if !fs.ValidPath(name) || !slices.ContainsFunc(images, isCopyOf) {
			continue
		}
		path := filepath.Join(c.Configs, name)
		if sum, err := readChecksum(ctx, path); err == nil && slices.Contains(sums[name], sum) && c.delete(ctx, path) {
			for dir := filepath.Dir(name); dir != "."; dir = filepath.Dir(dir) {
				c.deleteIfEmpty(filepath.Join(c.Configs, dir))
			}
		}
	}
}

// deleteSecondFile deletes the [records.SecondFile] of an image. A killed build leaves it, and earlier releases did so
// after each build. No record has it, so it must start like the image.
func (c *cleaner) deleteSecondFile(ctx context.Context, image *recordedImage) {
	path := filepath.Join(c.Images, image.name)
	second := records.SecondFile(image.cell.Slug, path)
	if start := readStart(second); len(start) > 0 && (image.isLeftover || bytes.HasPrefix(readStart(path), start)) {
		c.delete(ctx, second)
	}
}

// readStart returns the first MiB of a file, or nothing if it cannot be read.
func readStart(name string) []byte {
	file, err := os.Open(name)
	if err != nil {
		return nil
	}
	defer file.Close()
	start, _ := io.ReadAll(io.LimitReader(file, 1<<20))
	return start
}
