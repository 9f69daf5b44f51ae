// Package checkwith runs the command of `tailor validate --with` on a copy of each config, and finds the places in the
// sources that its output is about.
package checkwith

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/layout"
	"tailor/internal/shell"
	"tailor/internal/source"
	"tailor/internal/subprocess"
	"tailor/internal/work"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/problem"
	"tailor/render/output"
)

// codeRefused is a config that the command of --with does not accept.
const codeRefused diag.Code = "T0625"

// Parse reads the command of --with. It returns nil if that is missing or wrong, and reports a wrong one.
func Parse(with render.Arg, report *diag.Report) subprocess.Command {
	text := with.Value
	if text == "" {
		return nil
	}
	isIC := filepath.Base(strings.Trim(text, `"'`)) == ic.Program
	if _, err := exec.LookPath(text); err == nil { // the path of a program, perhaps with spaces
		text = shell.Join([]string{text})
	}
	if isIC {
		text += " " + ic.ValidateArgs + " {}"
	}
	cmd, err := subprocess.Parse(text)
	if bad, ok := errors.AsType[*subprocess.ParseError](err); ok {
		report.Add(problem.Usage(with.Part(bad.Start, bad.End), bad.Message, bad.Help))
	}
	return cmd
}

// NoProgram reports a command that cannot be started.
func NoProgram(at source.Span, cmd subprocess.Command, err error) diag.Diagnostic {
	message := "cannot run `" + cmd[0] + "`: " + diag.Cause(err)
	help := "install it, or correct its path"
	switch {
	case errors.Is(err, exec.ErrNotFound):
		message = "cannot find the program `" + cmd[0] + "`"
	case !errors.Is(err, fs.ErrNotExist):
		help = "make it executable with `chmod +x`; a script also needs a `#!` line"
	}
	return diag.New(render.CodeNoProgram, at, message, help)
}

// Run writes the configs of a bundle into a temporary directory, runs the command of --with on each, and reports
// those that it refuses. The error is that of an interrupt.
func Run(ctx context.Context, b *bundle.Bundle, cmd subprocess.Command, at source.Span, report *diag.Report) error {
	dir, err := os.MkdirTemp("", "tailor-validate-")
	if err != nil {
		report.Add(problem.TempDir(at, err))
		return nil
	}
	defer os.RemoveAll(dir) //nolint:errcheck // nothing can be done about what cannot be removed
	if resolved, err := filepath.EvalSymlinks(dir); err == nil {
		dir = resolved // as programs print it
	}
	dir = filepath.Join(dir, "bundle")
	files := &bundle.Bundle{Configs: b.Configs, Assets: b.Assets, FS: b.FS}
	want := output.Want{Bundle: files, Dir: dir, Command: string(layout.Render), Full: true}
	changes, faults, err := output.CompareContext(ctx, want)
	report.Add(faults...)
	if err != nil || report.HasErrors() {
		return err
	}
	if err := changes.Apply(ctx, work.Begin(ctx, "writing")); err != nil {
		return err
	}
	if len(b.Configs) == 0 {
		return nil
	}
	if err := addStandIns(dir, b.Configs); err != nil {
		report.Add(problem.TempDir(at, err))
		return nil
	}
	paths := make([]string, len(b.Configs))
	for i, config := range b.Configs {
		paths[i] = filepath.Join(dir, config.Path)
	}
	results, err := cmd.RunAll(ctx, paths, work.Begin(ctx, "validating"))
	if err != nil {
		return err
	}
	for i, r := range results {
		exit, refused := errors.AsType[*exec.ExitError](r.Err)
		said := strings.ReplaceAll(r.Output, dir+string(filepath.Separator), "")
		switch slug := b.Configs[i].Output.Slug; {
		case refused:
			report.AddIn(slug, refusal(cmd.Name(), b.Configs[i], said, exit.String())...)
		case r.Err != nil:
			report.Add(NoProgram(at, cmd, r.Err))
		}
	}
	return nil
}
