package calls

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// expandWord returns the value of a word that has at most quotes, plain variables and a leading `~`.
func expandWord(word string) string {
	if strings.HasPrefix(word, "~/") {
		word = "$HOME" + word[1:]
	}
	return os.ExpandEnv(strings.NewReplacer(`"`, "", "'", "").Replace(word))
}

// find returns the path of the file that a word of p names, in the same way as add_program in the script. The file may
// not exist.
func (p program) find(word string) string {
	name := expandWord(word)
	if !exists(name) {
		name = name[strings.LastIndexByte(name, ' ')+1:]
	}
	if strings.Contains(name, "/") {
		return name
	}
	dirs := expandWord("$PATH")
	if p.searchPath != "" {
		dirs = expandWord(p.searchPath)
	}
	for _, dir := range filepath.SplitList(dirs + ":/usr/local/sbin:/usr/local/bin:/usr/sbin") {
		if exists(filepath.Join(dir, name)) {
			return filepath.Join(dir, name)
		}
	}
	return name
}

// MissingProgram returns the name of the program that the calls of l start after launchers such as sudo, if it
// certainly does not exist. Otherwise it returns "". It leaves the first word of the command to the shell, because that
// may be a builtin.
func MissingProgram(l *List) string {
	p := l.program
	isPlain := !strings.ContainsAny(p.needed+p.searchPath, "$`\\*?")
	if p.needed == "" || p.needed == strings.Fields(l.options.Program)[0] || !isPlain || !isMissing(p.find(p.needed)) {
		return ""
	}
	return expandWord(p.needed)
}

// IsProgram reports whether the file name is the program that the calls of l start, or their wrapper.
func IsProgram(l *List, name string) bool {
	return slices.ContainsFunc(l.program.files, func(word string) bool { return samePath(l.program.find(word), name) })
}
