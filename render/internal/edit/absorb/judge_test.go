package absorb_test

import (
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/engine"
)

// The judge of TestProperty compares files on the disk. It uses neither package prove nor digests.

// tree has the files and links below a directory.
type tree map[string]file

type file struct {
	Mode fs.FileMode
	Text string
}

func (s *trial) read(dir string) tree {
	files := tree{}
	root := os.DirFS(dir)
	s.must(fs.WalkDir(root, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		info, _ := d.Info()
		text, _ := fs.ReadFile(root, name) // a link may lead nowhere
		files[name] = file{info.Mode(), string(text)}
		return nil
	}))
	return files
}

// render renders each cell into a directory of its own.
func (s *trial) render() map[string]tree {
	all, problems := engine.Render(s.Context(), s.options, engine.RenderOptions{Mode: engine.DryRun})
	s.must(problems.Err())
	bundles := map[string]tree{}
	for _, c := range all.Configs {
		o := s.options
		out := s.TempDir()
		o.Cells = engine.Words(c.Output.Slug)
		_, problems := engine.Render(s.Context(), o, engine.RenderOptions{OutputDir: out})
		s.must(problems.Err())
		s.must(os.Remove(filepath.Join(out, ".tailor-manifest.json")))
		bundles[filepath.Join(s.dir, c.Path)] = s.read(out)
	}
	return bundles
}

// judge compares each bundle with what it was, and exports for the next command. said is the output of the command,
// sources are the files before it, and suffix is what it has appended to a name.
func (s *trial) judge(said string, sources tree, suffix string) {
	s.Log(said)
	old := func(text string) string { return strings.ReplaceAll(text, suffix, "") }
	isConfig := func(name string, _ file) bool { return s.bundles[filepath.Join(s.dir, old(name))] != nil }
	bundles := s.render()
	if len(bundles) != len(s.want) {
		s.Fatal("the configs are", slices.Sorted(maps.Keys(bundles)))
	}
	for cell, bundle := range bundles {
		was := s.bundles[filepath.Join(filepath.Dir(cell), old(filepath.Base(cell)))]
		want := maps.Clone(was)
		got := maps.Clone(bundle)
		for name, f := range bundle {
			if !isConfig(name, f) {
				continue
			}
			// Configs are compared as data, because keys may get another order.
			path := filepath.Join(s.dir, name)
			data := yamledit.Value(old(f.Text))
			if !yamltree.Equal(data, s.want[filepath.Join(s.dir, old(name))]) {
				s.Fatalf("%s has other data than wanted:\n%s", name, f.Text)
			}
			if path != cell && !yamltree.Equal(data, yamledit.Value(was[name].Text)) && !strings.Contains(said, "other") {
				s.Fatal("the output does not name the other image, which changes through", name)
			}
			if data.At(yamledit.Keys("iso")) != nil {
				want["img/motd.txt"] = sources["img/motd.txt"]
			}
		}
		maps.DeleteFunc(want, isConfig)
		maps.DeleteFunc(got, isConfig)
		if !maps.Equal(want, got) {
			s.Fatalf("the bundle of %s differs (-want +got):\n%s", cell, cmp.Diff(want, got))
		}
	}
	s.want = export(s.T, s.dir)
	s.bundles = bundles
}

// causes are the documented causes of a refusal. holds gets the group of the pattern, and checks the workspace.
var causes = []struct {
	name, pattern string
	holds         func(s *trial, sources tree, name string) bool
}{
	{"a feature applies last", "T0674.*no fragment can change `([\\w-]+)", func(_ *trial, sources tree, key string) bool {
		image := sources["img/image.yaml"].Text
		return strings.Contains(image, "features:") && !strings.Contains(image, "ring:") &&
			strings.Contains(sources["img/by-feature/f.yaml"].Text, key+":")
	}},
	{"a layout is shipped", "T0673.*would (?:create|delete) `.*(img/layouts/.*)`, an input of",
		func(s *trial, sources tree, name string) bool {
			return strings.Contains(sources["img/image.yaml"].Text, "layouts/${") && (s.ships(name) ||
				s.ships("other/disk.yaml") && name == "img/layouts/home.yaml" ||
				strings.Contains(sources["other/image.yaml"].Text, "additionalDirs"))
		}},
	{"a shipped text names the axis", "rename T0673.*would change `.*(img/motd.txt)`, an input of",
		func(s *trial, sources tree, name string) bool {
			return s.ships(name) && strings.Contains(sources[name].Text, "${edition}")
		}},
	{"an asset is named by the axis", "rename T0820.*(img/\\w+)0z.key`", func(s *trial, _ tree, name string) bool {
		return s.ships(name + ".key")
	}},
	{"a config is a base config", "T0673.*would lose `.*((?:img|parts)/.*?)`", func(s *trial, _ tree, name string) bool {
		other := s.bundles[filepath.Join(s.dir, "other", "other_amd64_cosi.yaml")]
		return other[name] != file{} && slices.ContainsFunc(slices.Collect(maps.Keys(other)), func(base string) bool {
			return editionOf(base) != "" && (base == name || s.want[filepath.Join(s.dir, base)] == nil)
		})
	}},
	{"a source is a link", "T0631.*(img/.*)` is a symbolic link", func(_ *trial, sources tree, name string) bool {
		return sources[name].Mode&fs.ModeSymlink != 0
	}},
}

func (s *trial) ships(name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.bundles)), func(b tree) bool { return b[name] != file{} })
}

// refused counts the outcome of a command. A refusal must have one of the causes, and leave the sources as they were.
func (s *trial) refused(command string, sources tree, problems engine.Diagnostics) bool {
	err := problems.Err()
	if err == nil {
		s.count.add(command, "done")
		return false
	}
	if diff := cmp.Diff(sources, s.read(s.dir)); diff != "" {
		s.Fatalf("%s refuses with %v, but writes:\n%s", command, err, diff)
	}
	for _, c := range causes {
		m := regexp.MustCompile(c.pattern).FindStringSubmatch(command + " " + err.Error())
		if len(m) > 1 && c.holds(s, sources, m[1]) {
			s.count.add(command, c.name)
			return true
		}
	}
	s.Fatalf("%s refuses without a cause: %v", command, err)
	return true
}

// tally counts the outcomes of each command: "done", or the cause of a refusal.
type tally struct {
	mu       sync.Mutex
	outcomes map[string][]string
}

func (c *tally) add(command, outcome string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.outcomes[command] = append(c.outcomes[command], outcome)
}

// check fails if a command refuses too often. The margin is for runs with few seeds.
func (c *tally) check(t *testing.T) {
	t.Helper()
	const margin = 3
	for command, percent := range map[string]int{"absorb": 15, "rename": 50, "remove": 15} {
		all := len(c.outcomes[command])
		counts := map[string]int{}
		for _, outcome := range c.outcomes[command] {
			counts[outcome]++
		}
		t.Log(command, all, counts)
		if all-counts["done"] > all*percent/100+margin {
			t.Errorf("%s refuses more than %d%%", command, percent)
		}
	}
}
