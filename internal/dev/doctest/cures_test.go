package doctest_test

import (
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/docpage"
	"tailor/internal/dev/long"
)

// TestCures follows the help of each example in docs/errors.md. It applies what the help offers, runs the command
// again, and expects that the code is gone and that there is no error. Other warnings may remain, since the examples
// are not complete configs. The table `cures` says how to apply an offer; its text always comes from the program.
func TestCures(t *testing.T) {
	long.Test(t)
	t.Parallel()
	examples := errorExamples(t)
	for _, name := range slices.Concat(slices.Collect(maps.Keys(cures)), slices.Collect(maps.Keys(noCure))) {
		if _, ok := examples[name]; !ok {
			t.Errorf("a table names %s, which is not an example of docs/errors.md", name)
		}
	}
	for name, example := range examples {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			first := example.start(t)
			for i, c := range curesFor(t, name, first.help) {
				t.Run(strconv.Itoa(i+1), func(t *testing.T) {
					t.Parallel()
					if i == 0 {
						first.t = t
						first.try(c)
					} else {
						example.start(t).try(c)
					}
				})
			}
		})
	}
}

var backquoted = regexp.MustCompile("`([^`]+)`")

// curesFor returns the cures of an example, and fails if the tables do not fit its help.
func curesFor(t *testing.T, name, help string) []cure {
	t.Helper()
	// A single character in backquotes is a character that the help talks about.
	isOffer := func(text string) bool { return len(text) > len("`-`") }
	offers := strings.Contains(help, "\n") || slices.ContainsFunc(backquoted.FindAllString(help, -1), isOffer)
	listed := len(cures[name]) > 0
	excused := noCure[name] != ""
	switch {
	case excused && (listed || !offers):
		t.Errorf("remove %s from noCure: it has a cure, or its help offers nothing: %s", name, help)
	case listed || excused:
	case strings.HasPrefix(help, "did you mean `"):
		return []cure{atSpan(quote(1))}
	case offers:
		t.Errorf("add %s to cures, or with a reason to noCure; its help is: %s", name, help)
	}
	return cures[name]
}

// errorExample is a console block of docs/errors.md, with the files that are shown before it.
type errorExample struct {
	code    string
	files   map[string]string
	setup   string // all that runs before the last command
	command string // the last command, without its error format and its pipe
}

var (
	lastCommand = regexp.MustCompile(`(?s)^(?:(.*)(?:\n|; | && ))?(.+)$`)
	formatting  = regexp.MustCompile(` --error-format \w+| 2>&1 \|.*`)
)

// errorExamples returns the examples by their code. The second one of a section has a name such as T0708.2.
func errorExamples(t *testing.T) map[string]errorExample {
	t.Helper()
	page := readPage(t, "docs/errors.md")
	sections := codeSection.Split(page, -1)[1:]
	examples := map[string]errorExample{}
	for i, heading := range codeSection.FindAllStringSubmatch(page, -1) {
		code, count, start := heading[1], 0, 0
		steps := docpage.Parse(sections[i])
		for j, step := range steps {
			if step.Kind == docpage.StartEmpty {
				start = j
			}
			if step.Kind != docpage.Console {
				continue
			}
			var commands []string
			for line := range strings.SplitSeq(step.Text, "\n") {
				if command, ok := strings.CutPrefix(line, "$ "); ok {
					commands = append(commands, command)
				}
			}
			parts := lastCommand.FindStringSubmatch(strings.Join(commands, "\n"))
			if parts == nil {
				t.Fatalf("a block of %s has no command", code)
			}
			name := code
			count++
			if count > 1 {
				name += "." + strconv.Itoa(count)
			}
			files := docpage.Files(steps[start:j])
			examples[name] = errorExample{code, files, parts[1], formatting.ReplaceAllString(parts[2], "")}
		}
	}
	return examples
}

// diagnostic is an item of what `--error-format json` prints.
type diagnostic struct {
	Severity string   `json:"severity"`
	Code     string   `json:"code"`
	Message  string   `json:"message"`
	Labels   []span   `json:"labels"`
	Notes    []string `json:"notes"`
	Help     string   `json:"help"`
}

// span is a label of a diagnostic. Without a line, its columns are those of the file name or of the command line.
type span struct {
	File      string `json:"file"`
	Line      int    `json:"line"`
	Column    int    `json:"column"`
	EndLine   int    `json:"endLine"`
	EndColumn int    `json:"endColumn"`
	Primary   bool   `json:"primary"`
}

// commandLine is the name by which spans and cures treat the last command as a file.
const commandLine = "command line"

// trial is a copy of an example in which the last command has just shown the code.
type trial struct {
	docRun
	errorExample
	shown  diagnostic // the first one with the code
	marked span       // its primary span
	help   string     // the helps of all diagnostics with the code
}

// start runs the example in a new directory.
func (e errorExample) start(t *testing.T) *trial {
	t.Helper()
	x := &trial{docRun: docRun{t: t, dir: t.TempDir()}, errorExample: e}
	for name, text := range e.files {
		x.file(name, text)
	}
	if e.setup != "" {
		x.shell(strings.ReplaceAll(e.setup, "\n", "; "))
	}
	found := slices.DeleteFunc(x.diagnose(), func(d diagnostic) bool { return d.Code != e.code })
	if len(found) == 0 {
		t.Fatalf("`%s` does not show %s", e.command, e.code)
	}
	x.shown = found[0]
	if i := slices.IndexFunc(x.shown.Labels, func(s span) bool { return s.Primary }); i >= 0 {
		x.marked = x.shown.Labels[i]
	}
	for _, d := range found {
		x.help = strings.TrimSpace(x.help + " " + d.Help)
	}
	return x
}

// shell runs a command as a console block does. It returns what the command prints, and whether it succeeds.
func (x *trial) shell(command string) (printed string, ok bool) {
	x.t.Helper()
	line := "$ " + command + " && echo succeeded\n"
	return strings.CutSuffix(strings.TrimPrefix(x.console(line), line), "succeeded\n")
}

// jsonList finds the diagnostics among the lines of progress.
var jsonList = regexp.MustCompile(`(?ms)^\[\n.*\n\]$`)

// diagnose runs the last command.
func (x *trial) diagnose() []diagnostic {
	x.t.Helper()
	printed, ok := x.shell("{ " + x.command + " --error-format json; } 2>&1 >/dev/null")
	list := jsonList.FindString(printed)
	if ok && list == "" {
		return nil
	}
	var all []diagnostic
	if err := json.Unmarshal([]byte(list), &all); err != nil {
		x.t.Fatalf("`%s` prints no diagnostics as JSON: %v\n%s", x.command, err, printed)
	}
	return all
}

// try applies a cure and runs the last command again.
func (x *trial) try(c cure) {
	x.t.Helper()
	x.t.Logf("help: %s", x.help)
	c(x)
	for _, d := range x.diagnose() {
		if d.Code == x.code || d.Severity == "error" {
			x.t.Errorf("after the cure, `%s` shows %s[%s]: %s", x.command, d.Severity, d.Code, d.Message)
		}
	}
}

// read returns the text of a file, which is empty if the file does not exist.
func (x *trial) read(name string) string {
	x.t.Helper()
	if name == commandLine {
		return x.command
	}
	text, err := os.ReadFile(filepath.Join(x.dir, name))
	if err != nil && !os.IsNotExist(err) {
		x.t.Fatal(err)
	}
	return string(text)
}

func (x *trial) write(name, text string) {
	x.t.Helper()
	x.t.Logf("%s becomes:\n%s", name, text)
	if name == commandLine {
		x.command = text
	} else {
		x.file(name, text)
	}
}

// A phrase is a text that a cure applies: an offer of the help, as a rule.
type phrase func(*trial) string

// nth returns the nth of some texts, counted from 1.
func (x *trial) nth(n int, texts []string) string {
	x.t.Helper()
	if n > len(texts) {
		x.t.Fatalf("the cure needs text %d of %q", n, texts)
	}
	return texts[n-1]
}

func (x *trial) quoted(n int, text string) string {
	x.t.Helper()
	return strings.Trim(x.nth(n, backquoted.FindAllString(text, -1)), "`")
}

// quote is the nth text in backquotes of the help.
func quote(n int) phrase {
	return func(x *trial) string { return x.quoted(n, x.help) }
}

// inMessage is the first text in backquotes of the message.
func inMessage(x *trial) string { return x.quoted(1, x.shown.Message) }

// inNote is the first text in backquotes of the notes.
func inNote(x *trial) string { return x.quoted(1, strings.Join(x.shown.Notes, " ")) }

// markedFile is the name of the file with the primary span.
func markedFile(x *trial) string { return x.marked.File }

// word is the nth word of the help.
func word(n int) phrase {
	return func(x *trial) string { return x.nth(n, strings.Fields(x.help)) }
}

// helpLine is the nth line of the help, without its indentation.
func helpLine(n int) phrase {
	return func(x *trial) string { return strings.TrimSpace(x.nth(n, strings.Split(x.help, "\n"))) }
}

// helpBlock is all that is below the first line of the help.
func helpBlock(x *trial) string { return x.nth(2, strings.SplitN(x.help, "\n", 2)) }

// own is a text that the help leaves to the user. It is never a copy of what the help offers.
func own(text string) phrase {
	return func(*trial) string { return text }
}

// fill replaces a placeholder, which the phrase must have.
func (p phrase) fill(placeholder, value string) phrase {
	return func(x *trial) string {
		text := p(x)
		if !strings.Contains(text, placeholder) {
			x.t.Fatalf("%q has no placeholder %q", text, placeholder)
		}
		return strings.ReplaceAll(text, placeholder, value)
	}
}

// in puts the phrase in place of the `%s` of a frame.
func (p phrase) in(frame string) phrase {
	return func(x *trial) string { return strings.ReplaceAll(frame, "%s", p(x)) }
}

// setting is the line of YAML that gives a value to a key such as `render.bundleRoot` or `matrix:`.
func setting(key, value phrase) phrase {
	return func(x *trial) string {
		keys := strings.Split(strings.TrimSuffix(key(x), ":"), ".")
		return strings.Join(keys, ": { ") + ": " + value(x) + strings.Repeat(" }", len(keys)-1)
	}
}

// A cure is what a user does to follow a help.
type cure func(*trial)

// steps is a cure that takes several steps.
func steps(all ...cure) cure {
	return func(x *trial) {
		for _, step := range all {
			step(x)
		}
	}
}

// atSpan replaces the primary span: in a file, in the name of a file, or in the command line.
func atSpan(p phrase) cure {
	return func(x *trial) {
		s := x.marked
		if s.Line == 0 && s.File != commandLine {
			move(markedFile, own(s.replaced(s.File, p(x))))(x)
			return
		}
		x.write(s.File, s.replaced(x.read(s.File), p(x)))
	}
}

// replaced returns a text with something else in place of the span.
func (s span) replaced(text, with string) string {
	lines := strings.SplitAfter(text, "\n")
	first, last := max(s.Line-1, 0), max(s.EndLine-1, 0)
	return strings.Join(lines[:first], "") + string([]rune(lines[first])[:s.Column-1]) + with +
		string([]rune(lines[last])[s.EndColumn-1:]) + strings.Join(lines[last+1:], "")
}

// replace replaces a text in the file with the primary span.
func replace(old string, p phrase) cure {
	return func(x *trial) { replaceIn(x.marked.File, old, p)(x) }
}

// replaceIn replaces a text that a file has exactly once.
func replaceIn(file, old string, p phrase) cure {
	return func(x *trial) {
		text := x.read(file)
		if strings.Count(text, old) != 1 {
			x.t.Fatalf("%s must have %q exactly once:\n%s", file, old, text)
		}
		x.write(file, strings.Replace(text, old, p(x), 1))
	}
}

// omit removes the phrase from the command line.
func omit(p phrase) cure {
	return func(x *trial) { replaceIn(commandLine, p(x), own(""))(x) }
}

// removeLine removes the line that has the phrase from the file with the primary span.
func removeLine(p phrase) cure {
	return func(x *trial) {
		lines := strings.SplitAfter(x.read(x.marked.File), "\n")
		i := slices.IndexFunc(lines, func(line string) bool { return strings.Contains(line, p(x)) })
		if i < 0 {
			x.t.Fatalf("%s has no line with %q", x.marked.File, p(x))
		}
		x.write(x.marked.File, strings.Join(slices.Delete(lines, i, i+1), ""))
	}
}

// appendTo adds the phrase as the last line of a file, which may be new.
func appendTo(file string, p phrase) cure {
	return func(x *trial) { x.write(file, x.read(file)+p(x)+"\n") }
}

// create writes a file that the help leaves to the user.
func create(file, text string) cure {
	return func(x *trial) { x.write(file, text+"\n") }
}

// move renames a file or a directory.
func move(from, to phrase) cure {
	return func(x *trial) {
		x.t.Logf("%s moves to %s", from(x), to(x))
		target := filepath.Join(x.dir, to(x))
		err := os.MkdirAll(filepath.Dir(target), 0o755)
		if err == nil {
			err = os.Rename(filepath.Join(x.dir, from(x)), target)
		}
		if err != nil {
			x.t.Fatal(err)
		}
	}
}

// execute runs the phrase as a command, which must succeed.
func execute(p phrase) cure {
	return func(x *trial) {
		x.t.Logf("$ %s", p(x))
		if printed, ok := x.shell(p(x)); !ok {
			x.t.Fatalf("`%s` fails:\n%s", p(x), printed)
		}
	}
}

// addFlag adds the phrase to the command line.
func addFlag(p phrase) cure {
	return func(x *trial) { x.write(commandLine, x.command+" "+p(x)) }
}

// before runs the phrase before the last command, in the same shell.
func before(p phrase) cure {
	return func(x *trial) { x.write(commandLine, p(x)+" && "+x.command) }
}

// instead runs the phrase in place of the last command.
func instead(p phrase) cure {
	return func(x *trial) { x.write(commandLine, p(x)) }
}
