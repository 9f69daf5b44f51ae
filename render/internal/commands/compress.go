package commands

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/render/bundle"
)

// This file handles `compression: zstd`. Image Customizer writes a temporary file, which the script then compresses.

const zstdKey = "compression"

// checkZstd reports a `compression` that cannot be followed. The original tailor refuses it, and other workspaces have
// been built with a warning.
func (c *callBuilder) checkZstd() {
	n := getNonNull(c.Cell.Options(c.Output), zstdKey)
	if n == nil || c.Output.Zstd {
		return
	}
	message, help := "`compression` can only be `zstd`", "write `compression: zstd`, or remove the key"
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
	c.call.tempDir = c.tempDir()
	c.call.uncompressed = argPath(c.tempDir(), c.Output.Slug+ic.Extension(c.Output.Format))
}

// outputArg returns the path to which Image Customizer writes the image.
func (c Call) outputArg() string { return cmp.Or(c.uncompressed, c.Output) }

// NeedsZstd reports whether c compresses its image with that program.
func NeedsZstd(c Call) bool { return c.uncompressed != "" }

func (l *List) needsZstd() bool { return slices.ContainsFunc(l.Calls, NeedsZstd) }

// checkCompressedParent reports a child that would take the compressed image of parent for an uncompressed one.
func (p *Planner) checkCompressedParent(parent bundle.Parent) (found []diag.Diagnostic) {
	switch name := parent.Cell.Image.Name; {
	case !parent.Output.Zstd:
		return nil
	case parent.IsBase && !slices.ContainsFunc(p.extra, extraFlag.setsBaseImage):
		found = append(found, newError(ic.CodeFormat, parent.At, "a compressed image cannot be a base",
			"give `"+name+"` another output without `compression`, and build on that one"))
	case parent.Packed != "" && !strings.HasSuffix(parent.Packed, ic.ZstdExtension):
		found = append(found, newError(ic.CodeFormat, parent.At,
			"this image is compressed, and is called `"+parent.Output.ImageFile()+"`",
			"write that name, or remove `compression` from the output of `"+name+"`"))
	}
	if p.checkOnly && found != nil {
		found[0].Severity = diag.Warning
	}
	return found
}
