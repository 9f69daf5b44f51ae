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
	// digestModeBits are the mode bits that affect a digest. The other bits depend on the umask of a checkout.
	digestModeBits = setID | 0o100
	// maxLFSPointer is the size limit of a Git LFS pointer in bytes. A file of this size or larger is never a pointer.
	maxLFSPointer = 1024
)

// assetFor returns the asset for the file or empty directory name, and creates it on first use. by is the value that
// names it. A file small enough to be a Git LFS pointer is hashed at once.
func (f *finder) assetFor(name string, info fs.FileInfo, by diag.Label) *Asset {
	if a := f.assetCache[name]; a != nil {
		return a
	}
	a := &Asset{Path: name, Mode: info.Mode(), namedAt: by}
	f.assetCache[name] = a
	f.b.Sources.Add(info)
	if info.IsDir() {
		a.Mode &^= setID // a directory inherits these bits
		a.gitIgnored = f.o.Git != nil
		return a
	}
	if f.o.Git != nil {
		mode, ok := f.o.Git.Keeps(filepath.Join(f.b.Dir, name), a.Mode)
		a.Mode = mode
		a.gitIgnored = !ok
	}
	if a.digestBits = a.Mode & digestModeBits; a.digestBits&setID != 0 && !canCopyOwner(info) {
		a.Mode &^= setID
	}
	if info.Size() > 0 && info.Size() < maxLFSPointer {
		// else hashFiles reads it
		if text, err := f.readPrefix(name, maxLFSPointer); err == nil && len(text) < maxLFSPointer {
			a.Sum = Sum(text)
			a.lfsID = lfsObjectID(text)
		}
	}
	return a
}

// canCopyOwner reports whether a file that this process creates can have the same owner and group as info.
func canCopyOwner(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	groups, _ := os.Getgroups() // on error, only the effective group is checked
	return ok && int(stat.Uid) == os.Geteuid() && slices.Contains(append(groups, os.Getegid()), int(stat.Gid))
}

// lfsObjectID returns the SHA-256 that a Git LFS pointer records, or "" if text is not a pointer.
func lfsObjectID(text []byte) string {
	if !bytes.HasPrefix(text, []byte("version https://git-lfs.github.com/spec/")) {
		return ""
	}
	_, rest, _ := bytes.Cut(text, []byte("\noid sha256:"))
	sum, _, _ := bytes.Cut(rest, []byte("\n"))
	return string(bytes.TrimSpace(sum))
}

// fingerprint returns what the asset contributes to a digest: its content hash, and its executable and set-id bits. A
// Git LFS pointer has the same fingerprint as the file that it points to.
func (a *Asset) fingerprint() string {
	return cmp.Or(a.lfsID, a.Sum) + " " + strconv.FormatUint(uint64(a.digestBits), 8)
}

func byPath(a, b *Asset) int { return strings.Compare(a.Path, b.Path) }

// linkBaseImage adds the base image at name to the result as a symbolic link, because it is too large to copy or hash.
// shown is the path to use in messages.
func (s *search) linkBaseImage(name, shown string) {
	s.dependOnParentDir(name)
	target := filepath.Join(s.b.Dir, name)
	info, err := s.b.root.Stat(name)
	if render.Escapes(err) { // whoever packs the output directory would follow the link
		s.noteOutside(name, shown)
	}
	if err != nil || !info.Mode().IsRegular() || render.InGit(name) || strings.HasPrefix(path.Base(name), Reserved) {
		return
	}
	if s.baseLinks[name] == nil {
		s.baseLinks[name] = &Asset{Path: name, Mode: fs.ModeSymlink, Target: target, Optional: true, namedAt: s.namedAt}
		s.b.Sources.Add(info)
	}
	s.named = []string{name}
	s.assets = []*Asset{s.baseLinks[name]}
	if !s.o.AllowMissing && info.Size() < maxLFSPointer { // a comparison must not fetch a base image
		if text, _ := s.readPrefix(name, maxLFSPointer); lfsObjectID(text) != "" {
			s.noteLFSPointer(shown)
		}
	}
}
