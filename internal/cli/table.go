package cli

import (
	"context"
	"slices"
	"strings"

	ucli "github.com/urfave/cli/v2"

	"tailor/docs/schema"
	"tailor/render/scaffold"
)

// command is a command of the library, with what the help, the completion and the messages need to know of it.
type command struct {
	*ucli.Command

	names []name
	flags []flag // that the help lists; Flags also has those that every command takes
}

// name is a word after the command that is no flag.
type name struct {
	kind              string   // such as `IMAGE|SLUG`
	words             []string // in place of a kind: the allowed words
	optional, repeats bool
}

// anyOf takes any number of names of a kind.
func anyOf(kind string) []name { return []name{{kind: kind, optional: true, repeats: true}} }

// declare makes the program and its commands.
func (s *run) declare() {
	f := newFlagSets()
	s.common = slices.Concat(f.program, f.ignored)
	s.program = s.command("tailor", func(context.Context) error { return ucli.ShowAppHelp(s.flags) }, nil, f.program)
	s.commands = slices.Concat(s.configCommands(f), s.sourceCommands(f), s.listCommands(f))
	for _, name := range []string{"export", "init", "import", "absorb", "add", "rename", "remove"} {
		c := s.named(name) // its help does not list --set, and the engine says why it refuses that
		c.Flags = append(c.Flags, f.set[0])
	}
}

// tasks are the groups of commands in the help.
var tasks = []struct{ title, commands string }{
	{"Render and understand", "render explain validate"},
	{"Start and change a workspace", "init import add rename remove"},
	{"Keep committed configs", "export absorb"},
	{"Review a change", "diff affected report"},
	{"Build the images", "build commands matrix"},
	{"Look around", "list show slugs"},
	{"Set up", "schema completion version"},
}

// sourceCommands change the sources of a workspace.
func (s *run) sourceCommands(f *flagSets) []*command {
	image := name{kind: "IMAGE", optional: true}
	dryRun := []flag{onOff("dry-run", "write nothing; print the diff of the sources", "n")}
	return []*command{
		s.command("init", s.init, []name{{kind: "NAME"}, {words: scaffold.Names, optional: true}}, []flag{
			choice("template", "start from `TEMPLATE`", "base", scaffold.Names...),
		}, f.printing),
		s.command("import", s.importConfigs, []name{{kind: "FILE", repeats: true}}, []flag{
			valued("file-name", "read the names of the configs as `TEMPLATE`, such as ${edition}-${arch}"),
			valued("image", "call the image `NAME`"),
			repeated("ignore-order", "let the list at `PATH` be sorted, such as os.packages.install"),
			onOff("dry-run", "write nothing; list what would be written", "n"),
		}, f.printing),
		s.command("absorb", s.absorb, anyOf("FILE"), []flag{
			valued("output-dir", "take the configs that were exported to `DIR`", "o"),
			onOff("force", "let each FILE win where its sources changed the same value"),
			onOff("dry-run", "write nothing; print the diff of the sources", "n"),
		}, f.workspace),
		s.command("add", s.add, append([]name{{words: []string{"image", "axis", "fragment"}}}, anyOf("")...), f.workspace),
		s.command("rename", s.rename, []name{image, {kind: "AXIS[=OLD]"}, {kind: "NEW"}}, dryRun, f.workspace),
		s.command("remove", s.remove, []name{image, {kind: "AXIS=VALUE"}}, dryRun, f.workspace),
	}
}

// configCommands render configs.
func (s *run) configCommands(f *flagSets) []*command {
	cells := anyOf("IMAGE|SLUG")
	from := &ucli.StringFlag{Name: "from", Usage: "compare with `REV|DIR`", DefaultText: `"HEAD"`}
	to := valued("to", "compare `REV|DIR`, not the working tree")
	return []*command{
		s.command("render", s.render, cells, f.output, f.part, []flag{
			onOff("watch", "render again whenever a file is saved, until Ctrl-C", "w"),
			onOff("stdout", "print the configs and write nothing"),
			choice("assets", "do `WHAT` with the files that configs name", "", "copy", "none"),
			valued("depfile", "write what the result depends on to `FILE`, for make and ninja"),
			valued("stamp", "touch `FILE` after success; it is the target in --depfile"),
		}, f.set, f.selection),
		s.command("export", s.export, cells, f.output, f.selection),
		s.command("explain", s.explain, append(anyOf("IMAGE|SLUG"), name{kind: "PATH", optional: true}), []flag{
			valued("path", "show where the value at `PATH` comes from, such as os.hostname"),
			onOff("blame", "print the config with the place of every line"),
			onOff("with-config", "print the merged config too"),
			format("text", "json", "mermaid"),
		}, f.set, f.selection),
		s.command("validate", s.validate, cells, f.part, []flag{
			valued("with", "also run `CMD` on every config; exit code 0 accepts it"), f.quiet,
		}, f.set, f.selection),
		s.command("diff", s.diff, anyOf("IMAGE|SLUG|REV|DIR"), []flag{
			from, to,
			onOff("stat", "print counts only"),
			format("text", "json", "markdown"),
			onOff("exit-code", "exit with 3 if anything differs"),
		}, f.set, f.selection),
		s.command("affected", s.affected, anyOf("IMAGE|SLUG|REV|FILE"), []flag{
			from, to, format("text", "json"), onOff("removed", "print the slugs that are gone instead"),
		}, f.set, f.selection),
		s.command("report", s.report, cells, []flag{
			valued(from.Name, from.Usage),
			&ucli.StringFlag{
				Name: "output", Aliases: []string{"o"}, Usage: "write the page to `FILE`", Value: "tailor-report.html",
			},
			onOff("open", "open the page in your browser"),
			f.quiet,
		}, f.set, f.selection),
	}
}

// listCommands build images, and describe the workspace and the program.
func (s *run) listCommands(f *flagSets) []*command {
	cells, field := anyOf("IMAGE|SLUG"), name{words: []string{"name", "dir", "outputs", "features"}, optional: true}
	calls := []flag{
		&ucli.StringFlag{Name: "images-dir", Usage: "write the images into `DIR`", DefaultText: `"artifacts"`},
		&ucli.StringFlag{
			Name: "ic", Usage: "start Image Customizer with `CMD`",
			DefaultText: "$" + programVariable + `, else "imagecustomizer"`,
		},
	}
	return []*command{
		s.command("build", s.build, cells, f.part, calls, []flag{
			&ucli.StringFlag{Name: "jobs", Aliases: []string{"j"}, Usage: "build `N` images at once", Value: "1"},
			onOff("force", "also build the images that are current"),
			onOff("dry-run", "write nothing; list the images that would be built", "n"),
			f.quiet, onOff("verbose", "print the log of Image Customizer", "v"),
		}, f.set, f.selection),
		s.command("commands", s.printCalls, cells, f.part, []flag{
			format("sh", "json", "make", "ninja"),
			valued("output-dir", "read the configs that were rendered into `DIR`", "o"),
		}, calls, f.set, f.selection),
		s.command("matrix", s.matrix, cells, f.part, []flag{
			format("table", "json", "csv", "slugs", "github", "ado", "gitlab"),
			valued("shards", "make at most `N` jobs, of several cells each"),
			valued("ado", "print the jobs as a command that sets the output variable `VAR` of Azure Pipelines"),
		}, f.set, f.selection),
		s.command("slugs", s.slugs, cells, f.part, f.set, f.selection),
		s.command("list", s.list, cells, []flag{format("text", "json")}, f.set, f.selection),
		s.command("show", s.show, []name{{kind: "IMAGE|SLUG"}, field}, []flag{format("text", "json")}, f.set, f.workspace),
		s.command("schema", s.schema, []name{{words: schema.Names, optional: true}}, []flag{
			onOff("write", "write all schemas into .tailor/ of the workspace"),
		}, f.workspace),
		s.command("completion", s.completion, []name{{words: []string{"bash", "zsh", "fish"}}}, f.help),
		s.command("version", s.showVersion, nil, f.help),
	}
}

// command makes a command. Its texts are in help/.
func (s *run) command(word string, do func(context.Context) error, names []name, flags ...[]flag) *command {
	c := &command{&ucli.Command{Name: word, HideHelp: true}, names, slices.Concat(flags...)}
	taken := map[string]bool{}
	for _, f := range slices.Concat(c.flags, s.common) {
		if long := longName(f); !taken[long] {
			taken[long], c.Flags = true, append(c.Flags, f)
		}
	}
	c.Action = func(parsed *ucli.Context) error {
		if s.flags = parsed; s.is("version") {
			return s.showVersion(parsed.Context)
		}
		return do(parsed.Context)
	}
	return c
}

// flag returns the flag with a name such as `--output-dir` or `-o`, or nil. `-vv` is the same as `-v`.
func (c *command) flag(typed string) flag {
	for _, other := range c.Flags {
		f, _ := other.(flag)
		long, short := namesOf(f)
		again, isShort := strings.CutPrefix(typed, "-"+short)
		if !f.TakesValue() {
			again = strings.Trim(again, short)
		}
		if typed == "--"+long || short != "" && isShort && again == "" {
			return f
		}
	}
	return nil
}

// anyFlag returns a flag of the command, else of another one, or nil.
func (s *run) anyFlag(typed string) flag {
	if !strings.HasPrefix(typed, "-") {
		return nil
	}
	for _, c := range append([]*command{s.cmd}, s.commands...) {
		if f := c.flag(typed); f != nil {
			return f
		}
	}
	return nil
}

// named returns the command with a name, or nil.
func (s *run) named(name string) *command {
	if i := slices.IndexFunc(s.commands, func(c *command) bool { return c.Name == name }); i >= 0 {
		return s.commands[i]
	}
	return nil
}
