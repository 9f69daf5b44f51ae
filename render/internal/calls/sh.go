package calls

import (
	"fmt"
	"io"
	"slices"

	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/shell"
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
		fmt.Fprintln(w, "mkdir -p", shell.Quote(argPath(l.options.Images, layout.BuildDirs)))
	}
	for _, c := range l.Calls {
		for _, step := range l.setupSteps(c) {
			fmt.Fprintln(w, shell.Join(step), "|| exit")
		}
		if c.isDir { // Image Customizer would keep the files of an earlier build. One that root owns can only be renamed.
			fmt.Fprintf(w, "rm -rf %s 2>/dev/null || mv %[1]s %[1]s.old.$$\n", shell.Quote(c.Output))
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
		if c.uncompressed != "" { // the image appears only when it is complete
			compressed := shell.Quote(c.uncompressed + ic.ZstdExtension)
			fmt.Fprintln(w, "zstd -q -T0", shell.Quote(c.uncompressed), "-o", compressed, "</dev/null")
			fmt.Fprintln(w, "mv -f", compressed, shell.Quote(c.Output))
		}
		if c.tempDir != "" {
			fmt.Fprintln(w, "remove_temp", shell.Quote(c.tempDir))
		}
	}
}

// setupSteps returns the commands that must run before c. Each is the name of a function of the script, followed by its
// arguments.
func (l *List) setupSteps(c Call) (steps [][]string) {
	configs := argPath(l.options.Configs)
	if c.isVersioned {
		steps = append(steps, []string{"check_digest", c.Slug, c.Digest, configs, "required"})
	}
	if c.pullsHostArch {
		steps = append(steps, []string{"check_arch", c.Slug, c.Arch, l.program.runner})
	}
	if c.container.inputs != nil {
		steps = append(steps, append([]string{"check_mounts", c.Slug}, c.container.inputs...))
	}
	for _, g := range c.generated {
		step := []string{"copy_files", argPath(l.options.Images), configs, "keep-newer", g.path, g.copyPath}
		switch {
		case g.copyPath == "":
			continue
		case g.isImage:
			step[3] = "overwrite"
		case g.glob != "":
			step = append(step, g.glob)
		}
		steps = append(steps, step)
	}
	if c.tempDir != "" {
		step := []string{"stage_files", c.tempDir} //nolint:prealloc // it is short
		for _, f := range c.staged {
			step = append(step, string(f.how), f.from, f.to)
		}
		steps = append(steps, []string{"remove_temp", c.tempDir}, step)
	}
	return steps
}
