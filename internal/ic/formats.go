package ic

import (
	"slices"
	"strings"
)

// DefaultFormat is the format of a cell without outputs.
const DefaultFormat = "cosi"

// The range of [FlagCompression].
const (
	MinCompression = 1
	MaxCompression = 22
)

// FormatNames are the formats of images.
var FormatNames = typeImageFormatType.Values

// Subsets of [FormatNames].
var (
	// CompressedFormats have a compression level.
	CompressedFormats = []string{"cosi", "baremetal-image"}
	// LiveFormats are the only formats that can be built from an ISO.
	LiveFormats = []string{"iso", "pxe-dir", "pxe-tar"}
	// PlainDiskFormats are the only formats that an image without a package manager can have.
	PlainDiskFormats = []string{"vhd", "vhd-fixed", "vhdx", "qcow2", "raw"}
	// ZstdFormats can have `compression: zstd`, a step that follows Image Customizer.
	ZstdFormats = []string{"vhd", "vhd-fixed", "vhdx", "qcow2", "raw", "baremetal-image"}
)

// ZstdExtension ends the name of an image with `compression: zstd`.
const ZstdExtension = ".zst"

// Extension returns the file extension, with its dot, of an image in format. It is "" for a format that is a directory.
// Image Customizer itself adds no extension.
func Extension(format string) string {
	switch format {
	case "vhd-fixed":
		return ".vhd"
	case "baremetal-image":
		return ".raw"
	case "pxe-tar":
		return ".tar.gz"
	case "pxe-dir":
		return ""
	}
	return "." + format
}

// InputFormats are the formats that Image Customizer reads.
var InputFormats = []string{"vhd", "vhd-fixed", "vhdx", "qcow2", "raw", "iso"}

// IsImageFile reports whether name ends in `.img` or in the extension of an image format.
func IsImageFile(name string) bool {
	return strings.HasSuffix(name, ".img") || slices.ContainsFunc(FormatNames, func(format string) bool {
		ending := Extension(format)
		return ending != "" && strings.HasSuffix(name, ending)
	})
}
