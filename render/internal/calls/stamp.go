package calls

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/unix"

	"tailor/internal/ic"
	"tailor/render"
)

// ninja runs the script only if its command has changed, so each command ends in a stamp of all that the script would
// look at. A stamp may change without need, because the script still decides by content.

// stampCache caches the results of stampOf by path.
type stampCache map[string]string

// inputStamp returns a stamp of the inputs of c that its digest does not cover. programStamp is included in it.
func (cache stampCache) inputStamp(c Call, programStamp string) string {
	var names []string
	for _, in := range c.directInputs() {
		names = append(names, in.path)
	}
	for _, g := range c.generated {
		if !g.isImage {
			names = slices.Concat(names, g.existingPaths(g.path), g.existingPaths(g.copyPath))
		}
	}
	for i, name := range names {
		if cache[name] == "" {
			cache[name] = stampOf(name)
		}
		names[i] = cache[name]
	}
	return shortHash(programStamp + strings.Join(names, " "))
}

// stamp returns a stamp of the files and the variables of p.
func (p program) stamp() string {
	parts := make([]string, 0, len(p.files)+len(p.variables))
	for _, word := range p.files {
		parts = append(parts, stampOf(p.find(word)))
	}
	for _, name := range p.variables {
		parts = append(parts, expandWord("$"+name))
	}
	return strings.Join(parts, "\n")
}

// outputStamp returns a stamp of the results of c if they are not as c left them, and otherwise "". record is the path
// of its build record. ninja knows only of its own builds, and would keep an image that `tailor build` has built from
// other values, or that somebody has replaced.
func outputStamp(c Call, record string) string {
	text, _ := os.ReadFile(record)
	recorded, err := os.Stat(record)
	if err != nil || !exists(c.Output) { // then ninja runs the script anyway
		return ""
	}
	isChanged := !strings.HasPrefix(string(text), c.Digest+" "+c.hash+"\n") || slices.ContainsFunc(c.sideDirs, isEmptyDir)
	walkStamped(c.Output, func(_ string, stat *unix.Stat_t) {
		isChanged = isChanged || time.Unix(stat.Ctim.Unix()).After(recorded.ModTime())
	})
	if !isChanged {
		return ""
	}
	return "-" + shortHash(stampOf(c.Output)+stampOf(record))
}

// isEmptyDir reports whether the directory name is missing or empty.
func isEmptyDir(name string) bool {
	entries, _ := os.ReadDir(name)
	return len(entries) == 0
}

// stampOf returns a hash of what stat says about a file, or about the files in a directory.
func stampOf(name string) string {
	var all strings.Builder
	walkStamped(name, func(name string, stat *unix.Stat_t) {
		fmt.Fprintln(&all, name, stat.Ino, stat.Size, stat.Mtim, stat.Ctim)
	})
	return shortHash(all.String())
}

// walkStamped calls visit for the file name, or for the files in the directory name, except those in repodata. It
// skips what cannot be read.
func walkStamped(name string, visit func(name string, stat *unix.Stat_t)) {
	if name == "" {
		return
	}
	// The callback never fails, so neither does WalkDir.
	_ = filepath.WalkDir(render.WithoutLinks(name), func(name string, d fs.DirEntry, _ error) error {
		if ic.IsRepoData(filepath.Base(name)) {
			return fs.SkipDir
		}
		var stat unix.Stat_t
		if d != nil && !d.IsDir() && unix.Stat(name, &stat) == nil {
			visit(name, &stat)
		}
		return nil
	})
}
