package cli

import (
	"embed"
	"fmt"
	"slices"
	"strings"

	"tailor/internal/diag"
)

// helpWidth is the column at which the list of flags in a help text is wrapped.
const helpWidth = 80

// helpTemplate is the start of every help text, as a template for urfave/cli.
const helpTemplate = `NAME:
   {{.HelpName}} - {{.Usage}}

USAGE:
   {{.HelpName}}{{with .ArgsUsage}} {{.}}{{end}} [flags]

DESCRIPTION:
   {{wrap .Description 3}}
`

// helpTexts has a file for each command: a one-line summary, an empty line, and the description.
//
//go:embed help
var helpTexts embed.FS

// helpText returns the one-line summary and the description of c, from help/.
func (c *command) helpText() (summary, description string) {
	text, _ := helpTexts.ReadFile("help/" + c.Name + ".txt")
	summary, description, _ = strings.Cut(strings.TrimSpace(string(text)), "\n\n")
	return summary, description
}

// prepareHelp fills in the help texts of inv.cmd for urfave/cli. The help of the root command also lists all commands.
func (inv *invocation) prepareHelp() {
	c := inv.cmd
	text := helpTemplate
	c.Usage, c.Description = c.helpText()
	c.ArgsUsage = c.argsUsage()
	if c == inv.root {
		c.ArgsUsage = "COMMAND"
		text += "\nCOMMANDS:\n" + inv.formatCommandGroups()
	}
	rows := make([][2]string, len(c.listedFlags))
	for i, f := range c.listedFlags {
		rows[i] = [2]string{flagSynopsis(f), flagDescription(f)}
		if f.TakesValue() && f.GetDefaultText() != "" {
			rows[i][1] += " (default: " + f.GetDefaultText() + ")"
		}
	}
	c.CustomHelpTemplate = text + "\nFLAGS:\n" + formatHelpRows(rows) + "\nSEE ALSO:\n" + formatHelpRows(c.seeAlso())
}

// seeAlso returns the rows of the help that point to the manual.
func (c *command) seeAlso() [][2]string {
	for _, t := range commandTopics {
		if slices.Contains(strings.Fields(t.commands), c.Name) {
			return [][2]string{{"tailor help " + t.topic, "read about this command in the manual"}}
		}
	}
	return [][2]string{
		{"tailor help COMMAND", "show the help of a command"},
		{"tailor help topics", "list the pages of the manual"},
		{"tailor help tutorial", "read one of those pages"},
	}
}

// argsUsage returns the positional arguments of c as its help shows them, such as `NAME [simple|base|advanced]`.
func (c *command) argsUsage() string {
	parts := make([]string, len(c.argSpecs))
	for i, n := range c.argSpecs {
		if parts[i] = strings.Join(n.choices(), "|"); n.optional && parts[i] != "" {
			parts[i] = "[" + parts[i] + "]"
		}
		if n.repeats {
			parts[i] += "..."
		}
	}
	return strings.Join(parts, " ")
}

// choices returns the allowed words of the argument, or else its placeholders, such as IMAGE and SLUG.
func (n argSpec) choices() []string {
	if n.allowed != nil {
		return n.allowed
	}
	return strings.Split(n.kind, "|")
}

// flagSynopsis returns f as the help shows it, such as `-o, --output-dir DIR`.
func flagSynopsis(f flag) string {
	long, short := flagNames(f)
	if short != "" {
		short = "-" + short + ", "
	}
	return strings.TrimSpace(short + "--" + long + " " + placeholder(f))
}

// placeholder returns the name of the value of a flag in the help, or "".
func placeholder(f flag) string {
	_, rest, _ := strings.Cut(f.GetUsage(), "`")
	name, _, _ := strings.Cut(rest, "`")
	return name
}

// flagDescription returns the usage of a flag with its allowed values.
func flagDescription(f flag) string {
	text := f.GetUsage()
	if words := allowedValues(f); words != nil {
		text += ": " + diag.Either(words)
	}
	return strings.ReplaceAll(text, "`", "")
}

// formatHelpRows formats rows of a name and a description as two columns, and wraps the descriptions at helpWidth.
func formatHelpRows(rows [][2]string) string {
	const indent, gap = "   ", 2
	column := 0
	for _, row := range rows {
		column = max(column, len(indent)+len(row[0])+gap)
	}
	var b strings.Builder
	for _, row := range rows {
		line := indent + row[0] + strings.Repeat(" ", column-len(indent)-len(row[0])-1)
		for word := range strings.FieldsSeq(strings.ReplaceAll(row[1], "`", "")) {
			if len(line)+1+len(word) > helpWidth {
				b.WriteString(line + "\n")
				line = strings.Repeat(" ", column-1)
			}
			line += " " + word
		}
		b.WriteString(line + "\n")
	}
	return b.String()
}

// formatCommandGroups lists all commands with their summaries, under the titles of commandGroups.
func (inv *invocation) formatCommandGroups() string {
	var b strings.Builder
	for _, t := range commandGroups {
		fmt.Fprintf(&b, " %s:\n", t.title)
		for name := range strings.FieldsSeq(t.commands) {
			summary, _ := inv.findCommand(name).helpText()
			fmt.Fprintf(&b, "   %-10s  %s\n", name, summary)
		}
	}
	return b.String()
}
