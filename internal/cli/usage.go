package cli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/engine"
)

// misuse reports a wrong command line.
func (s *run) misuse(at source.Span, message, help string) {
	s.usage.Add(diag.New(engine.CodeUsage, at, message, help))
}

// checkLine reports all that is wrong on the line, with its place and what to write. The library would name only the
// first fault.
func (s *run) checkLine() {
	if word := s.line.command; !word.Span.IsZero() && s.cmd == s.program {
		s.misuse(word.Span, "unknown command `"+word.Value+"`", s.commandHelp(word.Value))
		return
	}
	if !s.line.isOn("help") && !s.line.isOn("version") {
		s.checkNames()
	}
	guess := sync.OnceValue(s.guess)
	for i, t := range s.line.flags {
		f := s.cmd.flag(t.typed.Value)
		_, notBool := strconv.ParseBool(t.value.Value)
		switch {
		case f == nil:
			s.misuse(t.typed.Span, "`"+s.line.title()+"` has no flag `"+t.typed.Value+"`",
				cmp.Or(s.buildFlagHelp(t), guess().flagHelp(i), s.nearFlag(t)))
		case !f.TakesValue() && notBool != nil:
			s.misuse(t.value.Span, "`"+t.typed.Value+"` cannot be `"+t.value.Value+"`", "write `"+t.typed.Value+"` alone")
		case t.value.Value == "": // often from a variable that is not set
			s.misuse(t.typed.Span, "`"+t.typed.Value+"` needs a value", "write `"+t.typed.Value+" VALUE`")
		case t.name == "output-dir" && t.value.Value == "-" && s.cmd.flag("--check") == nil:
			s.misuse(t.value.Span, "`"+t.typed.Value+"` names the directory with the configs here",
				"leave it out: `"+s.line.title()+"` prints its result anyway")
		case wordsOf(f) != nil:
			s.oneOf(t.typed.Value, t.value, wordsOf(f))
		}
	}
}

// checkNames compares the names on the line with those that the command takes.
func (s *run) checkNames() {
	title, wanted := s.line.title(), s.cmd.names
	help := "write `" + strings.TrimSpace(title+" "+s.cmd.argsUsage()) + "`"
	if len(s.names) < len(wanted) && wanted[0].optional && !wanted[len(wanted)-1].optional { // the first is left out
		wanted = wanted[1:]
	}
	for i, want := range wanted {
		switch {
		case i >= len(s.names) && !want.optional:
			s.misuse(s.line.command.Span, "`"+title+"` needs "+diag.Either(want.choices()), help)
		case i < len(s.names) && want.words != nil && !slices.Contains(want.words, s.names[i].Value):
			s.misuse(s.names[i].Span, "`"+title+"` does not know `"+s.names[i].Value+"`",
				diag.Suggest(s.names[i].Value, want.words, cmp.Or(s.addHelp(), "write "+diag.Either(want.words))))
		}
	}
	if len(s.names) > len(wanted) && !slices.ContainsFunc(wanted, func(n name) bool { return n.repeats }) {
		extra := s.names[len(wanted)]
		s.misuse(extra.Span, "`"+extra.Value+"` is one word too many", help)
	}
}

// exclusive reports the first two of some flags that are both given, unless the line has another fault.
func (s *run) exclusive(names ...string) {
	given := slices.DeleteFunc(names, func(name string) bool {
		return !s.flags.IsSet(name) || !s.cmd.flag("--"+name).TakesValue() && !s.is(name)
	})
	if len(given) > 1 && s.ok() {
		s.conflict(given[1], given[0])
	}
}

// conflict reports a flag that cannot be combined with another one.
func (s *run) conflict(name, other string) {
	because := map[string]string{"changed-since": ": make cannot see what is in a revision"}[other]
	s.misuse(s.arg(name).Span, "`--"+name+"` cannot be combined with `--"+other+"`", "leave one of the two out"+because)
}

// oneOf reports a value that a flag does not allow.
func (s *run) oneOf(flag string, value render.Arg, words []string) {
	if !slices.Contains(words, value.Value) {
		s.misuse(value.Span, "`"+flag+"` cannot be `"+value.Value+"`",
			diag.Choose(value.Value, "value", words))
	}
}

// commandHelp returns the help about an unknown command.
func (s *run) commandHelp(name string) string {
	names := make([]string, 0, len(s.commands))
	for _, c := range s.commands {
		names = append(names, c.Name)
	}
	g := s.guess()
	if h, ok := habit.Find(name, habit.Command); ok {
		return g.commandHelp(h)
	}
	if cells, _ := g.cells(name); len(cells) > 0 { // as a target of make
		g.names = append([]string{name}, g.names...)
		return g.commandHelp(habit.Habit{Ours: "render CELLS"})
	}
	if near := diag.Nearest(name, append(names, "--help")); near != "" {
		return "did you mean `tailor " + near + "`?"
	}
	return "tailor has nothing of that name; `tailor --help` lists its commands by task"
}

// nearFlag returns the help about an unknown flag. It suggests the flag with the most similar name or, as for
// `-sarch=arm64`, a short flag with a separate value.
func (s *run) nearFlag(t typedFlag) string {
	typed, bare := t.typed.Value, strings.TrimLeft(t.typed.Value, "-")
	names := make([]string, len(s.cmd.flags))
	near, apart := "", ""
	for i, f := range s.cmd.flags {
		long, short := namesOf(f)
		names[i] = "--" + long
		first, _, _ := strings.Cut(long, "-")
		if near == "" && (diag.Nearest(bare, []string{long, first}) != "" || bare == long[:1]) {
			near = "did you mean `--" + long + "`?"
		}
		if rest, ok := strings.CutPrefix(t.word, "-"+short); ok && short != "" && f.TakesValue() {
			apart = "write `-" + short + " " + rest + "`"
		}
	}
	if i := slices.IndexFunc(s.commands, func(c *command) bool { return c.flag(typed) != nil }); i >= 0 {
		if s.cmd == s.program {
			return "name a command first, as in `tailor " + s.commands[i].Name + " " + typed + "`"
		}
		apart = "leave it out: it is a flag of `tailor " + s.commands[i].Name + "`"
	}
	return cmp.Or(near, apart, "it has nothing of the kind; `"+s.line.title()+" --help` lists its flags")
}

// addHelp returns the help about `tailor add` with words such as `edition=lab` or a file, or "".
func (s *run) addHelp() string {
	if s.cmd.Name != "add" {
		return ""
	}
	g := s.guess()
	words := strings.Fields(strings.ReplaceAll(strings.Join(g.names, " "), "=", " "))
	switch i := slices.IndexFunc(words, g.isAxis); {
	case i >= 0 && i+1 < len(words):
		return g.help("", append([]string{"add", "axis"}, words[i:]...))
	case exists(g.names[0]):
		return "tailor finds sources by their paths, and `tailor absorb FILE` takes a new config"
	}
	return "write `image`, `axis` or `fragment`; a new variant is a value of an axis, as in `tailor add axis edition lab`"
}
