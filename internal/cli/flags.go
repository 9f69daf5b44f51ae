package cli

import (
	"fmt"

	ucli "github.com/urfave/cli/v2"

	"tailor/render"
	"tailor/render/engine"
)

// flag is a flag of the library. Its usage has the name of its value in backquotes.
type flag = ucli.DocGenerationFlag

// choiceFlag takes one of some words.
type choiceFlag struct {
	*ucli.StringFlag

	words []string
}

func onOff(name, usage string, short ...string) flag {
	return &ucli.BoolFlag{Name: name, Aliases: short, Usage: usage}
}

func valued(name, usage string, short ...string) flag {
	return &ucli.StringFlag{Name: name, Aliases: short, Usage: usage}
}

func repeated(name, usage string, short ...string) flag {
	return &ucli.StringSliceFlag{Name: name, Aliases: short, Usage: usage + "; may be repeated", KeepSpace: true}
}

func choice(name, usage, fallback string, words ...string) *choiceFlag {
	return &choiceFlag{&ucli.StringFlag{Name: name, Usage: usage, Value: fallback}, words}
}

// format is --format. The first word is the default.
func format(words ...string) flag { return choice("format", "print as `FORMAT`", words[0], words...) }

// wordsOf returns the values that a flag allows, or nil for any text.
func wordsOf(f flag) []string {
	if c, ok := f.(*choiceFlag); ok {
		return c.words
	}
	return nil
}

// namesOf returns the names of a flag without dashes. short may be "".
func namesOf(f flag) (long, short string) {
	names := append(f.Names(), "")
	return names[0], names[1]
}

// longName returns the first name of a flag. Every start of the program needs it for each flag of each command, and the
// library's Names would run a regular expression each time; see BenchmarkBaseline.
func longName(f flag) string {
	switch f := f.(type) {
	case *ucli.BoolFlag:
		return f.Name
	case *ucli.StringFlag:
		return f.Name
	}
	return f.Names()[0]
}

// flagSets are the flags that several commands have. The library writes to flags, so each run has its own.
type flagSets struct {
	quiet, verbose flag
	// Each of these ends with the one before it.
	help, printing, workspace, selection []flag

	set []flag // --set, for the commands that render

	part, output []flag
	program      []flag // every command takes them
	ignored      []flag // the original tailor has them for builds
}

func newFlagSets() *flagSets {
	f := &flagSets{quiet: onOff("quiet", "print no summary", "q"), verbose: onOff("verbose", "list every file", "v")}
	errorFormat := choice("error-format", "print problems as `FORMAT`", "", "text", "short", "json", "github")
	errorFormat.DefaultText = `"text", in a workflow of GitHub "github"`
	f.help = []flag{onOff("help", "show help", "h")}
	f.printing = append([]flag{
		errorFormat,
		onOff("all-errors", "print each problem, also similar ones and more than 100"),
		choice("color", "color problems `WHEN`", "auto", "auto", "always", "never"),
	}, f.help...)
	f.workspace = append([]flag{
		valued("manifest", "use the workspace of `PATH`, a tailor.yaml, an image.yaml or a directory"),
		onOff("strict", "turn warnings into errors"),
	}, f.printing...)
	f.selection = append([]flag{
		repeated("select", "take only cells with `AXIS=VALUE[,...]`", "s"),
		repeated("cell", "take only the cell `SLUG`"),
	}, f.workspace...)
	f.set = []flag{repeated("set", "override a param with `NAME=VALUE`")}
	f.part = []flag{
		valued("changed-since", "take only cells that are new or have another digest than in `REV|DIR`"),
		valued("shard", "take only one of N equal parts of the cells, given as `K/N`"),
	}
	f.output = []flag{
		valued("output-dir", "write below `DIR`", "o"),
		onOff("check", "write nothing; print what differs and exit with 3 if anything does"),
		onOff("dry-run", "write nothing; list what would be written and removed", "n"),
		onOff("force", "overwrite files that tailor did not write, and edits"),
		onOff("fsync", "flush each file to the disk before it is renamed; slow"),
		f.quiet, f.verbose,
	}
	f.program = append([]flag{
		valued("directory", "run as if started in `DIR`", "C"), onOff("version", "print the version", "V"), f.quiet,
		f.verbose,
	}, f.help...)
	for _, name := range []string{"timestamps", "engine", "host", "log-dir", "ic-log-level"} {
		f.ignored = append(f.ignored, &ucli.StringFlag{Name: name, Hidden: true})
	}
	return f
}

// is reports whether a flag is on.
func (s *run) is(name string) bool { return s.flags.Bool(name) }

// text returns the value of a flag, or "".
func (s *run) text(name string) string { return s.flags.String(name) }

// arg returns the value of a flag with its place.
func (s *run) arg(name string) render.Arg {
	return render.Arg{Value: s.text(name), Span: s.line.last(name).Span}
}

// args returns the values of a repeated flag with their places.
func (s *run) args(name string) []render.Arg {
	args := s.line.values(name)
	for i, value := range s.flags.StringSlice(name) {
		args[i].Value = value
	}
	return args
}

// options returns the options that all commands have.
func (s *run) options() engine.Options {
	o := engine.Options{
		Workspace: s.arg("manifest"), Names: s.names, Cells: s.args("cell"), Select: s.args("select"),
		ChangedSince: s.arg("changed-since"), Shard: s.arg("shard"), Strict: s.is("strict"),
		Origin: s.line.command.Span, Progress: &s.status.progress, Set: s.args("set"),
	}
	if !s.is("quiet") {
		o.Notify = s.remark
	}
	return o
}

// editOptions returns the options of a command that changes sources. It says what it recovers even with --quiet.
func (s *run) editOptions() engine.Options {
	o := s.options()
	o.Notify = s.remark
	return o
}

func (s *run) remark(text string) { fmt.Fprintln(s.err, text) }
