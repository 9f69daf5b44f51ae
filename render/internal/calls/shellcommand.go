package calls

import (
	"path"
	"regexp"
	"slices"
	"strings"

	"mvdan.cc/sh/v3/syntax"

	"tailor/internal/ic"
	"tailor/matrix"
)

// program is what tailor can tell about the shell command that starts Image Customizer, without running it. Its words
// are kept as they were written, with their quotes and variables.
type program struct {
	// runner is the architecture as which Image Customizer runs, if the command names one. Otherwise it is onHost,
	// inContainer or unknownRunner. See check_arch in the script.
	runner string
	// isLocal is true if Image Customizer sees the files of this machine, and seesWorkDir if it sees at least those at
	// relative paths.
	isLocal, seesWorkDir bool

	// engine is the name of a container engine, if the command is nothing more than that. tailor then completes it.
	engine string
	// runArgs are the words after `docker run`, if the command is such a line.
	runArgs []string

	effective     string   // the command without the flags that do not change the image
	files         []string // the words that name Image Customizer or a wrapper for it
	needed        string   // a word that must name a program, or the command will fail; may be ""
	searchPath    string   // the value that the command gives to PATH, or ""
	variables     []string // the names of the variables whose values can change the image
	substitutions []string // the command substitutions whose output can change the image
}

// Where Image Customizer runs, for a command that names no architecture.
const (
	onHost        = "host"
	inContainer   = "container"
	unknownRunner = "unknown" // a wrapper, a remote machine and a variable can give any architecture
)

// Engines are the container engines whose command tailor completes, in the order in which it looks for them.
var Engines = []string{"docker", "podman"}

var (
	// launchers start the rest of the command on this machine. Each is mapped to its flags whose value is not a number.
	launchers = map[string][]string{
		"sudo": {"-u", "--user", "-g", "--group"}, "doas": {"-u"}, "env": {"-u", "--unset"}, "timeout": {"-s", "--signal"},
		"exec": nil, "command": nil, "nice": nil, "ionice": nil, "nohup": nil, "time": nil, "flock": nil,
		"chrt": nil, "setsid": nil, "stdbuf": nil, "taskset": nil,
	}
	// interpreters run the file that follows them.
	interpreters = []string{"sh", "bash", "dash", "zsh", "python", "python3", "perl"}
	// mountFlags and placeFlags belong to a container engine. They only say where, and as whom, a container runs.
	mountFlags = []string{"-v", "--volume", "--mount"}
	placeFlags = append([]string{"-w", "--workdir", "-u", "--user", "--name", "--label", "--cidfile"}, mountFlags...)
	// placeVariables are likewise no part of an image. Neither is any variable that holds a directory.
	placeVariables = []string{"PATH", "PWD", "HOME", "USER", "UID"}
)

// parseProgram examines a command. If that has several statements, only the last one gets the arguments of a call.
func parseProgram(text string) program {
	p := program{runner: unknownRunner, effective: text}
	if file, err := syntax.NewParser().Parse(strings.NewReader(text), ""); err == nil && len(file.Stmts) > 0 {
		p.findExpansions(text, file)
		call, isAlone := lastCall(file)
		p.dropNeutralFlags(text, call.Args)
		p.classify(text, call, isAlone)
	}
	for _, arch := range matrix.Arches {
		if strings.Contains(text, "linux/"+arch) || strings.Contains(text, "qemu-"+unameMachines[arch]) {
			p.runner = arch
			break
		}
	}
	return p
}

// lastCall returns the last simple command of file, which may be empty, and whether it is the only one.
func lastCall(file *syntax.File) (call *syntax.CallExpr, isAlone bool) {
	last := file.Stmts[len(file.Stmts)-1].Cmd
	isAlone = len(file.Stmts) == 1
	for {
		switch cmd := last.(type) {
		case *syntax.CallExpr:
			return cmd, isAlone
		case *syntax.BinaryCmd:
			last = cmd.Y.Cmd
			isAlone = false
		case *syntax.TimeClause:
			if cmd.Stmt == nil {
				return &syntax.CallExpr{}, false
			}
			last = cmd.Stmt.Cmd
		default:
			return &syntax.CallExpr{}, false
		}
	}
}

// textOf returns a node as the command text has it.
func textOf(text string, n syntax.Node) string { return text[n.Pos().Offset():n.End().Offset()] }

// programName returns the name of the program that a word names, without its directory and its quotes.
func programName(word string) string { return strings.Trim(path.Base(word), `"'`) }

// findExpansions sets variables and substitutions.
func (p *program) findExpansions(text string, file *syntax.File) {
	ignored := map[syntax.Node]bool{}
	syntax.Walk(file, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.CallExpr:
			for _, word := range neutralValues(text, n.Args) {
				ignored[word] = true
			}
		case *syntax.ParamExp:
			if n.Param != nil {
				p.addVariable(n.Param.Value)
			}
		case *syntax.SglQuoted: // as after `sh -c`
			for _, match := range regexp.MustCompile(`\$\{?(\w+)`).FindAllStringSubmatch(n.Value, -1) {
				p.addVariable(match[1])
			}
		case *syntax.CmdSubst:
			inner := strings.Trim(textOf(text, n), "$()` ")
			if name, _, _ := strings.Cut(inner, " "); name != "pwd" && name != "id" {
				p.substitutions = append(p.substitutions, "$("+inner+")")
			}
			return false
		}
		return n == nil || !ignored[n]
	})
}

func (p *program) addVariable(name string) {
	if syntax.ValidName(name) && !slices.Contains(placeVariables, name) && !slices.Contains(p.variables, name) {
		p.variables = append(p.variables, name)
	}
}

// neutralValues returns those of words that hold the value of a flag which does not change the image.
func neutralValues(text string, words []*syntax.Word) (values []*syntax.Word) {
	isEngine := false
	for i, word := range words {
		isEngine = isEngine || slices.Contains(Engines, programName(textOf(text, word)))
		flag, _, isJoined := strings.Cut(textOf(text, word), "=")
		isPlace := isEngine && slices.Contains(placeFlags, flag)
		switch {
		case !isPlace && neutralWords(flag) < 2:
		case isJoined:
			values = append(values, word)
		case i+1 < len(words):
			values = append(values, words[i+1])
		}
	}
	return values
}

// dropNeutralFlags sets effective. words are those of the command that gets the arguments.
func (p *program) dropNeutralFlags(text string, words []*syntax.Word) {
	var kept strings.Builder
	done := uint(0) // the offset up to which text has been handled
	for i := 1; i < len(words); i++ {
		if count := neutralWords(textOf(text, words[i])); count > 0 && i+count <= len(words) {
			kept.WriteString(text[done:words[i-1].End().Offset()])
			i += count - 1
			done = words[i].End().Offset()
		}
	}
	p.effective = kept.String() + text[done:]
}

// classify finds out what call starts. isAlone is false if other commands precede it, which may change the directory or
// the environment.
func (p *program) classify(text string, call *syntax.CallExpr, isAlone bool) {
	var words []string
	for _, assignment := range call.Assigns {
		words = append(words, textOf(text, assignment))
	}
	for _, word := range call.Args {
		words = append(words, textOf(text, word))
	}
	start := p.skipLaunchers(words)
	if start == len(words) {
		return
	}
	prefix, words := words[:start], words[start:]
	switch name := programName(words[0]); {
	case name == ic.Program:
		p.files = words[:1]
		if isAlone {
			p.runner = onHost
			p.isLocal = true
			p.seesWorkDir = true
		}
	case slices.Contains(Engines, name):
		if isAlone {
			p.classifyEngine(prefix, words)
		}
	case name != "ssh":
		p.files = wrapperFiles(words)
	}
	if isAlone {
		p.needed = p.neededWord(prefix, words)
	}
}

// neededWord returns the one of words that must name an existing file, or "". prefix has the launchers before them. If
// those have flags, words may start with the value of one. And sudo may find a wrapper on a PATH of its own.
func (p *program) neededWord(prefix, words []string) string {
	isUncertain := slices.ContainsFunc(prefix, func(word string) bool {
		return word[0] == '-' || programName(word) == "sudo"
	})
	switch {
	case p.isLocal:
		return words[0]
	case isUncertain:
		return ""
	case slices.Contains(interpreters, programName(words[0])) && len(p.files) > 0:
		return p.files[0]
	}
	return words[0]
}

// skipLaunchers returns the index of the first word that is not a launcher, one of its arguments or an assignment, and
// sets searchPath. It returns len(words) if a launcher changes the directory or starts a shell of its own.
func (p *program) skipLaunchers(words []string) int {
	launcher := ""
	for i := 0; i < len(words); i++ {
		word := words[i]
		name, value, isAssignment := strings.Cut(word, "=")
		switch _, isLauncher := launchers[programName(word)]; {
		case isLauncher && !isAssignment:
			launcher = programName(word)
		case slices.Contains(launchers[launcher], word):
			i++
		case slices.Contains([]string{"-C", "-D", "--chdir", "-i", "--login", "-S"}, name):
			return len(words)
		case isAssignment && name == "PATH":
			p.searchPath = value
		case isAssignment || strings.ContainsAny(word[:1], "-0123456789"):
		case launcher == "flock": // its lock file
			launcher = ""
		default:
			return i
		}
	}
	return len(words)
}

// classifyEngine examines words, which start with a container engine. prefix has the launchers before them. A file in
// the workspace that is named like an engine is a wrapper.
func (p *program) classifyEngine(prefix, words []string) {
	switch {
	case len(words) == 1 && (path.IsAbs(words[0]) || !strings.Contains(words[0], "/")):
		p.engine = programName(words[0])
		p.isLocal = true
		p.seesWorkDir = true
	case len(words) > 1 && words[1] == "run" && !strings.Contains(strings.Join(prefix, " "), "DOCKER_"):
		p.classifyContainer(words[2:])
	}
}

// classifyContainer examines the words after `docker run`. A second mount may supply files that this machine has at
// another path.
func (p *program) classifyContainer(words []string) {
	p.runArgs = words
	mounts := 0
	for i, word := range words {
		flag, _, _ := strings.Cut(word, "=")
		if slices.Contains(mountFlags, flag) && !strings.Contains(strings.Join(words[i:min(i+2, len(words))], " "), "/dev:") {
			mounts++
		}
	}
	p.seesWorkDir = mounts <= 1
	plain := replaceWorkDir(strings.Join(words, " "), "")
	if !strings.ContainsAny(plain, "$`") && !strings.Contains(plain, "--platform") && !strings.Contains(plain, "--arch") {
		p.runner = inContainer
	}
}

// replaceWorkDir replaces each of the ways to write the current directory in a command.
func replaceWorkDir(text, with string) string {
	return strings.NewReplacer("$PWD", with, "${PWD}", with, "$(pwd)", with, "`pwd`", with).Replace(text)
}

// wrapperFiles returns the words that may name the wrapper which words start, and Image Customizer. It leaves out a
// tool on the PATH that has operands, such as `nerdctl run`, because a new version of that changes no image.
func wrapperFiles(words []string) (files []string) {
	operands := slices.DeleteFunc(slices.Clone(words[1:]), func(word string) bool { return word[0] == '-' })
	switch {
	case slices.Contains(interpreters, programName(words[0])):
		// After a flag other than -e, -u and -x, the operand may be a command, a module or the name of an option.
		hasOtherFlag := slices.ContainsFunc(words, func(word string) bool {
			return word[0] == '-' && strings.Trim(word, "-eux") != ""
		})
		if len(operands) > 0 && (operands[0] == words[1] || !hasOtherFlag) {
			files = append(files, operands[0])
		}
	case len(operands) == 0 || strings.Contains(words[0], "/"):
		files = append(files, words[0])
	}
	for _, word := range operands {
		if programName(word) == ic.Program && !slices.Contains(files, word) {
			files = append(files, word)
		}
	}
	return slices.DeleteFunc(files, func(word string) bool { // a check must not run anything
		return strings.Contains(word, "$(") || strings.Contains(word, "`")
	})
}
