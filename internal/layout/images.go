package layout

import (
	"slices"
	"strings"
)

// What builds keep in the directory of the images. docs/internals/builds.md describes it, and the build script has the
// same names.
const (
	// BuildDirs has the build directory of each slug, so that builds can run at once.
	BuildDirs = ".build"
	// TempSuffix follows a slug in BuildDirs. That directory has the staged config and the uncompressed image.
	TempSuffix = ".tmp"
	// BaseCache has the base images from registries.
	BaseCache = ".cache"
	// BuildLogs has the log of each slug, unless `--log-dir` names another directory.
	BuildLogs = ".logs"
	// BuildRecords has the record of the last build of each slug, and the locks.
	BuildRecords = ".done"
	// CellRecords is in BuildRecords. It has a directory for each slug, with a record for each name of its image.
	CellRecords = ".cells"
	// RecordSuffix follows the name of the image in the name of such a record.
	RecordSuffix = ".record"
	// SumsSuffix follows it in the name of the file that has its SHA-256, and PartsSuffix in that of the parts of its
	// digest.
	SumsSuffix  = ".sha256"
	PartsSuffix = ".digest.json"
	// LeftoverSuffix follows the name of an unfinished or replaced image in the name of an empty file beside the records.
	LeftoverSuffix = ".leftover"
	// WorkspaceSuffix follows the name of an image in the name of the file that says which workspace uses it.
	WorkspaceSuffix = ".workspace"
	// RequestRecord is beside the records. It names the image of the cell that was last built or found current.
	RequestRecord = "requested"
	// SumCache is in BuildRecords. It has the checksums of large files.
	SumCache = ".sums"
	// CacheLock is in BuildRecords. It guards BaseCache, and exists once a build has used that.
	CacheLock = ".cache-lock"
	// FetchedPrefix starts the names in BuildRecords that say which base images are in BaseCache.
	FetchedPrefix = ".fetched-"
	// CleanLock is in BuildRecords. Builds share it, and `tailor clean` holds it alone.
	CleanLock = ".clean-lock"
	// PreviousPrefix precedes the name of the last good image while that is set aside.
	PreviousPrefix = ".previous-"
	// CloneMark precedes the number of a clone in the names of its image and its log.
	CloneMark = "_clone"
)

// IgnoreAll is the text of the .gitignore in a directory of images that tailor has created.
const IgnoreAll = "*\n"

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

// IsBuildState reports whether name, in a directory of images, is one of the hidden entries that builds keep there.
func IsBuildState(name string) bool {
	return slices.Contains([]string{BuildDirs, BaseCache, BuildLogs, BuildRecords}, name) ||
		strings.HasPrefix(name, PreviousPrefix)
}
