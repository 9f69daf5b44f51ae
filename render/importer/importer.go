// Package importer makes one image of configs that were copied from each other.
//
// It writes for the person who makes the next change. A value goes to the widest file whose cells all have it, and no
// file takes back what another one says.
//
// # Example
//
//	# hub-home.yaml                     # hub-pro.yaml
//	os:                                 os:
//	  hostname: hub-home                  hostname: hub-pro
//	  packages:                           packages:
//	    install: [curl, vim]                install: [curl, vim, audit]
//
// The names differ in one word, which becomes an axis. With `${edition}` for that word the hostnames are equal, and the
// lists have the same start:
//
//	# image.yaml                        # by-edition/pro.yaml
//	matrix:                             config:
//	  edition: [home, pro]                os:
//	config:                                 packages:
//	  os:                                     install: [audit]
//	    hostname: hub-${edition}
//	    packages:
//	      install: [curl, vim]
//
// # Limits
//
//   - Axes come from the names of the files alone. Names without a pattern give one axis with a value for each config.
//   - A value that all configs but one have is repeated, because sharing it would need an override.
//   - Lists are the hard part. Their order may matter, so an item can only be shared if `$prepend`, `$append` or one
//     `$insert` for each cell restore that order. A few splits are tried and the most readable one wins; it need not be
//     the shortest. An item is never split.
//   - It writes whole new files, and knows nothing of existing includes, params, priorities or features. Changing
//     sources that people have written is the job of `tailor absorb`.
//   - None of this is trusted: the result is merged and compared with each config.
//
// # Files
//
//	read.go      reads the files that a user names
//	names.go     finds axes in the names of the files, which tokens.go takes apart
//	texts.go     writes `${axis}` for their values
//	filenames.go finds the rule for `fileName`
//	layouts.go   gives each disk layout a file
//	layers.go    lists the possible fragments; families.go finds values with much in common, by facts.go
//	place.go     places the values; list.go and runs.go place the items of lists
//	write.go     makes the files
//	variant.go   has what `tailor absorb` needs to write one more variant in the same way
//	check.go     merges the result as tailor does, and compares it with the configs
//
// To import whole directories into a workspace, use [tailor/render/engine.Import].
package importer

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"tailor/fragments"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/importer/internal/styled"
	"tailor/render/internal/edit/cover"
)

// Config is a config to import.
type Config struct {
	// Name is that of its file, without `.yaml` or `.yml`.
	Name string
	File *source.File
	Root *yamltree.Node // nil for an empty file
	// Cell is its place in the matrix, and Slug its id there.
	Cell matrix.Cell
	Slug string
	// Dir is its directory in the workspace, which may name the architecture.
	Dir string
	// Format is its output format. If it is empty, the config itself tells.
	Format string
}

// FileName returns the name with which the config is exported.
func (c *Config) FileName() string {
	if c.File != nil && path.Ext(c.File.Path) == ".yml" {
		return c.Name + ".yml"
	}
	return c.Name + ".yaml"
}

func (c *Config) root() *yamltree.Node { return cmp.Or(c.Root, yamltree.NewMap(nil, source.Span{})) }

// Image is what configs are made into.
type Image struct {
	Name   string
	Matrix matrix.Matrix
	// FileName is the template of the names of the configs, "" to find it.
	FileName string
	// AnyOrder are paths of lists whose order does not matter, as `os.packages.install`.
	AnyOrder []yamltree.Path
	Configs  []Config

	// Generated are files that the configs name and that are not there.
	Generated []string
	// Remarks say what keeps the files from being shorter.
	Remarks []string
	// Prefix begins the names of the directories `layouts` and `parts`, for an image in whose directory these are taken.
	Prefix string
	// Workspace is the content of tailor.yaml, or nil. The image avoids the names of its params, and its policies.
	Workspace *yamltree.Node
}

// File is a file of the image.
type File struct {
	// Path is relative to the directory of the image.
	Path string
	Text string
	// Fragment is nil for the definition of the image and for included files.
	Fragment *fragments.Fragment
}

// Files returns the files of the image: its definition, the fragments in the order in which they apply, and the files
// that they include.
func (img *Image) Files() []File {
	cells := make([]matrix.Cell, len(img.Configs))
	documents := values{}
	for i := range img.Configs {
		cells[i] = img.Configs[i].Cell
		documents[i] = img.document(&img.Configs[i])
	}
	shareTexts(documents, cells)
	usual := img.nameFiles(documents)
	layouts := img.shareLayouts(documents)
	for _, d := range documents {
		d.Children = slices.DeleteFunc(d.Children, func(v *styled.Value) bool { return v.Scalar == nil && v.Children == nil })
	}
	p := &placer{layers: img.layers(cells, documents), img: img}
	files := p.files(p.documents(documents), cells, usual)
	img.Remarks = nil
	for _, at := range slices.Sorted(maps.Keys(p.sortable)) {
		if p.sortable[at] {
			img.Remarks = append(img.Remarks, "with `--ignore-order "+at+"`, the variants can share more of that list")
		}
	}
	return append(files, layouts...)
}

// headKey is the key under which the comments at the head of a config are placed like a value.
const headKey = "#"

// document returns all that the layers of a cell must say.
func (img *Image) document(c *Config) *styled.Value {
	config, head := styled.Read(cmp.Or(c.root().Span.File, c.File), c.root())
	file := styled.Text(c.shortName()).As(img.fileParam())
	d := styled.Map(styled.Map(file).As("params"), config.As("config"))
	img.sort(config)
	escape(d)
	format := cmp.Or(c.Format, ic.IntendedFormat([]*yamltree.Node{c.root()}))
	if slices.Contains(matrix.Formats, format) {
		d.Add(styled.List(styled.Map(styled.Text(format).As("format"))).As("outputs"))
	}
	// An editor must not take the schema of configs for that of tailor's files.
	head = strings.ReplaceAll(head, "# yaml-language-server:", "# The configs had: yaml-language-server:")
	if head = string(bundle.WithoutHeader([]byte(head))); head != "" {
		// It is no string, so that names are neither written into it nor filled in.
		d.Add((&styled.Value{Scalar: &yamltree.Node{Type: yamltree.Time, Value: head}}).As(headKey))
	}
	return d
}

// SetAxes finds the axes of the image in the names of the configs. fileName is how they are named, or empty; a name
// that does not fit it is a fault.
func (img *Image) SetAxes(fileName render.Arg) []diag.Diagnostic {
	img.FileName = layout.Stem(fileName.Value)
	axes, misfit := byPattern(img.FileName, img.Configs)
	switch {
	case img.FileName == "":
		axes = guess(img.Configs, img.Workspace.Get("params").Keys())
	case misfit != "" && template.Match(img.FileName, layout.Stem(misfit), cover.Allows) != nil:
		return []diag.Diagnostic{diag.New(CodeMisfit, fileName.Span,
			"`"+misfit+"` differs from another config only in its extension, so both would be one cell",
			"rename one of them, or omit `--file-name`")}
	case misfit != "":
		return []diag.Diagnostic{diag.New(CodeMisfit, fileName.Span,
			"`"+misfit+"` does not match `"+fileName.Value+"`",
			"write an axis for each part that varies, as in `${variant}-${arch}`; `arch` is amd64 or arm64")}
	}
	if arch := arches(img.Configs); arch != nil && !slices.ContainsFunc(axes, axis.isArch) {
		axes = append(axes, axis{matrix.ArchAxis, arch})
	}
	for _, a := range axes {
		values := distinct(a.values)
		if a.isArch() {
			slices.Sort(values)
		} else if len(values) == 1 {
			img.FileName = strings.ReplaceAll(img.FileName, template.Ref(a.name), values[0])
			continue // it says nothing
		}
		img.Matrix = append(img.Matrix, matrix.Axis{Name: a.name, Values: values, Span: fileName.Span})
		for i, v := range a.values {
			img.Configs[i].Cell = append(img.Configs[i].Cell, matrix.Pair{Axis: a.name, Value: v})
		}
	}
	_, faults := matrix.New(img.Matrix)
	return faults
}

// NameOf returns a name for the image of configs: the words with which all their names begin, else that of their
// directory.
func NameOf(configs []Config, dir string) string {
	parts := make([][]string, len(configs))
	for i, c := range configs {
		parts[i] = words(c.Name)
	}
	return cmp.Or(strings.Join(commonStart(parts), "-"), strings.Join(words(dir), "-"), "image")
}

// Lines counts the lines of a text, without blank ones and comments.
func Lines(text string) int {
	return len(regexp.MustCompile(`(?m)^[ \t]*[^\s#]`).FindAllString(text, -1))
}
