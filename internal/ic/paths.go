package ic

import (
	"strings"
	"sync"

	"tailor/internal/yamltree"
)

// Use is what Image Customizer does with a value of a config.
type Use uint8

// The uses. From HostFile on, the value is the path of something that must exist on the host.
const (
	UnknownUse     Use = iota // the key is unknown, so the value may be a path
	NoPath                    // neither the value nor one below it is a path of the host
	OutputPath                // Image Customizer writes there
	ScriptText                // a text that can name files below [ConfigMount]
	ScriptArgument            // like ScriptText, or a relative path that a script completes
	InputImage                // the base image
	HostFile                  // a file or directory that is read
	PasswordFile              // a file, if the `type` beside it says so
	ScriptFile                // a script, which must be below the directory of its config
	BaseConfig                // another config, whose paths start at its own directory
)

// IsRead reports whether the value names a file that must exist.
func (u Use) IsRead() bool { return u >= HostFile }

// pathTable lists the [Use] of config fields. A vertical bar separates alternative keys. Paths have no list indexes:
// the items of a list have the path of the list. All other keys of [Config] are [NoPath].
var pathTable = []struct {
	place string
	use   Use
}{
	{"baseConfigs.path", BaseConfig},
	{"input.image.path", InputImage},
	{"os|iso|pxe.additionalFiles.source", HostFile},
	{"os.additionalDirs.source", HostFile},
	{"os.packages.installLists|removeLists|updateLists", HostFile},
	{"os.users.sshPublicKeyPaths", HostFile},
	{"os.users.password.value", PasswordFile},
	{"scripts.postCustomization|finalizeCustomization.path", ScriptFile},
	{"scripts.postCustomization|finalizeCustomization.content|interpreter", ScriptText},
	{"scripts.postCustomization|finalizeCustomization.arguments|environmentVariables", ScriptArgument},
	{"os.additionalFiles.content", ScriptText},
	{"output", OutputPath},
}

// pathNode is a node of pathTree: the use of one config field, and its children by key.
type pathNode struct {
	use  Use
	keys map[string]*pathNode
}

// pathTree returns pathTable as a tree, which is built on first use.
var pathTree = sync.OnceValue(func() *pathNode {
	root := &pathNode{}
	for _, row := range pathTable {
		root.add(row.place, row.use)
	}
	root.addOtherKeys(Config)
	return root
})

// addOtherKeys recursively adds the keys of t that pathTable does not list, as [NoPath].
func (p *pathNode) addOtherKeys(t *Type) {
	for _, key := range t.Element().Keys {
		if below := p.keys[key.Name]; below == nil {
			p.keys[key.Name] = &pathNode{use: NoPath}
		} else if below.keys != nil {
			below.addOtherKeys(key.Type)
		}
	}
}

// add sets the use of the fields at keyPath below p, which has the syntax of pathTable.
func (p *pathNode) add(keyPath string, use Use) {
	if keyPath == "" {
		p.use = use
		return
	}
	if p.keys == nil {
		p.keys = map[string]*pathNode{}
	}
	step, rest, _ := strings.Cut(keyPath, ".")
	for key := range strings.SplitSeq(step, "|") {
		if p.keys[key] == nil {
			p.keys[key] = &pathNode{}
		}
		p.keys[key].add(rest, use)
	}
}

// EachPath calls visit for each non-empty scalar n in config that can name an input on the host. parent is the nearest
// enclosing map.
func EachPath(config *yamltree.Node, visit func(n, parent *yamltree.Node, use Use)) {
	if config != nil {
		walkPaths(*pathTree(), config, nil, visit)
	}
}

// walkPaths implements [EachPath] for the subtree n, which p describes.
func walkPaths(p pathNode, n, parent *yamltree.Node, visit func(n, parent *yamltree.Node, use Use)) {
	if p.use == NoPath || p.use == OutputPath || p.use == PasswordFile && !isPasswordFile(parent) {
		return
	}
	if n.Value != "" && !n.IsNull() {
		visit(n, parent, p.use)
	}
	for _, item := range n.Items {
		walkPaths(p, item, parent, visit)
	}
	for _, e := range n.Entries {
		var below pathNode
		if known := p.keys[e.Key.Name]; known != nil {
			below = *known
		} else if p.use == ScriptArgument {
			below = p
		}
		walkPaths(below, e.Value, n, visit)
	}
}

// isPasswordFile reports whether the `value` in the map password is a path, which is so if its `type` ends in `-file`.
func isPasswordFile(password *yamltree.Node) bool {
	kind := password.Get("type")
	return !kind.IsNull() && strings.HasSuffix(kind.Value, "-file")
}

// SetsPermissions reports whether item, the map that contains a `source`, sets the mode in the image, so that the mode
// of the source file does not matter.
func SetsPermissions(item *yamltree.Node) bool {
	return !item.Get("permissions").IsNull() || !item.Get("childFilePermissions").IsNull()
}

// HostDirs is the config path of the [HostFile] values that name directories.
var HostDirs = yamltree.Path{
	{Key: "os", Index: -1}, {Key: "additionalDirs", Index: -1}, {Wild: yamltree.Any}, {Key: "source", Index: -1},
}
