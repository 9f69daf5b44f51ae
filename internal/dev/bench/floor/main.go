// Command floor only writes files. The benchmarks compare rendering with it.
//
//	floor pack DIR ARCHIVE
//	floor ARCHIVE OUT
//
// The first form packs a rendered directory. The second one reads the archive into memory and writes its files: it
// hashes each once, writes it under a temporary name and renames it. The manifest comes last.
package main

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"strings"

	"golang.org/x/sync/errgroup"
)

func main() {
	args := os.Args[1:]
	do := floor
	if args[0] == "pack" {
		args = args[1:]
		do = pack
	}
	if err := do(args[0], args[1]); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

// pack writes the contents of all files one after the other, and a list with the size and the name of each.
func pack(dir, archive string) error {
	var list, texts bytes.Buffer
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		texts.Write(text)
		fmt.Fprintf(&list, "%d %s\n", len(text), name)
		return err
	})
	const mode = 0o600
	return errors.Join(err, os.WriteFile(archive, texts.Bytes(), mode), os.WriteFile(archive+".list", list.Bytes(), mode))
}

type file struct {
	name string
	text []byte
}

func floor(archive, out string) error {
	texts, err := os.ReadFile(archive)
	if err != nil {
		return err
	}
	list, err := os.ReadFile(archive + ".list")
	if err != nil {
		return err
	}
	var files []file
	dir := ""
	for line := range strings.Lines(string(list)) {
		size, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		n, err := strconv.Atoi(size)
		if err != nil {
			return err
		}
		f := file{filepath.Join(out, name), texts[:n]}
		files = append(files, f)
		texts = texts[n:]
		if filepath.Dir(f.name) != dir {
			dir = filepath.Dir(f.name)
			if err := os.MkdirAll(dir, 0o777); err != nil {
				return err
			}
		}
	}
	var group errgroup.Group
	workers := runtime.GOMAXPROCS(0)
	for w := range workers {
		group.Go(func() error {
			for i := 1 + w; i < len(files); i += workers {
				if err := files[i].write(); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return files[0].write() // the manifest: its name begins with a dot
}

// write hashes a file, writes it to a temporary name and renames that.
func (f file) write() error {
	_ = sha256.Sum256(f.text)
	temp, err := os.CreateTemp(filepath.Dir(f.name), ".floor-")
	if err != nil {
		return err
	}
	if _, err := temp.Write(f.text); err != nil {
		return err
	}
	if err := temp.Close(); err != nil {
		return err
	}
	return os.Rename(temp.Name(), f.name)
}
