package ic

import (
	"path"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/shell"
)

// ConfigMount is the path at which the directory of a config is mounted for its scripts.
const ConfigMount = "/_imageconfigs"

// ScriptPath is a word of a script that may be a path or a pattern below [ConfigMount].
type ScriptPath struct {
	// Path is relative.
	Path string
	// Mounted is true if ConfigMount directly precedes Path in the script. Otherwise Path is relative to the directory
	// of the script or to that of the config.
	Mounted bool
	// FileOnly is true if the word may match only a file: it is too likely to be something other than a path to justify
	// copying a whole directory.
	FileOnly bool
	// Computed is true if the script computes the rest of the path. Path is then only a prefix, and may be empty.
	Computed bool
	// Guessed is true for a Computed prefix that may well be something else, such as part of a URL.
	Guessed bool
}

// Substrings that suggest that a script looks up its own directory (ownDirMarkers), or that a bare relative path in it
// may refer to that directory (chdirMarkers).
var (
	ownDirMarkers = []string{"$0", "${0", "BASH_SOURCE", "__file__", "__FILE__", "argv[0]", "FindBin", "__dirname"}
	chdirMarkers  = []string{"cd ", "pushd ", "chdir", "__file__", "__FILE__", "argv[0]", "__dirname"}
)

// ScriptPaths returns the paths that script may read from the directory of its config. A script can be in any language,
// so it matches words heuristically and returns too many: callers keep those that exist. Comment lines and absolute
// paths outside [ConfigMount] are skipped.
func ScriptPaths(script string) []ScriptPath {
	lines := slices.DeleteFunc(strings.Split(script, "\n"), func(line string) bool {
		line = strings.TrimLeft(line, " \t\ufeff")
		return strings.HasPrefix(line, "#") && !strings.HasPrefix(line, "#!")
	})
	code := strings.Join(lines, "\n")
	has := func(word string) bool { return strings.Contains(code, word) }
	s := scriptScan{knowsOwnDir: slices.ContainsFunc(ownDirMarkers, has), seen: map[ScriptPath]bool{}}
	var words []string
	for _, line := range lines {
		words = appendWords(words, strings.ReplaceAll(line, "'", `"`))
		if strings.Contains(line, "'") { // it may be a part of a name
			words = appendWords(words, line)
		}
	}
	s.knowsOwnDir = s.knowsOwnDir || slices.ContainsFunc(words, func(word string) bool {
		_, rest, ok := strings.Cut(word, ConfigMount)
		return ok && (strings.Trim(rest, "/}") == "" || strings.Contains(rest, "$"))
	})
	s.mayChdir = slices.ContainsFunc(chdirMarkers, has)
	for _, word := range words {
		s.addWord(word)
	}
	s.addParentPaths(lines, words)
	if s.knowsOwnDir || has(ConfigMount+"/*") || has(ConfigMount+"/.") {
		s.addWholeDirs(code)
	}
	return s.paths
}

// appendWords appends the candidate words of line. It splits the line at spaces and operators. For names that contain
// such characters, it also appends quoted strings, and the whole line if that starts with [ConfigMount].
func appendWords(words []string, line string) []string {
	line = strings.TrimSpace(line)
	if strings.HasPrefix(line, ConfigMount) {
		words = append(words, line)
	}
	for _, end := range []string{")", "`", `)"`, "`\""} { // the output of a command is like a variable
		line = strings.ReplaceAll(line, end+"/", end+" $_/")
	}
	parts := strings.Split(line, `"`)
	for i := 1; i < len(parts)-1; i++ {
		words = append(words, parts[i])
		if before := parts[i-1]; strings.HasSuffix(before, "/") {
			words = append(words, before[strings.LastIndexByte(before, ' ')+1:]+parts[i])
		}
		if _, rest, ok := strings.Cut(parts[i], " $_/"); ok {
			words = append(words, "$_/"+rest)
		}
		if strings.HasSuffix(strings.TrimSpace(parts[i-1]), "+") && strings.HasPrefix(parts[i], "/") {
			words = append(words, "$_"+parts[i]) // string concatenation
		}
	}
	bare := strings.ReplaceAll(strings.Join(parts, ""), `\ `, "\x00")
	for word := range strings.FieldsFuncSeq(bare, isOneOf(" \t;|&<>()`")) {
		word = strings.ReplaceAll(word, "\x00", " ")
		words = append(words, word)
		if strings.ContainsAny(word, `=,:[]\`) {
			words = append(words, strings.FieldsFunc(word, isOneOf(`=,:[]\`))...)
		}
	}
	return words
}

// isOneOf returns a function that reports whether a rune is in letters.
func isOneOf(letters string) func(rune) bool {
	return func(r rune) bool { return strings.ContainsRune(letters, r) }
}

// scriptScan is the state of [ScriptPaths].
type scriptScan struct {
	knowsOwnDir bool // the script looks up its own directory, or that of the config
	mayChdir    bool // bare relative paths may refer to that directory
	paths       []ScriptPath
	seen        map[ScriptPath]bool
}

// addWord adds word if it may be a path: it contains [ConfigMount], starts with a variable, or is relative.
func (s *scriptScan) addWord(word string) {
	if _, rest, ok := strings.Cut(word, ConfigMount+"/"); ok {
		if !strings.Contains(rest, "{") {
			rest = strings.TrimSuffix(rest, "}") // of `${NAME:-default}`
		}
		s.add(ScriptPath{Path: rest, Mounted: true})
	} else if rest, ok := afterVariable(word); ok {
		s.add(ScriptPath{Path: rest, FileOnly: !s.knowsOwnDir})
	} else if !path.IsAbs(word) && (s.knowsOwnDir || strings.HasPrefix(word, "./")) {
		s.add(ScriptPath{Path: word, FileOnly: !s.knowsOwnDir || !s.mayChdir})
	}
}

// afterVariable returns the path after a variable, as in `$DIR/path`, `${0%/*}/path` and `{dir}/path`.
func afterVariable(word string) (rest string, ok bool) {
	start := strings.IndexAny(word, "${")
	if start < 0 || strings.Contains(word[:start], "/") {
		return "", false
	}
	end := "/"
	if strings.HasPrefix(strings.TrimPrefix(word[start:], "$"), "{") {
		end = "}/"
	}
	_, rest, ok = strings.Cut(word[start:], end)
	return rest, ok
}

// add records p if it is a plausible literal path, and its prefix if the script computes the rest. It skips duplicates.
func (s *scriptScan) add(p ScriptPath) {
	if start, ok := p.computedPrefix(); ok && !s.seen[start] {
		s.seen[start] = true
		s.paths = append(s.paths, start)
	}
	isNamed := strings.ContainsFunc(p.Path, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	isLiteral := p.Mounted || !strings.Contains(p.Path, "$") // a name may have a `$`
	p.Path = path.Join(".", p.Path)
	if isNamed && isLiteral && !s.seen[p] {
		s.seen[p] = true
		s.paths = append(s.paths, p)
	}
}

// computedPrefix returns the literal prefix of a path whose rest the script computes, such as `files/` for
// `files/$name`. It returns false if nothing is computed, or if p is FileOnly and the prefix has no directory.
func (p ScriptPath) computedPrefix() (ScriptPath, bool) {
	start := ScriptPath{Mounted: p.Mounted, Computed: true, Guessed: true}
	computed := strings.IndexAny(p.Path, "${%")
	open := strings.IndexAny(p.Path, "${%*?[")
	if computed < 0 {
		return start, p.Mounted && p.Path == "" // as in `"/_imageconfigs/" + name`
	}
	start.Path = p.Path[:open]
	start.Guessed = p.FileOnly || open < computed
	return start, !p.FileOnly || strings.Contains(start.Path, "/")
}

// addParentPaths adds each word that starts with `../`, relative to each directory below [ConfigMount] that the script
// enters with `cd` or `pushd`.
func (s *scriptScan) addParentPaths(lines, words []string) {
	upward := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !strings.HasPrefix(word, "../") })
	for _, line := range lines {
		fields := strings.FieldsFunc(line, isOneOf(" \t\r;&|()\"'"))
		for i := 1; i < len(fields); i++ {
			dir, ok := strings.CutPrefix(fields[i], ConfigMount+"/")
			if !ok || fields[i-1] != "cd" && fields[i-1] != "pushd" {
				continue
			}
			for _, word := range upward {
				s.add(ScriptPath{Path: path.Join(dir, word), Mounted: true})
			}
		}
	}
}

// addWholeDirs adds the directories that a shell script reads entirely without naming them: its own directory, the
// ancestors of that, and the directory of the config.
func (s *scriptScan) addWholeDirs(script string) {
	const fakeDir = "/.4/.3/.2/.1" // no script has such a path in its text
	for _, glob := range shell.DirectoryGlobs(script, fakeDir+"/script") {
		switch dir := path.Dir(glob); {
		case dir == ConfigMount:
			s.paths = append(s.paths, ScriptPath{Path: ".", Mounted: true})
		case dir != "/" && strings.HasPrefix(fakeDir, dir):
			s.paths = append(s.paths,
				ScriptPath{Path: strings.Repeat("../", strings.Count(fakeDir[len(dir):], "/")) + path.Base(glob)})
		}
	}
}
