package bundle

import (
	"path"
	"slices"
	"strings"

	"tailor/internal/ic"
)

// dropRepoData removes from the digest inputs the `repodata/` that Image Customizer writes into RPM sources, in case
// `extraDependencies`, `assets:` or a script names those directories too. Otherwise each build would change the digest.
// dir is the directory of the image.
func (in *inputs) dropRepoData(dir string) {
	for _, t := range in.traces {
		if t.start.kind == inRPMSources && !ic.IsRepoFile(t.start.value) {
			written := path.Join(dir, t.start.value, ic.RepoData) + "/"
			for i, got := range in.digestResults {
				in.digestResults[i] = got.withoutRepoData(written)
			}
		}
	}
}

// withoutRepoData returns a result whose digest inputs omit the files below dir, a `repodata/` directory. It returns f
// itself if there are none, or if the request names `repodata` explicitly. Results are cached.
func (f *searchResult) withoutRepoData(dir string) *searchResult {
	isInside := func(a *Asset) bool { return strings.HasPrefix(a.Path, dir) }
	i, _ := slices.BinarySearchFunc(f.digestAssets, dir, func(a *Asset, dir string) int {
		return strings.Compare(a.Path, dir)
	})
	if i == len(f.digestAssets) || !isInside(f.digestAssets[i]) ||
		slices.Contains(strings.Split(f.value, "/"), ic.RepoData) {
		return f
	}
	if f.repoDataCache == nil {
		f.repoDataCache = map[string]*searchResult{}
	}
	if f.repoDataCache[dir] == nil {
		f.repoDataCache[dir] = &searchResult{
			value: f.value, digestAssets: slices.DeleteFunc(slices.Clone(f.digestAssets), isInside),
		}
	}
	return f.repoDataCache[dir]
}
