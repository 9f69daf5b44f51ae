package build

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/internal/calls"
	"tailor/render/output"
)

// checksums has the SHA-256 of each file of an image, by its path in the image. An image that is a file has only ".".
type checksums map[string]string

// errReplaced says that another process has started to build an image again.
var errReplaced = errors.New("another build is replacing it")

// checksumsOf returns the checksums of the image of c, which is up to date. It reads the image only if no earlier run
// has.
func (b *builder) checksumsOf(ctx context.Context, c calls.Call) (checksums, error) {
	cell, name := calls.RecordsOf(c)
	described := cell.Record(name).ImageID()
	if stored, ok := cell.Checksums(name); ok {
		return stored.Files, nil
	}
	before, err := os.Stat(c.Output)
	if err != nil {
		return nil, err
	}
	sums, err := readChecksums(ctx, c.Output)
	if err != nil {
		return nil, err
	}
	after, err := os.Stat(c.Output)
	if err != nil || !os.SameFile(before, after) || exists(cell.LeftoverMark(name)) ||
		cell.Record(name).ImageID() != described {
		return nil, errReplaced
	}
	if text, err := json.Marshal(records.Checksums{Image: described, Files: sums}); err == nil && !b.DryRun {
		store(cell.ChecksumsFile(name), string(text))
	}
	return sums, nil
}

// readChecksums reads an image, which may be a directory.
func readChecksums(ctx context.Context, image string) (checksums, error) {
	sums := checksums{}
	root := render.WithoutLinks(image)
	err := filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return err
		}
		inImage, _ := filepath.Rel(root, name) // both are absolute
		sums[inImage], err = readChecksum(ctx, name)
		return err
	})
	return sums, err
}

func readChecksum(ctx context.Context, name string) (string, error) {
	file, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer file.Close()
	const chunk = 16 << 20 // an interrupt waits for no more than this
	hash := sha256.New()
	for err == nil && ctx.Err() == nil {
		_, err = io.CopyN(hash, file, chunk)
	}
	if !errors.Is(err, io.EOF) {
		return "", errors.Join(err, ctx.Err())
	}
	return hex.EncodeToString(hash.Sum(nil)), nil
}

// findChecksums returns the checksums for each result that is up to date, and sets its SHA256. It does nothing unless
// the options ask for checksums. After an interrupt, it finds only those that are stored.
func (b *builder) findChecksums(ctx context.Context) []checksums {
	if !b.SHA256 && (b.Checksums == "" || b.DryRun) {
		return nil
	}
	all := make([]checksums, len(b.results))
	errs := make([]error, len(b.results))
	work.Begin(ctx, "computing checksums")
	work.Parallel(len(b.results), runtime.GOMAXPROCS(0), func(_, i int) {
		if b.results[i].isUpToDate() {
			all[i], errs[i] = b.checksumsOf(ctx, b.list.Calls[i])
			b.results[i].SHA256 = all[i]["."]
		}
	})
	for i, err := range errs {
		if err != nil {
			image := b.results[i].Output
			b.report.Add(diag.New(output.CodeWrite, source.NewOutputPath(image).Whole(),
				"cannot compute the checksum of `"+image+"`: "+diag.Cause(err), "run this command again once you can read it"))
		}
	}
	return all
}

// checkChecksumsFile reports whether the file of `--checksums` can be written, so that this does not turn out after
// the builds.
func (b *builder) checkChecksumsFile() bool {
	if b.Checksums == "" {
		return true
	}
	dir := filepath.Dir(b.Checksums)
	err := os.MkdirAll(dir, 0o777)
	if err == nil {
		err = unix.Access(dir, unix.W_OK)
	}
	if err != nil {
		b.report.Add(b.writeError(b.Checksums, err))
	}
	return err == nil
}

// writeChecksums writes the file of `--checksums`, if that is set. Its paths start at its own directory, so that it can
// be published together with the images.
func (b *builder) writeChecksums(all []checksums) {
	if b.Checksums == "" {
		return
	}
	images := pathBetween(filepath.Dir(b.Checksums), b.Images)
	byPath := checksums{}
	for i, sums := range all {
		for name, sum := range sums {
			byPath[filepath.Join(images, filepath.Base(b.results[i].Output), name)] = sum
		}
	}
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(byPath)) {
		escaped := strings.NewReplacer(`\`, `\\`, "\n", `\n`, "\r", `\r`).Replace(name)
		if escaped != name {
			text.WriteString(`\`) // this is how sha256sum marks such a line
		}
		text.WriteString(byPath[name] + "  " + escaped + "\n")
	}
	if d, ok := errors.AsType[*diag.Diagnostic](output.Replace(b.Checksums, []byte(text.String()))); ok {
		b.report.Add(*d)
	}
}

// pathBetween returns a relative path from one directory to another.
func pathBetween(from, to string) string {
	from = render.WithoutLinks(from)
	if from == render.WithoutLinks(to) {
		return "."
	}
	rel, _ := filepath.Rel(from, relpath.Resolve(render.WithoutLinks("."), to)) // both are absolute
	return rel
}
