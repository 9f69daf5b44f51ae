package cli

import (
	"context"
	"fmt"
	"path"
	"regexp"
	"strings"

	"tailor/docs"
	"tailor/internal/diag"
	"tailor/internal/screen"
	"tailor/render"
	"tailor/render/engine"
)

// asksForCode reports whether the only argument of `tailor explain` has the form of an error code, such as T0401, and
// no image has that name.
func (inv *invocation) asksForCode(ctx context.Context) bool {
	if len(inv.posArgs) != 1 {
		return false
	}
	name := inv.posArgs[0].Value
	isCode, _ := regexp.MatchString(`^[Tt]\d{3,4}$`, name)
	if isCode {
		engine.Inspect(ctx, engine.Options{Workspace: inv.flagArg("manifest")}, func(w *render.Workspace) {
			isCode = w.Image(name) == nil
		})
	}
	return isCode
}

// explainCode prints the section of docs/errors.md for the code in arg.
func (inv *invocation) explainCode(arg render.Arg) error {
	code := fmt.Sprintf("T%04s", arg.Value[1:]) // also for t0401 and T401
	_, section, found := strings.Cut(docs.Errors, "\n## "+code+": ")
	if !found {
		inv.usage.Add(diag.New(render.CodeUnknownName, arg.Span, "unknown error code `"+arg.Value+"`",
			"use the code in brackets at the start of a message, such as T0401 in `error[T0401]`"))
	}
	inv.checkFormatWith("an error code", "text")
	if !inv.ok() {
		return nil
	}
	_, err := inv.out.WriteString(code + ": " + sectionText(section, inv.outTerminal))
	return err
}

// sectionText converts Markdown to plain text, up to the next heading of an error code or a chapter.
func sectionText(markdown string, t screen.Terminal) string {
	const fence = "```"
	markdown = regexp.MustCompile(`(?m)^##? T0`).Split(markdown, 2)[0]
	caption := regexp.MustCompile("^\\*\\*`(.+)`\\*\\*(.*)$") // the name of a file, above its content
	var text strings.Builder
	for i, part := range strings.Split(markdown, fence) {
		if i%2 == 1 {
			text.WriteString(exampleText(part, t) + "\n\n")
			continue
		}
		for paragraph := range strings.SplitSeq(strings.TrimSpace(part), "\n\n") {
			switch file := caption.FindStringSubmatch(paragraph); {
			case paragraph == "" || strings.HasPrefix(paragraph, "<!--"):
			case file == nil:
				text.WriteString(paragraphText(paragraph, t) + "\n\n")
			case file[2] == "":
				text.WriteString(file[1] + ":\n")
			default: // an empty file, which has a sentence instead of a block
				text.WriteString(file[1] + file[2] + "\n\n")
			}
		}
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// paragraphText wraps a paragraph or a list for t, or to the width of the help. A link becomes its text and the page.
func paragraphText(paragraph string, t screen.Terminal) string {
	link := regexp.MustCompile(`\[([^]]+)\]\(([^)#]+)[^)]*\)`)
	paragraph = link.ReplaceAllStringFunc(paragraph, func(match string) string {
		parts := link.FindStringSubmatch(match)
		return parts[1] + " (" + path.Join("docs", parts[2]) + ")"
	})
	if t.Width == 0 {
		t.Width = helpWidth
	}
	items := strings.Split(strings.ReplaceAll(paragraph, "\n* ", "\x00* "), "\x00")
	for i, item := range items {
		hang := 0
		if strings.HasPrefix(item, "* ") {
			hang = len("* ")
		}
		items[i] = t.Wrap(strings.Join(strings.Fields(item), " "), hang)
	}
	return strings.Join(items, "\n")
}

// exampleText indents a code block, which starts with its language. In a console block, the messages are wrapped
// for t.
func exampleText(block string, t screen.Terminal) string {
	language, text, _ := strings.Cut(strings.TrimSuffix(block, "\n"), "\n")
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight("  "+line, " ")
		if language == "console" && !strings.HasPrefix(line, "$ ") && !strings.Contains(line, " | ") {
			lines[i] = t.Wrap(lines[i], len(lines[i])-len(strings.TrimLeft(lines[i], " "))+len("  "))
		}
	}
	return strings.Join(lines, "\n")
}

// suggestExplain tells a user at a terminal how to look up the first of errs, unless the command line was wrong.
func (inv *invocation) suggestExplain(errs []diag.Diagnostic) {
	isText := inv.style.Format == "" || inv.style.Format == diag.Text
	if len(errs) > 0 && isText && inv.err.Width > 0 && !strings.HasPrefix(string(errs[0].Code), "T060") {
		fmt.Fprintf(inv.err, "\nFor more about this error, run `tailor explain %s`.\n", errs[0].Code)
	}
}
