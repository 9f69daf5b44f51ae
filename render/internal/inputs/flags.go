package inputs

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/yamltree"
	"tailor/render"
)

// Flag is a flag that the user passes to Image Customizer. Value is meaningless for a flag that takes none.
type Flag struct {
	Name, Value string
	// Words are the flag and the arguments up to the next flag, verbatim.
	Words []string
	At    diag.Label
}

// CellFlags returns the flags of `extraParams`.
func CellFlags(r render.Rendering) (flags []Flag) {
	for _, item := range r.ExtraParams.List() {
		word := item.Get("param").Value
		if value := yamltree.NonNull(item, "value"); value != nil {
			word += "=" + value.Value
		}
		name, value, _ := strings.Cut(word, "=")
		flags = append(flags, Flag{name, value, []string{word}, item.Get("param").Label("")})
	}
	return flags
}

// LastFlag returns the last of flags that is called name, or nil.
func LastFlag(flags []Flag, name string) *Flag {
	for i, f := range slices.Backward(flags) {
		if f.Name == name {
			return &flags[i]
		}
	}
	return nil
}

// SetsBaseImage reports whether f replaces the base image.
func (f Flag) SetsBaseImage() bool { return f.Name == ic.FlagImageFile || f.Name == ic.FlagImage }

// Paths returns the files and directories that f tells Image Customizer to read.
func (f Flag) Paths() (names []string) {
	switch f.Name {
	case ic.FlagImageFile, ic.FlagToolsDir:
		return []string{f.Value}
	case ic.FlagRPMSource:
		for name := range strings.SplitSeq(strings.ReplaceAll(f.Value, `\,`, "\x00"), ",") {
			names = append(names, strings.ReplaceAll(name, "\x00", ","))
		}
	}
	return names
}

// input completes in for one of the paths of f. The directory is no part of its name, because that may be another one
// on each machine.
func (f Flag) input(in Input, path string) Input {
	in.Name = filepath.Base(path)
	in.Path = relpath.Arg(path)
	in.At = f.At
	return in
}
