package calls

import (
	"embed"
	"io"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/render/internal/inputs"
)

// scriptParts are joined in the order of their names. The files for make and ninja quote them line by line, so they
// have no single quote, and no backslash at the end of a line.
//
//go:embed build-image/*.sh
var scriptParts embed.FS

// script returns the script that builds one image, for make, ninja and `tailor build`.
var script = sync.OnceValue(func() string {
	var text strings.Builder
	entries, _ := scriptParts.ReadDir("build-image") // they are embedded
	for _, e := range entries {
		part, _ := scriptParts.ReadFile("build-image/" + e.Name())
		text.Write(part)
	}
	return text.String()
})

const scriptName = "build-image.sh"

// The modes of the script.
const (
	// ModeCheck prints a [Status].
	ModeCheck = "check"
	// ModeUpdate builds or restores the image, unless it is up to date.
	ModeUpdate = "update"
	// ModeBuild builds the image.
	ModeBuild = "build"
	// modeOwn succeeds if a file is as a build has left it.
	modeOwn = "own"
)

// Status is the answer of the script about an image. Only its keyword decides anything.
type Status struct {
	Keyword string
	// Reason is the text that make and ninja would print for an image that must be built.
	Reason string
}

// The keywords that tailor tells apart. The function status in the script lists the others.
const (
	// StatusCurrent says that the image is up to date.
	StatusCurrent = "current"
	// StatusRestore says that the image which a failed build has set aside is up to date.
	StatusRestore = "restore"
	// StatusOtherDigest says that the record of the image has another digest.
	StatusOtherDigest = "digest"
)

// ParseStatus reads a line that the script has printed.
func ParseStatus(line string) Status {
	keyword, reason, _ := strings.Cut(strings.TrimSuffix(line, "\n"), ": ")
	return Status{keyword, reason}
}

// Invocation says how `tailor build` runs the script.
type Invocation struct {
	Mode string
	// Log is the file to which the output of the script is appended. The script empties it when the build starts, and
	// writes its own messages to descriptor 3.
	Log string
	// DebugLog, if set, is the `--log-file` of Image Customizer. The script creates it when the build starts.
	DebugLog string
	// Scratch makes it a dry run, which writes only into that directory. IsStale must then report whether a render
	// would change a file or directory in the output directory.
	Scratch string
	IsStale func(name string) bool
	// Restored are the images that are still set aside, but will be back before this call runs.
	Restored []string
}

// ShellArgs returns the arguments with which `sh` runs the script for a call of the list, and its input, which is nil
// unless the call has very many arguments.
func ShellArgs(l *List, c Call, how Invocation) (args []string, input io.Reader) {
	words := append([]string{how.Mode}, slices.Concat(l.scriptArgs(c, how)...)...)
	if text := shell.Join(words); len(text) > maxArgBytes {
		return []string{"-c", `eval "set -- $(cat)"` + "\n" + script(), scriptName}, strings.NewReader(text)
	}
	return append([]string{"-c", script(), scriptName}, words...), nil
}

// IsOwnArgs returns the arguments with which `sh` succeeds if file has what cell has recorded for the image called
// name. scratch is as in [Invocation].
func IsOwnArgs(cell records.Cell, name, file, scratch string) []string {
	image := cell.Images.Join(name)
	return []string{"-c", script(), scriptName, modeOwn, cell.Slug, image, "-", "--scratch", scratch, "--", "-", file}
}

// cacheLifetime is how long the script trusts that a base is in the cache.
const cacheLifetime = 60 * time.Minute

// Locks returns the names of the locks that the script would hold for the whole of c, if c started at now.
func Locks(c Call, now time.Time) (names []string) {
	names = []string{c.Slug} // its clones have the same slug
	if c.lock != "" {
		names = append(names, c.lock)
	}
	if c.cache != "" {
		mark, err := os.Stat(c.cell.Images.FetchedMark(c.downloadID))
		if err != nil || now.Sub(mark.ModTime()) > cacheLifetime || !exists(c.cache) {
			names = append(names, c.cell.Images.CacheLock())
		}
	}
	return names
}

// argGroups are arguments of the script, in groups such as an option and its values.
type argGroups [][]string

// add appends an option, unless its first value is empty.
func (g *argGroups) add(option string, values ...string) {
	if values[0] != "" {
		*g = append(*g, append([]string{option}, values...))
	}
}

// addEach appends an option once for each value.
func (g *argGroups) addEach(option string, values []string) {
	for _, value := range values {
		g.add(option, value)
	}
}

// scriptArgs returns the arguments of the script after its mode. The last group is `--`, the program and its arguments.
func (l *List) scriptArgs(c Call, how Invocation) argGroups {
	args := argGroups{{c.Slug, c.Output}, {c.Digest}} //nolint:prealloc // the number of options varies
	args.add("--call", c.hash)
	if c.oldHash != c.hash {
		args.add("--old-call", c.oldHash)
	}
	if c.isVersioned {
		args.add("--versioned", relpath.Arg(l.options.Configs))
	} else {
		args.add("--configs", relpath.Arg(l.options.Configs))
	}
	args.add("--config", c.configPath)
	args.add("--path", l.program.searchPath)
	args.addEach("--program", l.program.files)
	args.add("--container", c.container.image)
	if c.container.isDefault {
		args.add("--old-container", ic.FormerContainer)
	}
	args.addEach("--variable", l.program.variables)
	args.addInputs(c, how)
	for _, f := range c.userFlags {
		args.addEach("--given", f.Paths())
	}
	args.addEach("--side", c.sideDirs)
	args.add("--build-dir", c.buildDir)
	args.add("--temp", c.tempDir)
	if how.Mode != ModeCheck {
		for _, step := range stageSteps(c.staged) {
			args.add("--stage", step...)
		}
	}
	args.add("--zstd", c.uncompressed)
	for _, slug := range slices.Backward(c.Parents) { // the base is the first parent, and must come last
		args.add("--parent", slug)
	}
	if c.pullsHostArch {
		args.add("--arch", c.Arch, l.program.runner)
	}
	args.add("--cache", c.cache, c.downloadID)
	args.add("--lock", c.lock)
	args.addEach("--mount", c.container.inputs)
	args.addEach("--mkdir", c.container.outputDirs)
	if chown, owned := l.chownCommand(c); owned != nil {
		args.addEach("--own", owned)
		args.add("--chown", c.inWorkDir(chown))
	}
	if l.workspace != ".." {
		args.add("--workspace", l.workspace)
	}
	args.add("--log", how.Log)
	args.add("--scratch", how.Scratch)
	command := append([]string{"--", c.inWorkDir(l.programOf(c))}, c.Args...)
	if how.DebugLog != "" {
		args.add("--debug-log", relpath.Arg(how.DebugLog))
		command = append(command, ic.FlagLogFile, relpath.Arg(how.DebugLog))
	}
	return append(args, command)
}

// addInputs appends the options for the files that c reads.
func (g *argGroups) addInputs(c Call, how Invocation) {
	for in := range c.inputs.Compared() {
		if slices.Contains(how.Restored, in.Path) {
			in.Path = records.Previous(in.Path)
		}
		if in.Kind != inputs.Generated || in.Copy == "" { // else the option for its copy adds it
			g.add("--input", string(in.Kind), in.Name, in.Path)
		}
	}
	for in := range c.inputs.Copied() {
		if how.Scratch != "" && how.IsStale(in.Copy) {
			g.add("--stale", in.Copy)
		}
		if in.Kind == inputs.Packed {
			g.add("--pack", in.Path, in.Copy)
		} else {
			g.add("--copy", in.Path, in.Copy, in.Glob)
		}
	}
}

// scriptArgLines returns the arguments of the script as lines for a shell. A line breaks only between two groups, or
// before a flag of Image Customizer.
func (l *List) scriptArgLines(c Call) (lines []string) {
	var pieces []string
	groups := l.scriptArgs(c, Invocation{})
	for i, group := range groups {
		for j, word := range group {
			if j == 0 || i == len(groups)-1 && strings.HasPrefix(word, "--") {
				pieces = append(pieces, shell.Quote(word))
			} else {
				pieces[len(pieces)-1] += " " + shell.Quote(word)
			}
		}
	}
	const width = 100
	for _, piece := range pieces {
		if last := len(lines) - 1; last < 0 || strings.HasPrefix(piece, "-- ") || len(lines[last])+len(piece) > width {
			lines = append(lines, piece)
		} else {
			lines[last] += " " + piece
		}
	}
	return lines
}

// scriptFunction returns the definition of a function of the script, with the comment before it. The body of the
// function must be a subshell.
func scriptFunction(name string) string {
	script := script()
	at := strings.Index(script, "\n"+name+"() (\n")
	start := strings.LastIndex(script[:at], "\n\n") + len("\n\n")
	end := at + strings.Index(script[at:], "\n)\n") + len("\n)\n")
	return script[start:end]
}
