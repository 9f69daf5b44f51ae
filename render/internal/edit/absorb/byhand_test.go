package absorb_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/engine"
)

var histories = flag.Int("histories", long.Rounds(1, 12), "how many seeds TestEditsByHand tries")

const handWritten = `name: img
fileName: ${role}-${boot}
matrix:
  role: [base, update]
  boot: [grub, uki]
selectors:
  exclude: [{ role: update, boot: uki }]
config:
  os:
    hostname: box-${role}
    kernelCommandLine:
      extraCommandLine: [ro, -v, -v, quiet]
    packages:
      install: [curl, openssh, vim, audit]
    services:
      enable: [sshd]
  scripts:
    postCustomization:
      - content: echo first
      - content: echo second
`

// sharedLists are the lists of image.yaml to which a person adds items.
var sharedLists = []string{
	"os.kernelCommandLine.extraCommandLine", "os.packages.install", "os.services.enable", "scripts.postCustomization",
}

// TestEditsByHand absorbs random edits and variants, and between them adds an item to a list in image.yaml, as a person
// would. The item must reach every config, unless absorb has printed an override that hides the list. The sources must
// also stay free of warnings, and a new variant must leave the fragments of the others alone.
func TestEditsByHand(t *testing.T) {
	t.Parallel()
	for seed := range *histories {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			h := &history{trial: trial{T: t, r: rand.New(rand.NewPCG(uint64(seed), 0)), dir: t.TempDir()}}
			h.options = engine.Options{Workspace: engine.Word(h.dir)}
			h.must(os.WriteFile(filepath.Join(h.dir, "image.yaml"), []byte(handWritten), 0o644))
			for range 12 {
				h.want = export(t, h.dir)
				pick(h.r, h.editConfigs, h.editConfigs, h.editConfigs, h.addVariant, h.deleteConfig)()
				h.addByHand()
			}
			t.Logf("of the additions, %d reached a config and %d stopped at a printed override", h.reached, h.hidden)
		})
	}
}

type history struct {
	trial

	printed                 strings.Builder // by absorb
	serial, reached, hidden int
}

func listPath(name string) yamltree.Path { return yamledit.Keys(strings.Split(name, ".")...) }

func (h *history) configs() []string { return slices.Sorted(maps.Keys(h.want)) }

// item returns an item for a list. Only some words are new, so that different configs get the same ones.
func (h *history) item(list, word string) *yamltree.Node {
	if strings.HasPrefix(list, "scripts") {
		return yamledit.Map("content", yamledit.String("echo "+word))
	}
	return yamledit.String(word)
}

// change draws an edit of a list that can be made in several configs.
func (h *history) change(model *yamltree.Node) func(*yamltree.Node) *yamltree.Node {
	h.serial++
	name := pick(h.r, sharedLists...)
	op := h.r.IntN(12)
	position := h.r.IntN(100)
	at := listPath(name)
	fresh := h.item(name, pick(h.r, "lvm2", "jq", "new"+strconv.Itoa(h.serial)))
	chosen := pick(h.r, append(slices.Clip(model.At(at).List()), fresh)...)
	return func(config *yamltree.Node) *yamltree.Node {
		list := slices.Clone(config.At(at).List())
		find := func(item *yamltree.Node) int {
			return slices.IndexFunc(list, func(n *yamltree.Node) bool { return yamltree.Equal(n, item) })
		}
		switch i := find(chosen); {
		case op == 0 && !strings.HasPrefix(name, "os.packages"):
			list = nil
		case op < 3 && i >= 0:
			list = slices.Delete(list, i, i+1)
		case op < 5 && i >= 0:
			item := list[i]
			list = slices.Insert(slices.Delete(list, i, i+1), position%len(list), item)
		case find(fresh) >= 0:
		case op < 8 && i >= 0:
			list[i] = fresh
		default:
			list = slices.Insert(list, position%(len(list)+1), fresh)
		}
		if len(list) == 0 {
			return yamledit.With(config, at[:len(at)-1], nil)
		}
		return yamledit.With(config, at, yamledit.List(list...))
	}
}

func (h *history) editConfigs() {
	all := h.configs()
	first := pick(h.r, all...)
	edit := h.change(h.want[first])
	share := h.r.IntN(3)
	named := slices.DeleteFunc(all, func(name string) bool { return name != first && h.r.IntN(2) >= share })
	for _, name := range named {
		h.want[name] = edit(h.want[name])
	}
	h.take(named...)
}

func (h *history) addVariant() {
	h.serial++
	role := pick(h.r, "base", "update", "role"+strconv.Itoa(h.serial))
	name := filepath.Join(h.dir, role+"-"+pick(h.r, "grub", "uki")+".yaml")
	if h.want[name] != nil {
		return
	}
	h.want[name] = h.want[pick(h.r, h.configs()...)]
	for range h.r.IntN(4) {
		h.want[name] = h.change(h.want[name])(h.want[name])
	}
	before := h.read(h.dir)
	h.take(name)
	for file, now := range h.read(h.dir) {
		if old, ok := before[file]; ok && old != now && strings.HasPrefix(file, "by-") {
			h.Fatalf("the new variant has changed %s to\n%s", file, now.Text)
		}
	}
}

func (h *history) deleteConfig() {
	if all := h.configs(); len(all) > 3 {
		name := pick(h.r, all...)
		delete(h.want, name)
		h.take(name)
	}
}

// take saves some configs, and absorbs them.
func (h *history) take(names ...string) {
	h.save(names)
	did, problems := engine.Absorb(h.Context(), h.options, engine.AbsorbOptions{Files: engine.Words(names...)})
	h.must(problems.Err())
	h.Log(strings.ReplaceAll(did.Text, h.dir, ""))
	h.printed.WriteString(did.Text)
	if strings.Contains(did.Text, "T0417") && strings.Contains(did.Text, "note: `$unset`") {
		h.Skip("two fragments repeat an item below a key that the new cell unsets, which only their author can fix")
	}
	strict := h.options
	strict.Strict = true
	if _, problems = engine.Validate(h.Context(), strict, engine.ValidateOptions{}); problems.Err() != nil {
		h.Fatal(problems.Err(), h.sources())
	}
}

func (h *history) sources() string {
	var text strings.Builder
	for name, f := range h.read(h.dir) {
		if strings.HasPrefix(name, "by-") || name == "image.yaml" {
			fmt.Fprintf(&text, "\n-- %s --\n%s", name, f.Text)
		}
	}
	return text.String()
}

var barrier = regexp.MustCompile("note: `\\$\\w+` in .*: its cells will no longer inherit changes to (\\S+)")

func (h *history) addByHand() {
	h.serial++
	name := pick(h.r, sharedLists...)
	file := filepath.Join(h.dir, "image.yaml")
	text, err := os.ReadFile(file)
	h.must(err)
	root := yamledit.Value(string(text))
	at := slices.Concat(yamledit.Keys("config"), listPath(name))
	list := root.At(at)
	item := h.item(name, "by-hand"+strconv.Itoa(h.serial))
	if len(list.List()) == 0 { // absorb has moved all its items into fragments
		return
	}
	list = yamledit.WithItems(list, h.r.IntN(len(list.Items)+1), item)
	h.must(os.WriteFile(file, yamltree.Append(nil, yamledit.With(root, at, list)), 0o644))
	isPrinted := slices.ContainsFunc(barrier.FindAllStringSubmatch(h.printed.String(), -1), func(m []string) bool {
		return strings.HasPrefix(name+".", m[1]+".")
	})
	isItem := func(n *yamltree.Node) bool { return yamltree.Equal(n, item) }
	for config, data := range export(h.T, h.dir) {
		switch {
		case slices.ContainsFunc(data.At(listPath(name)).List(), isItem):
			h.reached++
		case isPrinted:
			h.hidden++
		default:
			h.Fatalf("%s lacks the new item of %s: %s", config, name, h.sources())
		}
	}
}
