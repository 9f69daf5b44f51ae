package cli

import (
	"context"
	"fmt"
	"io"
	"regexp"
	"strings"

	"tailor/internal/diag"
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
	isCode := isErrorCode(name)
	if isCode {
		engine.Inspect(ctx, engine.Options{Workspace: inv.flagArg("manifest")}, func(w *render.Workspace) {
			isCode = w.Image(name) == nil
		})
	}
	return isCode
}

// isErrorCode reports whether word has the form of an error code.
func isErrorCode(word string) bool { return regexp.MustCompile(`^[Tt]\d{3,4}$`).MatchString(word) }

// explainCode prints the section of docs/errors.md for the code in arg.
func (inv *invocation) explainCode(arg render.Arg) error {
	code := fmt.Sprintf("T%04s", arg.Value[1:]) // also for t0401 and T401
	entry := inv.manual().ErrorEntry(code, inv.outTerminal)
	if entry == "" {
		inv.usage.Add(diag.New(render.CodeUnknownName, arg.Span, "unknown error code `"+arg.Value+"`",
			"use the code in brackets at the start of a message, such as T0401 in `error[T0401]`"))
	}
	if inv.isSet("format") {
		inv.checkFormatWith("an error code", "text")
	}
	if !inv.ok() {
		return nil
	}
	_, err := io.WriteString(inv.colorOut(), entry)
	return err
}

// suggestExplain tells a user at a terminal how to look up the first of errs, unless the command line was wrong.
func (inv *invocation) suggestExplain(errs []diag.Diagnostic) {
	isText := inv.style.Format == "" || inv.style.Format == diag.Text
	if len(errs) > 0 && isText && inv.err.Width > 0 && !strings.HasPrefix(string(errs[0].Code), "T060") {
		fmt.Fprintf(inv.err, "\nFor more about this error, run `tailor explain %s`.\n", errs[0].Code)
	}
}
