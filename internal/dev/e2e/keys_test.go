package e2e_test

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tailor/internal/ic"
	"tailor/internal/keycheck"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

// mutant is a config of the example with one mistake.
type mutant struct {
	kind, what string
	beside     string // the rendered config that it is made from, whose files it names
	root       *yamltree.Node
}

// TestKeysAgainstImageCustomizer puts a mistake into each key and each listed value of the example. Whatever tailor
// warns of, the real Image Customizer must refuse. With -v the test says how many of its refusals tailor finds.
func TestKeysAgainstImageCustomizer(t *testing.T) {
	t.Parallel()

	program := imageCustomizer(t)
	tailor := buildTailor(t)
	workspace := filepath.Join(examples, "appliance")
	out := filepath.Join(t.TempDir(), "out")
	run(t, tailor, "render", "--strict", "--manifest", workspace, "-o", out)

	names := configs(t, tailor, workspace)
	for i := range names {
		names[i] = filepath.Join(out, names[i])
	}

	judge(t, program, mutantsOf(t, names))
}

// judge compares the verdicts of tailor and Image Customizer.
func judge(t *testing.T, program string, mutants []mutant) {
	t.Helper()

	refused := map[string]int{}
	byDefault := map[string]int{}
	byStrict := map[string]int{}

	for _, m := range mutants {
		name := m.beside + ".mutant.yaml"
		if err := os.WriteFile(name, yamltree.Append(nil, m.root), 0o600); err != nil {
			t.Fatal(err)
		}

		_, refusal := validate(t, program, name)
		likely := new(keycheck.Checker).Check(m.root)
		all := (&keycheck.Checker{Strict: true}).Check(m.root)

		switch {
		case refusal == nil && all != nil:
			t.Errorf("%s %s: Image Customizer accepts it, but tailor says: %s", m.kind, m.what, all[0].Message)
		case refusal == nil:
			continue
		case all == nil:
			t.Logf("%s %s: not found", m.kind, m.what)
		case likely == nil:
			t.Logf("%s %s: found only with checks.imageCustomizer", m.kind, m.what)
		}

		for _, kind := range []string{m.kind, "all"} {
			refused[kind]++
			byDefault[kind] += min(len(likely), 1)
			byStrict[kind] += min(len(all), 1)
		}
	}

	for _, kind := range slices.Sorted(maps.Keys(refused)) {
		t.Logf("%-6s %3d refused, %3d found by default, %3d with checks.imageCustomizer",
			kind, refused[kind], byDefault[kind], byStrict[kind])

		if byDefault[kind]*4 < refused[kind]*3 {
			t.Errorf("%s: tailor finds only %d of %d", kind, byDefault[kind], refused[kind])
		}
	}

	if len(refused) != 5 {
		t.Errorf("the kinds of refused mistakes are %v", refused)
	}
}

// mutantsOf returns the mutants of some configs, once for each key and each listed value.
func mutantsOf(t *testing.T, names []string) (mutants []mutant) {
	t.Helper()

	seen := map[string]bool{}

	for _, name := range names {
		text, _ := os.ReadFile(name)
		root, _ := yamltree.Parse(source.New(name, text))

		yamltree.Path{{Index: -1, Wild: yamltree.Deep}}.Each(root, func(at yamltree.Path, _ *yamltree.Node) {
			mutate(root, slices.Clone(at), func(kind, change string, changed *yamltree.Node) {
				if what := at.General().String() + change; !seen[kind+what] {
					seen[kind+what] = true
					mutants = append(mutants, mutant{kind, what, name, changed})
				}
			})
		})
	}

	return mutants
}

// mutate calls add with each mistake at one path of a config.
func mutate(root *yamltree.Node, at yamltree.Path, add func(kind, change string, root *yamltree.Node)) {
	n := root.At(at)
	last := len(at) - 1
	if last < 0 {
		return
	}

	for shape, other := range map[yamltree.Kind]*yamltree.Node{
		yamltree.Scalar: yamledit.String("word"),
		yamltree.List:   yamledit.List(n),
		yamltree.Map:    yamledit.Map("word", n),
	} {
		if shape != n.Kind {
			add("shape", " as a "+shape.String(), yamledit.With(root, at, other))
		}
	}

	for kind, word := range misspellings(n.Value) {
		if slices.Contains(typeAt(at).Values, n.Value) {
			add(kind, ": "+word, yamledit.With(root, at, yamledit.String(word)))
		}
	}

	if at[last].Index >= 0 {
		return
	}

	key, around := at[last].Key, at[:last]
	for kind, word := range misspellings(key) {
		add(kind, " as "+word, yamledit.With(root, around, yamledit.WithKey(root.At(around), key, word)))
	}

	without := yamledit.With(root, at, nil)
	move := func(to yamltree.Path) {
		if without.At(to).Get(key) == nil {
			add("level", " in config."+to.General().String(), yamledit.With(without, to.Key(key), n))
		}
	}

	if up := last - 1; up >= 0 {
		for at[up].Index >= 0 {
			up--
		}

		move(at[:up])
	}

	if i := slices.IndexFunc(without.At(around).Entries, func(e yamltree.Entry) bool {
		return e.Value.Kind == yamltree.Map && typeAt(around.Key(e.Key.Name)).Keys != nil
	}); i >= 0 {
		move(around.Key(without.At(around).Entries[i].Key.Name))
	}
}

// misspellings returns a word with a letter missing in its middle, and with a capital first letter.
func misspellings(word string) map[string]string {
	if word == "" {
		return nil
	}

	return map[string]string{
		"typo": word[:len(word)/2] + word[len(word)/2+1:], "case": strings.ToUpper(word[:1]) + word[1:],
	}
}

func typeAt(path yamltree.Path) *ic.Type {
	t := ic.Config
	for _, step := range path {
		if step.Index >= 0 {
			t = t.Item
		} else {
			t = t.Get(step.Key)
		}
	}

	return t
}
