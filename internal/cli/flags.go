package cli

import (
	ucli "github.com/urfave/cli/v2"

	"tailor/render"
	"tailor/render/engine"
)

// flag is a flag of urfave/cli. Its usage text has the placeholder for its value in backquotes.
type flag = ucli.DocGenerationFlag

// flagName is the long name of a flag, without dashes. Use this type wherever the code names a flag, because
// TestFlagNames checks that each constant of this type is a declared flag.
type flagName string

// dashed returns the name as users type it, such as `--force`.
func (n flagName) dashed() string { return "--" + string(n) }

// choiceFlag is a string flag with a fixed set of allowed values.
type choiceFlag struct {
	*ucli.StringFlag

	allowed []string
}

func boolFlag(name, usage string, short ...string) flag {
	return &ucli.BoolFlag{Name: name, Aliases: short, Usage: usage}
}

func stringFlag(name, usage string, short ...string) flag {
	return &ucli.StringFlag{Name: name, Aliases: short, Usage: usage}
}

// repeatedFlag returns a string flag that may be given several times, and appends that fact to usage.
func repeatedFlag(name, usage string, short ...string) flag {
	return &ucli.StringSliceFlag{Name: name, Aliases: short, Usage: usage + "; may be repeated", KeepSpace: true}
}

func newChoiceFlag(name, usage, defaultValue string, allowed ...string) *choiceFlag {
	return &choiceFlag{&ucli.StringFlag{Name: name, Usage: usage, Value: defaultValue}, allowed}
}

// formatFlag returns a `--format` flag that allows formats. The first one is the default.
func formatFlag(formats ...string) flag {
	return newChoiceFlag("format", "print as `FORMAT`", formats[0], formats...)
}

// allowedValues returns the values that f allows, or nil if it allows any.
func allowedValues(f flag) []string {
	if c, ok := f.(*choiceFlag); ok {
		return c.allowed
	}
	return nil
}

// flagNames returns the names of a flag without dashes. short may be "".
func flagNames(f flag) (long, short string) {
	names := append(f.Names(), "")
	return names[0], names[1]
}

// longName returns the long name of f. It avoids f.Names where it can: that runs a regular expression, and every start
// of the program needs the name of each flag of each command. See BenchmarkBaseline.
func longName(f flag) flagName {
	switch f := f.(type) {
	case *ucli.BoolFlag:
		return flagName(f.Name)
	case *ucli.StringFlag:
		return flagName(f.Name)
	}
	return flagName(f.Names()[0])
}

// flagSets holds the groups of flags that several commands share. urfave/cli modifies flags while it parses, so each
// run creates its own.
type flagSets struct {
	quiet, verbose flag
	// Each of these groups includes the previous one: selection includes workspace, and so on.
	help, printing, workspace, selection []flag

	set []flag // --set, for the commands that render

	subset, output []flag
	global         []flag // accepted by every command
	legacy         []flag // hidden flags of the original tailor; only --log-dir and --engine have an effect
}

func newFlagSets() *flagSets {
	f := &flagSets{quiet: boolFlag("quiet", "print no summary", "q"), verbose: boolFlag("verbose", "list every file", "v")}
	errorFormat := newChoiceFlag("error-format", "print problems as `FORMAT`", "", "text", "short", "json", "github")
	errorFormat.DefaultText = "\"text\", or \"github\" in GitHub Actions"
	f.help = []flag{boolFlag("help", "show help", "h")}
	f.printing = append([]flag{
		errorFormat,
		boolFlag("all-errors", "print every problem, without grouping similar ones or stopping at 100"),
		newChoiceFlag("color", "choose `WHEN` to use colors", "auto", "auto", "always", "never"),
	}, f.help...)
	f.workspace = append([]flag{
		stringFlag("manifest", "use the workspace at `PATH`: a tailor.yaml, an image.yaml or a directory"),
		boolFlag("strict", "turn warnings into errors"),
	}, f.printing...)
	f.selection = append([]flag{
		repeatedFlag("select", "select only the cells with `AXIS=VALUE[,...]`", "s"),
		repeatedFlag("cell", "select only the cell `SLUG`"),
	}, f.workspace...)
	f.set = []flag{repeatedFlag("set", "override a param with `NAME=VALUE`")}
	f.subset = []flag{
		stringFlag("changed-since", "select only the cells that are new or have changed since `REV|DIR`"),
		stringFlag("shard", "split the cells into N equal shards and select the K-th, given as `K/N`"),
	}
	f.output = []flag{
		stringFlag("output-dir", "write the files to `DIR`", "o"),
		boolFlag("check", "write nothing; print what differs and exit with 3 if anything does"),
		boolFlag("dry-run", "write nothing; list what would be written and removed", "n"),
		boolFlag("force", "overwrite edited files, and files that tailor did not write"),
		boolFlag("fsync", "flush each file to the disk before it is renamed; slow"),
		f.quiet, f.verbose,
	}
	f.global = append([]flag{
		stringFlag("directory", "run as if started in `DIR`", "C"), boolFlag("version", "print the version", "V"), f.quiet,
		f.verbose,
	}, f.help...)
	for _, name := range []string{"timestamps", "engine", "host", "log-dir", "ic-log-level"} {
		f.legacy = append(f.legacy, &ucli.StringFlag{Name: name, Hidden: true})
	}
	return f
}

// isOn reports whether the boolean flag name is true.
func (inv *invocation) isOn(name flagName) bool { return inv.parsed.Bool(string(name)) }

// isSet reports whether the user has given the flag name.
func (inv *invocation) isSet(name flagName) bool { return inv.parsed.IsSet(string(name)) }

// flagValue returns the value of the string flag name or its default, or "" if the command has no such flag.
func (inv *invocation) flagValue(name flagName) string { return inv.parsed.String(string(name)) }

// flagArg returns the value of the flag name with its span on the command line.
func (inv *invocation) flagArg(name flagName) render.Arg {
	return render.Arg{Value: inv.flagValue(name), Span: inv.line.lastValue(name).Span}
}

// flagArgs returns the values of the repeated flag name with their spans on the command line.
func (inv *invocation) flagArgs(name flagName) []render.Arg {
	args := inv.line.values(name)
	for i, value := range inv.parsed.StringSlice(string(name)) {
		args[i].Value = value
	}
	return args
}

// options returns the options that all commands have.
func (inv *invocation) options() engine.Options {
	o := engine.Options{
		Workspace: inv.flagArg("manifest"), Names: inv.posArgs, Cells: inv.flagArgs("cell"), Select: inv.flagArgs("select"),
		ChangedSince: inv.flagArg("changed-since"), Shard: inv.flagArg("shard"), Strict: inv.isOn("strict"),
		Origin: inv.line.command.Span, Progress: &inv.status.progress, Set: inv.flagArgs("set"), Alert: inv.printNote,
	}
	if !inv.isOn("quiet") {
		o.Notify = inv.printNote
	}
	return o
}

// editOptions returns the options for a command that changes sources. Such a command prints what it recovers even with
// `--quiet`.
func (inv *invocation) editOptions() engine.Options {
	o := inv.options()
	o.Notify = inv.printNote
	return o
}
