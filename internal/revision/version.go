package revision

import (
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/relpath"
)

// Version returns a text that differs whenever the file or directory name does, or "" if the revision lacks it. It
// reads no file, so neither Git LFS nor a partial clone fetches one. name is absolute, and a link is not followed.
func (t *Tree) Version(name string) string {
	if !t.Covers(name) {
		return ""
	}
	objects := map[string]string{}
	var add func(name string, e *entry)
	add = func(name string, e *entry) {
		if e.mode != modeDirectory && (e.mode != modeSubmodule || name != ".") {
			objects[name] = e.mode + " " + e.object
			return
		}
		children, _ := t.list(e) // Err has the failure
		for base, child := range children {
			add(path.Join(name, base), child)
		}
	}
	if e, err := t.find(name); err == nil {
		add(".", e)
	}
	return joinObjects(objects)
}

// Version is the counterpart of [Tree.Version]. It is "" unless git tracks something at name. A file with unstaged
// changes, and a new one in a tracked directory, differ from every revision.
func (t *WorkTree) Version(name string) string {
	if t.top() == nil || t.repoOf(name) == nil {
		return ""
	}
	c := t.repoOf(name)
	objects := map[string]string{}
	if e, isFile := c.index()[name]; isFile {
		objects["."] = e.object
	} else {
		for file, e := range c.index() {
			if below, ok := strings.CutPrefix(file, name+"/"); ok {
				objects[below] = e.object
			}
		}
	}
	isInside := func(file string) bool { return relpath.IsWithin(filepath.Join(c.dir, file), name) }
	if len(objects) > 0 && slices.ContainsFunc(c.unstaged(), isInside) {
		return "unstaged"
	}
	return joinObjects(objects)
}

func joinObjects(objects map[string]string) string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(objects)) {
		text.WriteString(objects[name] + " " + name + "\n")
	}
	return text.String()
}
