package engine

import (
	"tailor/internal/relpath"
	"tailor/render"
	"tailor/render/bundle"
)

// inputs are the files and directories that a render depends on.
type inputs struct {
	files      []string // were read
	sourceDirs []string // were searched for images and fragments
	emptyDirs  []string // were searched for an image, and have none
	assetDirs  []string // were searched for other files
}

// inputsOf returns the inputs of a bundle. prefix turns an absolute directory into the start of the returned paths.
func inputsOf(w *render.Workspace, b *bundle.Bundle, prefix func(root string) string) inputs {
	workspace := prefix(w.Dir())
	root := prefix(b.Dir)
	files, searched, empty := w.Inputs()
	return inputs{
		files:      append(relpath.JoinAll(workspace, files), relpath.JoinAll(root, b.Files)...),
		sourceDirs: relpath.JoinAll(workspace, searched), emptyDirs: relpath.JoinAll(workspace, empty),
		assetDirs: relpath.JoinAll(root, b.Dirs),
	}
}
