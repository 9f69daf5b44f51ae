package fragments_test

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"tailor/fragments"
	"tailor/internal/diag"
)

// tree makes a file system of empty files, in gizmo/.
func tree(files ...string) fstest.MapFS {
	fsys := fstest.MapFS{"gizmo/image.yaml": {}}
	for _, name := range files {
		fsys["gizmo/"+name] = &fstest.MapFile{}
	}
	return fsys
}

func paths(found []*fragments.Fragment) []string {
	var list []string
	for _, f := range found {
		list = append(list, f.Path)
	}
	return list
}

func TestDiscover(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		name          string
		files         []string
		found, faults []string
	}{
		{name: "nothing"},
		{
			name: "fragments in order",
			files: []string{
				"by-arch/arm64.yaml", "by-channel/beta+edge.yaml", "by-channel/!beta.yaml", "by-edition+arch/pro+!arm64.yaml",
				"by-edition/pro.yaml", "by-feature/debug.yaml", "by-feature/fips.yaml", "by-feature/a.yaml",
			},
			found: []string{
				"by-edition/pro.yaml", "by-arch/arm64.yaml", "by-channel/!beta.yaml", "by-channel/beta+edge.yaml",
				"by-feature/fips.yaml", "by-feature/debug.yaml", "by-feature/a.yaml", "by-edition+arch/pro+!arm64.yaml",
			},
		},
		{
			name: "two spellings of one condition",
			files: []string{
				"by-arch/!amd64.yaml", "by-arch/arm64.yaml", "by-edition/!home.yaml", "by-edition/!lite.yaml",
				"by-edition+arch/!lite+amd64.yaml", "by-edition+arch/home,pro+amd64.yaml",
			},
			found: []string{
				"by-edition/!lite.yaml", "by-edition/!home.yaml", "by-arch/arm64.yaml", "by-arch/!amd64.yaml",
				"by-edition+arch/home,pro+amd64.yaml", "by-edition+arch/!lite+amd64.yaml",
			},
			faults: []string{"T0338 by-arch/!amd64.yaml", "T0338 by-edition+arch/!lite+amd64.yaml"},
		},
		{
			name: "what is left alone",
			files: []string{
				"by-edition/.pro.yaml.swp", "by-edition/.#pro.yaml", "by-edition/.yaml", "by-edition/pro.yaml~",
				"by-edition/#pro.yaml#", "by-edition/pro.yaml.bak", "by-edition/pro.yaml.orig", "by-edition/README.md",
				"by-edition/pro.sh", "by-edition/.git/config.yaml", "by-nothing/README", "by-hand.yaml", "by-edition.md",
				"bypass/x.yaml", "byte-order/arch.yaml", "By-laws/x.yaml", "by the way/x.yaml", "layouts/by-edition/x.yaml",
				"by_edition/notes.txt", "edition/pro.yaml", "b/x.yaml", "by-editions.yaml",
			},
		},
		{
			name:   "a directory is judged once, and each file",
			files:  []string{"by-editon/pro.yaml", "by-editon/lite.yaml", "by-edition/lite.yaml", "by-arch/x86.yaml", "by-edition/pro.yml"},
			found:  []string{"by-edition/lite.yaml"},
			faults: []string{"T0322 x86", "T0328 .yml", "T0321 editon"},
		},
		{
			name:   "sub-directories",
			files:  []string{"by-edition/pro/x.txt", "by-edition/home.yaml/x.txt", "by-edition/lite.yaml"},
			found:  []string{"by-edition/lite.yaml"},
			faults: []string{"T0330 by-edition/home.yaml", "T0330 by-edition/pro"},
		},
		{
			name: "what is almost a fragment",
			files: []string{
				"by-edition.yaml", "by-arch+edition.yml", "By-edition/pro.yaml", "by_arch/arm64.yaml",
				"BY-EDITION_ARCH/x.yml", "byfeature/fips.yaml", "by edition+foo/x.yaml",
			},
			faults: []string{
				"T0331 BY-EDITION_ARCH", "T0331 By-edition", "T0331 by edition+foo", "T0331 by-arch+edition.yml", "T0331 by-edition.yaml",
				"T0331 by_arch", "T0331 byfeature",
			},
		},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			found, faults := fragments.Discover(tree(test.files...), gizmo(t))
			if diff := cmp.Diff(test.found, paths(found)); diff != "" {
				t.Error(diff)
			}
			if diff := cmp.Diff(test.faults, brief(faults)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// brief is the code and the place of each fault.
func brief(faults []diag.Diagnostic) []string {
	var list []string
	for _, d := range faults {
		list = append(list, string(d.Code)+" "+d.Primary().Span.Text())
	}
	return list
}

func TestDiscoverAtTheRoot(t *testing.T) {
	t.Parallel()
	fsys := fstest.MapFS{"by-edition/pro.yaml": {}, "by-edition/x.yaml": {}}
	for _, dir := range []string{"", "."} {
		img := gizmo(t)
		img.Dir = dir
		found, faults := fragments.Discover(fsys, img)
		if diff := cmp.Diff([]string{"by-edition/pro.yaml", "T0322 x"}, append(paths(found), brief(faults)...)); diff != "" {
			t.Error(diff)
		}
	}
}

// TestDiscoverLinks follows symbolic links as far as an os.Root does.
func TestDiscoverLinks(t *testing.T) {
	t.Parallel()
	if runtime.GOOS == "windows" {
		t.Skip("links need a privilege there")
	}
	dir := t.TempDir()
	outside := filepath.Join(t.TempDir(), "pro.yaml")
	for _, name := range []string{outside, filepath.Join(dir, "linked", "lite.yaml"), filepath.Join(dir, "gizmo", "image.yaml")} {
		must(t, os.MkdirAll(filepath.Dir(name), 0o700))
		must(t, os.WriteFile(name, nil, 0o600))
	}
	must(t, os.Mkdir(filepath.Join(dir, "gizmo", "by-edition"), 0o700))
	for name, target := range map[string]string{
		"by-edition/home.yaml":   "../image.yaml",
		"by-edition/pro.yaml":    outside,
		"by-edition/lite.yaml":   "nowhere.yaml",
		"by-edition/notes.txt":   "nowhere.txt",
		"by-edition/.#home.yaml": "user@host.123",
		"by-edition/sub.yaml":    "..",
		"by-edition+arch":        "../linked",
		"by-channel":             "../../outside",
		"by-arch":                "by-arch",
		"By_arch":                "../linked",
		"by_edition":             "nowhere",
		"by-feature":             "../linked/lite.yaml",
	} {
		must(t, os.Symlink(target, filepath.Join(dir, "gizmo", name)))
	}
	root, err := os.OpenRoot(dir)
	must(t, err)
	t.Cleanup(func() { must(t, root.Close()) })

	found, faults := fragments.Discover(root.FS(), gizmo(t))
	if diff := cmp.Diff([]string{"by-edition/home.yaml"}, paths(found)); diff != "" {
		t.Error(diff)
	}
	want := []string{
		"T0331 By_arch", "T0701 by-arch", "T0701 by-channel", "T0701 by-edition/lite.yaml", "T0701 by-edition/pro.yaml",
		"T0330 by-edition/sub.yaml", "T0325 by-edition+arch/lite.yaml",
	}
	if diff := cmp.Diff(want, brief(faults)); diff != "" {
		t.Error(diff)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// shuffled lists directories in any order, and fails to read some.
type shuffled struct {
	fstest.MapFS
	t      *rapid.T
	broken string
}

func (s shuffled) ReadDir(name string) ([]fs.DirEntry, error) {
	if name == s.broken {
		return nil, &fs.PathError{Op: "readdir", Path: name, Err: errors.New("permission denied")}
	}
	entries, err := s.MapFS.ReadDir(name)
	if err != nil || s.t == nil {
		return entries, err
	}
	return rapid.Permutation(entries).Draw(s.t, name), nil
}

func TestDiscoverUnreadable(t *testing.T) {
	t.Parallel()
	fsys := tree("by-edition/pro.yaml", "by-arch/arm64.yaml")
	fsys["gizmo/by-arch/amd64.yaml"] = &fstest.MapFile{Mode: fs.ModeNamedPipe}
	found, faults := fragments.Discover(shuffled{MapFS: fsys, broken: "gizmo/by-edition"}, gizmo(t))
	if diff := cmp.Diff([]string{"by-arch/arm64.yaml"}, paths(found)); diff != "" {
		t.Error(diff)
	}
	if diff := cmp.Diff([]string{"T0701 by-arch/amd64.yaml", "T0701 by-edition"}, brief(faults)); diff != "" {
		t.Error(diff)
	}
	if _, faults := fragments.Discover(fstest.MapFS{}, gizmo(t)); len(faults) != 1 || faults[0].Code != fragments.CodeUnreadable {
		t.Error("a directory that is not there is no fault")
	}
}

// TestListingOrderNeverMatters shuffles every directory.
func TestListingOrderNeverMatters(t *testing.T) {
	t.Parallel()
	img := gizmo(t)
	wrong := []string{
		"by-edition/x.yaml", "by-edition/pro.yml", "by-arch+edition/arm64+pro.yaml", "by-x/y.yaml", "By-edition/pro.yaml",
		"by-edition/sub/x.yaml", "by-edition.yaml", "by-feature+arch/x.yaml", "by-edition/lite+home.yaml",
		"by-edition/!lite,home.yaml", "by-edition/lite,home.yaml", "by-arch/!amd64,arm64.yaml", "by-feature/!fips.yaml",
		"by-edition+arch/pro,!home+arm64.yaml",
	}
	rapid.Check(t, func(rt *rapid.T) {
		files := rapid.SliceOfDistinct(
			rapid.OneOf(drawPath(img.Matrix), rapid.SampledFrom(wrong)), rapid.ID[string]).Draw(rt, "files")
		fsys := tree(files...)
		want, wantFaults := fragments.Discover(fsys, img)
		got, gotFaults := fragments.Discover(shuffled{MapFS: fsys, t: rt}, img)
		if diff := cmp.Diff(paths(want), paths(got)); diff != "" {
			rt.Error(diff)
		}
		if diff := cmp.Diff(slices.Sorted(slices.Values(brief(wantFaults))), slices.Sorted(slices.Values(brief(gotFaults)))); diff != "" {
			rt.Error(diff)
		}
		if !slices.IsSortedFunc(got, fragments.Compare) {
			rt.Errorf("not in order: %v", paths(got))
		}
		right := slices.DeleteFunc(slices.Clone(files), func(f string) bool { return slices.Contains(wrong, f) })
		if len(right) != len(got) {
			rt.Errorf("%d of %d fragments found", len(got), len(right))
		}
	})
}
