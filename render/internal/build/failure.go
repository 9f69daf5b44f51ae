package build

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"golang.org/x/sys/unix"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/subprocess"
	"tailor/render/internal/calls"
)

// codeFailed is the code for a build that failed or produced no image.
const codeFailed diag.Code = "T0710"

// exitNotFound is the exit status of a shell that cannot find a program.
const exitNotFound = 127

// errEmpty says that the command has succeeded, but that its image has no content.
var errEmpty = errors.New("the image is empty")

// failure is the error for one build.
type failure struct {
	diag.Diagnostic

	cause string // builds are one error if they have the same cause and the same first source line
}

// explainFailure returns the failure of the call with index i. log is its output, and debugLog the path of that log,
// or "". err is the error of the script, or nil if the script succeeded but left no image.
func (b *builder) explainFailure(i int, log, debugLog string, err error) *failure {
	if err != nil && !isFull(b.Images) {
		if f := ic.ParseFailure(log, subprocess.WithoutColors(readText(debugLog))); f != nil {
			return b.explainICFailure(i, f, debugLog)
		}
	}
	d := b.buildError(i, log, err)
	if d.Help != "" { // the message has the cause
		return &failure{d, strings.ReplaceAll(d.Message, b.results[i].Output, "") + d.Help}
	}
	return &failure{d, d.Message + subprocess.Shorten(log)}
}

// reportFailures adds one error for each cause to the report. It has the details of the first of those builds.
func (b *builder) reportFailures() {
	// Times, and the numbers of temporary files, ports and devices, differ between any two builds.
	volatile := regexp.MustCompile(`\d\d:\d\d:\d\d|\d{5,}|loop\d+|\[\d{4}\]`)
	var keys []string
	groups := map[string][]int{}
	for i, f := range b.failures {
		if f == nil {
			continue
		}
		key := volatile.ReplaceAllString(strings.ReplaceAll(f.cause, b.results[i].Slug, ""), "")
		if at := f.Primary().Span; !at.IsZero() {
			key += fmt.Sprint(at.File.Path, ":", at.Start)
		}
		if groups[key] == nil {
			keys = append(keys, key)
		}
		groups[key] = append(groups[key], i)
	}
	if !b.KeepGoing && b.countInState(Outdated) > 0 {
		b.report.Where = nil // a condition would describe the cells that were started, not those that have the fault
	}
	for _, key := range keys {
		b.reportGroup(groups[key])
	}
}

// reportGroup reports the failures of the calls with some indexes as one error.
func (b *builder) reportGroup(indexes []int) {
	d := b.failures[indexes[0]].Diagnostic
	if more := len(indexes) - 1; more > 0 {
		first := buildOf(b.results[indexes[0]].Slug)
		d.Message = strings.Replace(d.Message, first, fmt.Sprintf("%s and %d more", first, more), 1)
	}
	for _, i := range indexes {
		if note := lastGoodNote(b.results[i]); note != "" {
			d.Notes = append(d.Notes, note)
			break
		}
	}
	for _, i := range indexes {
		b.report.AddIn(b.results[i].Slug, d)
	}
}

func buildOf(slug string) string { return "the build of `" + slug + "`" }

// buildError is [builder.explainFailure] for a log that has no error of Image Customizer.
func (b *builder) buildError(i int, log string, err error) diag.Diagnostic {
	r := b.results[i]
	d := diag.Diagnostic{Code: codeFailed, Message: buildOf(r.Slug) + " failed"}
	exit, hasRun := errors.AsType[*exec.ExitError](err)
	pathErr, _ := errors.AsType[*fs.PathError](err)
	switch {
	case err == nil:
		d.Message += ": Image Customizer reported success, but `" + r.Output + "` does not exist"
		d.Help = "if it runs in a container or on another machine, it needs this directory as its working directory"
		if calls.Engine(b.list) != "" {
			d.Help = "the engine must run on this machine, or share these directories with it"
		}
	case errors.Is(err, errEmpty):
		d.Message += ": Image Customizer reported success, but `" + r.Output + "` is empty"
		d.Help = "if a wrapper starts it, make that wrapper fail when one of its commands does"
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
	return d
}

// addCause completes d for a script that has ended with exit, and adds a help if the cause is a known one.
func (b *builder) addCause(d *diag.Diagnostic, exit *exec.ExitError, log string) {
	switch {
	case isFull(b.Images): // then the log may lack the cause
		d.Message += ", because the disk of `" + b.Images + "` is full"
		d.Help = freeSpace
	case regexp.MustCompile(ic.NoSpaceMessage).MatchString(log): // it need not be full any more
		d.Message += ", because a disk is full"
		d.Help = b.freeSpaceHelp() + "; if that disk has enough, a partition of the image is too small"
	default:
		d.Message += " with " + exit.String()
		d.Help = setupHelp(log)
	}
}

const freeSpace = "free some disk space, or build on another disk with `--images-dir`"

// freeSpaceHelp returns the help for a full disk below the build directory.
func (b *builder) freeSpaceHelp() string {
	if calls.Engine(b.list) == "" {
		return freeSpace
	}
	return "free some space on the disk of the engine, or use another one with `-- " + ic.FlagBuildDir + " DIR`"
}

// setupHelp returns the help for an output that says why Image Customizer cannot build on this machine, or "".
func setupHelp(output string) string {
	if strings.Contains(output, ic.NeedsRootMessage) {
		return "write `--ic 'sudo " + ic.Program + "'`"
	}
	if left := regexp.MustCompile(ic.LeftoverMessage).FindStringSubmatch(output); left != nil {
		return "a killed build has left `" + left[1] + "`; unmount what is mounted there, and then remove it"
	}
	return ""
}

// isFull reports whether the file system of dir has no room for an image, even a tiny one.
func isFull(dir string) bool {
	const leastRoom = 1 << 20
	var stat unix.Statfs_t
	return unix.Statfs(dir, &stat) == nil && stat.Blocks > 0 && float64(stat.Bavail)*float64(stat.Bsize) < leastRoom
}

// lastGoodNote says where the image is that the build of r has set aside. It returns "" if there is none.
func lastGoodNote(r Result) string {
	previous := records.Previous(r.Output)
	if _, err := os.Lstat(previous); err != nil {
		return ""
	}
	return "the last good image is `" + previous + "`; a build puts it back if its inputs are the same again"
}
