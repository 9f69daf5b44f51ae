package exported_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.yaml.in/yaml/v3"

	"tailor/internal/cli"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// firstConfig has entries that nobody edits, so that no list or map becomes empty.
const firstConfig = `os:
  # A person wrote this.
  modules:
    - name: vfio
      options:
        key0: 10000
        mode: fixed
        key1: 10001
        key2: 10002
  packages:
    install:
      - pkg0
      - kernel
      - pkg1
      - pkg2
  users:
    - name: user0
      uid: 10003
    - name: root
    - name: user1
      uid: 10004
`

var (
	configs = []string{"app-big.yaml", "app-small.yaml"}
	// slots are what people edit: keys with a scalar, items that are scalars, and items that are maps.
	slots = strings.Fields("key0 key1 key2 key3 key4 pkg0 pkg1 pkg2 pkg3 pkg4 pkg5 user0 user1 user2 user3")
)

type place struct{ file, slot string }

// facts has the values of all configs; "" is a missing one. It is nil if a file is broken or has an item twice.
type facts map[place]string

func places() (all []place) {
	for _, file := range configs {
		for _, slot := range slots {
			all = append(all, place{file, slot})
		}
	}
	return all
}

func differences(a, b facts) []place {
	return slices.DeleteFunc(places(), func(at place) bool { return a[at] == b[at] })
}

func factsOf(tree func(file string) *yamltree.Node) facts {
	all := facts{}
	count := 0
	for _, file := range configs {
		system := tree(file).Get("os")
		if len(system.Get("modules").List()) != 1 {
			return nil
		}
		add := func(slot string, value *yamltree.Node) {
			if value != nil {
				all[place{file, slot}] = value.Value
				count++
			}
		}
		for _, e := range system.Get("modules").Items[0].Get("options").Entries {
			add(e.Key.Name, e.Value)
		}
		for _, item := range system.Get("packages").Get("install").List() {
			add(item.Value, item)
		}
		for _, item := range system.Get("users").List() {
			add(item.Get("name").Value, item.Get("uid"))
		}
	}
	if len(all) < count {
		return nil
	}
	return all
}

func configFacts() facts {
	return factsOf(func(file string) *yamltree.Node {
		root, _ := yamltree.Parse(source.New(file, []byte(read(file))))
		return root
	})
}

func (m *team) sourceFacts() facts {
	w, err := render.OpenContext(m.t.Context(), render.Place{Dir: ".", Marker: "tailor.yaml"}, render.OpenOptions{}, nil)
	m.require(err == nil, err)
	defer w.Close()
	trees := map[string]*yamltree.Node{}
	for _, c := range w.Plan(render.Selection{}).Render() {
		trees[c.Output.File] = c.Config
	}
	if w.Report().HasErrors() {
		return nil
	}
	return factsOf(func(file string) *yamltree.Node { return trees[file] })
}

func plainFacts() facts {
	all := facts{}
	lines := strings.Split(read("plain"), "\n")
	for i, at := range places() {
		_, all[at], _ = strings.Cut(lines[2*i], "=")
	}
	return all
}

// setPlain puts a line between the values, so that git merges each by itself.
func (m *team) setPlain(all facts) {
	var text strings.Builder
	for i, at := range places() {
		fmt.Fprintf(&text, "%v=%s\n# %d\n", at, all[at], i)
	}
	write(m.t, "plain", text.String())
}

func sources() []string {
	fragments, _ := filepath.Glob("by-*/*.yaml")
	return append(fragments, "image.yaml")
}

// edited returns a text in which a slot is added, removed or changed. No number is used twice.
func (m *team) edited(text, slot string) string {
	m.serial++
	var doc, addition yaml.Node
	number := strconv.Itoa(20000 + m.serial)
	key, snippet := "options", slot+": "+number
	if strings.HasPrefix(slot, "pkg") {
		key, snippet = "install", "- "+slot
	} else if strings.HasPrefix(slot, "user") {
		key, snippet = "users", "- name: "+slot+"\n  uid: "+number
	}
	m.require(yaml.Unmarshal([]byte(text), &doc) == nil && yaml.Unmarshal([]byte(snippet), &addition) == nil, text)
	parent := find(&doc, key)
	nodes := addition.Content[0].Content
	if parent == nil || parent.Kind != addition.Content[0].Kind {
		return text
	}
	from := slices.IndexFunc(parent.Content, func(n *yaml.Node) bool {
		return n.Value == slot || len(n.Content) > 1 && n.Content[1].Value == slot
	})
	to := from + len(nodes)
	if from < 0 {
		from = m.rng.IntN(len(parent.Content)/len(nodes)+1) * len(nodes)
		to = from
	} else if key == "install" || m.rng.IntN(4) == 0 {
		nodes = nil
	}
	parent.Content = slices.Replace(parent.Content, from, to, nodes...)
	var out strings.Builder
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	m.require(encoder.Encode(&doc) == nil, text)
	return out.String()
}

// find returns the value of a key at any depth, or nil.
func find(n *yaml.Node, key string) *yaml.Node {
	for i, child := range n.Content {
		if child.Value == key {
			return n.Content[i+1]
		}
		if found := find(child, key); found != nil {
			return found
		}
	}
	return nil
}

func pick(m *team, all []string) string { return all[m.rng.IntN(len(all))] }

func (m *team) require(ok bool, why ...any) {
	if !ok {
		m.t.Helper()
		m.t.Fatal(fmt.Sprintln(why...), m.log.String())
	}
}

func (m *team) tailor(args ...string) (string, bool) {
	var out strings.Builder
	code := cli.Main(append([]string{"tailor"}, args...), cli.Streams{Out: &out, Err: &out}, "test")
	fmt.Fprintf(&m.log, "$ tailor %s\n%s", strings.Join(args, " "), &out)
	return out.String(), code == 0
}

func (m *team) succeeds(args ...string) bool {
	_, ok := m.tailor(args...)
	return ok
}

func (m *team) tryGit(args ...string) (string, bool) {
	out, err := exec.Command("git", args...).CombinedOutput()
	fmt.Fprintf(&m.log, "$ git %s\n%s", strings.Join(args, " "), out)
	return strings.TrimSpace(string(out)), err == nil
}

func (m *team) git(args ...string) string {
	out, ok := m.tryGit(args...)
	m.require(ok, "git fails")
	return out
}

func read(name string) string {
	text, _ := os.ReadFile(name)
	return string(text)
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
