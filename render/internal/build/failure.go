package build

import (
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/subprocess"
	"tailor/render/internal/calls"
)

// codeFailed is the code for a build that failed or produced no image.
const codeFailed diag.Code = "T0710"

// exitNotFound is the exit status of a shell that cannot find a program.
const exitNotFound = 127

// buildError returns the diagnostic for the failed call with index i. log is its output. err is the error of the
// script, or nil if the script succeeded but left no image.
func (b *builder) buildError(i int, log string, err error) diag.Diagnostic {
	r := b.results[i]
	d := diag.Diagnostic{Code: codeFailed, Message: "the build of `" + r.Slug + "` failed"}
	exit, hasRun := errors.AsType[*exec.ExitError](err)
	pathErr, _ := errors.AsType[*fs.PathError](err)
	switch {
	case err == nil:
		d.Message += ": Image Customizer reported success, but `" + r.Output + "` does not exist"
		d.Help = "if it runs in a container or on another machine, it needs this directory as its working directory"
		if calls.Engine(b.list) != "" {
			d.Help = "the engine must run on this machine, or share these directories with it"
		}
	case pathErr != nil && pathErr.Path == b.logOf(i):
		return b.writeError(pathErr.Path, err)
	case !hasRun:
		d.Message += ": " + err.Error()
		return d
	case calls.Engine(b.list) != "":
		b.addContainerCause(&d, exit, r, log)
	// sudo prints the latter
	case exit.ExitCode() == exitNotFound, strings.HasSuffix(log, ic.Program+": command not found"):
		d = b.missingProgramError(d.Message + ", because a program is missing")
	default:
		b.addCause(&d, exit, log)
	}
	if log != "" {
		d.Notes = append(d.Notes, "the end of "+b.logOf(i)+":\n"+subprocess.Shorten(log))
	}
	if note := lastGoodNote(r); note != "" {
		d.Notes = append(d.Notes, note)
	}
	return d
}

// addCause completes d for a script that has ended with exit, and adds a help if the cause is a known one.
func (b *builder) addCause(d *diag.Diagnostic, exit *exec.ExitError, log string) {
	const freeSpace = "free some disk space, or build on another disk with `--images-dir`"
	if isFull(b.Images) { // then the log may lack the cause
		d.Message += ", because the disk of `" + b.Images + "` is full"
		d.Help = freeSpace
		return
	}
	if regexp.MustCompile(`(?i)no space left on device|disk quota exceeded`).MatchString(log) {
		// Image Customizer deletes its scratch files when it fails, so the disk need not be full any more.
		d.Message += ", because a disk is full"
		d.Help = freeSpace
		if calls.Engine(b.list) != "" {
			d.Help = "free some space on the disk of the engine, or use another one with `-- " + ic.FlagBuildDir + " DIR`"
		}
		d.Help += "; if that disk has enough, a partition of the image is too small"
		return
	}
	d.Message += " with " + exit.String()
	if strings.Contains(log, ic.NeedsRootMessage) {
		d.Help = "write `--ic 'sudo " + ic.Program + "'`"
	} else if left := regexp.MustCompile(ic.LeftoverMessage).FindStringSubmatch(log); left != nil {
		d.Help = "a killed build has left `" + left[1] + "`; unmount what is mounted there, and then remove it"
	}
}

// isFull reports whether the file system of dir has no room for an image, even a tiny one.
func isFull(dir string) bool {
	const leastRoom = 1 << 20
	var stat unix.Statfs_t
	return unix.Statfs(dir, &stat) == nil && stat.Blocks > 0 && float64(stat.Bavail)*float64(stat.Bsize) < leastRoom
}

// lastGoodNote says where the image is that the build of r has set aside. It returns "" if there is none.
func lastGoodNote(r Result) string {
	previous := calls.PreviousImage(r.Output)
	if _, err := os.Lstat(previous); err != nil {
		return ""
	}
	return "the last good image is `" + previous + "`; a build puts it back if its inputs are the same again"
}
