package calls

import (
	"fmt"
	"io"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/relpath"
	"tailor/internal/shell"
	"tailor/render/internal/inputs"
)

// printShell writes a shell script that builds every image unconditionally. It starts with the functions of
// build-image.sh that the calls need. Each call reads from /dev/null, because it would otherwise consume the rest of a
// script that is piped into the shell.
func (l *List) printShell(w io.Writer) {
	fmt.Fprintln(w, "set -e")
	var functions []string
	for _, c := range l.Calls {
		for _, step := range l.setupSteps(c) {
			if !slices.Contains(functions, step[0]) {
				functions = append(functions, step[0])
				fmt.Fprintln(w, scriptFunction(step[0]))
			}
		}
	}
	if l.needsZstd() {
		fmt.Fprintf(w, "%s\ncheck_zstd || exit\n", scriptFunction("check_zstd"))
	}
	if l.program.engine != "" {
		fmt.Fprintln(w, resolveWorkDir)
	}
	if len(l.Calls) > 0 { // if Image Customizer made the directory, it would belong to root
		fmt.Fprintln(w, "mkdir -p", shell.Quote(l.options.images().BuildDirs()))
	}
	for _, c := range l.Calls {
		l.printShellCall(w, c)
	}
}

// printShellCall writes the commands that build the image of c.
func (l *List) printShellCall(w io.Writer, c Call) {
	for _, step := range l.setupSteps(c) {
		fmt.Fprintln(w, shell.Join(step), "|| exit")
	}
	if c.isDir { // Image Customizer would keep the files of an earlier build. One that root owns can only be renamed.
		fmt.Fprintf(w, "rm -rf %s 2>/dev/null || mv %[1]s %[1]s.old.$$\n", shell.Quote(c.Output))
	}
	if c.uncompressed != "" {
		fmt.Fprintln(w, "mkdir -p", shell.Quote(c.tempDir))
	}
	if c.container.outputDirs != nil {
		fmt.Fprintln(w, "mkdir -p", shell.Join(c.container.outputDirs))
	}
	call := l.programOf(c) + " " + shell.Join(c.Args) + " </dev/null"
	if chown, owned := l.chownCommand(c); owned != nil { // also after a failure
		call += " && t_status=0 || t_status=$?\n" + chown + " " + shell.Join(owned) + " 2>/dev/null || :\n" +
			`[ "$t_status" = 0 ] || exit "$t_status"`
	}
	fmt.Fprintln(w, call)
	if second := records.SecondFile(c.Slug, c.outputArg()); second != "" {
		fmt.Fprintln(w, "rm -f", shell.Quote(second))
	}
	if c.uncompressed != "" { // the image appears only when it is complete
		compressed := shell.Quote(c.uncompressed + ic.ZstdExtension)
		fmt.Fprintln(w, "zstd -q -T0", shell.Quote(c.uncompressed), "-o", compressed, "</dev/null")
		fmt.Fprintln(w, "mv -f", compressed, shell.Quote(c.Output))
	}
	if c.tempDir != "" {
		fmt.Fprintln(w, "remove_temp", shell.Quote(c.tempDir))
	}
}

// setupSteps returns the commands that must run before c. Each is the name of a function of the script, followed by its
// arguments.
func (l *List) setupSteps(c Call) (steps [][]string) {
	configs := relpath.Arg(l.options.Configs)
	if c.isVersioned {
		steps = append(steps, []string{"check_digest", c.Slug, c.Digest, configs, "required"})
	}
	if c.pullsHostArch {
		steps = append(steps, []string{"check_arch", c.Slug, c.Arch, l.program.runner})
	}
	if c.container.inputs != nil {
		steps = append(steps, append([]string{"check_mounts", c.Slug}, c.container.inputs...))
	}
	for g := range c.inputs.Copied() {
		step := []string{"copy_files", relpath.Arg(l.options.Images), configs, "keep-newer", g.Path, g.Copy}
		switch {
		case g.Kind == inputs.Packed:
			step[3] = "overwrite"
		case g.Glob != "":
			step = append(step, g.Glob)
		}
		steps = append(steps, step)
	}
	if c.tempDir != "" {
		steps = append(steps, []string{"remove_temp", c.tempDir})
	}
	if c.staged != nil {
		steps = append(steps, append([]string{"stage_files"}, slices.Concat(stageSteps(c.staged)...)...))
	}
	return steps
}
