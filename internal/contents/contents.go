// Package contents lists what a config puts into an image: its own values, those of its base configs, and the content
// of the files that they name.
//
// The content of a file is presented at the path where the config could have had it directly. For example, the packages
// of a file in `installLists` are a list at `os.packages.install`. So one pattern finds a package wherever it is
// written. Prohibitions under `checks.values` and `tailor explain SLUG WORD` rely on that.
package contents

import (
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// Piece is a config, a base config, or the content of a file or directory that one of them names.
type Piece struct {
	// At is the path of Tree in a config. It is empty for a config.
	At yamltree.Path
	// Tree is nil if the file is missing, empty or binary. All pieces of one file that is no config share their Tree.
	Tree *yamltree.Node
	// NamedBy are the values that lead to the file: first the one that names it, and last one of the config itself.
	NamedBy []*yamltree.Node
	// Problem says why the file, or a file of the directory, cannot be read. It is "" if all could be read.
	Problem string
}

// fileField is an [ic.FileField] with its patterns parsed.
type fileField struct {
	ic.FileField

	parent, path yamltree.Path
}

var fileFields = sync.OnceValue(func() []fileField {
	fields := make([]fileField, len(ic.FileFields))
	for i, f := range ic.FileFields {
		fields[i].FileField = f
		fields[i].parent, _ = yamltree.ParsePattern(f.Parent)
		fields[i].path, _ = yamltree.ParsePattern(f.Path)
	}
	return fields
})

// Pieces returns config and all that it refers to. dir is the directory of the config, from the root of the workspace.
// A file other than a base config is read only if isWanted returns true for the At of its piece.
func (r *Reader) Pieces(config *yamltree.Node, dir string, isWanted func(yamltree.Path) bool) []Piece {
	l := &lister{Reader: r, isWanted: isWanted}
	l.addConfig(Piece{Tree: config}, filepath.Join(r.root, dir))
	return l.pieces
}

// lister is the state of [Reader.Pieces].
type lister struct {
	*Reader

	isWanted  func(yamltree.Path) bool
	pieces    []Piece
	configs   []*yamltree.Node // those that were added so far; each overrides those after it
	basePaths []string         // of the base configs that were added so far
}

// addConfig adds the piece of a config in the absolute directory dir, then its files, and then its base configs.
func (l *lister) addConfig(config Piece, dir string) {
	for _, overriding := range l.configs {
		config.Tree = withoutOverridden(config.Tree, overriding)
	}
	l.configs = append(l.configs, config.Tree)
	l.pieces = append(l.pieces, config)
	for _, field := range fileFields() {
		l.addFiles(config, dir, field)
	}
	for _, item := range slices.Backward(ic.FieldBaseConfigs.In(config.Tree).List()) {
		written := item.Get("path")
		if !isPath(written) {
			continue
		}
		name := relpath.Resolve(dir, written.Value)
		if slices.Contains(l.basePaths, name) {
			continue
		}
		l.basePaths = append(l.basePaths, name)
		base := l.load(request{name: name, isConfig: true})
		base.NamedBy = append([]*yamltree.Node{written}, config.NamedBy...)
		l.addConfig(base, filepath.Dir(name))
	}
}

// addFiles adds a piece for each file that config names in field.
func (l *lister) addFiles(config Piece, dir string, field fileField) {
	field.parent.Each(config.Tree, func(parentPath yamltree.Path, parent *yamltree.Node) {
		field.path.Each(parent, func(path yamltree.Path, written *yamltree.Node) {
			at := parentPath.Key(field.Inline)
			if !isPath(written) || !l.isWanted(at) {
				return
			}
			want := request{name: relpath.Resolve(dir, written.Value), content: field.Content}
			destination := parent.At(path[:len(path)-1]).Get(ic.FileDestinationKey)
			if field.Content == ic.FileIsDirectory && destination != nil {
				want.destination = destination.Value
			}
			file := l.load(want)
			file.At = at
			file.NamedBy = append([]*yamltree.Node{written}, config.NamedBy...)
			l.pieces = append(l.pieces, file)
		})
	})
}

func isPath(n *yamltree.Node) bool { return !n.IsNull() && n.Value != "" }

// withoutOverridden returns base without the scalars that overriding sets too. It keeps all lists, because Image
// Customizer applies those of every config.
func withoutOverridden(base, overriding *yamltree.Node) *yamltree.Node {
	if base == nil || overriding.IsNull() {
		return base
	}
	if base.Kind == yamltree.Scalar && overriding.Value != "" {
		return nil
	}
	rest := base
	for _, e := range base.Entries {
		if value := withoutOverridden(e.Value, overriding.Get(e.Key.Name)); value != e.Value {
			rest = yamledit.With(rest, yamledit.Keys(e.Key.Name), value)
		}
	}
	return rest
}
