package render

import (
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/internal/yamltree"
)

// Settings are `render:`, `export:` and `build:` in tailor.yaml. The zero Settings are the defaults.
type Settings struct {
	// OutputDir is `render.outputDir`, relative to the root, or "".
	OutputDir string
	// NoAssets is `render.assets: none`.
	NoAssets bool
	// BundleRoot is `render.bundleRoot`, such as `..`, or "" for the root.
	BundleRoot string
	// ExportDir is `export.outputDir`, relative to the root, or "".
	ExportDir string
	// ExportImages is `export.images`, nil for all images.
	ExportImages []Arg
	// ExportHeader is `export.header`: exported configs begin with a comment that names their source.
	ExportHeader bool
	// KeepEdits is true for `export.edits: keep`: an export stops at an edit that is not absorbed.
	KeepEdits bool
	// Container is `build.container`, the container image of Image Customizer. Its value is "" for the default.
	Container Arg
}

var (
	workspaceKeys = keySpec{
		where: "tailor.yaml",
		names: []string{
			"schemaVersion", "images", "defaults", "baseImages", "export", "render", "warnings", "merge", "checks",
			"generated", "params", "build",
			"toolchains", "toolsDirSources", "runtime", "signing", "previewFeatures", // for other tools
		},
		moved: map[string]string{
			"matrix": "image.yaml", "selectors": "image.yaml", "config": "image.yaml", "features": "image.yaml",
			"outputs": "`defaults:`", "name": "image.yaml", "base": "image.yaml", "members": "`images:`",
			"autoDiscover": "`images:`",
			"outputDir":    "`render:` or `export:`", "exclude": "`images:`, or for cells in `selectors:` of image.yaml",
			"container": "`build:`",
		},
	}
	imagesKeys    = keySpec{where: "`images`", names: []string{"members", "autoDiscover", "exclude", "inline"}}
	baseImageKeys = keySpec{where: "a base image", names: []string{"name", "path", "arch", "source"}}
	renderKeys    = keySpec{where: "`render`", names: []string{"outputDir", "assets", "bundleRoot"}}
	buildKeys     = keySpec{where: "`build`", names: []string{"container"}}
	exportKeys    = keySpec{where: "`export`", names: []string{"outputDir", "images", "scope", "header", "edits"}}
)

// openWorkspaceFile reads tailor.yaml and the images that it names. The file may be empty.
func (w *Workspace) openWorkspaceFile(name string) {
	root, file, ok := w.loadYAML(name)
	if !ok {
		w.unreadable = true
		return
	}
	w.toolchains = root.Get("toolchains")
	w.forOriginal = w.toolchains != nil
	var f faults
	f.checkKeys(root, "tailor.yaml", workspaceKeys)
	f.choice(root, "schemaVersion", []string{"1"}, "unknown schema version",
		"this version of tailor supports `schemaVersion: 1`")
	before := len(f.diags)
	w.defaultOutputs = f.get(f.get(root, "defaults", yamltree.Map), "outputs", yamltree.List)
	w.params = f.get(root, "params", yamltree.Map)
	w.baseImages = f.baseImages(root)
	// If one of these settings is invalid or misspelled, evaluating the cells would only give follow-up errors.
	incomplete := len(f.diags) > before || workspaceKeys.hasTypoOf(root, "params", "baseImages", "merge")
	w.Settings = w.decodeSettings(root, &f)
	w.report.Off = f.warnings(root)
	w.policies = f.policies(root)
	w.generated = f.generated(root, ".")
	w.checks, w.filePatterns = f.checks(root)
	before = len(f.diags)
	images := f.checkKeys(root.Get("images"), "images", imagesKeys)
	members := w.memberDirs(images, &f)
	inline := f.mapList(images, "inline", "an item of `inline`",
		"write `- name: NAME`, and other keys of an image below it")
	w.report.Add(f.diags...)
	w.unreadable = hasError(f.diags[before:])
	for _, dir := range members {
		w.openImage(path.Join(dir, layout.Image), dir)
	}
	for _, n := range inline {
		w.addImage(n, file, ".")
	}
	for _, img := range w.Images {
		img.broken = img.broken || incomplete
	}
	if len(w.Images) == 0 && w.report.Errors() == 0 {
		w.report.Add(diag.New(CodeNoImages, file.Whole(), "the workspace has no image",
			"create one with `tailor add image NAME`"))
	}
}

// baseImages returns the entries of `baseImages`. All of them have a name.
func (f *faults) baseImages(root *yamltree.Node) []*yamltree.Node {
	const help = "write `- { name: NAME, path: PATH }`"
	var out []*yamltree.Node
	var names []Arg
	for _, n := range f.mapList(root, "baseImages", "a base image", help) {
		f.checkKeys(n, "baseImages", baseImageKeys)
		for _, key := range []string{"name", "path"} {
			if f.get(n, key, yamltree.Scalar) == nil && n.Get(key).IsNull() && !baseImageKeys.hasTypoOf(n, key) {
				f.fail(CodeMissingKey, n, "a base image needs a `"+key+"`", help)
			}
		}
		if arch := f.get(n, "arch", yamltree.Scalar); arch != nil {
			f.expectArch(arch)
		}
		if name := n.Get("name"); !name.IsNull() && name.Kind == yamltree.Scalar {
			out = append(out, n)
			names = append(names, scalarArg(name))
		}
	}
	f.checkUnique(names, "two base images are named `%s`", "rename one of them")
	return out
}

// warnings returns the codes of warnings that are silenced.
func (f *faults) warnings(root *yamltree.Node) map[diag.Code]bool {
	off := map[diag.Code]bool{}
	n := f.get(root, "warnings", yamltree.Map)
	if n == nil {
		return off
	}
	for _, e := range n.Entries {
		name := e.Key.Name
		switch {
		case !slices.Contains(Warnings, diag.Code(name)):
			f.failAt(CodeBadValue, e.Key.Span, "unknown warning `"+name+"`",
				"use the code of a warning, such as `T0413`; errors cannot be turned off")
		case !f.expectKind(yamltree.Scalar, e.Value, name):
		case e.Value.Value != "off" && e.Value.Value != "false":
			f.fail(CodeBadValue, e.Value, "a warning cannot be set to `"+e.Value.Value+"`",
				"write `"+name+": off`, or remove the line")
		default:
			off[diag.Code(name)] = true
		}
	}
	return off
}

// decodeSettings reads `render:`, `export:` and `build:`.
func (w *Workspace) decodeSettings(root *yamltree.Node, f *faults) Settings {
	render := f.checkKeys(root.Get("render"), "render", renderKeys)
	export := f.checkKeys(root.Get("export"), "export", exportKeys)
	s := Settings{
		OutputDir:    w.decodeDir(render, "outputDir", "to write to `out`", f),
		BundleRoot:   path.Clean(filepath.ToSlash(w.decodeDir(render, "bundleRoot", "for the root", f))),
		ExportDir:    w.decodeDir(export, "outputDir", "and name a directory with `--output-dir`", f),
		ExportImages: f.stringList(export.Get("images"), "images"),
		ExportHeader: f.getBool(export, "header"),
		Container:    f.container(f.checkKeys(root.Get("build"), "build", buildKeys)),
	}
	if s.BundleRoot == "." {
		s.BundleRoot = ""
	} else if strings.ReplaceAll(s.BundleRoot+"/", "../", "") != "" {
		n := render.Get("bundleRoot")
		f.fail(CodeBadValue, n, "`bundleRoot` cannot be `"+n.Value+"`",
			"write a directory that contains the workspace, such as `..`")
	}
	s.NoAssets = f.choice(render, "assets", []string{"copy", "none"}, "`assets` cannot be",
		"write `assets: copy`, the default, or `assets: none`") == "none"
	s.KeepEdits = f.choice(export, "edits", []string{"keep", "replace"}, "`edits` cannot be",
		"write `edits: keep`, or `edits: replace`, the default") == "keep"
	f.choice(export, "scope", []string{"configsOnly"}, "`scope` cannot be", "write `scope: configsOnly`, or remove it")
	if len(s.ExportImages) == 0 && w.forOriginal { // in the original tailor, an empty list means all images
		s.ExportImages = nil
	}
	if images := export.Get("images"); s.ExportImages != nil && len(images.Items) == 0 && images.Kind == yamltree.List {
		f.fail(CodeBadValue, images, "`images` is empty, so nothing is exported",
			"name images, or remove the key to export all")
	}
	return s
}

// container returns `container` of build, the section of tailor.yaml.
func (f *faults) container(build *yamltree.Node) Arg {
	n := f.get(build, "container", yamltree.Scalar)
	if n == nil {
		return Arg{}
	}
	if !ic.IsContainerName(n.Value) {
		f.fail(CodeBadValue, n, "`container` cannot be `"+n.Value+"`",
			"write only the name of a container image, such as `"+ic.Container+"`")
	}
	return scalarArg(n)
}

// decodeDir returns the directory at key in n, or "". It adds an error to f if the value is empty or out of bounds, see
// [Workspace.Beyond]. defaultHelp completes the help "remove the key ...": it says what happens without the key.
func (w *Workspace) decodeDir(n *yamltree.Node, key, defaultHelp string, f *faults) string {
	v := f.get(n, key, yamltree.Scalar)
	if v == nil {
		return ""
	}
	if v.Value == "" {
		f.fail(CodeBadValue, v, "`"+key+"` is empty", "write a directory, or remove the key "+defaultHelp)
	}
	if limit := w.Beyond(v.Value); limit != "" {
		f.fail(CodeBadValue, v, "`"+key+"` is outside "+limit, "name a directory inside it")
	}
	return v.Value
}

// Beyond checks that the directory name, with symbolic links resolved, is inside the [Workspace.Boundary]. It returns
// "" if so, else a description of that boundary for a message.
func (w *Workspace) Beyond(name string) (limit string) {
	top, limit := w.Boundary()
	if !filepath.IsAbs(name) {
		name = filepath.Join(view.WithoutLinks(w.view, w.Dir()), name)
	}
	if !relpath.IsWithin(view.WithoutLinks(w.view, name), top) {
		return limit
	}
	return ""
}

// Boundary returns the git repository of the workspace or, without one, the parent directory of the workspace, and a
// description of it for a message. An untrusted workspace, or a link in it, must not lead outside the boundary.
func (w *Workspace) Boundary() (top, description string) {
	dir := view.WithoutLinks(w.view, w.Dir())
	for up := dir; ; up = filepath.Dir(up) {
		if _, err := w.view.Lstat(filepath.Join(up, ".git")); err == nil {
			return up, "the git repository of the workspace"
		}
		if up == filepath.Dir(up) {
			return filepath.Dir(dir), "the directory above the workspace"
		}
	}
}

var policyKeys = keySpec{where: "a policy in `merge`", names: []string{"at", "list", "scalar"}}

// policies reads `merge:`, which says how plain values combine at some paths.
func (f *faults) policies(root *yamltree.Node) []directives.Policy {
	var out []directives.Policy
	for _, n := range f.mapList(root, "merge", "a policy in `merge`", "write `- { at: PATTERN, list: set }`") {
		before := len(f.diags)
		f.checkKeys(n, "merge", policyKeys)
		var r directives.Policy
		r.At, r.Span = f.patternAt(CodeBadPattern, n, "at")
		if list := f.get(n, "list", yamltree.Scalar); list != nil {
			f.decodeListPolicy(list, &r)
		}
		scalar := f.choice(n, "scalar", []string{"last", "conflict"}, "`scalar` cannot be",
			"write `scalar: last`, or `scalar: conflict`, which is the default")
		r.HasScalar = scalar != ""
		r.Last = scalar == "last"
		switch {
		case len(f.diags) > before && r.At != nil: // the run fails anyway: suppress follow-up conflicts at this path
			out = append(out, directives.Policy{At: r.At, Span: r.Span, HasScalar: true, Last: true})
		case len(f.diags) > before:
		case r.At == nil:
			f.fail(CodeMissingKey, n, "a policy in `merge` needs an `at`",
				"write `at: PATTERN`, such as `at: os.packages.install`")
		case r.List == "" && !r.HasScalar:
			f.fail(CodeMissingKey, n, "a policy in `merge` needs a `list` or a `scalar`",
				"write `list: set`, or `scalar: last`")
		default:
			out = append(out, r)
		}
	}
	return out
}

var listPolicyValues = []string{
	directives.ListAppend, directives.ListSet, directives.ListReplace, directives.ListIndex, "key:NAME",
}

// decodeListPolicy sets r.List and r.Keys from n, the `list` value of a policy, such as `set` or `key:type+name`.
func (f *faults) decodeListPolicy(n *yamltree.Node, r *directives.Policy) {
	names, byKey := strings.CutPrefix(n.Value, directives.ListKey+":")
	if !byKey {
		r.List = n.Value
		f.expectOneOf(n, listPolicyValues, "`list` cannot be", "the values are "+diag.List(listPolicyValues))
		return
	}
	r.List = directives.ListKey
	r.Keys = strings.Split(names, "+")
	if slices.Contains(r.Keys, "") {
		f.fail(CodeBadValue, n, "`list: "+n.Value+"` needs a key",
			"write `list: key:id`, or `list: key:type+name` for two keys")
	}
}
