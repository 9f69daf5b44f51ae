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

// suggester turns a command line that tailor does not understand, often one meant for another tool, into a suggestion
// that works in this workspace.
type suggester struct {
	*run

	userArgs []string // the positional arguments, without values of flags and the path of a workspace
	flags    []guessedFlag

	axes         matrix.Matrix   // the axes of all images
	selectsCells map[string]bool // true for the words on the line that name an image or a cell
	exampleSlug  string          // the slug of the first cell; "" without a workspace
	writeCommand string          // "render" or "export", whichever writes the configs of this workspace
	inGit        bool
}

// guessedFlag is a flag on the line, with the word that is probably its value and its equivalent in tailor, if any.
type guessedFlag struct {
	name, value string
	habit       habit.Habit
}

// newSuggester inspects the workspace, and pairs each flag of another tool with the argument that is probably its
// value.
func (s *run) newSuggester() *suggester {
	g := &suggester{run: s, selectsCells: map[string]bool{}, writeCommand: "render"}
	engine.Inspect(context.Background(), engine.Options{Workspace: s.line.lastValue("manifest")}, g.readWorkspace)
	names := slices.Clone(s.posArgs)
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
		case next >= 0 && (takesValue && (f.name != "-f" || !g.selectsCells[names[next].Value]) || g.namesAxis(f.name)):
			f.value = names[next].Value
			names = slices.Delete(names, next, next+1)
		}
		g.flags = append(g.flags, g.withHabit(f))
	}
	for _, n := range names {
		if g.exampleSlug == "" && isWorkspace(n.Value) { // as in `kustomize build DIR`
			engine.Inspect(context.Background(), engine.Options{Workspace: n}, g.readWorkspace)
			g.flags = append(g.flags, guessedFlag{name: "--manifest", value: n.Value})
			continue
		}
		g.userArgs = append(g.userArgs, n.Value)
	}
	return g
}

// withHabit returns f with its habit filled in, and its value in tailor's syntax: the `linux/arm64` of `--platform`
// becomes `arch=arm64`.
func (g *suggester) withHabit(f guessedFlag) guessedFlag {
	switch {
	case f.value == "":
		f.habit, _ = habit.Find(f.name, habit.Flag)
	case g.namesAxis(f.name):
		f.habit.Ours = "--select " + strings.TrimLeft(f.name, "-") + "=VALUE"
	default:
		f.habit, _ = habit.Find(f.name, habit.ValuedFlag)
	}
	if arch, ok := strings.CutPrefix(f.value, "linux/"); ok && f.name == "--platform" {
		f.value = matrix.ArchAxis + "=" + strings.ReplaceAll(arch, "linux/", "")
	}
	if g.namesAxis(f.value) {
		f.value = strings.ReplaceAll(f.value, "==", "=")
	}
	return f
}

// readWorkspace records what suggestions need from w: its axes, an example slug, which words on the line select cells,
// whether it is in git, and whether its configs are exported.
func (g *suggester) readWorkspace(w *render.Workspace) {
	_, g.inGit = revision.HeadStamp(render.WithoutLinks(w.Dir()))
	slugs := map[string]bool{}
	for _, c := range w.Plan(render.Selection{}).Cells {
		for _, o := range c.Outputs {
			if slugs[o.Slug] = true; g.exampleSlug != "" {
				continue
			}
			dir := relpath.Resolve(w.Dir(), cmp.Or(w.Settings.ExportDir, c.Image.Dir))
			if g.exampleSlug = o.Slug; exists(filepath.Join(dir, o.File)) ||
				exists(filepath.Join(w.Dir(), render.OutputManifest)) {
				g.writeCommand = "export"
			}
		}
	}
	for _, img := range w.Images {
		g.axes = append(g.axes, img.Matrix...)
	}
	for _, word := range g.line.words {
		word = word[strings.IndexByte(word, '=')+1:]
		if dir := filepath.Clean(word); w.Image(dir) != nil {
			g.selectsCells[dir] = true
		}
		g.selectsCells[word] = w.Image(word) != nil || slugs[w.Slug(word)]
		if g.selectsCells[word] && strings.HasPrefix(word, cmp.Or(w.Settings.OutputDir, layout.DefaultOutput)+"/") {
			g.writeCommand = "render"
		}
	}
}

func exists(name string) bool {
	_, err := os.Stat(name)
	return err == nil
}

// isWorkspace reports whether name is a tailor.yaml, an image.yaml, or a directory that contains one.
func isWorkspace(name string) bool {
	base := filepath.Base(name)
	return layout.IsWorkspaceDir(name) || exists(name) && (base == layout.Workspace || base == layout.Image)
}

// namesAxis reports whether word names an axis, as `edition`, `--edition` and `edition=pro` do. `arch` is always an
// axis.
func (g *suggester) namesAxis(word string) bool {
	name, _, _ := strings.Cut(strings.TrimLeft(word, "-"), "=")
	return slices.Contains(append(g.axes.AxisNames(), matrix.ArchAxis), strings.TrimSuffix(name, "!"))
}

// habitHelp returns the help for a command of another tool. It suggests the first alternative in h.Ours that can run
// here, or else the `--help` of the first one.
func (g *suggester) habitHelp(h habit.Habit) string {
	for pattern := range strings.SplitSeq(h.Ours, "|") {
		if words, ok := g.expandPattern(strings.Fields(pattern)); ok {
			return g.formatSuggestion(h.Says, words)
		}
	}
	if h.Ours != "" {
		return g.formatSuggestion(h.Says,
			[]string{strings.Replace(strings.Fields(h.Ours)[0], "WRITE", g.writeCommand, 1), "--help"})
	}
	return h.Says
}

// expandPattern replaces the placeholders in pattern, one alternative of [habit.Habit.Ours], with the user's arguments.
// fits reports whether the result can run.
func (g *suggester) expandPattern(pattern []string) (words []string, fits bool) {
	cells, others := g.splitSelectors(g.userArgs...)
	lists := map[string][]string{"NAMES": g.userArgs, "REV": others}
	for _, word := range pattern {
		switch list, isList := lists[word]; {
		case word == "WRITE":
			words = append(words, g.writeCommand)
		case isList:
			words = append(words, list...)
		case word == "PATH":
			words = append(words, slices.DeleteFunc(others, func(word string) bool { return !strings.Contains(word, ".") })...)
		case word == "CELL" && pattern[0] == "show":
			words = append(words,
				append(slices.DeleteFunc(cells, func(word string) bool { return !g.selectsCells[word] }), g.exampleSlug)[0])
		case word == "CELL" && len(cells) == 0:
			words = append(words, g.exampleSlug)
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

// splitSelectors converts the names that identify an image, a cell or the value of an axis into arguments that select
// those cells. others has the remaining names, except existing files.
func (g *suggester) splitSelectors(names ...string) (selectors, others []string) {
	for _, name := range names {
		i := slices.IndexFunc(g.axes, func(a matrix.Axis) bool { return slices.Contains(a.Values, name) })
		switch {
		case g.selectsCells[name]:
			selectors = append(selectors, name)
		case g.selectsCells[filepath.Clean(name)]:
			selectors = append(selectors, filepath.Clean(name))
		case i >= 0:
			selectors = append(selectors, "--select", g.axes[i].Name+"="+name)
		case strings.Contains(name, "=") && g.namesAxis(name):
			selectors = append(selectors, "--select", name)
		case !exists(name):
			others = append(others, name)
		}
	}
	return selectors, others
}

// canRun reports whether words are a command with valid positional arguments whose prerequisites are met, such as a git
// repository for `diff`.
func (g *suggester) canRun(words []string) bool {
	trial := newRun(words, Streams{})
	if trial.line.isOn("help") {
		return true
	}
	trial.checkPosArgs()
	if trial.cmd.canRun != nil {
		return trial.cmd.canRun(g, words, trial.ok())
	}
	return trial.ok()
}

// canCompare is command.canRun for the commands that read a git revision.
func (g *suggester) canCompare([]string, bool) bool { return g.inGit }

// canAdd is command.canRun for `tailor add`, which needs a workspace and a name.
func (g *suggester) canAdd(words []string, validArgs bool) bool {
	return validArgs && g.exampleSlug != "" && len(words) > 2
}

// canChangeVariants is command.canRun for the commands that need an existing axis.
func (g *suggester) canChangeVariants(words []string, validArgs bool) bool {
	return validArgs && slices.ContainsFunc(words, g.namesAxis)
}

// formatSuggestion returns explanation, followed by the advice to run tailor with words. It appends those of the user's
// flags for which that command has an equivalent.
func (g *suggester) formatSuggestion(explanation string, words []string) string {
	trial := newRun(words, Streams{})
	isMode := func(word string) bool { // they exclude each other
		return slices.Contains([]string{"--check", "--stdout", "--dry-run", "-n"}, word)
	}
	for _, f := range g.flags {
		ours := g.translateFlag(trial.cmd, f)
		if ours == nil {
			explanation = cmp.Or(explanation, f.habit.Says)
		}
		conflicts := slices.ContainsFunc(ours, isMode) && slices.ContainsFunc(words, isMode)
		if !trial.line.isOn("help") && !slices.Contains(words, f.name) && !conflicts {
			words = append(words, ours...)
		}
	}
	return strings.TrimPrefix(explanation+"; run `tailor "+shell.Join(words)+"`", "; ")
}

// translateFlag returns the arguments of command c that are equivalent to f, or nil if there are none.
func (g *suggester) translateFlag(c *command, f guessedFlag) []string {
	for pattern := range strings.SplitSeq(f.name+" VALUE|"+f.habit.Ours, "|") {
		name, value, _ := strings.Cut(pattern, " ")
		value = strings.Replace(value, "VALUE", f.value, 1)
		switch ours := c.findFlag(name); {
		case name == "VALUE":
			cells, _ := g.splitSelectors(f.value)
			return cells
		case ours == nil:
		case !ours.TakesValue():
			return []string{name}
		case g.isPlausibleValue(ours, value):
			return []string{name, value}
		}
	}
	return nil
}

// isPlausibleValue reports whether value makes sense for f. For example, the `yaml` of `-o yaml` is not meant as an
// output directory.
func (g *suggester) isPlausibleValue(f flag, value string) bool {
	switch name, _ := flagNames(f); name {
	case "select":
		return g.namesAxis(value) || g.exampleSlug == ""
	case "set":
		return strings.Contains(value, "=")
	case "manifest":
		return isWorkspace(value)
	case "output-dir":
		return !slices.Contains([]string{"", "yaml", "json", "wide", "name"}, value)
	}
	return value != "" && (allowedValues(f) == nil || slices.Contains(allowedValues(f), value))
}

// flagHelp returns the help for the i-th flag on the line if it belongs to another tool or is named after an axis, and
// otherwise "".
func (g *suggester) flagHelp(i int) string {
	f, words := g.flags[i], append([]string{cmp.Or(g.line.command.Value, "render")}, g.userArgs...)
	explanation := f.habit.Says
	switch isKnown := g.translateFlag(newRun(words, Streams{}).cmd, f) != nil; {
	case f.habit == habit.Habit{}:
		return ""
	case isKnown && f.habit.Kind == habit.ValuedFlag:
		explanation = ""
	case !isKnown && explanation == "" && strings.HasPrefix(f.habit.Ours, "--select"):
		explanation = "`--select AXIS=VALUE` selects cells, and " +
			diag.SuggestOrList("", "axis",
				slices.Compact(g.axes.AxisNames()))
	case !isKnown && explanation == "":
		explanation = "this command has no equivalent flag"
	}
	return g.formatSuggestion(explanation, words)
}
