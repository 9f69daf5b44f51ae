package bundle

import (
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// mention is a value of a cell or a base config that may name files, with its source location.
type mention struct {
	value    string
	span     source.Span
	via      *yamltree.Via // how the value was included
	kind     requestKind
	use      ic.Use
	setsMode bool // the config sets the file's permissions in the image
}

func mentionOf(n *yamltree.Node, k requestKind, use ic.Use) mention {
	return mention{value: n.Value, span: n.Span, via: n.Via, kind: k, use: use}
}

func (m mention) label() diag.Label { return diag.Label{Span: m.span, Via: m.via.Sites()} }

// scope is the directory that the paths of a config are relative to, with its listing.
type scope struct {
	dir        string          // relative to the root of the bundle
	names      map[string]bool // the entries of dir, and `.` and `..`
	firstBytes [256]bool       // the first bytes of names, to reject most values quickly
}

// newScope lists dir and records it as searched.
func (f *finder) newScope(dir string) scope {
	s := scope{dir: dir, names: map[string]bool{".": true, "..": true}}
	f.searchedDirs[dir] = true
	entries, _ := f.b.root.ReadDir(dir) // a directory that cannot be read was reported
	for _, e := range entries {
		s.names[e.Name()] = true
	}
	for name := range s.names {
		s.firstBytes[name[0]] = true
	}
	return s
}

// mayBePath reports whether the first path element of text exists in the directory. text must not be empty.
func (s *scope) mayBePath(text string) bool {
	if !s.firstBytes[text[0]] {
		return false
	}
	first, _, _ := strings.Cut(text, "/")
	return s.names[first]
}

// appendMentions appends to out the values of config that may name files. fileFields are the config paths that
// `checks.files` lists.
func (s *scope) appendMentions(out []mention, config *yamltree.Node, fileFields []yamltree.Path) []mention {
	checked := map[*yamltree.Node]bool{}
	for _, field := range fileFields {
		field.Each(config, func(_ yamltree.Path, n *yamltree.Node) {
			if !n.IsNull() && n.Value != "" {
				out = append(out, mentionOf(n, inFileField, ic.HostFile))
				checked[n] = true
			}
		})
	}
	ic.EachPath(config, func(n, parent *yamltree.Node, use ic.Use) {
		switch {
		case use.IsRead():
			m := mentionOf(n, inFileField, use)
			m.setsMode = ic.SetsPermissions(parent)
			out = append(out, m)
		case use == ic.InputImage:
			out = append(out, mentionOf(n, inInputImage, use))
		case use != ic.UnknownUse && strings.Contains(n.Value, ic.ConfigMount):
			out = append(out, mentionOf(n, inMountedPath, use))
		case use != ic.ScriptText && n.Type == yamltree.String && s.mayBePath(n.Value) && !checked[n]:
			out = append(out, mentionOf(n, inConfig, use))
		}
	})
	return out
}

// appendSection appends the values of `rpmSources` or `extraDependencies`.
func appendSection(out []mention, section *yamltree.Node, k requestKind) []mention {
	if section != nil {
		section.Walk(func(n *yamltree.Node) {
			if !n.IsNull() && n.Value != "" {
				out = append(out, mentionOf(n, k, ic.UnknownUse))
			}
		})
	}
	return out
}

// HostFiles returns the paths of the files that Image Customizer reads for a config.
func HostFiles(config *yamltree.Node) []string {
	var out []string
	ic.EachPath(config, func(n, _ *yamltree.Node, use ic.Use) {
		if use.IsRead() {
			out = append(out, n.Value)
		}
	})
	return out
}
