package records

import (
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/relpath"
)

// CloneMark precedes the number of a clone in the names of its image and its log.
const CloneMark = "_clone"

// WithoutCloneMark returns the name of an image or a log without the mark and the number of a clone.
func WithoutCloneMark(name string) string {
	at := strings.LastIndex(name, CloneMark)
	if at < 0 {
		return name
	}
	numbered := name[at+len(CloneMark):]
	if rest := strings.TrimLeft(numbered, "0123456789"); rest != numbered && (rest == "" || rest[0] == '.') {
		return name[:at] + rest
	}
	return name
}

// Previous returns the path at which the last good image is kept while a build of image runs or has failed.
func Previous(image string) string {
	return relpath.Arg(filepath.Dir(image), previousPrefix+filepath.Base(image))
}

// SecondFile returns the path of the copy that Image Customizer leaves beside an image of slug, or "". It leaves one
// for `baremetal-image`: the image without its VHD footer.
func SecondFile(slug, image string) string {
	if !strings.HasSuffix(slug, "_baremetal-image") {
		return ""
	}
	return image + ".raw"
}

// IsBuildState reports whether name, in a directory of images, is one of the hidden entries that builds keep there.
func IsBuildState(name string) bool {
	return slices.Contains([]string{buildDirs, baseCache, logDir, recordDir}, name) ||
		strings.HasPrefix(name, previousPrefix)
}
