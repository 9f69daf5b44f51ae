package absorb_test

import (
	"flag"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/engine"
)

var cases = flag.Int("cases", long.Rounds(3, 100), "how many seeds TestProperty tries")

// TestProperty runs absorb twice, rename and remove in random workspaces, in any order. Each command must change the
// bundles only as it was asked to, or refuse for a documented cause and write nothing.
func TestProperty(t *testing.T) {
	t.Parallel()
	count := &tally{outcomes: map[string][]string{}}
	t.Cleanup(func() { count.check(t) })
	for seed := range *cases {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			s := &trial{T: t, r: rand.New(rand.NewPCG(uint64(seed), 0)), dir: t.TempDir(), axis: "edition", count: count}
			s.options.Workspace = engine.Word(s.dir)
			s.must(os.CopyFS(s.dir, withInputs(s.r, workspace(s.r))))
			s.want = export(t, s.dir)
			s.bundles = s.render()
			steps := []func(){func() { s.absorb("new0") }, func() { s.absorb("new1") }, s.rename, s.remove}
			for _, i := range s.r.Perm(len(steps)) {
				steps[i]()
			}
		})
	}
}

// trial is the workspace of one seed. Its maps go by the paths of exported configs.
type trial struct {
	*testing.T

	r         *rand.Rand
	dir, axis string
	options   engine.Options
	count     *tally
	want      map[string]*yamltree.Node // after the command
	bundles   map[string]tree           // before it
}

func (s *trial) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

// absorb edits, adds and deletes configs, and absorbs them. A second absorb must do nothing.
func (s *trial) absorb(value string) {
	old := maps.Clone(s.want)
	named := disturb(s.r, s.want, s.bundles, value)
	if len(named) == 0 || len(s.editions()) == 0 {
		s.want = old
		return
	}
	s.save(named)
	sources := s.read(s.dir)
	did, problems := engine.Absorb(s.Context(), s.options, engine.AbsorbOptions{Files: engine.Words(named...)})
	if s.refused("absorb", sources, problems) {
		s.want = old
		s.save(named)
		return
	}
	again, problems := engine.Absorb(s.Context(), s.options, engine.AbsorbOptions{})
	s.must(problems.Err())
	if again.Text != "nothing to absorb\n" {
		s.Fatal("a second absorb:", again.Text)
	}
	s.judge(did.Text, sources, "")
}

// save writes or deletes configs, as they are wanted.
func (s *trial) save(names []string) {
	for _, name := range names {
		os.Remove(name)
		if s.want[name] != nil {
			s.must(os.WriteFile(name, yamltree.Append(nil, s.want[name]), 0o644))
		}
	}
}

// rename appends a suffix to the name of the first axis, or of one of its values.
func (s *trial) rename() {
	const suffix = "0z"
	name, target := s.axis, s.axis
	if s.r.IntN(4) > 0 {
		name = pick(s.r, s.editions()...)
		target += "=" + name
	}
	sources := s.read(s.dir)
	did, problems := engine.Rename(s.Context(), s.options, variant(target), engine.Word(name+suffix))
	if s.refused("rename", sources, problems) {
		return
	}
	s.judge(did.Text, sources, suffix)
	if name == s.axis {
		s.axis += suffix
	} else if !slices.Contains(s.editions(), name+suffix) {
		s.Fatal("no config has the new name")
	}
}

// remove removes a value of the first axis, unless that has only one.
func (s *trial) remove() {
	if len(s.editions()) == 1 {
		return
	}
	value := pick(s.r, s.editions()...)
	sources := s.read(s.dir)
	old := maps.Clone(s.want)
	maps.DeleteFunc(s.want, func(name string, _ *yamltree.Node) bool { return editionOf(name) == value })
	did, problems := engine.Remove(s.Context(), s.options, variant(s.axis+"="+value))
	if s.refused("remove", sources, problems) {
		s.want = old
		return
	}
	s.judge(did.Text, sources, "")
}

func variant(target string) engine.VariantOptions {
	return engine.VariantOptions{Image: engine.Word("img"), Target: engine.Word(target)}
}

func (s *trial) editions() (all []string) {
	for _, name := range slices.Sorted(maps.Keys(s.want)) {
		if edition := editionOf(name); edition != "" {
			all = append(all, edition)
		}
	}
	return slices.Compact(all)
}

// editionOf returns "" for the config of the other image.
func editionOf(config string) string {
	return strings.Split(strings.TrimSuffix(filepath.Base(config), ".yaml")+"-", "-")[1]
}

// disturb changes configs by their paths, and returns the paths that it touched. value is a new value of an axis.
// A copy of a config gets the bundle of its original.
func disturb(r *rand.Rand, configs map[string]*yamltree.Node, bundles map[string]tree, value string) []string {
	var named []string
	all := slices.Sorted(maps.Keys(configs)) // that of the other image is the last
	from := pick(r, all[:len(all)-1]...)
	edition := editionOf(from)
	adds := r.IntN(3) == 0
	deletes := r.IntN(3) == 0
	wholeEdition := r.IntN(2) == 0
	for _, name := range all {
		if name != from && (!wholeEdition || !strings.Contains(name, "img-"+edition)) {
			continue
		}
		to := strings.Replace(name, "img-"+edition, "img-"+value, 1)
		if adds {
			configs[to] = configs[name]
			bundles[to] = bundles[name]
			named = append(named, to)
		}
		if deletes {
			delete(configs, name)
			named = append(named, name)
		}
	}
	all = slices.Sorted(maps.Keys(configs))
	for range r.IntN(4) {
		first := pick(r, all...)
		word := pick(r, "none", "none", "img-", ".yaml", "-pro", "-fast", "some")
		mutate := mutation(r, configs[first])
		for _, name := range all {
			if name == first || strings.Contains(filepath.Base(name), word) || word == "some" && r.IntN(2) == 0 {
				configs[name] = mutate(configs[name])
				named = append(named, name)
			}
		}
	}
	return named
}

// export exports a workspace, and returns the configs that its sources give, by their paths.
func export(t *testing.T, dir string) map[string]*yamltree.Node {
	t.Helper()
	did, problems := engine.Export(t.Context(), engine.Options{Workspace: engine.Word(dir)}, engine.RenderOptions{})
	if err := problems.Err(); err != nil {
		t.Fatal(err)
	}
	out := map[string]*yamltree.Node{}
	for _, c := range did.Configs {
		out[filepath.Join(dir, c.Path)] = yamledit.Value(string(c.Text))
	}
	return out
}
