package calls

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// This file handles `compression: zstd`. Image Customizer writes a temporary file, which the script then compresses.

const zstdKey = "compression"

// checkZstdKey reports a `compression` that cannot be followed. The original tailor refuses it, and other workspaces
// have been built with a warning.
func (c *callBuilder) checkZstdKey() {
	n := yamltree.NonNull(c.Cell.Options(c.Output), zstdKey)
	if n == nil || c.Output.Zstd {
		return
	}
	message := "`compression` can only be `zstd`"
	help := "write `compression: zstd`, or remove the key"
	if n.Value == "zstd" {
		message = "an image in the format `" + c.Output.Format + "` cannot have a `compression`"
		help = "remove the key; it is for " + diag.List(ic.ZstdFormats)
	}
	if c.w.IsForOriginal() {
		c.reportUnbuildable(ic.CodeIgnored, labelOf(n), message, help)
	} else {
		c.warnIgnored(labelOf(n), message, help)
	}
}

// addZstd makes the call write an uncompressed file, if its output has a `compression`.
func (c *callBuilder) addZstd() {
	if !c.Output.Zstd {
		return
	}
	if c.options.Format == "json" {
		c.call.Output = strings.TrimSuffix(c.call.Output, ic.ZstdExtension)
		c.warnIgnored(labelOf(c.Cell.Options(c.Output).Get(zstdKey)), "these arguments do not compress the image",
			"run `zstd --rm` on the output, or build with another format of `tailor commands`")
		return
	}
	c.call.tempDir = c.call.cell.TempDir()
	c.call.zstdAt = c.Cell.Options(c.Output).Get(zstdKey).Span
	c.call.uncompressed = relpath.Arg(c.call.cell.TempDir(), c.Output.Slug+ic.Extension(c.Output.Format))
}

// outputArg returns the path to which Image Customizer writes the image.
func (c Call) outputArg() string { return cmp.Or(c.uncompressed, c.Output) }

// uncompressedBase returns the path at which Image Customizer reads image, the output of c.parent. If that is
// compressed, it is a temporary copy.
func (c *callBuilder) uncompressedBase(image string) string {
	o := c.parent.Output
	switch {
	case !o.Zstd:
		return image
	case c.options.Format == "json":
		return strings.TrimSuffix(image, ic.ZstdExtension)
	}
	c.call.tempDir = c.call.cell.TempDir()
	c.call.zstdAt = c.parent.Cell.Options(o).Get(zstdKey).Span
	plain := relpath.Arg(c.call.cell.TempDir(), o.Slug+ic.Extension(o.Format))
	c.call.staged = append(c.call.staged, stagedFile{decompress, image, plain})
	return plain
}

// NeedsZstd reports whether c runs that program.
func NeedsZstd(c Call) bool { return !c.zstdAt.IsZero() }

// ZstdSetting returns the place of the `compression` for which c runs zstd.
func ZstdSetting(c Call) source.Span { return c.zstdAt }

func (l *List) needsZstd() bool { return slices.ContainsFunc(l.Calls, NeedsZstd) }

// checkCompressedParent reports a config that would pack the compressed image of parent as an uncompressed one.
func (p *Planner) checkCompressedParent(parent bundle.Parent) []diag.Diagnostic {
	if !parent.Output.Zstd || parent.Packed == "" || strings.HasSuffix(parent.Packed, ic.ZstdExtension) {
		return nil
	}
	d := newError(ic.CodeFormat, parent.At, "this image is compressed, and is called `"+parent.Output.ImageFile()+"`",
		"write that name, or remove `compression` from the output of `"+parent.Cell.Image.Name+"`")
	if p.checkOnly {
		d.Severity = diag.Warning
	}
	return []diag.Diagnostic{d}
}
