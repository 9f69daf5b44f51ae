package output

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
)

// existingFile describes what is on disk at an output path. The zero value means that the path is free.
type existingFile struct {
	info fs.FileInfo // nil if nothing exists, and after most errors
	sum  string      // hash of the content or link target, as in the manifest
	err  error       // why the path is blocked, or the file cannot be read
}

var (
	errIsDir      = errors.New("a directory with this name exists")
	errIsFile     = errors.New("a file with this name exists")
	errIsSource   = errors.New("it is a source file of the workspace")
	errIsGit      = errors.New("git keeps its own files there")
	errLongName   = fmt.Errorf("its name is longer than %d bytes", maxName)
	errIsLink     = errors.New("a symbolic link with this name exists")
	errNotRegular = errors.New("it exists and is not a regular file")
)

// maxName is the longest file name in bytes that file systems accept.
const maxName = 255

// inspect returns what exists at the path of each of files, in parallel. As a fast path, when no file can be stale, the
// element is nil for a config that the manifest lists and that is up to date.
func (c *comparison) inspect(ctx context.Context, files []*Change) ([]*existingFile, error) {
	existing := make([]*existingFile, len(files))
	nothing := &existingFile{}
	readers := make([]configReader, runtime.GOMAXPROCS(0))
	mayPrune := len(c.prev.Files) > 0 // a stale path may be another name of a wanted file
	err := work.Each(ctx, "comparing", len(files), len(readers), func(worker, i int) {
		ch := files[i]
		if !mayPrune && ch.recorded != nil && readers[worker].isUpToDate(c.root, ch) {
			return
		}
		existing[i] = nothing
		if at := c.inspectPath(ch.Path, ch.kind()); at.info != nil || at.err != nil {
			existing[i] = new(at)
		}
	})
	for _, r := range readers {
		_ = r.Close()
	}
	for _, at := range existing {
		if mayPrune && at != nil && at.info != nil {
			c.atWantedPaths.Add(at.info)
		}
	}
	return existing, err
}

// configReader compares configs with their files on disk, reusing its buffers and its open directory. Each worker has
// its own.
type configReader struct {
	workerDir

	readBuf []byte
}

// isUpToDate reports whether ch is a config whose file has the wanted text. It takes three system calls, where package
// os takes a dozen. See BenchmarkAgain.
func (r *configReader) isUpToDate(root *os.Root, ch *Change) bool {
	if ch.config == nil || root == nil || r.enter(root, path.Dir(ch.Path)) != nil {
		return false
	}
	const flags = unix.O_RDONLY | unix.O_NOFOLLOW | unix.O_NONBLOCK | unix.O_CLOEXEC
	fd, err := unix.Openat(int(r.Fd()), path.Base(ch.Path), flags, 0)
	if err != nil {
		return false
	}
	defer unix.Close(fd) //nolint:errcheck // it was only read
	want := r.content(ch.config)
	r.readBuf = slices.Grow(r.readBuf[:0], len(want)+1)
	n, err := unix.Pread(fd, r.readBuf[:cap(r.readBuf)], 0) // fails for a pipe or a directory
	return err == nil && bytes.Equal(r.readBuf[:n], want)
}

// inspectPath stats and hashes the file name in the output directory. kind is the kind of manifest entry that is
// expected there, such as [bundle.KindConfig].
func (c *comparison) inspectPath(name, kind string) existingFile {
	switch {
	case len(path.Base(name)) > maxName:
		return existingFile{err: errLongName}
	case strings.Contains(name, ".") && render.InGit(name):
		return existingFile{err: errIsGit}
	case c.root == nil:
		return existingFile{}
	}
	info, err := c.root.Lstat(name)
	if errors.Is(err, fs.ErrNotExist) {
		return existingFile{}
	} else if err == nil {
		err = checkKind(info.Mode(), kind)
	}
	switch {
	case err != nil:
		return existingFile{err: err}
	case info.IsDir():
		return existingFile{info: info}
	case kind == bundle.KindLink: // a regular file at the path of a link is a base image, which is too large to hash
		target, _ := c.root.Readlink(name)
		return existingFile{info: info, sum: bundle.Sum([]byte(target))}
	}
	file, err := c.root.Open(name)
	if err != nil {
		return existingFile{err: err}
	}
	defer file.Close()
	sum, err := hash(file, info.Size())
	return existingFile{info: info, sum: sum, err: err}
}

// checkKind returns an error if an existing file with mode cannot be replaced by a manifest entry of kind.
func checkKind(mode fs.FileMode, kind string) error {
	switch {
	case mode.IsDir() && kind != bundle.KindDirectory:
		return errIsDir
	case mode.IsRegular() && kind == bundle.KindDirectory:
		return errIsFile
	case mode&fs.ModeSymlink != 0 && kind != bundle.KindLink:
		return errIsLink
	case mode.Type()&^(fs.ModeDir|fs.ModeSymlink) != 0:
		return errNotRegular
	}
	return nil
}

// hash reads from to its end and returns the SHA-256 in hexadecimal. size is a hint, which keeps the buffer small for
// small files.
func hash(from io.Reader, size int64) (string, error) {
	h := sha256.New()
	_, err := io.CopyBuffer(h, struct{ io.Reader }{from}, make([]byte, min(size+512, 1<<16))) // hides File.WriteTo
	return hex.EncodeToString(h.Sum(nil)), err
}
