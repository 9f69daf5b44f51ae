package importer

import (
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
)

// The codes of this package; docs/errors.md has an example of each.
const (
	CodeNoConfig diag.Code = "T0640" // a file that is not a config
	CodeNotOne   diag.Code = "T0641" // configs that cannot be one image
	CodeMisfit   diag.Code = "T0642" // a name that does not fit --file-name
	CodeDiffers  diag.Code = "T0643" // a config that would come out with other data
)

// Read reads the files that a user named. Those that are tailor's own are skipped, and one that is named twice counts
// once. The configs lie in dir, all of them.
func Read(args []render.Arg) (dir string, configs []Config, skipped []string, faults []diag.Diagnostic) {
	var commands []string
	seen := map[string]bool{}
	exported := map[string]bool{}
	for _, arg := range args {
		name := filepath.ToSlash(filepath.Clean(arg.Value))
		if seen[name] {
			continue
		}
		seen[name] = true
		in := path.Dir(name)
		base := path.Base(name)
		if base == layout.Image || base == layout.Workspace || layout.IsFragment(path.Join(in, base)) {
			skipped = append(skipped, name)
			continue
		}
		if command := "tailor import " + path.Join(in, "*.yaml"); !slices.Contains(commands, command) {
			dir = in
			commands = append(commands, command)
		}
		c, found := read(arg, name)
		c.Name = strings.TrimSuffix(base, path.Ext(base))
		if len(commands) == 1 && exported[c.FileName()] {
			found = append(found, diag.New(CodeNotOne, arg.Span, "two configs would be rendered as `"+c.FileName()+"`",
				"rename `"+name+"`"))
		}
		exported[c.FileName()] = true
		configs = append(configs, c)
		faults = append(faults, found...)
	}
	if len(commands) > 1 {
		faults = append(faults, diag.New(CodeNotOne, args[0].Span,
			"the configs are in "+strconv.Itoa(len(commands))+" directories",
			"an image has one directory, because its configs have relative paths: run "+diag.List(commands)+
				", or move the configs into one directory to make one image"))
	}
	return dir, configs, skipped, faults
}

// read reads a config.
func read(arg render.Arg, name string) (c Config, _ []diag.Diagnostic) {
	raw, err := os.ReadFile(filepath.FromSlash(name))
	if err != nil {
		return c, []diag.Diagnostic{diag.New(render.CodeRead, arg.Span, "cannot read `"+name+"`: "+diag.Cause(err),
			"name the configs to import, as in `tailor import .`")}
	}
	c.File = source.New(name, raw)
	root, faults := yamltree.Parse(c.File)
	c.Root = root
	if root != nil && root.Kind != yamltree.Map {
		faults = append(faults, diag.New(CodeNoConfig, root.Shown(nil), "a config must be a map, not a "+root.Kind.String(),
			"omit this file"))
	}
	for _, l := range yamltree.Lines(root) {
		if root.Has(yamltree.HasDirective) && l.Key != nil && strings.HasPrefix(l.Key.Name, "$") {
			faults = append(faults, diag.New(CodeNoConfig, l.Key.Span,
				"`"+l.Key.Name+"` is a directive of tailor, not a key of a config",
				"name only configs, not the source files of a tailor workspace"))
		}
	}
	return c, faults
}

// Missing returns a pattern for each file that configs in a directory name and that is not there. It matches no other
// file, because the digest ignores what `generated:` lists.
func Missing(dir string, configs []Config) []string {
	var out []string
	for _, c := range configs {
		for _, name := range bundle.HostFiles(c.root()) {
			_, err := os.Stat(filepath.Join(dir, name))
			if !path.IsAbs(name) && errors.Is(err, fs.ErrNotExist) {
				out = append(out, render.EscapeGlob(path.Clean(name)))
			}
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// ConfigsIn reports whether a directory has a file that looks like a config of Image Customizer.
func ConfigsIn(dir string) bool {
	names, _ := filepath.Glob(filepath.Join(render.EscapeGlob(dir), "*.y*ml"))
	return slices.ContainsFunc(names[:min(len(names), 100)], func(name string) bool {
		c, _ := read(render.Arg{}, name) // what cannot be read is not a config
		return ic.IsConfig(c.Root)
	})
}
