package importer_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/engine"
	"tailor/render/importer"
)

// TestImportIsEqual holds that configs that drifted apart come out of their image as they were, and that no comment
// is lost.
func TestImportIsEqual(t *testing.T) {
	t.Parallel()
	cases := long.Rounds(40, 2_000)
	place := render.Place{Dir: t.TempDir(), Marker: "image.yaml", Standalone: true}
	render.Parallel(cases, 2, func(_, seed int) {
		configs := drifted(rand.New(rand.NewPCG(uint64(seed), 0)))
		img := &importer.Image{Name: "hub"}
		for _, name := range slices.Sorted(maps.Keys(configs)) {
			root, faults := yamltree.Parse(source.New(name+".yaml", []byte(configs[name])))
			if len(faults) > 0 {
				t.Errorf("seed %d: %s\n%s", seed, faults[0].Message, configs[name])
				return
			}
			img.Configs = append(img.Configs, importer.Config{Name: name, Root: root})
		}
		img.SetAxes(render.Arg{})
		files := img.Files()
		faults := img.Check(place, ".", files, nil)
		lost := lostComments(configs, files)
		if len(faults) == 0 && lost == nil {
			return
		}
		var text strings.Builder
		_ = diag.Print(&text, diag.Part{List: faults})
		fmt.Fprintln(&text, "lost comments:", lost)
		for _, name := range slices.Sorted(maps.Keys(configs)) {
			text.WriteString("--- " + name + "\n" + configs[name] + "\n")
		}
		for _, f := range files {
			text.WriteString("--- " + f.Path + "\n" + f.Text)
		}
		t.Errorf("seed %d: %s", seed, text.String())
	})
}

// TestRepositoryIsEqual holds the same for directories with several families, disk layouts and both extensions. It
// compares what export writes, and the new workspace must give no warning.
func TestRepositoryIsEqual(t *testing.T) {
	t.Parallel()
	const allowed = "warnings: { T0131: off, T0481: off }\n" // the configs have empty items, and sizes without a unit
	for seed := range long.Rounds(2, 30) {
		dir := t.TempDir()
		configs := repository(maker{rand.New(rand.NewPCG(uint64(seed), 1))})
		os.WriteFile(filepath.Join(dir, "tailor.yaml"), []byte(allowed), 0o666)
		for name, text := range configs {
			os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o777)
			os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666)
		}
		_, problems := engine.Import(t.Context(), engine.Options{}, engine.ImportOptions{Paths: engine.Words(dir)})
		if err := problems.Err(); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for name := range configs {
			os.Remove(filepath.Join(dir, name))
		}
		strict := engine.Options{Workspace: engine.Word(dir), Strict: true}
		_, problems = engine.Export(t.Context(), strict, engine.RenderOptions{})
		if err := problems.Err(); err != nil {
			t.Fatalf("seed %d: %v", seed, err)
		}
		for name, text := range configs {
			raw, _ := os.ReadFile(filepath.Join(dir, name))
			got, _ := yamltree.Parse(source.New(name, raw))
			if want, _ := yamltree.Parse(source.New(name, []byte(text))); !yamltree.Equal(got, want) {
				t.Errorf("seed %d: %s is\n%s\nwant%s", seed, name, raw, text)
			}
		}
	}
}

// repository returns configs by their paths.
func repository(r maker) map[string]string {
	out := map[string]string{}
	for range 1 + r.IntN(4) {
		family := pick(r, []string{"", "a/", "a/base/", "b/a/", ".c [d]/"}) + pick(r, keys)
		configs := drifted(r.Rand)
		extension := pick(r, []string{".yaml", ".yaml", ".yml"})
		for _, name := range slices.Sorted(maps.Keys(configs)) {
			disk := pick(r, []string{"", "maxSize: 9G, ", "maxSize: 8G, "}) + "partitions: [{ id: " + pick(r, keys[:2]) +
				", size: " + pick(r, []string{"1G", "2G", "4096"}) + " }]"
			out[family+"-"+name+pick(r, []string{"", "", "-aarch64"})+extension] = "storage: { disks: [{ " + disk +
				" }] }\nos:" + strings.ReplaceAll(configs[name], "\n", "\n  ")
		}
	}
	return out
}

// lostComments returns the comments of configs that no file has.
func lostComments(configs map[string]string, files []importer.File) []string {
	var all strings.Builder
	for _, f := range files {
		all.WriteString(f.Text)
	}
	var lost []string
	for _, text := range configs {
		for line := range strings.Lines(text) {
			_, comment, ok := strings.Cut(line, mark)
			if comment = strings.TrimSpace(comment); ok && !strings.Contains(all.String(), " "+comment) {
				lost = append(lost, comment)
			}
		}
	}
	return lost
}

var (
	keys = strings.Fields("alpha beta gamma delta eps zeta eta theta iota kappa lambda mu nu xi pi rho sigma tau phi chi")
	// odd texts are read in several ways, or mean something to tailor.
	odd = []string{
		"yes", "0755", "'0755'", "1.10", "~", "null", "", "''", "'${x}'", `"a: b"`, "'#x'", "a#b", "$x", "$(pwd)", "'$unset'",
		"$unset", "'$${y}'", "{}", "[]", "2026-01-01", "1e3", "true", `"true"`, "'- x'", `"tab\there"`, `"two\nlines\n"`, "'[a]'",
		"é", "a,b", "on", "12:30", "'*x'", "0o17", "'  pad '", `"x\n\n"`, "|\n  # no comment\n  x",
	}
	// named texts hold the values of the axes.
	named = []string{
		"f-@0@.conf", "@0@", "x/@1@/y", "'v @0@ @1@'", "a0", "b1-q", "'${first}'", "'$${second}-@0@'", "$@0@", "@0@@1@", "'@2@-@2@'",
	}
)

// maker makes random values and changes them. Maps are map[string]any, lists []any, and scalars their YAML.
type maker struct{ *rand.Rand }

func pick[T any](r maker, list []T) T { return list[r.IntN(len(list))] }

func (r maker) key() string {
	if r.IntN(12) == 0 {
		return pick(r, []string{"1", "'a: b'", `"x.y"`, "'*'", "yes", `"[0]"`, "a b", "'#'", "a,b", "a{b"})
	}
	return pick(r, keys)
}

func (r maker) scalar() any {
	switch n := r.IntN(10); {
	case n < 1:
		return pick(r, odd)
	case n < 3:
		return pick(r, named)
	}
	return pick(r, keys)
}

func (r maker) value(depth int) any {
	n := r.IntN(20)
	switch {
	case depth <= 0 || n < 7:
		return r.scalar()
	case n < 12:
		return r.entries(1+r.IntN(4), depth-1)
	case n < 16:
		list := make([]any, 1+r.IntN(8))
		for i := range list {
			list[i] = r.scalar()
		}
		return list
	case n < 19:
		list := make([]any, 1+r.IntN(5))
		for i := range list {
			item := r.entries(r.IntN(4), depth-2)
			item["id"] = keys[i*4+r.IntN(4)]
			list[i] = item
		}
		return list
	}
	return []any{r.value(depth - 2), r.value(depth - 2)}[:1+r.IntN(2)]
}

func (r maker) entries(n, depth int) map[string]any {
	out := map[string]any{}
	for range n {
		out[r.key()] = r.value(depth)
	}
	return out
}

// change makes one change somewhere in a value.
func (r maker) change(v any, depth int) any {
	n := r.IntN(20)
	switch v := v.(type) {
	case map[string]any:
		if len(v) == 0 {
			break
		}
		v = maps.Clone(v)
		key := pick(r, slices.Sorted(maps.Keys(v)))
		switch {
		case n < 3 && len(v) > 1:
			delete(v, key)
		case n < 7:
			v[r.key()] = r.value(depth - 1)
		default:
			v[key] = r.change(v[key], depth-1)
		}
		return v
	case []any:
		if len(v) == 0 {
			break
		}
		i := r.IntN(len(v))
		rest := slices.Delete(slices.Clone(v), i, i+1)
		_, isMap := v[i].(map[string]any)
		switch {
		case n < 5 && len(v) > 1:
			return rest
		case n < 7:
			return append(rest, v[i])
		case n < 14 && isMap:
			return slices.Insert(rest, i, r.change(v[i], depth-1))
		case isMap:
			return slices.Insert(slices.Clone(v), i, any(map[string]any{"id": pick(r, keys) + strconv.Itoa(r.IntN(99))}))
		}
		return slices.Insert(slices.Clone(v), i, r.scalar())
	}
	return r.scalar()
}

// drifted returns configs that were copied from one and changed, some alike and some alone, by their names.
func drifted(random *rand.Rand) map[string]string {
	r := maker{random}
	cells := [][]string{nil}
	for axis := range 1 + r.IntN(3) {
		var longer [][]string
		for value := range 2 + r.IntN(3) {
			for _, c := range cells {
				longer = append(longer, append(slices.Clip(c), string(rune('a'+axis))+strconv.Itoa(value)))
			}
		}
		cells = longer
	}
	r.Shuffle(len(cells), func(i, j int) { cells[i], cells[j] = cells[j], cells[i] })
	cells = cells[:min(16, 2+r.IntN(len(cells)-1))]
	base := r.entries(2+r.IntN(5), 4)
	configs := make([]any, len(cells))
	for i := range configs {
		configs[i] = base
	}
	for range 1 + r.IntN(10) {
		axis := r.IntN(len(cells[0]))
		value := r.IntN(5)
		seed := r.Uint64()
		for i, c := range cells {
			if value == 4 || strings.HasSuffix(c[axis], strconv.Itoa(value)) {
				configs[i] = maker{rand.New(rand.NewPCG(seed, 0))}.change(configs[i], 3)
			}
		}
	}
	out := map[string]string{}
	for i, c := range cells {
		text := dump(configs[i], 0)
		for axis := range 3 {
			value := "none"
			if axis < len(c) {
				value = c[axis]
			}
			text = strings.ReplaceAll(text, fmt.Sprintf("@%d@", axis), value)
		}
		out[strings.Join(c, "-")] = text
	}
	return out
}

// mark begins each comment.
const mark = "#: "

// dump writes a value as YAML, some of it with comments.
func dump(v any, indent int) string {
	pad := "\n" + strings.Repeat(" ", indent)
	var text strings.Builder
	switch v := v.(type) {
	case map[string]any:
		if len(v) == 0 {
			return " {}"
		}
		for _, key := range slices.Sorted(maps.Keys(v)) {
			value := dump(v[key], indent+2)
			if len(key) == 4 {
				text.WriteString(pad + mark + key + strconv.Itoa(len(value)%5))
			}
			text.WriteString(pad + key + ":" + value)
		}
	case []any:
		for _, item := range v {
			text.WriteString(pad + "-" + dump(item, indent+2))
			if item == "delta" || item == "kappa" {
				text.WriteString(" " + mark + strconv.Itoa(len(v)))
			}
		}
	case string:
		return " " + strings.ReplaceAll(v, "\n", pad)
	}
	return text.String()
}
