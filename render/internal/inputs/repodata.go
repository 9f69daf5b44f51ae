package inputs

import (
	"path/filepath"
	"slices"
	"sync"

	"tailor/internal/relpath"
)

// IgnoreWrittenRepoData stops comparing the metadata of each directory that is also an RPM source itself, for any cell.
// Those builds write it anew, so a child would outdate its parent on every run. It may render the whole workspace, and
// must not run concurrently with other uses of that.
func (f *Finder) IgnoreWrittenRepoData(lists []List) {
	ofWorkspace := sync.OnceValue(f.writtenDirs)
	for _, list := range lists {
		for i, in := range list.Files {
			if in.Kind != RepoData {
				continue
			}
			dir := f.RealPath(filepath.Dir(in.Path))
			writes := func(other Input) bool { return other.IsWritten && f.RealPath(other.Path) == dir }
			list.Files[i].isCovered = in.isCovered || slices.ContainsFunc(list.Files, writes) || ofWorkspace()[dir]
		}
	}
}

// writtenDirs returns the real paths of the RPM sources of all cells.
func (f *Finder) writtenDirs() map[string]bool {
	dirs := map[string]bool{}
	for _, img := range f.w.Images {
		all, _ := f.w.RenderAll(img) // a cell with errors is not built
		for _, r := range all {
			for _, n := range r.RPMSources.List() {
				dirs[f.RealPath(f.FromRoot(relpath.Resolve(img.Dir, n.Value)))] = true
			}
			for _, flag := range CellFlags(r) {
				for _, name := range flag.Paths() {
					dirs[f.RealPath(name)] = true
				}
			}
		}
	}
	return dirs
}
