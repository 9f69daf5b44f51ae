package build

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/internal/calls"
	"tailor/render/output"
)

// This file has what is checked and created before the first build starts.

// prepare reports whether the builds can start, and creates their directories. In a dry run, it only warns.
func (b *builder) prepare(ctx context.Context) bool {
	if b.countInState(Outdated) > 0 && b.checkProgram(ctx) && calls.Engine(b.list) != "" && !b.DryRun {
		b.checkEngine(ctx)
	}
	b.checkZstd()
	if b.DryRun {
		return true
	}
	if b.report.HasErrors() || ctx.Err() != nil {
		return false
	}
	if b.countInState(Current) < len(b.results) {
		if !b.makeDirectories() || !b.checkWritable() {
			return false
		}
		b.lockImages(ctx)
	}
	return b.checkChecksumsFile()
}

// checkProgram reports whether the program exists. A missing one is an error, or in a dry run a warning.
func (b *builder) checkProgram(ctx context.Context) bool {
	name := strings.Fields(b.Program.Value)[0]
	isPlain, _ := regexp.MatchString(`^[\w./+-]+$`, name)
	if !isPlain || exec.CommandContext(ctx, "sh", "-c", `command -v -- "$1"`, "sh", name).Run() == nil {
		name = calls.MissingProgram(b.list)
	}
	if name == "" {
		return true
	}
	d := b.missingProgramError("cannot find the program `" + name + "`")
	if b.DryRun {
		d.Severity = diag.Warning
	}
	b.report.Add(d)
	return false
}

// checkZstd reports that zstd is missing, if an outdated image needs it. In a dry run, that is a warning.
func (b *builder) checkZstd() {
	for i, c := range b.list.Calls {
		if b.results[i].State != Outdated || !calls.NeedsZstd(c) {
			continue
		}
		if _, err := exec.LookPath("zstd"); err == nil || errors.Is(err, exec.ErrDot) {
			return
		}
		d := diag.New(render.CodeNoProgram, calls.ZstdSetting(c), "cannot find the program `zstd`",
			"install the package `zstd`, or remove `compression`")
		if b.DryRun {
			d.Severity = diag.Warning
		}
		b.report.AddIn(c.Slug, d)
	}
}

func (b *builder) missingProgramError(message string) diag.Diagnostic {
	d := diag.New(render.CodeNoProgram, b.Program.Span, message,
		"install Image Customizer and name it with `--ic`, or write `--ic docker` to use its container")
	switch {
	case calls.Engine(b.list) != "":
		d.Help = "install it, or name another engine or Image Customizer itself with `--ic`"
		return d
	case b.Program.Value == ic.Program && b.Program.Span.IsZero():
		d.Help = "install Docker or Podman, and tailor uses the container of Image Customizer; " +
			"or install Image Customizer itself"
	}
	d.Notes = []string{"with Docker, each build is\n" +
		"docker run --rm --privileged ... --entrypoint " + ic.Program + " " + b.Container + " ..."}
	return d
}

// makeDirectories creates the directories for the images and the logs, and reports whether that succeeded. A new images
// directory gets a .gitignore that ignores everything.
func (b *builder) makeDirectories() bool {
	_, statErr := os.Lstat(b.Images)
	for _, dir := range []string{b.Images, filepath.Dir(b.logOf(0)), b.images().Records()} {
		flag := "--images-dir"
		if dir == filepath.Clean(b.Logs) && dir != b.Images {
			flag = "--log-dir"
		}
		if err := os.MkdirAll(dir, 0o777); err != nil {
			b.report.Add(diag.New(output.CodeWrite, source.NewOutputPath(dir).Whole(),
				"cannot create `"+dir+"`: "+diag.Cause(err), "name a directory that you can write to with `"+flag+"`"))
			return false
		}
	}
	if statErr != nil {
		_ = os.WriteFile(filepath.Join(b.Images, ".gitignore"), []byte(records.IgnoreAll), 0o666) //nolint:gosec // umask
	}
	return true
}

// checkWritable reports the first log or record of the coming builds that the user cannot write, and returns false in
// that case. The usual cause is an earlier `sudo tailor build` or `sudo make`.
func (b *builder) checkWritable() bool {
	images := b.images()
	for i, c := range b.list.Calls {
		if b.results[i].State == Current {
			continue
		}
		log := b.logOf(i)
		cell := images.Cell(c.Slug).Dir()
		for _, name := range []string{log, filepath.Dir(log), images.Records(), images.CellDirs(), cell} {
			if err := unix.Access(name, unix.W_OK); err != nil && !errors.Is(err, fs.ErrNotExist) {
				b.report.Add(b.writeError(name, err))
				return false
			}
		}
	}
	return true
}

// writeError returns the diagnostic for err, a failure to write the file or directory name.
func (b *builder) writeError(name string, err error) diag.Diagnostic {
	cause := diag.Cause(err)
	help := diag.WriteHelp(err)
	if errors.Is(err, fs.ErrPermission) && belongsToRoot(name) {
		cause = "it belongs to root"
		help = "run `sudo chown -R \"$(id -u)\" " + shell.Join(b.pathsToOwn(name)) + "`, and run tailor itself without sudo"
	}
	return diag.New(output.CodeWrite, source.NewOutputPath(name).Whole(), "cannot write `"+name+"`: "+cause, help)
}

// pathsToOwn returns what must belong to the user before name can be written: the logs and the records, if name is
// among them. The build directories are left out, because something may be mounted there.
func (b *builder) pathsToOwn(name string) []string {
	dirs := []string{b.images().Logs(), b.images().Records()}
	dirs = slices.DeleteFunc(dirs, func(dir string) bool { return !relpath.IsDir(dir) })
	if slices.ContainsFunc(dirs, func(dir string) bool { return relpath.IsWithin(name, dir) }) {
		return dirs
	}
	return []string{name}
}

func belongsToRoot(name string) bool {
	owner, exists := relpath.Owner(name)
	return exists && owner == 0
}
