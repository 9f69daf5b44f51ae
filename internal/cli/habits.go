package cli

import (
	"cmp"
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/layout"
	"tailor/internal/relpath"
	"tailor/internal/revision"
	"tailor/internal/shell"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/engine"
)

// guess is a line that tailor does not know, and what its workspace has. It makes a line that works.
type guess struct {
	*run

	names []string // without the values of flags
	flags []guessedFlag

	axes    matrix.Matrix
	isCells map[string]bool // words that name an image or a cell
	slug    string          // of any cell; "" without a workspace
	writer  string          // the command that writes the configs
	inGit   bool
}

type guessedFlag struct {
	name, value string
	habit       habit.Habit
}

// guess looks at the workspace, and gives each flag of another tool its value.
func (s *run) guess() *guess {
	g := &guess{run: s, isCells: map[string]bool{}, writer: "render"}
	engine.Inspect(context.Background(), engine.Options{Workspace: s.line.last("manifest")}, g.learn)
	names := slices.Clone(s.names)
	for _, t := range s.line.flags {
		f, hasValue := guessedFlag{name: t.typed.Value}, t.value.Span != t.typed.Span
		if short := strings.TrimRight(f.name, "0123456789"); len(short) == len("-j") {
			f.name = short
		}
		_, takesValue := habit.Find(f.name, habit.ValuedFlag)
		next := slices.IndexFunc(names, func(n render.Arg) bool { return n.Span.Start == t.typed.Span.End+1 })
		switch {
		case hasValue:
			f.value = t.value.Value
		case next >= 0 && (takesValue && (f.name != "-f" || !g.isCells[names[next].Value]) || g.isAxis(f.name)):
			f.value = names[next].Value
			names = slices.Delete(names, next, next+1)
		}
		g.flags = append(g.flags, g.withHabit(f))
	}
	for _, n := range names {
		if g.slug == "" && isWorkspace(n.Value) { // as in `kustomize build DIR`
			engine.Inspect(context.Background(), engine.Options{Workspace: n}, g.learn)
			g.flags = append(g.flags, guessedFlag{name: "--manifest", value: n.Value})
			continue
		}
		g.names = append(g.names, n.Value)
	}
	return g
}

func (g *guess) withHabit(f guessedFlag) guessedFlag {
	switch {
	case f.value == "":
		f.habit, _ = habit.Find(f.name, habit.Flag)
	case g.isAxis(f.name):
		f.habit.Ours = "--select " + strings.TrimLeft(f.name, "-") + "=VALUE"
	default:
		f.habit, _ = habit.Find(f.name, habit.ValuedFlag)
	}
	if arch, ok := strings.CutPrefix(f.value, "linux/"); ok && f.name == "--platform" {
		f.value = matrix.ArchAxis + "=" + strings.ReplaceAll(arch, "linux/", "")
	}
	if g.isAxis(f.value) {
		f.value = strings.ReplaceAll(f.value, "==", "=")
	}
	return f
}

func (g *guess) learn(w *render.Workspace) {
	_, g.inGit = revision.Stamp(render.WithoutLinks(w.Dir()))
	slugs := map[string]bool{}
	for _, c := range w.Plan(render.Selection{}).Cells {
		for _, o := range c.Outputs {
			if slugs[o.Slug] = true; g.slug != "" {
				continue
			}
			dir := relpath.Resolve(w.Dir(), cmp.Or(w.Settings.ExportDir, c.Image.Dir))
			if g.slug = o.Slug; exists(filepath.Join(dir, o.File)) || exists(filepath.Join(w.Dir(), render.OutputManifest)) {
				g.writer = "export"
			}
		}
	}
	for _, img := range w.Images {
		g.axes = append(g.axes, img.Matrix...)
	}
	for _, word := range g.line.words {
		word = word[strings.IndexByte(word, '=')+1:]
		if dir := filepath.Clean(word); w.Image(dir) != nil {
			g.isCells[dir] = true
		}
		g.isCells[word] = w.Image(word) != nil || slugs[w.Slug(word)]
		if g.isCells[word] && strings.HasPrefix(word, cmp.Or(w.Settings.OutputDir, layout.DefaultOutput)+"/") {
			g.writer = "render"
		}
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

func isWorkspace(name string) bool {
	base := filepath.Base(name)
	return exists(filepath.Join(name, layout.Workspace)) || exists(filepath.Join(name, layout.Image)) ||
		exists(name) && (base == layout.Workspace || base == layout.Image)
}

func (g *guess) isAxis(word string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(word, "-"), "=")
	return slices.Contains(append(g.axes.AxisNames(), matrix.ArchAxis), strings.TrimSuffix(name, "!"))
}

// commandHelp returns the help about a command of another tool.
func (g *guess) commandHelp(h habit.Habit) string {
	for way := range strings.SplitSeq(h.Ours, "|") {
		if words, ok := g.fill(strings.Fields(way)); ok {
			return g.help(h.Says, words)
		}
	}
	if h.Ours != "" {
		return g.help(h.Says, []string{strings.Replace(strings.Fields(h.Ours)[0], "WRITE", g.writer, 1), "--help"})
	}
	return h.Says
}

// fill returns the words of a way with those of the user, and whether they fit.
func (g *guess) fill(way []string) (words []string, fits bool) {
	cells, others := g.cells(g.names...)
	lists := map[string][]string{"NAMES": g.names, "REV": others}
	for _, word := range way {
		switch list, isList := lists[word]; {
		case word == "WRITE":
			words = append(words, g.writer)
		case isList:
			words = append(words, list...)
		case word == "PATH":
			words = append(words, slices.DeleteFunc(others, func(word string) bool { return !strings.Contains(word, ".") })...)
		case word == "CELL" && way[0] == "show":
			words = append(words,
				append(slices.DeleteFunc(cells, func(word string) bool { return !g.isCells[word] }), g.slug)[0])
		case word == "CELL" && len(cells) == 0:
			words = append(words, g.slug)
		case word == "CONFIG" && len(cells) == 0:
			return nil, false
		case word == strings.ToUpper(word):
			words = append(words, cells...)
		default:
			words = append(words, word)
		}
	}
	return words, len(words) > 0 && !slices.Contains(words, "") && g.canRun(words)
}

// cells returns the words that select the cells among some names, and the other names that are not files.
func (g *guess) cells(names ...string) (words, others []string) {
	for _, name := range names {
		i := slices.IndexFunc(g.axes, func(a matrix.Axis) bool { return slices.Contains(a.Values, name) })
		switch {
		case g.isCells[name]:
			words = append(words, name)
		case g.isCells[filepath.Clean(name)]:
			words = append(words, filepath.Clean(name))
		case i >= 0:
			words = append(words, "--select", g.axes[i].Name+"="+name)
		case strings.Contains(name, "=") && g.isAxis(name):
			words = append(words, "--select", name)
		case !exists(name):
			others = append(others, name)
		}
	}
	return words, others
}

// canRun reports whether a line has the right form, and finds here what it needs.
func (g *guess) canRun(words []string) bool {
	trial := newRun(words, Streams{})
	if trial.line.isOn("help") {
		return true
	}
	trial.checkNames()
	switch words[0] {
	case "diff", "affected":
		return g.inGit
	case "add":
		return trial.ok() && g.slug != "" && len(words) > 2
	case "remove", "rename":
		return trial.ok() && slices.ContainsFunc(words, g.isAxis)
	}
	return trial.ok()
}

// help returns a help with a line: some words, and the flags of the user as far as its command has them.
func (g *guess) help(says string, words []string) string {
	trial := newRun(words, Streams{})
	isMode := func(word string) bool { // they exclude each other
		return slices.Contains([]string{"--check", "--stdout", "--dry-run", "-n"}, word)
	}
	for _, f := range g.flags {
		ours := g.translate(trial.cmd, f)
		if ours == nil {
			says = cmp.Or(says, f.habit.Says)
		}
		conflicts := slices.ContainsFunc(ours, isMode) && slices.ContainsFunc(words, isMode)
		if !trial.line.isOn("help") && !slices.Contains(words, f.name) && !conflicts {
			words = append(words, ours...)
		}
	}
	return strings.TrimPrefix(says+"; run `tailor "+shell.Join(words)+"`", "; ")
}

// translate returns a flag as a command takes it, or nil.
func (g *guess) translate(c *command, f guessedFlag) []string {
	for way := range strings.SplitSeq(f.name+" VALUE|"+f.habit.Ours, "|") {
		name, value, _ := strings.Cut(way, " ")
		value = strings.Replace(value, "VALUE", f.value, 1)
		switch ours := c.flag(name); {
		case name == "VALUE":
			cells, _ := g.cells(f.value)
			return cells
		case ours == nil:
		case !ours.TakesValue():
			return []string{name}
		case g.takes(ours, value):
			return []string{name, value}
		}
	}
	return nil
}

// takes reports whether a flag can have a value.
func (g *guess) takes(f flag, value string) bool {
	switch name, _ := namesOf(f); name {
	case "select":
		return g.isAxis(value) || g.slug == ""
	case "set":
		return strings.Contains(value, "=")
	case "manifest":
		return isWorkspace(value)
	case "output-dir":
		return !slices.Contains([]string{"", "yaml", "json", "wide", "name"}, value)
	}
	return value != "" && (wordsOf(f) == nil || slices.Contains(wordsOf(f), value))
}

// flagHelp returns the help about the flag at a position, if another tool has it or an axis has its name. Else it is
// "".
func (g *guess) flagHelp(i int) string {
	f, words := g.flags[i], append([]string{cmp.Or(g.line.command.Value, "render")}, g.names...)
	says := f.habit.Says
	switch isKnown := g.translate(newRun(words, Streams{}).cmd, f) != nil; {
	case f.habit == habit.Habit{}:
		return ""
	case isKnown && f.habit.Kind == habit.ValuedFlag:
		says = ""
	case !isKnown && says == "" && strings.HasPrefix(f.habit.Ours, "--select"):
		says = "`--select AXIS=VALUE` picks cells, and " + diag.Choose("", "axis", slices.Compact(g.axes.AxisNames()))
	case !isKnown && says == "":
		says = "`" + g.line.title() + "` has nothing of the kind"
	}
	return g.help(says, words)
}
