package bundle

import (
	"bytes"
	"cmp"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"

	"tailor/internal/diag"
	"tailor/render"
)

const (
	setID = fs.ModeSetuid | fs.ModeSetgid
	// countedBits are the bits of a mode that count for a digest. The others depend on the umask of a checkout.
	countedBits = setID | 0o100
	// maxPointer is the size in bytes from which a file cannot be a pointer of Git LFS.
	maxPointer = 1024
)

// asset returns the asset of a file or an empty directory.
func (f *finder) asset(name string, info fs.FileInfo, by diag.Label) *Asset {
	if a := f.known[name]; a != nil {
		return a
	}
	a := &Asset{Path: name, Mode: info.Mode(), by: by}
	f.known[name] = a
	f.b.Sources.Add(info)
	if info.IsDir() {
		a.Mode, a.ignored = a.Mode&^setID, f.o.Git != nil // a directory inherits these bits
		return a
	}
	if f.o.Git != nil {
		mode, ok := f.o.Git.Keeps(filepath.Join(f.b.Dir, name), a.Mode)
		a.Mode, a.ignored = mode, !ok
	}
	if a.bits = a.Mode & countedBits; a.bits&setID != 0 && !isOurs(info) {
		a.Mode &^= setID
	}
	if info.Size() > 0 && info.Size() < maxPointer {
		if text, err := f.read(name, maxPointer); err == nil && len(text) < maxPointer { // else hashFiles reads it
			a.Sum, a.lfs = Sum(text), lfsContent(text)
		}
	}
	return a
}

// isOurs reports whether a file that this process makes can have the owner and the group of a file.
func isOurs(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	groups, _ := os.Getgroups() // without them only the first group counts
	return ok && int(stat.Uid) == os.Geteuid() && slices.Contains(append(groups, os.Getegid()), int(stat.Gid))
}

// lfsContent returns the SHA-256 in a pointer of Git LFS, and "" for any other text.
func lfsContent(text []byte) string {
	if !bytes.HasPrefix(text, []byte("version https://git-lfs.github.com/spec/")) {
		return ""
	}
	_, rest, _ := bytes.Cut(text, []byte("\noid sha256:"))
	sum, _, _ := bytes.Cut(rest, []byte("\n"))
	return string(bytes.TrimSpace(sum))
}

// fingerprint returns what a digest takes from the asset: its content, and its executable and set-id bits. A pointer of
// Git LFS has the fingerprint of the file that it stands for.
func (a *Asset) fingerprint() string {
	return cmp.Or(a.lfs, a.Sum) + " " + strconv.FormatUint(uint64(a.bits), 8)
}

func byPath(a, b *Asset) int { return strings.Compare(a.Path, b.Path) }

// link finds a base image. It is too large to copy or hash.
func (s *search) link(name, shown string) {
	s.await(name)
	target := filepath.Join(s.b.Dir, name)
	info, err := s.b.root.Stat(name)
	if render.Escapes(err) { // whoever packs the output directory would follow the link
		s.outside(shown)
	}
	if err != nil || !info.Mode().IsRegular() || render.InGit(name) || strings.HasPrefix(path.Base(name), Reserved) {
		return
	}
	if s.links[name] == nil {
		s.links[name] = &Asset{Path: name, Mode: fs.ModeSymlink, Target: target, Optional: true, by: s.by}
		s.b.Sources.Add(info)
	}
	s.named, s.assets = []string{name}, []*Asset{s.links[name]}
	if !s.o.AllowMissing && info.Size() < maxPointer { // a comparison must not fetch a base image
		if text, _ := s.read(name, maxPointer); lfsContent(text) != "" {
			s.pointer(shown)
		}
	}
}
