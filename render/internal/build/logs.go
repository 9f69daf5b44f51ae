package build

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"

	"tailor/internal/ic"
	"tailor/internal/records"
	"tailor/internal/subprocess"
	"tailor/render/internal/calls"
)

// A build has two logs. The plain one has what its command prints. Image Customizer writes the debug log itself, and
// only that has the output of scripts and package managers.

// logOf returns the path of the log of the call with index i.
func (b *builder) logOf(i int) string {
	c := b.list.Calls[i]
	return logFile(b.Images, b.Logs, c.Slug+calls.CloneOf(c))
}

// logFile returns the path of the build log of slug: in logs if that is set, and otherwise below images.
func logFile(images, logs, slug string) string {
	return filepath.Join(cmp.Or(logs, records.Dir(images).Logs()), slug+".log")
}

// debugLogBeside returns the path of the debug log that belongs to a log.
func debugLogBeside(log string) string { return strings.TrimSuffix(log, ".log") + ".debug.log" }

// debugLogTarget returns the file that Image Customizer is told to write for the call with index i, or "". It is below
// the images even if the logs are not. A container may see no other directory, and in one like /tmp, Linux does not let
// root open the file of another user.
func (b *builder) debugLogTarget(i int) string {
	c := b.list.Calls[i]
	if calls.IsWrapped(b.list) || calls.HasLogFlag(b.list, c) {
		return ""
	}
	if dir, err := os.Lstat(filepath.Dir(b.logOf(i))); b.Logs == "" && err == nil && dir.IsDir() {
		return debugLogBeside(b.logOf(i))
	}
	return b.images().Cell(c.Slug).DebugLog()
}

// finishLogs removes the colors from the logs of the build with index i, which has ended, and puts the debug log beside
// the other one. It returns the path of the debug log, which may be a file that the user has named, or "".
func (b *builder) finishLogs(i int) (debugLog string) {
	saveWithoutColors(b.logOf(i), b.logOf(i))
	if own := calls.UserFlag(b.list.Calls[i], ic.FlagLogFile); own != "" {
		return ifNotEmpty(own)
	}
	written := b.debugLogTarget(i)
	saved := debugLogBeside(b.logOf(i))
	switch {
	case written == "":
		return ""
	case ifNotEmpty(written) == "": // Image Customizer has not started
		_ = os.Remove(written)
		_ = os.Remove(saved)
		return ""
	case saveWithoutColors(written, saved):
		return saved
	}
	return written
}

// ifNotEmpty returns name if that is a regular file with content, and otherwise "".
func ifNotEmpty(name string) string {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return ""
	}
	return name
}

// saveWithoutColors removes the colors from the log from, and moves it unless both paths are equal. It reports whether
// that has succeeded. A log that is not moved remains the same file, because a build that waits may have opened it.
func saveWithoutColors(from, to string) bool {
	text := readText(ifNotEmpty(from))
	plain := subprocess.WithoutColors(text)
	if from == to {
		return plain == text || os.WriteFile(to, []byte(plain), 0o600) == nil
	}
	_ = os.Remove(to) // it would keep its permissions
	return os.WriteFile(to, []byte(plain), 0o600) == nil && os.Remove(from) == nil
}

// readLog returns the log of the call with index i, without its first skip bytes.
func (b *builder) readLog(i int, skip int64) []byte {
	text, _ := os.ReadFile(b.logOf(i)) // there is none if the script did not start
	return text[min(skip, int64(len(text))):]
}
