package engine

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/internal/calls"
	"tailor/render/internal/load"
)

// CommandOptions are the options of [Commands]. Paths start at the current directory.
type CommandOptions struct {
	// Format is `sh`, which is the default, `json`, `make` or `ninja`.
	Format string
	// Configs is the output directory of `tailor render`.
	Configs string
	// Images is the directory for the images, by default `artifacts`.
	Images string
	// Program starts Image Customizer, by default `imagecustomizer`. It is text for a shell and is printed as it is,
	// unless it is only `docker` or `podman`, which is completed.
	Program string
	// Extra are arguments for every call. The names of each cell, such as `${arch}`, are filled in.
	Extra []render.Arg
	// Arch is the architecture that Image Customizer runs as when Program starts it, or "" if the user has not
	// specified one.
	Arch string
}

// CallList is the result of [Commands]. Its field Calls has a [Call] for each slug, in an order in which they can run.
// Its method Print writes them to an io.Writer, in the format of the options.
type CallList = calls.List

// Call builds one image. Its fields are those of `tailor commands --format json`: Slug, Arch, Digest, Output, Args,
// Parents and Program.
type Call = calls.Call

// Commands returns the call of Image Customizer for each selected cell. Without c.Configs, the calls read the output
// directory of the workspace.
func Commands(ctx context.Context, o Options, c CommandOptions) (*CallList, Diagnostics) {
	r := newRun(ctx, o)
	list, err := r.commands(c)
	return finish(r, list, err)
}

// commands has the steps of [Commands].
func (r *run) commands(c CommandOptions) (*CallList, error) {
	if c.Format == "make" || c.Format == "ninja" {
		c.Program = strings.ReplaceAll(c.Program, "\\\n", "") // as a shell joins the lines
	}
	r.checkPrintable(c)
	r.checkShard()
	if err := runSteps(r.open, r.planCells); err != nil {
		return nil, err
	}
	c.Configs = cmp.Or(c.Configs, load.OutputDir(r.workspace))
	planner := calls.New(r.workspace, r.plan, calls.Options(c))
	b, err := load.Bundle(r.plan, bundle.Options{
		OutputDir: c.Configs, NoAssets: true, Trees: true, Conversions: true, ForBuild: true, Brief: true,
		WithParents: r.Selection().Partial,
	})
	if b == nil {
		return nil, err
	}
	defer b.Close()
	return planner.List(b, &r.report), nil
}

// checkPrintable reports an unknown format, and options with characters that the format cannot print. more are the
// values of other options.
func (r *run) checkPrintable(c CommandOptions, more ...string) {
	if formats := []string{"sh", "json", "make", "ninja"}; c.Format != "" && !slices.Contains(formats, c.Format) {
		r.usageError(r.Origin, "`Format` cannot be `"+c.Format+"`", "write "+diag.Either(formats))
	}
	oneLine := c.Format == "make" || c.Format == "ninja"
	isBad := func(r rune) bool { return unicode.IsControl(r) && r != '\t' && (r != '\n' || oneLine) }
	texts := slices.Concat(source.Values(c.Extra), more, []string{c.Configs, c.Images, strings.TrimSpace(c.Program)})
	for _, text := range texts {
		if strings.ContainsFunc(text, isBad) {
			r.usageError(r.Origin.File.Find(text), "the argument has a line break or another control character",
				"write it on one line")
		}
	}
}
