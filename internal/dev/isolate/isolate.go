// Package isolate keeps tests from starting the container engine or the Image Customizer of the machine, which
// `tailor build` would find by itself.
package isolate

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// hidden are the programs that no test may find.
var hidden = []string{"docker", "podman", "imagecustomizer"}

// Tests wraps a *testing.M.
type Tests struct{ M interface{ Run() int } }

// Run runs the tests with a PATH that has all programs but those, and returns the exit code.
func (t Tests) Run() int {
	links, err := os.MkdirTemp("", "tailor-path-")
	if err == nil {
		defer os.RemoveAll(links)                              //nolint:errcheck // it only has links
		err = errors.Join(hide(links), os.Chmod(links, 0o755)) // some tests run as another user
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		return 1
	}
	return t.M.Run()
}

// hide replaces each directory of the PATH that has a hidden program with a directory in links, which links to the
// other programs.
func hide(links string) error {
	dirs := filepath.SplitList(os.Getenv("PATH"))
	for i, dir := range dirs {
		entries, _ := os.ReadDir(dir) // a PATH may name missing directories
		isHidden := func(e os.DirEntry) bool { return slices.Contains(hidden, e.Name()) }
		if !slices.ContainsFunc(entries, isHidden) {
			continue
		}
		dirs[i] = filepath.Join(links, strconv.Itoa(i))
		if err := os.Mkdir(dirs[i], 0o755); err != nil {
			return err
		}
		for _, e := range slices.DeleteFunc(entries, isHidden) {
			if err := os.Symlink(filepath.Join(dir, e.Name()), filepath.Join(dirs[i], e.Name())); err != nil {
				return err
			}
		}
	}
	return os.Setenv("PATH", strings.Join(dirs, string(filepath.ListSeparator)))
}
