package adopt

import (
	"context"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/importer"
)

// search returns the files that the user named, and the configs below the directories.
func (im *Import) search(ctx context.Context) ([]importer.Config, error) {
	work.Begin(ctx, "searching")
	var all []importer.Config
	named := map[string]bool{}
	seen := map[string]bool{}
	for _, arg := range im.Paths {
		if !isDir(arg.Value) {
			named[im.inWorkspace(arg.Value)] = true
			all = append(all, im.config(arg)...)
			continue
		}
		found, err := im.walk(ctx, arg)
		if err != nil {
			return nil, err
		}
		all = append(all, found...)
	}
	copied := im.copiedFiles(all)
	all = slices.DeleteFunc(all, func(c importer.Config) bool {
		name := c.File.Path
		for up := name; up != "." && (!named[name] || !ic.IsConfig(c.Root)); up = path.Dir(up) {
			if by := copied[up]; by != "" {
				im.Skipped[name] = "`" + im.Set.Shown(by) + "` reads it as data"
				return true
			}
		}
		twice := seen[name]
		seen[name] = true
		delete(im.Skipped, name)
		return twice
	})
	if len(all) == 0 && !im.Report.HasErrors() && len(named) == 0 {
		im.nothing()
	}
	return all, nil
}

// nothing reports that the directories have no config.
func (im *Import) nothing() {
	d := diag.New(CodeNothing, im.Paths[0].Span, "there is no config to import in `"+im.Paths[0].Value+"`",
		"name a directory with configs of Image Customizer, or name the files themselves")
	for _, name := range slices.Sorted(maps.Keys(im.Skipped)) {
		d.Notes = append(d.Notes, "skipped `"+im.Set.Shown(name)+"`: "+im.Skipped[name])
	}
	im.Report.Add(d)
}

// config reads one file. It returns nothing for a file of tailor.
func (im *Import) config(arg render.Arg) []importer.Config {
	name := im.inWorkspace(arg.Value)
	_, configs, _, faults := importer.Read([]render.Arg{arg})
	switch place, err := render.Find(filepath.Dir(arg.Value)); {
	case configs == nil && ic.IsConfig(parse(arg.Value)):
		im.Report.Add(diag.New(importer.CodeNoConfig, arg.Span, "the config `"+im.Set.Shown(name)+
			"` has a name that tailor reserves",
			"rename it: `image.yaml`, `tailor.yaml` and `by-*` directories define a workspace"))
	case configs == nil:
		im.Skipped[name] = "it is not a config"
	case isLink(arg.Value): // export would not write it
		im.Skipped[name] = "it is a symbolic link"
	case err == nil && !place.Standalone && place.Dir != im.Place.Dir:
		im.Report.Add(diag.New(importer.CodeNotOne, arg.Span, "`"+arg.Value+"` is in another workspace",
			"import it with a separate command"))
	case configs[0].File != nil:
		// Diagnostics have paths in the workspace.
		configs[0].File.Path = name
		configs[0].Dir = path.Dir(name)
		im.Report.Add(faults...)
		return configs
	}
	im.Report.Add(faults...)
	return nil
}

// walk returns the configs below a directory.
func (im *Import) walk(ctx context.Context, top render.Arg) (found []importer.Config, _ error) {
	unreadable := func(name string, err error) error {
		d := diag.New(render.CodeRead, top.Span, "cannot search `"+filepath.Join(top.Value, name)+"`: "+diag.Cause(err),
			"name the configs, or the directories that have them")
		return &d
	}
	ignored, err := revision.IgnoredBelow(ctx, top.Value)
	if err != nil {
		return nil, unreadable(".", err)
	}
	dir := im.inWorkspace(top.Value)
	err = fs.WalkDir(os.DirFS(top.Value), ".", func(below string, e fs.DirEntry, err error) error {
		switch name := path.Join(dir, below); {
		case err != nil:
			return unreadable(below, err)
		case e.IsDir() && (ignored[below] || !im.enters(name, below == ".")):
			return fs.SkipDir
		case !e.IsDir() && !ignored[below] && im.takes(name):
			found = append(found, im.config(render.Arg{Value: filepath.Join(top.Value, below), Span: top.Span})...)
		}
		return ctx.Err()
	})
	return found, err
}

// enters reports whether the search goes into a directory.
func (im *Import) enters(dir string, isNamed bool) bool {
	has := func(name string) bool { return exists(im.onDisk(path.Join(dir, name))) }
	switch {
	case path.Base(dir) == ".git" || strings.HasPrefix(path.Base(dir)+"-", bundle.Reserved):
	case dir != "." && has(layout.Workspace):
		im.Skipped[dir] = "it belongs to another workspace"
	case !isNamed && has(".git"):
		im.Skipped[dir] = "it belongs to another repository"
	case !isNamed && has(render.OutputManifest) && !has(layout.Image):
	case isImage(im.onDisk(path.Join(dir, layout.Image))):
		im.Skipped[dir] = "it already has an image; use absorb to add configs there"
		if im.before == nil {
			im.lone = append(im.lone, dir)
		}
		return true
	default:
		return true
	}
	return false
}

// takes reports whether a file that the search found is a config to import. So is one with an error, to report that.
func (im *Import) takes(name string) bool {
	ext := strings.ToLower(path.Ext(name))
	if !layout.IsYAML(ext) || strings.HasPrefix(path.Base(name), ".") ||
		im.Skipped[path.Dir(name)] != "" || im.before != nil && im.before.Info(name) != nil {
		return false
	}
	raw := content(im.onDisk(name))
	if raw == nil {
		im.Skipped[name] = "it cannot be read, or is too large"
		return false
	}
	file := source.New(name, raw)
	takes, why := judge(file)
	if takes && file.IsGenerated() {
		takes = false
		why = "it is a generated file"
	}
	if takes && path.Ext(name) != ext {
		takes = false
		why = "its name must end with `" + ext + "` in lower case"
	}
	if why != "" {
		im.Skipped[name] = why
	}
	return takes
}

// judge reports whether a text is a config, and else why not if it looks like one.
func judge(file *source.File) (isConfig bool, why string) {
	sections := 0
	others := 0
	for line := range strings.Lines(strings.ReplaceAll(file.Text, "\x00", "")) { // as in UTF-16, which Parse reports
		if key, _, ok := strings.Cut(strings.ToValidUTF8(line, ""), ":"); ic.IsSection(key) {
			sections++
		} else if ok && !strings.ContainsAny(key, " \t#") {
			others++
		}
	}
	switch root, faults := yamltree.Parse(file); {
	case len(faults) > 0 && sections > others && (strings.Contains(file.Text, "{{") || strings.Contains(file.Text, "{%")):
		return false, "it looks like a template"
	case len(faults) > 0:
		return sections > others, ""
	case !ic.ResemblesConfig(root):
		return false, ""
	case ic.ForeignKey(root) != "":
		return false, "Image Customizer has no key `" + ic.ForeignKey(root) + "`"
	}
	return true, ""
}
