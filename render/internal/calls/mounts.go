package calls

import (
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/relpath"
	"tailor/internal/shell"
)

// mount shows a file or directory of this machine in a container, under the same path.
type mount struct {
	path string // absolute
	// isRelative is true if the path moves together with the current directory. The command then derives it from $PWD,
	// so that a printed makefile builds the workspace that it is in, also after a move or a copy.
	isRelative bool
	isWritable bool
}

// mounts are the mounts of one container.
type mounts struct {
	workDir string // the current directory, absolute and with symlinks resolved
	list    []mount
}

// add makes name, a path from the current directory, lead to the same file in the container as on this machine. It
// reports whether that took a new mount. Writable paths must come first.
func (m *mounts) add(name string, isWritable bool) (isNew bool) {
	next := mount{isRelative: !filepath.IsAbs(name), isWritable: isWritable}
	linksLeft := 40 // as many as Linux follows
	next.path = m.followLinks(relpath.Resolve(m.workDir, name), &next.isRelative, &linksLeft)
	if slices.ContainsFunc(m.list, func(other mount) bool {
		return relpath.IsWithin(next.path, other.path) && (other.isWritable || !isWritable || other.path == next.path)
	}) {
		return false
	}
	m.list = append(m.list, next)
	return true
}

// addLinksIn mounts what the symlinks in a directory lead to. In the container, they could lead to files of its own.
func (m *mounts) addLinksIn(dir string) {
	// The callback never fails, so neither does WalkDir.
	_ = fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if name = filepath.Join(dir, name); err == nil && d.Type() == fs.ModeSymlink && exists(name) {
			m.add(name, false)
		}
		return nil
	})
}

// followLinks returns where the absolute path name leads in the container, which sees only the symlinks inside its
// mounts. The engine follows the others when it mounts the path. An absolute link clears isRelative.
func (m *mounts) followLinks(name string, isRelative *bool, linksLeft *int) string {
	dir := filepath.Dir(name)
	if dir == name {
		return name
	}
	dir = m.followLinks(dir, isRelative, linksLeft)
	name = filepath.Join(dir, filepath.Base(name))
	if !m.covers(dir) || *linksLeft == 0 {
		return name
	}
	target, err := os.Readlink(name)
	if err != nil {
		return name
	}
	*linksLeft--
	*isRelative = *isRelative && !filepath.IsAbs(target)
	return m.followLinks(relpath.Resolve(dir, target), isRelative, linksLeft)
}

// covers reports whether the absolute path name is in one of the mounts.
func (m *mounts) covers(name string) bool {
	return slices.ContainsFunc(m.list, func(other mount) bool { return relpath.IsWithin(name, other.path) })
}

// writable returns the writable mounts.
func (m *mounts) writable() *mounts {
	return &mounts{m.workDir, slices.DeleteFunc(slices.Clone(m.list), func(one mount) bool { return !one.isWritable })}
}

// unmountable returns a path that the flag `-v` cannot express, or "".
func (m *mounts) unmountable() string {
	for _, one := range m.list {
		if strings.ContainsAny(one.path, ":\n") {
			return one.path
		}
	}
	return ""
}

// flags returns the flags of an engine for the mounts and the working directory, as text for a shell. No mount needs
// `:z`, which would relabel the user's files, because SELinux does not confine these containers.
func (m *mounts) flags(engine string) string {
	words := make([]string, 0, len(m.list)+2)
	for _, one := range m.list {
		words = append(words, "-v "+m.volume(one))
	}
	if engine == "podman" && m.workDir != "/" && !m.covers(m.workDir) { // it does not create the working directory
		words = append(words, `-v "$PWD"`)
	}
	return strings.Join(append(words, `-w "$PWD"`), " ")
}

// volume returns the value of `-v` for one mount, quoted for a shell.
func (m *mounts) volume(one mount) string {
	options := ":ro"
	if one.isWritable {
		options = ""
	}
	if !one.isRelative {
		return shell.Quote(one.path + ":" + one.path + options)
	}
	start := m.workDir
	levelsUp := 0
	for !relpath.IsWithin(one.path, start) {
		start = filepath.Dir(start)
		levelsUp++
	}
	text := "$PWD"
	if levelsUp > 0 {
		text = "${PWD%" + strings.Repeat("/*", levelsUp) + "}"
	}
	if rest := relpath.Local(start, one.path); rest != "." {
		text += "/" + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "$", `\$`, "`", "\\`").Replace(rest)
	}
	return `"` + text + ":" + text + options + `"`
}
