package ic

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Failure is what the logs say about a build that Image Customizer has ended with an error.
type Failure struct {
	// Chain is the error, without Exit. It has at least one line.
	Chain Refusal
	// Exit says how a program has ended that Image Customizer has started, as in `exit status 3`. It is "" if the error
	// is not about such a program.
	Exit string
	// Program is its name, and Output what it has printed. They are only known from a log at debug level.
	Program string
	Output  []string
	// Warnings are those of the step that has failed. They include the problems of a transaction of tdnf.
	Warnings []string
}

// ParseFailure returns the failure in the output of Image Customizer, or nil if that has no error of this program.
// debugLog is the content of its `--log-file`, or "". It is ignored if it has another error, because then it is that
// of another build. Neither text has colors.
func ParseFailure(output, debugLog string) *Failure {
	entries := parseLog(output)
	chain, exit := finalError(entries)
	if chain == nil {
		return nil
	}
	detailed := parseLog(debugLog)
	if other, _ := finalError(detailed); other == nil && detailed != nil || slices.Equal(other, chain) {
		entries = detailed
	}
	f := &Failure{Chain: chain, Exit: exit, Warnings: lastWarnings(entries)}
	if exit != "" {
		run := failedRun(programRuns(entries), chain[len(chain)-1])
		f.Program = run.name
		f.Output = run.output
	}
	return f
}

// Cause returns the end of the error on one line. If Image Customizer has left out why a program failed, the last line
// of that program is added. A list of packages has only those that are at fault.
func (f *Failure) Cause() string {
	const mostLines = 3
	lines := slices.DeleteFunc(slices.Clone(f.Chain[:len(f.Chain)-1]), func(line string) bool {
		return line == "failed to customize OS:"
	})
	lines = append(lines, f.Detail())
	if last := f.Chain[len(f.Chain)-1]; strings.HasSuffix(last, ":") {
		lines = slices.Insert(lines, len(lines)-1, last)
	}
	cause := strings.Join(strings.Fields(lines[max(0, len(lines)-mostLines):].Cause()), " ")
	names := ""
	if _, packages := f.faultyPackages(); packages != nil {
		names = " (" + strings.Join(packages, ", ") + ")"
	}
	cause = regexp.MustCompile(` packages \(\[.*?\]\)`).ReplaceAllLiteralString(cause, " packages"+names)
	return strings.TrimSuffix(cause, ":")
}

// Detail returns the innermost line of the error, or else the last line of the program. It may be "".
func (f *Failure) Detail() string {
	switch last := f.Chain[len(f.Chain)-1]; {
	case !strings.HasSuffix(last, ":"):
		return last
	case f.Output != nil:
		return f.Output[len(f.Output)-1]
	}
	return ""
}

// Script returns the name by which the error refers to a script that has failed, or "".
func (f *Failure) Script() string {
	return lastGroup(`^script execution failed \(script='(.*)'\):$`, f.Chain)
}

// FullDisk is a lack of space that has made a build fail.
type FullDisk struct {
	// InImage is true for a partition of the image, and false for a disk of the machine that builds.
	InImage bool
	// Path is a path in the image that is on that partition, or "" if none is known.
	Path string
	// Message is the line that reports the lack.
	Message string
}

// NoSpaceMessage matches the words of the operating system for a full disk.
const NoSpaceMessage = `(?i:no space left on device|disk quota exceeded)`

// FullDisk returns the lack of space that has caused f, or nil.
func (f *Failure) FullDisk() *FullDisk {
	const lastLines = 10 // a program has survived an earlier lack
	lines := slices.Concat(f.Warnings, f.Output[max(0, len(f.Output)-lastLines):], f.Chain)
	for _, pattern := range []string{
		`Insufficient disk space at cache directory (/\S*)`,                        // tdnf, error 1036
		`(?:needs \w+(?: more space)?|more space needed) on the (/\S*) filesystem`, // rpm and dnf
		`You don't have enough free space in (/\S*)`,                               // apt
	} {
		if line := lastGroup(`^\s*(.*`+pattern+`.*)`, lines); line != "" {
			path := strings.TrimPrefix(lastGroup(pattern, lines), "/_imageroot") // the image in a tools directory
			return &FullDisk{InImage: true, Path: cmp.Or(path, "/"), Message: line}
		}
	}
	// The image is a sparse file, so writes into it fail too if the disk below it is full.
	if lastGroup(`^Low free disk space .* on \((host):`, f.Warnings) != "" {
		if line := lastGroup(`(.*(?:`+NoSpaceMessage+`|[Ii]nput/output error).*)`, lines); line != "" {
			return &FullDisk{Message: line}
		}
	}
	line := lastGroup(`(.*`+NoSpaceMessage+`.*)`, lines)
	if line == "" {
		return nil
	}
	const stepsInImage = `^(script execution failed|failed to (\w+ (installed )?packages|refresh repo metadata|` +
		`copy (partition files|(file|directory) \(\w+=)|rebuild initramfs))`
	path := cmp.Or(
		lastGroup(`imageroot(/[^\s':]*)`, []string{line}),
		lastGroup(`^Low free disk space 0% .* on \((/.*)\)$`, f.Warnings),
	)
	return &FullDisk{InImage: path != "" || lastGroup(stepsInImage, f.Chain) != "", Path: path, Message: line}
}

// lastGroup returns the first group of pattern in the last of lines that it matches, or "".
func lastGroup(pattern string, lines []string) string {
	re := regexp.MustCompile(pattern)
	for _, line := range slices.Backward(lines) {
		if m := re.FindStringSubmatch(line); m != nil {
			return m[1]
		}
	}
	return ""
}
