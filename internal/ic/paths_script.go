package ic

import (
	"path"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/shell"
)

// ConfigMount is where a script sees the directory of its config.
const ConfigMount = "/_imageconfigs"

// ScriptPath is a word of a script that may be a path or a pattern below [ConfigMount].
type ScriptPath struct {
	// Path is relative.
	Path string
	// Mounted is true if ConfigMount stands right before it. Any other path starts at the directory of the script or at
	// that of the config.
	Mounted bool
	// FileOnly is true for a word that is too likely to be something else to stand for a whole directory.
	FileOnly bool
	// Computed is true if the script computes the rest of the path. Path is then its start, and may be empty.
	Computed bool
	// Guessed is true for such a start that may well be something else, such as a part of a URL.
	Guessed bool
}

// The words with which a script finds its own directory, and those after which a path in it has nothing before it.
var (
	locators = []string{"$0", "${0", "BASH_SOURCE", "__file__", "__FILE__", "argv[0]", "FindBin", "__dirname"}
	movers   = []string{"cd ", "pushd ", "chdir", "__file__", "__FILE__", "argv[0]", "__dirname"}
)

// ScriptPaths returns what a script may read from the directory of its config. Scripts have any language, so it goes by
// words and returns too many: only those that exist count. Comment lines and other absolute paths are left out.
func ScriptPaths(script string) []ScriptPath {
	lines := slices.DeleteFunc(strings.Split(script, "\n"), func(line string) bool {
		line = strings.TrimLeft(line, " \t\ufeff")
		return strings.HasPrefix(line, "#") && !strings.HasPrefix(line, "#!")
	})
	code := strings.Join(lines, "\n")
	has := func(word string) bool { return strings.Contains(code, word) }
	s := scriptScan{located: slices.ContainsFunc(locators, has), seen: map[ScriptPath]bool{}}
	var words []string
	for _, line := range lines {
		words = appendWords(words, strings.ReplaceAll(line, "'", `"`))
		if strings.Contains(line, "'") { // it may be a part of a name
			words = appendWords(words, line)
		}
	}
	s.located = s.located || slices.ContainsFunc(words, func(word string) bool {
		_, rest, ok := strings.Cut(word, ConfigMount)
		return ok && (strings.Trim(rest, "/}") == "" || strings.Contains(rest, "$"))
	})
	s.moved = slices.ContainsFunc(movers, has)
	for _, word := range words {
		s.word(word)
	}
	s.fromEntered(lines, words)
	if s.located || has(ConfigMount+"/*") || has(ConfigMount+"/.") {
		s.wholeDirectories(code)
	}
	return s.paths
}

// appendWords appends the words of a line in each way to read it: split at spaces and operators, and as a whole or by
// quotes for names that have such characters.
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
			words = append(words, "$_"+parts[i]) // a sum of texts
		}
	}
	bare := strings.ReplaceAll(strings.Join(parts, ""), `\ `, "\x00")
	for word := range strings.FieldsFuncSeq(bare, among(" \t;|&<>()`")) {
		word = strings.ReplaceAll(word, "\x00", " ")
		words = append(words, word)
		if strings.ContainsAny(word, `=,:[]\`) {
			words = append(words, strings.FieldsFunc(word, among(`=,:[]\`))...)
		}
	}
	return words
}

func among(letters string) func(rune) bool {
	return func(r rune) bool { return strings.ContainsRune(letters, r) }
}

// scriptScan is the state of [ScriptPaths].
type scriptScan struct {
	located bool // the script knows its own directory, or that of the config
	moved   bool // it may work there
	paths   []ScriptPath
	seen    map[ScriptPath]bool
}

func (s *scriptScan) word(word string) {
	if _, rest, ok := strings.Cut(word, ConfigMount+"/"); ok {
		if !strings.Contains(rest, "{") {
			rest = strings.TrimSuffix(rest, "}") // of `${NAME:-default}`
		}
		s.add(ScriptPath{Path: rest, Mounted: true})
	} else if rest, ok := afterVariable(word); ok {
		s.add(ScriptPath{Path: rest, FileOnly: !s.located})
	} else if !path.IsAbs(word) && (s.located || strings.HasPrefix(word, "./")) {
		s.add(ScriptPath{Path: word, FileOnly: !s.located || !s.moved})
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

func (s *scriptScan) add(p ScriptPath) {
	if start, ok := p.start(); ok && !s.seen[start] {
		s.seen[start], s.paths = true, append(s.paths, start)
	}
	isNamed := strings.ContainsFunc(p.Path, func(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) })
	isLiteral := p.Mounted || !strings.Contains(p.Path, "$") // a name may have a `$`
	if p.Path = path.Join(".", p.Path); isNamed && isLiteral && !s.seen[p] {
		s.seen[p], s.paths = true, append(s.paths, p)
	}
}

// start returns the part of a path before what the script computes, if it does.
func (p ScriptPath) start() (ScriptPath, bool) {
	start := ScriptPath{Mounted: p.Mounted, Computed: true, Guessed: true}
	computed, open := strings.IndexAny(p.Path, "${%"), strings.IndexAny(p.Path, "${%*?[")
	if computed < 0 {
		return start, p.Mounted && p.Path == "" // as in `"/_imageconfigs/" + name`
	}
	start.Path, start.Guessed = p.Path[:open], p.FileOnly || open < computed
	return start, !p.FileOnly || strings.Contains(start.Path, "/")
}

// fromEntered adds the words that lead out of a directory below [ConfigMount] which the script changes into.
func (s *scriptScan) fromEntered(lines, words []string) {
	upward := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !strings.HasPrefix(word, "../") })
	for _, line := range lines {
		fields := strings.FieldsFunc(line, among(" \t\r;&|()\"'"))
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

// wholeDirectories adds the directories that a shell script reads without a word for their name: its own, those above
// it, and that of the config.
func (s *scriptScan) wholeDirectories(script string) {
	const own = "/.4/.3/.2/.1" // no script has such a path in its text
	for _, glob := range shell.Sweeps(script, own+"/script") {
		switch dir := path.Dir(glob); {
		case dir == ConfigMount:
			s.paths = append(s.paths, ScriptPath{Path: ".", Mounted: true})
		case dir != "/" && strings.HasPrefix(own, dir):
			s.paths = append(s.paths,
				ScriptPath{Path: strings.Repeat("../", strings.Count(own[len(dir):], "/")) + path.Base(glob)})
		}
	}
}
