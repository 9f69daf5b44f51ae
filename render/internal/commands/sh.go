package commands

import (
	"fmt"
	"io"
	"slices"

	"tailor/internal/shell"
)

// printShell writes the plain calls, for a shell that builds every image. Before them it defines those functions of the
// script that they need. The calls get no input: that would be the rest of a script that comes from a pipe.
func (l *List) printShell(w io.Writer) {
	fmt.Fprintln(w, "set -e")
	var functions []string
	for _, c := range l.Calls {
		for _, step := range l.steps(c) {
			if !slices.Contains(functions, step[0]) {
				functions = append(functions, step[0])
				fmt.Fprintln(w, scriptFunction(step[0]))
			}
		}
	}
	if len(l.Calls) > 0 { // if Image Customizer made the directory, it would belong to root
		fmt.Fprintln(w, "mkdir -p", shell.Quote(argPath(l.options.Images, buildDir)))
	}
	for _, c := range l.Calls {
		for _, step := range l.steps(c) {
			fmt.Fprintln(w, shell.Join(step), "|| exit")
		}
		if c.isDir { // Image Customizer would keep the files of an earlier build. A directory of root can only be renamed.
			fmt.Fprintf(w, "rm -rf %s 2>/dev/null || mv %[1]s %[1]s.old.$$\n", shell.Quote(c.Output))
		}
		call := l.options.Program + " " + shell.Join(c.Args) + " </dev/null"
		if dirs := l.filledByRoot(c); dirs != nil {
			chown := `sudo -n chown -hR "$(id -u):$(id -g)" ` + shell.Join(dirs) + " 2>/dev/null || :"
			call += " || { t_status=$?; " + chown + "; exit $t_status; }\n" + chown
		}
		fmt.Fprintln(w, call)
	}
}

// steps returns what must be done before a call: functions of the script, each with its arguments.
func (l *List) steps(c Call) (steps [][]string) {
	configs := argPath(l.options.Configs)
	if c.isVersioned {
		steps = append(steps, []string{"check_digest", c.Slug, c.Digest, configs, "required"})
	}
	if c.fetchesOwnArch {
		steps = append(steps, []string{"check_arch", c.Slug, c.Arch, runnerOf(l.options.Program)})
	}
	for _, g := range c.generated {
		step := []string{"copy_files", argPath(l.options.Images), configs, "keep-newer", g.path, g.copy}
		switch {
		case g.copy == "":
			continue
		case g.isImage:
			step[3] = "overwrite"
		case g.glob != "":
			step = append(step, g.glob)
		}
		steps = append(steps, step)
	}
	return steps
}
