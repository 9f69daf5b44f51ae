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
	names := ""
	if _, packages := f.faultyPackages(); packages != nil {
		names = " (" + strings.Join(packages, ", ") + ")"
	}
	packageList := regexp.MustCompile(` packages \(\[.*\]\)`)
	var lines Refusal
	for i, line := range f.Chain {
		if i == 0 || line != "failed to customize OS:" && !isShellTrace(line) {
			lines = append(lines, strings.TrimSpace(packageList.ReplaceAllLiteralString(line, " packages"+names)))
		}
	}
	if strings.HasSuffix(lines[len(lines)-1], ":") {
		lines = append(lines, f.LastWords(1)...)
	}
	const mostLines, mostBytes = 3, 200
	for len(lines) > mostLines || len(lines) > 1 && len(lines.Cause()) > mostBytes {
		lines = lines[1:]
	}
	return strings.TrimSuffix(lines.Cause(), ":")
}

// LastWords returns the last n lines that the program is known to have printed, without those of `set -x`. For a
// program that was killed, it returns the signal instead.
func (f *Failure) LastWords(n int) []string {
	if strings.HasPrefix(f.Exit, "signal") {
		return []string{f.Exit}
	}
	lines := slices.Clone(f.Output)
	if last := f.Chain[len(f.Chain)-1]; lines == nil && !strings.HasSuffix(last, ":") {
		lines = []string{last}
	}
	lines = slices.DeleteFunc(lines, isShellTrace)
	return lines[max(0, len(lines)-n):]
}

func isShellTrace(line string) bool {
	return strings.HasPrefix(line, "+ ") || strings.HasPrefix(line, "++")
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
	fullMount := lastGroup(`^Low free disk space 0% .* on \((/.*)\)$`, f.Warnings)
	// The image is a sparse file, so writes into it fail too if the disk below it is full.
	if fullMount == "" && lastGroup(`^Low free disk space .* on \((host):`, f.Warnings) != "" {
		if line := lastGroup(`(.*(?:`+NoSpaceMessage+`|[Ii]nput/output error).*)`, lines); line != "" {
			return &FullDisk{Message: line}
		}
	}
	line := lastGroup(`(.*`+NoSpaceMessage+`.*)`, lines)
	inMemory := regexp.MustCompile(`[ '"]/(tmp|run)/`) // a script gets a tmpfs for these
	if line == "" || f.Script() != "" && fullMount == "" && inMemory.MatchString(line) {
		return nil
	}
	const stepsInImage = `^(script execution failed|failed to (\w+ (installed )?packages|refresh repo metadata|` +
		`copy (partition files|(file|directory) \(\w+=)|rebuild initramfs))`
	path := cmp.Or(lastGroup(`imageroot(/[^\s':]*)`, []string{line}), fullMount)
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
