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
	// Compressed formats have a compression level.
	Compressed = []string{"cosi", "baremetal-image"}
	// Live formats are the only ones that can be made from an ISO.
	Live = []string{"iso", "pxe-dir", "pxe-tar"}
	// PlainDisks are the only formats that an image without a package manager can have.
	PlainDisks = []string{"vhd", "vhd-fixed", "vhdx", "qcow2", "raw"}
)

// Extension returns how the name of an image ends, with the dot. It is "" for a format that is a directory. Image
// Customizer itself adds no extension.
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

// Bases are the formats that Image Customizer reads.
var Bases = []string{"vhd", "vhd-fixed", "vhdx", "qcow2", "raw", "iso"}

// IsImageFile reports whether a name ends like that of an image.
func IsImageFile(name string) bool {
	return strings.HasSuffix(name, ".img") || slices.ContainsFunc(FormatNames, func(format string) bool {
		ending := Extension(format)
		return ending != "" && strings.HasSuffix(name, ending)
	})
}
