package bundle

import (
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render"
)

// findListedAssets finds the files in `assets:` of an image.
func (f *finder) findListedAssets(img *image, items []render.Arg) {
	for _, item := range items {
		at := diag.Label{Span: item.Span}
		v := "`" + item.Value + "`"
		got := f.find(img, request{inAssets, img.dir, item.Value}, at)
		img.listed.add(got)
		name := path.Join(img.dir, item.Value)
		code := render.CodeBadPattern
		var message, help string
		switch _, err := f.b.root.Stat(name); {
		case item.Value == "":
			message = "the entry is empty"
			help = "write a path relative to the directory of the image, or remove it"
		case path.IsAbs(item.Value) || !fs.ValidPath(name):
			message = v + " is outside the workspace"
			help = "write a relative path inside the workspace; for a file outside it, set `render.bundleRoot` in " +
				"tailor.yaml to a directory that contains both"
		case !doublestar.ValidatePattern(item.Value):
			message = v + " is not a valid pattern"
			help = "close every `[` and `{`, or remove them"
		case len(got.assets)+len(got.problems) > 0 || got.generated:
			f.report.Add(f.diagnose(got, mention{use: ic.HostFile, span: item.Span})...)
			continue
		case render.WidePattern(item) != nil:
			continue // reported already
		case err == nil:
			code = render.CodeNoAsset
			message = v + " cannot be an asset: tailor reads or writes it"
			help = "remove the entry, or name another file"
		default:
			code = render.CodeNoAsset
			message = "the asset " + v + " does not exist"
			if strings.ContainsAny(item.Value, "*?[{") {
				message = "the asset pattern " + v + " matches no file"
			}
			help = f.suggestPath(img, img.dir, item.Value,
				"write a path relative to the directory of the image, or remove the entry")
		}
		f.report.Add(diag.New(code, item.Span, message, help))
	}
	img.listed.sort()
}

// suggestPath returns a help that suggests an existing asset whose path is similar to written, which is relative to
// dir. It returns fallback if there is none.
func (f *finder) suggestPath(img *image, dir, written, fallback string) string {
	near := render.NearFile(cachingFS{f}, path.Clean(written), path.Join(dir, written))
	if near == "" || len(f.find(img, request{inHelp, dir, near}, diag.Label{}).named) == 0 {
		return fallback
	}
	return "did you mean `" + near + "`?"
}

// listedExcept returns the digest inputs of `assets:` that are not in the results named, so that a digest does not
// depend on whether `assets:` repeats what the config names. Results are cached. See BenchmarkFastPath/assets.
func (img *image) listedExcept(named []*searchResult) *searchResult {
	var key []byte
	var overlapping []*searchResult
	for _, got := range named {
		if got.overlapsListed {
			key = fmt.Appendf(key, "%p", got)
			overlapping = append(overlapping, got)
		}
	}
	if img.listedCache[string(key)] == nil {
		excluded := searchResult{}
		for _, got := range overlapping {
			excluded.add(got)
		}
		excluded.sort()
		img.listedCache[string(key)] = &searchResult{
			digestAssets: slices.DeleteFunc(slices.Clone(img.listed.digestAssets), excluded.has),
		}
	}
	return img.listedCache[string(key)]
}
