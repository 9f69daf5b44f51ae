package absorb_test

import (
	"fmt"
	"io/fs"
	"math/rand/v2"
	"slices"
	"strings"
	"testing/fstest"

	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
)

func pick[T any](r *rand.Rand, of ...T) T { return of[r.IntN(len(of))] }

const definition = `name: img
fileName: %s
%s
params:
  size: 4G # of root
  product: Box ${edition}
  port: { $default: 22 }
base:
  path: ${product}.vhdx
config:
  # the host
  host: box-${edition}
  title: ${product} by ${vendor}
  level: { $default: 1 }
  port: ${port}
  disk: { $include: "%s" }
  motd: { $text: motd.txt }
  debug: &debug { trace: true, sinks: [file] }
  audit: *debug
  fallback: { $default: [x, z] }
  sys:
    $use: ../parts/common.yaml
    packages:
      - curl # to fetch
      - $include: more.yaml
      - tool-${edition}
    args: [quiet, ro]
  users:
    - { name: root, groups: [wheel] }
`

// sayings are what a fragment can say about each key. `@` stands for a word that no other fragment has.
var sayings = [][]string{
	{"host: { $set: @ }", `host: { $set: "@-${edition}" }`},
	{"level: { $set: 2 }", "level: $unset"},
	{"debug: $unset", "debug: { sinks: [@] }", "debug: { $set: { trace: false } }"},
	{"fallback: [@]", "fallback: { $remove: [x] }"},
	{"locked-@: { $force: sure }", "@: { a: 1, b: [2] }", "same: 1"},
	{
		"sys:\n    packages:\n    - @\n    - @2", "sys: { packages: { $prepend: [@], $remove: [vim] } }",
		"sys: { packages: { $union: [vim, @] } }", "sys: { packages: { $append: [@], $sort: true } }",
		"sys: { packages: { $insert: { after: curl, items: [@] } } }", "sys: { args: { $replace: [@] } }",
		"sys: { $use: { path: ../parts/ssh.yaml, params: { key: @ } }, args: [@] }", "sys: { $use: [../parts/ssh.yaml] }",
	},
	{
		"disk: { parts: { $merge: { key: id, items: [{ id: root, size: { $set: @ } }] } } }",
		"disk: { parts: { $merge: { index: 0, items: [{ flags: [@] }] } } }",
		"disk: { parts: { $insert: { before: { $match: { id: root } }, items: [{ id: @, size: 1G }] } } }",
	},
	{"users: [{ name: @ }]", "users: { $merge: { key: name, items: [{ name: root, groups: [@] }] } }"},
}

// workspace draws the sources of two images that share a part and a param.
func workspace(r *rand.Rand) map[string]string {
	const layout = "type: gpt\nparts:\n  - id: esp\n    size: 8M\n\n  - id: root\n    size: ${size}\n"
	files := map[string]string{
		"tailor.yaml":       "params: { vendor: Acme }\n",
		"parts/common.yaml": "zone: UTC\npackages: [libc]\n",
		"parts/ssh.yaml":    "$params: { key: rsa }\npackages:\n  - ssh-${key}\n",
		"other/image.yaml":  "name: other\nconfig:\n  by: ${vendor}\n  sys: { $use: ../parts/common.yaml }\n",
		"img/more.yaml":     "- vim\n- git\n", "img/motd.txt": "Hello\nfrom ${edition}\n",
	}
	name, head := "img-${edition}", "matrix:\n  edition: [home, pro, lab]\n"
	paths := strings.Fields("edition/home edition/pro edition/home+pro edition/pro,lab edition/!pro feature/f")
	if r.IntN(3) > 0 {
		name += "-${ring}"
		head += "  ring:\n    - fast\n    - slow\n" + pick(r, "",
			"selectors: { exclude: [{ edition: lab, ring: slow }] }\n",
			"selectors:\n  include:\n    - { edition: [home, pro] }\n    - ring: fast\n")
		paths = append(paths, "ring/fast", "edition+ring/pro+fast", "edition+ring/!home+slow")
	}
	head += pick(r, "", "", "features: [f]\n")
	head += pick(r, "", "merge: [{ at: sys.args, list: set }, { at: users, list: key:name }]\n")
	include := pick(r, "layouts/home.yaml", "layouts/${edition}.yaml")
	files["img/image.yaml"] = fmt.Sprintf(definition, name, head, include)
	for _, edition := range []string{"home", "pro", "lab"} {
		files["img/"+strings.ReplaceAll(include, "${edition}", edition)] = layout
	}
	for i, name := range paths {
		lines := []string{pick(r, "", "", "params:\n  size: { $set: @ }\n") + "config:"}
		for _, ways := range sayings {
			if r.IntN(3) == 0 {
				lines = append(lines, pick(r, ways...))
			}
		}
		if r.IntN(2) == 0 {
			fill := strings.NewReplacer("@", fmt.Sprint("w", i), "\n", pick(r, "\n", "\r\n"))
			files["img/by-"+name+".yaml"] = fill.Replace(strings.Join(lines, "\n  ") + "\n")
		}
	}
	return files
}

// withInputs adds assets, scripts, base configs and links to a workspace. Some inputs are also included.
func withInputs(r *rand.Rand, texts map[string]string) fstest.MapFS {
	link := func(to string) *fstest.MapFile { return &fstest.MapFile{Data: []byte(to), Mode: fs.ModeSymlink} }
	files := fstest.MapFS{
		"parts/run.sh": {Data: []byte("cp /_imageconfigs/*.conf /etc\n"), Mode: 0o755},
		"img/run.sh":   link("../parts/run.sh"), "other/run.sh": link("../parts/run.sh"),
		"other/disk.yaml": link("../img/layouts/home.yaml"),
	}
	for name := range strings.FieldsSeq("parts/logo img/a.conf img/f.key img/home.key img/pro.key img/lab.key") {
		texts[name] = name + "\n"
	}
	texts["parts/base.yaml"] = "pxe: { additionalFiles: [{ source: logo }] }\n"
	texts["parts/guard.yaml"] = "os: { hostname: safe, selinux: { mode: enforcing } }\n"
	ships := func(names ...string) string { return "additionalFiles: [{ source: '" + pick(r, names...) + "' }]" }
	const inputs = `  scripts: { postCustomization: [{ path: run.sh }] }
  baseConfigs: [{ path: %s }]
  os: { %s }
`
	texts["img/image.yaml"] += "  guard: { $include: ../parts/guard.yaml }\n" + fmt.Sprintf(inputs, "../parts/base.yaml",
		ships("../parts/logo", "../parts/logo", "more.yaml", "motd.txt", "layouts/home.yaml", "${edition}.key"))
	if texts["img/by-feature/f.yaml"] != "" {
		texts["img/by-feature/f.yaml"] += "  pxe: { " + ships("f.key", "more.yaml") + " }\n"
	}
	cell := "../img/img-pro.yaml"
	if strings.Contains(texts["img/image.yaml"], "ring:") {
		cell = "../img/img-pro-fast.yaml"
	}
	texts["other/image.yaml"] += fmt.Sprintf(inputs, pick(r, "../parts/base.yaml", "../parts/guard.yaml", cell), pick(r,
		ships("../parts/logo", "../parts/common.yaml"), ships("../img/more.yaml", "../img/motd.txt"),
		ships("../img/layouts/home.yaml", "disk.yaml"), "additionalDirs: [{ source: ../img/layouts }]"))
	if r.IntN(4) == 0 {
		texts["parts/more.yaml"] = texts["img/more.yaml"]
		files["img/more.yaml"] = link("../parts/more.yaml")
	}
	for name, text := range texts {
		if files[name] == nil {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
	}
	return files
}

// namesFiles has the keys whose values name inputs. In place of an edit of one, the config ships img/motd.txt.
var namesFiles = []string{"os", "iso", "pxe", "scripts", "baseConfigs"}

// mutation draws an edit of a config. The same edit can be made in other configs that have its path.
func mutation(r *rand.Rand, config *yamltree.Node) func(*yamltree.Node) *yamltree.Node {
	at := pick(r, yamltree.Lines(config)...).Steps
	at = at[:len(at)-r.IntN(min(len(at), 2))]
	value := yamledit.Value(pick(r, "new", "7", "vim", "a,b", `"${HOME}"`, `"$unset"`,
		"[p, q]", "name: n\nid: i", "|\n a\n b\n", "{}"))
	op := r.IntN(6)
	position := r.IntN(100)
	return func(config *yamltree.Node) *yamltree.Node {
		n := config.At(at)
		value := value
		switch {
		case n == nil || strings.HasPrefix(at[0].Key, "locked"): // no fragment may override a forced value
			return config
		case slices.Contains(namesFiles, at[0].Key):
			at := yamledit.Keys("iso")
			value := yamledit.Value("additionalFiles: [{ source: ../img/motd.txt }]")
			return yamledit.With(config, at, value)
		case op == 0 && len(config.Entries) > 1:
			value = nil
		case op == 1:
		case n.Kind == yamltree.Scalar:
			value = yamledit.String(n.Value + "x")
		case n.Kind == yamltree.Map:
			value = yamledit.With(n, yamledit.Keys("added"), value)
		case op == 2 && len(n.Items) > 0:
			cut := position % len(n.Items)
			value = yamledit.List(slices.Concat(n.Items[cut:], n.Items[:cut])...)
		default:
			value = yamledit.WithItems(n, len(n.Items)-position%(len(n.Items)+1), value)
		}
		return yamledit.With(config, at, value)
	}
}
