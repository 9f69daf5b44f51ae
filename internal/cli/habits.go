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
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/engine"
)

// suggester turns a command line that tailor does not understand, often one meant for another tool, into a suggestion
// that works in this workspace.
type suggester struct {
	*invocation

	args            []render.Arg  // the positional arguments before `--`, without flag values and a workspace path
	flags           []guessedFlag // indexed like the flags of the line
	workspaceChange []change      // turns the path of a workspace into `--manifest`; nil if there is no such argument

	imageNames   []string
	axes         matrix.Matrix   // the axes of all images
	selectsCells map[string]bool // true for the words on the line that name an image or a cell
	exampleSlug  string          // the slug of the first cell; "" without a workspace
	writeCommand string          // "render" or "export", whichever writes the configs of this workspace
	inGit        bool
}

// newSuggester inspects the workspace, and pairs each flag of another tool with the argument that is probably its
// value.
func (inv *invocation) newSuggester() *suggester {
	g := &suggester{invocation: inv, selectsCells: map[string]bool{}, writeCommand: "render"}
	engine.Inspect(context.Background(), engine.Options{Workspace: inv.line.lastValue("manifest")}, g.readWorkspace)
	g.args = slices.Clone(inv.posArgs)
	if inv.line.argsBeforeDashes >= 0 {
		g.args = g.args[:inv.line.argsBeforeDashes]
	}
	for _, t := range inv.line.flags {
		g.flags = append(g.flags, g.guessFlag(t))
	}
	i := slices.IndexFunc(g.args, func(n render.Arg) bool { return isWorkspace(n.Value) })
	takesCells := inv.cmd == inv.root || inv.cmd.findFlag("--select") != nil
	if g.exampleSlug == "" && i >= 0 && takesCells { // `kustomize build DIR`
		engine.Inspect(context.Background(), engine.Options{Workspace: g.args[i]}, g.readWorkspace)
		g.workspaceChange = []change{{g.args[i].Span, []string{"--manifest", g.args[i].Value}}}
		g.args = slices.Delete(g.args, i, i+1)
	}
	if inv.line.values("set") != nil { // an export refuses it
		g.writeCommand = "render"
	}
	return g
}

// readWorkspace records what suggestions need from w: its axes, an example slug, which words on the line select cells,
// whether it is in git, and whether its configs are exported.
func (g *suggester) readWorkspace(w *render.Workspace) {
	_, g.inGit = revision.HeadStamp(render.WithoutLinks(w.Dir()))
	slugs := map[string]bool{}
	for _, c := range w.Plan(render.Selection{}).Cells {
		for _, o := range c.Outputs {
			slugs[o.Slug] = true
			if g.exampleSlug != "" {
				continue
			}
			dir := relpath.Resolve(w.Dir(), cmp.Or(w.Settings.ExportDir, c.Image.Dir))
			g.exampleSlug = o.Slug
			if exists(filepath.Join(dir, o.File)) ||
				exists(filepath.Join(w.Dir(), render.OutputManifest)) {
				g.writeCommand = "export"
			}
		}
	}
	for _, img := range w.Images {
		g.imageNames = append(g.imageNames, img.Name)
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
			return g.suggestCommand(h.Says, words)
		}
	}
	if h.Ours != "" {
		return g.suggestCommand(h.Says,
			[]string{strings.Replace(strings.Fields(h.Ours)[0], "WRITE", g.writeCommand, 1), "--help"})
	}
	return h.Says
}

// expandPattern replaces the placeholders in pattern, one alternative of [habit.Habit.Ours], with the user's arguments.
// fits reports whether the result can run.
func (g *suggester) expandPattern(pattern []string) (words []string, fits bool) {
	cells, others := g.splitSelectors(source.Values(g.args)...)
	lists := map[string][]string{"NAMES": source.Values(g.args), "REV": others}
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
			words = append(words, g.exampleSelection()...)
		case word == "CONFIG" && len(cells) == 0:
			return nil, false
		case word == strings.ToUpper(word):
			words = append(words, cells...)
			words = append(words, g.misspelledSelections(words)...)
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
	trial := newInvocation(words, Streams{})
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

// suggestCommand returns explanation, followed by the advice to run the user's line with words in place of its command
// and its positional arguments.
func (g *suggester) suggestCommand(explanation string, words []string) string {
	if slices.Contains(words, "--help") {
		return withAdviceToRun(explanation, words)
	}
	if isOutputPath(g.line.lastValue("output-dir").Value) { // as in `helm template --output-dir`
		words = slices.DeleteFunc(words, func(word string) bool { return word == "--stdout" })
	}
	changes, aboutFlags := g.flagChanges(words)
	changes = append(changes, change{g.line.command.Span, words})
	for _, arg := range g.args {
		changes = append(changes, change{at: arg.Span})
	}
	changes = append(changes, g.workspaceChange...)
	return withAdviceToRun(strings.Trim(aboutFlags+"; "+explanation, "; "), g.line.changed(changes...))
}

// misspelledSelections returns the arguments that resemble an image or a cell, and are not yet among words. Without
// them, a suggestion would select all cells. Other names, such as that of a release in helm, have no meaning here.
func (g *suggester) misspelledSelections(words []string) []string {
	_, unknown := g.splitSelectors(source.Values(g.args)...)
	return slices.DeleteFunc(unknown, func(name string) bool {
		return slices.Contains(words, name) || diag.Nearest(matrix.Image(name), g.imageNames) == ""
	})
}

// exampleSelection returns the slug of some cell, or nothing if the user's flags select cells.
func (g *suggester) exampleSelection() []string {
	if g.line.values("select") != nil || g.line.values("cell") != nil {
		return nil
	}
	return []string{g.exampleSlug}
}
