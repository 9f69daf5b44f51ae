package build

import (
	"cmp"
	"context"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/subprocess"
	"tailor/render"
	"tailor/render/internal/commands"
	"tailor/render/output"
)

// logDir is the default directory for the logs, inside the images directory.
const logDir = ".logs"

// isUpToDate runs the script in check mode, and reports whether the image of c is current.
func (b *builder) isUpToDate(ctx context.Context, c commands.Call) bool {
	out, _ := exec.CommandContext(ctx, "sh", commands.ShellArgs(b.list, c, commands.ModeCheck)...).Output()
	return string(out) == "current\n"
}

// runScript runs the script to build c, and writes its output to the log of c. When ctx is done, it waits until the
// script has removed the unfinished image.
func (b *builder) runScript(ctx context.Context, c commands.Call) error {
	log, err := os.OpenFile(b.logFile(c.Slug), os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.CommandContext(ctx, "sh", commands.ShellArgs(b.list, c, commands.ModeBuild)...)
	if cmd.Stdout = log; b.Log != nil && b.Jobs <= 1 {
		cmd.Stdout = io.MultiWriter(log, b.Log)
	}
	cmd.Stderr = cmd.Stdout
	if hasTerminal() {
		// The script stays in the foreground, where sudo can ask for a password, and Ctrl-C reaches every process.
		cmd.Cancel = func() error { return cmd.Process.Signal(syscall.SIGTERM) }
	} else {
		subprocess.InGroup(cmd) // a CI service may signal only tailor, not its children
	}
	if err := cmd.Run(); cmd.ProcessState == nil || !cmd.ProcessState.Success() {
		return err
	}
	return nil
}

// hasTerminal reports whether the process has a controlling terminal.
func hasTerminal() bool {
	tty, err := os.Open("/dev/tty")
	if err == nil {
		_ = tty.Close()
	}
	return err == nil
}

// makeDirectories creates the directories for the images and the logs, and reports whether that succeeded. A new images
// directory gets a .gitignore that ignores everything.
func (b *builder) makeDirectories() bool {
	_, statErr := os.Lstat(b.Images)
	for _, dir := range []string{b.Images, filepath.Dir(b.logFile("any"))} {
		flag := "--images-dir"
		if dir != b.Images && b.Logs != "" {
			flag = "--log-dir"
		}
		if err := os.MkdirAll(dir, 0o777); err != nil {
			b.report.Add(diag.New(output.CodeWrite, source.NewOutputPath(dir).Whole(),
				"cannot create `"+dir+"`: "+diag.Cause(err), "name a directory that you can write to with `"+flag+"`"))
			return false
		}
	}
	if statErr != nil {
		_ = os.WriteFile(filepath.Join(b.Images, ".gitignore"), []byte("*\n"), 0o666) //nolint:gosec // the umask decides
	}
	return true
}

// logFile returns the path of the build log of slug: in b.Logs if that is set, and otherwise below b.Images.
func (b *builder) logFile(slug string) string {
	return filepath.Join(cmp.Or(b.Logs, filepath.Join(b.Images, logDir)), slug+".log")
}

func (b *builder) readLog(slug string) []byte {
	text, _ := os.ReadFile(b.logFile(slug)) // there is none if the script did not start
	return text
}

// imageSize returns the size of an image, which may be a directory, and whether it exists.
func imageSize(image string) (size int64, exists bool) {
	if _, err := os.Stat(image); err != nil {
		return 0, false
	}
	_ = filepath.Walk(render.WithoutLinks(image), func(_ string, info fs.FileInfo, err error) error {
		if err == nil && info.Mode().IsRegular() { // skip what cannot be read, which may belong to root
			size += info.Size()
		}
		return nil
	})
	return size, true
}
