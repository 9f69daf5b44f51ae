package commands

import (
	_ "embed"
	"os"
	"path"
	"slices"
	"strings"
	"time"

	"tailor/internal/shell"
)

// script builds one image, for make, ninja and `tailor build`. The files for make and ninja quote it line by line, so
// it has no single quote, and no backslash at the end of a line.
//
//go:embed build-image.sh
var script string

const scriptName = "build-image.sh"

// The modes of the script.
const (
	// ModeCheck prints "current" if the image is up to date.
	ModeCheck = "check"
	// ModeBuild builds the image.
	ModeBuild = "build"
)

// ShellArgs returns the arguments with which `sh` runs the script for a call of the list.
func ShellArgs(l *List, c Call, mode string) []string {
	return append([]string{"-c", script, scriptName, mode}, slices.Concat(l.scriptArgs(c)...)...)
}

// cacheLifetime is how long the script trusts that a base is in the cache.
const cacheLifetime = 60 * time.Minute

// Locks returns the names of the locks that the script would hold for the whole of c, if c started at now.
func Locks(l *List, c Call, now time.Time) (names []string) {
	if c.lock != "" {
		names = append(names, c.lock)
	}
	if c.cache != "" {
		mark, err := os.Stat(argPath(l.options.Images, doneDir, ".fetched-"+c.downloadID))
		if err != nil || now.Sub(mark.ModTime()) > cacheLifetime || !exists(c.cache) {
			names = append(names, cacheDir)
		}
	}
	return names
}

// scriptArgs returns the arguments of the script after its mode, in groups such as an option and its values. The last
// group is `--`, the program and its arguments.
func (l *List) scriptArgs(c Call) [][]string {
	groups := [][]string{{c.Slug, c.Output}, {c.Digest}}
	add := func(option string, values ...string) {
		if values[0] != "" {
			groups = append(groups, append([]string{option}, values...))
		}
	}
	add("--call", l.callHash(c))
	if c.isVersioned {
		add("--versioned", argPath(l.options.Configs))
	} else {
		add("--configs", argPath(l.options.Configs))
	}
	add("--base", c.base)
	for _, name := range c.watched {
		add("--watch", name)
	}
	add("--tools", c.toolsDir)
	for _, g := range c.generated {
		switch {
		case g.isImage:
			add("--pack", g.path, g.copyPath)
		case g.copyPath == "":
			add("--generated", g.path)
		case g.glob == "":
			add("--copy", g.path, g.copyPath)
		default:
			add("--copy-glob", g.path, g.copyPath, g.glob)
		}
	}
	if c.pullsHostArch {
		add("--arch", c.Arch, runnerOf(l.options.Program))
	}
	add("--cache", c.cache, c.downloadID)
	add("--lock", c.lock)
	for _, dir := range l.rootOwnedDirs(c) {
		add("--own", dir)
	}
	return append(groups, append([]string{"--", l.options.Program}, c.Args...))
}

// callHash returns a hash of the parts of c that its digest does not cover: the program and the user's flags.
func (l *List) callHash(c Call) string {
	return shortHash(l.options.Program + "\n" + shell.Join(c.extra))
}

// scriptArgLines returns the arguments of the script as lines for a shell. A line breaks only between two groups, or
// before a flag of Image Customizer.
func (l *List) scriptArgLines(c Call) (lines []string) {
	var pieces []string
	groups := l.scriptArgs(c)
	for i, group := range groups {
		for j, word := range group {
			if j == 0 || i == len(groups)-1 && strings.HasPrefix(word, "--") {
				pieces = append(pieces, shell.Quote(word))
			} else {
				pieces[len(pieces)-1] += " " + shell.Quote(word)
			}
		}
	}
	const width = 100
	for _, piece := range pieces {
		if last := len(lines) - 1; last < 0 || strings.HasPrefix(piece, "-- ") || len(lines[last])+len(piece) > width {
			lines = append(lines, piece)
		} else {
			lines[last] += " " + piece
		}
	}
	return lines
}

// rootOwnedDirs returns the directories in which c leaves files that belong to root, or nil if the program does not
// start with sudo. It omits the build directory, in which a failed build may have left mounts.
func (l *List) rootOwnedDirs(c Call) (dirs []string) {
	if path.Base(strings.Fields(l.options.Program)[0]) != "sudo" {
		return nil
	}
	if c.isDir {
		dirs = append(dirs, c.Output)
	}
	if c.cache == argPath(l.options.Images, cacheDir) {
		dirs = append(dirs, c.cache)
	}
	return dirs
}

// scriptFunction returns the definition of a function of the script, with the comment before it. The body of the
// function must be a subshell.
func scriptFunction(name string) string {
	at := strings.Index(script, "\n"+name+"() (\n")
	start := strings.LastIndex(script[:at], "\n\n") + len("\n\n")
	end := at + strings.Index(script[at:], "\n)\n") + len("\n)\n")
	return script[start:end]
}
