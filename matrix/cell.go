package matrix

import (
	"slices"
	"strings"
)

// Pair is an axis and one of its values.
type Pair struct {
	Axis, Value string
}

// String returns the pair as `axis=value`.
func (p Pair) String() string { return p.Axis + "=" + p.Value }

// Cell has one value of each axis, in the order of the axes.
type Cell []Pair

// Value returns the cell's value of an axis, and whether it has one.
func (c Cell) Value(axis string) (string, bool) {
	for _, p := range c {
		if p.Axis == axis {
			return p.Value, true
		}
	}
	return "", false
}

// String returns the pairs, as in `edition=pro, arch=arm64`.
func (c Cell) String() string {
	words := make([]string, len(c))
	for i, p := range c {
		words[i] = p.String()
	}
	return strings.Join(words, ", ")
}

// MarshalJSON returns an object with a member for each axis, in order.
func (c Cell) MarshalJSON() ([]byte, error) {
	out := append(make([]byte, 0, 2+20*len(c)), '{')
	for i, p := range c {
		if i > 0 {
			out = append(out, ',')
		}
		// Names and values are letters, digits, dots and dashes, so they need no escapes.
		out = append(append(append(out, '"'), p.Axis...), `":"`...)
		out = append(append(out, p.Value...), '"')
	}
	return append(out, '}'), nil
}

const (
	// ArchAxis is the axis that decides the architecture of a cell.
	ArchAxis = "arch"
	// FeatureAxis is the pseudo-axis in the paths of feature fragments, as in `by-feature/fips.yaml`. No axis can have
	// this name.
	FeatureAxis = "feature"
	// DefaultArch is the architecture of a cell that names none.
	DefaultArch = "amd64"
)

// Arches are the architectures that an image can have.
var Arches = []string{"amd64", "arm64"}

// Formats are the output formats that an image can have.
var Formats = []string{
	"cosi", "vhd", "vhd-fixed", "vhdx", "qcow2", "raw", "iso", "pxe-dir", "pxe-tar", "baremetal-image",
}

// ValidArch reports whether s is one of [Arches].
func ValidArch(s string) bool { return slices.Contains(Arches, s) }

// ValidName reports whether s can be the name of an axis or a feature, or a value: [A-Za-z0-9][A-Za-z0-9.-]*.
func ValidName(s string) bool {
	return hasOnlyNameChars(s) && s[0] != '.' && s[0] != '-'
}

// ValidImageName reports whether s can be the name of an image: [A-Za-z0-9.-]+, but not `.` or `..`.
func ValidImageName(s string) bool {
	return hasOnlyNameChars(s) && s != "." && s != ".."
}

// hasOnlyNameChars reports whether s matches [A-Za-z0-9.-]+.
func hasOnlyNameChars(s string) bool {
	return s != "" && strings.Trim(s, "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.-") == ""
}

// Slug returns the name of one output of a cell: the image, the values of the axes in order, the architecture if it is
// not an axis, and the format, joined by `_`. Within one image, no two outputs have the same slug.
func Slug(image string, c Cell, arch, format string) string {
	var buf [128]byte
	slug := appendStem(buf[:0], image, c)
	if _, ok := c.Value(ArchAxis); !ok {
		slug = append(append(slug, '_'), arch...)
	}
	return string(append(append(slug, '_'), format...))
}

// Stem returns the prefix that all slugs of the cell share: the image and the values of the axes, as in `gizmo_home`.
func Stem(image string, c Cell) string {
	var buf [128]byte
	return string(appendStem(buf[:0], image, c))
}

// appendStem appends the [Stem] of c to dst.
func appendStem(dst []byte, image string, c Cell) []byte {
	dst = append(dst, image...)
	for _, p := range c {
		dst = append(append(dst, '_'), p.Value...)
	}
	return dst
}

// Image returns the name of the image in a slug.
func Image(slug string) string {
	name, _, _ := strings.Cut(slug, "_")
	return name
}
