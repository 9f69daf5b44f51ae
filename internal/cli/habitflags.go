package cli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/source"
	"tailor/matrix"
	"tailor/render"
)

// guessedFlag is a flag on the line, with the word that is probably its value.
type guessedFlag struct {
	name, value string
	hasValue    bool
	span        source.Span // of both
}

// guessFlag returns t with its value. For a flag of another tool, it takes that out of g.args.
func (g *suggester) guessFlag(t typedFlag) guessedFlag {
	f := guessedFlag{name: t.typed.Value, span: t.span()}
	if short := strings.TrimRight(f.name, "0123456789"); len(short) == len("-j") {
		f.name = short
	}
	next := slices.IndexFunc(g.args, func(n render.Arg) bool { return n.Span.Start == t.typed.Span.End+1 })
	switch {
	case t.value.Span != t.typed.Span:
		f.value = t.value.Value
		f.hasValue = !t.value.Span.IsZero()
	case f.name != t.typed.Value: // as in `-j4`
		f.value = t.typed.Value[len(f.name):]
		f.hasValue = true
	case next >= 0 && g.cmd.findFlag(f.name) == nil && g.isValueOf(f.name, g.args[next].Value):
		f.value = g.args[next].Value
		f.hasValue = true
		f.span.End = g.args[next].Span.End
		g.args = slices.Delete(g.args, next, next+1)
	}
	return f
}

// isValueOf reports whether word, which follows the flag name of another tool, is its value.
func (g *suggester) isValueOf(name, word string) bool {
	_, takesValue := habit.Find(name, habit.ValuedFlag)
	_, mayStandAlone := habit.Find(name, habit.Flag)
	return g.namesAxis(name) || takesValue && (!mayStandAlone || !g.selectsCells[word])
}

// habitOf returns what f means for the command c. It is the zero value if tailor does not know.
func (g *suggester) habitOf(c *command, f guessedFlag) (h habit.Habit) {
	switch {
	case !f.hasValue:
		h, _ = habit.FindFlag(f.name, habit.Flag, c.Name)
	case g.namesAxis(f.name) && c.findFlag("--select") != nil:
		h.Ours = "--select " + strings.TrimLeft(f.name, "-") + "=VALUE"
	default:
		h, _ = habit.FindFlag(f.name, habit.ValuedFlag, c.Name)
	}
	return h
}

// translate returns the arguments of the command c that do what f does for another tool. There are none if c does that
// anyway. ok is false if c cannot do it.
func (g *suggester) translate(c *command, f guessedFlag) (words []string, ok bool) {
	for pattern := range strings.SplitSeq(g.habitOf(c, f).Ours, "|") {
		name, value, _ := strings.Cut(pattern, " ")
		value = strings.Replace(value, "VALUE", g.inOurSyntax(f), 1)
		switch ours := c.findFlag(name); {
		case name == habit.Needless:
			return nil, true
		case name == "VALUE":
			cells, _ := g.splitSelectors(f.value)
			return cells, cells != nil
		case ours == nil:
			continue
		case name == "--set" && !slices.Contains(c.listedFlags, ours): // the command has it only to refuse it
			continue
		case !ours.TakesValue():
			return []string{name}, true
		case g.isPlausibleValue(ours, value):
			return []string{name, value}, true
		}
	}
	return nil, false
}

// inOurSyntax returns the value of f as tailor writes it: the `linux/arm64` of `--platform` becomes `arch=arm64`.
func (g *suggester) inOurSyntax(f guessedFlag) string {
	if strings.HasPrefix(f.value, "linux/") && f.name == "--platform" {
		return matrix.ArchAxis + "=" + strings.ReplaceAll(f.value, "linux/", "")
	}
	if g.namesAxis(f.value) {
		return strings.ReplaceAll(f.value, "==", "=")
	}
	return f.value
}

// isPlausibleValue reports whether value makes sense for f. For example, the `yaml` of `-o yaml` is not meant as an
// output directory.
func (g *suggester) isPlausibleValue(f flag, value string) bool {
	switch longName(f) {
	case "select":
		return g.namesAxis(value) || g.exampleSlug == ""
	case "set":
		return strings.Contains(value, "=") && !g.namesAxis(value)
	case "manifest":
		return isWorkspace(value) && !isMemberImage(value)
	case "jobs":
		count, _ := strconv.Atoi(value)
		return count > 0
	case "output-dir", "output":
		return isOutputPath(value)
	}
	return value != "" && (allowedValues(f) == nil || slices.Contains(allowedValues(f), value))
}

// isMemberImage reports whether name is an image below a tailor.yaml, whose settings `--manifest` would leave out.
func isMemberImage(name string) bool {
	place, _ := render.FindNamed(".", render.Arg{Value: name})
	around, _ := render.Find(place.Dir)
	return place.Standalone && !around.Standalone
}

// isOutputPath reports whether value, which follows a flag such as `-o`, is meant as a path and not as a format.
func isOutputPath(value string) bool {
	return !slices.Contains([]string{"", "yaml", "json", "wide", "name"}, value) && !strings.HasPrefix(value, "type=")
}

// flagHelp returns the help for the i-th flag on the line if it belongs to another tool or is named after an axis, and
// otherwise "". It suggests a line only if that does what the flag asks for.
func (g *suggester) flagHelp(i int) string {
	c := g.cmd
	changes := slices.Clone(g.workspaceChange)
	if c == g.root {
		c = g.findCommand("render")
		changes = append(changes, change{with: []string{c.Name}})
	}
	h := g.habitOf(c, g.flags[i])
	if _, ok := g.translate(c, g.flags[i]); !ok {
		if h.Says == "" && strings.HasPrefix(h.Ours, "--select") {
			return "`--select AXIS=VALUE` selects cells, and " +
				diag.SuggestOrList("", "axis", slices.Compact(g.axes.AxisNames()))
		}
		return h.Says
	}
	for _, f := range g.flags { // each of these has its own error, and all suggest the same line
		if words, ok := g.translate(c, f); ok && c.findFlag(f.name) == nil {
			changes = append(changes, change{f.span, words})
		}
	}
	if h.Kind == habit.ValuedFlag && h.Ours != habit.Needless {
		h.Says = "" // it explains why a value does not fit
	}
	return withAdviceToRun(h.Says, g.line.changed(changes...))
}

// flagChanges returns the changes that make the flags on the line fit words, the command that replaces the user's.
// explanation is about the flags that have to go.
func (g *suggester) flagChanges(words []string) (changes []change, explanation string) {
	c := g.findCommand(words[0])
	isMode := func(word string) bool { // they exclude each other
		return slices.Contains([]string{"--check", "--stdout", "--dry-run", "-n"}, word)
	}
	var dropped []string
	for _, f := range g.flags {
		ours, ok := g.translate(c, f)
		switch {
		case slices.ContainsFunc(append(ours, f.name), isMode) && slices.ContainsFunc(words, isMode):
			ours = nil
		case g.fitsAsTyped(c, f):
			continue
		case f.name == "--dry-run" && c.findFlag(f.name) != nil: // as in `--dry-run=client`
			ours = []string{f.name}
		case !ok:
			dropped = append(dropped, f.name)
			explanation = cmp.Or(explanation, g.habitOf(c, f).Says)
		}
		changes = append(changes, change{f.span, ours})
	}
	if dropped != nil {
		explanation = cmp.Or(explanation, "`"+c.Name+"` has no equivalent of "+diag.List(slices.Compact(dropped)))
	}
	return changes, explanation
}

// fitsAsTyped reports whether c has the flag f, and f is not meant as the flag of that name of another tool.
func (g *suggester) fitsAsTyped(c *command, f guessedFlag) bool {
	own := c.findFlag(f.name)
	switch {
	case own == nil:
		return false
	case !own.TakesValue():
		_, err := strconv.ParseBool(f.value)
		return !f.hasValue || err == nil
	case allowedValues(own) != nil, g.habitOf(c, f) != habit.Habit{}:
		return g.isPlausibleValue(own, f.value)
	}
	return true
}

// withAdviceToRun returns explanation, which may be empty, followed by the advice to run tailor with words.
func withAdviceToRun(explanation string, words []string) string {
	return strings.TrimPrefix(explanation+"; run "+quotedCommand(words), "; ")
}
