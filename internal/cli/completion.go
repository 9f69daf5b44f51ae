package cli

import (
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	ucli "github.com/urfave/cli/v2"

	"tailor/internal/revision"
	"tailor/internal/shell"
	"tailor/render"
	"tailor/render/complete"
	"tailor/render/engine"
)

func (inv *invocation) completion(context.Context) error {
	fmt.Fprint(inv.out, shell.Script(inv.posArgs[0].Value))
	return nil
}

// completeCommand is the hidden command that the scripts of the shells run at each TAB: `tailor __complete SHELL --
// ...`.
const completeCommand = "__complete"

// printCompletions answers `tailor __complete` with the candidates for the last word of a command line. It prints no
// errors, because they would appear in the line that the user is typing, and gives up after three seconds.
func printCompletions(args []string, out io.Writer) {
	if len(args) < 2 {
		return
	}
	request, ok := shell.Read(slices.Delete(args, 1, 2))
	if !ok {
		return
	}
	answer := make(chan shell.Answer, 1)
	go func() { answer <- newInvocation(request.Words, Streams{}).complete(request) }()
	select {
	case a := <-answer:
		_ = request.Print(out, a)
	case <-time.After(3 * time.Second):
	}
}

// complete returns the candidates for request.Current. inv must have been created from request.Words.
func (inv *invocation) complete(request shell.Request) shell.Answer {
	inv.changeDirectory()
	current := request.Current
	name, value, joined := strings.Cut(current, "=")
	switch isFlag := strings.HasPrefix(current, "-") && inv.line.argsBeforeDashes < 0; {
	case request.Redirect:
		return shell.Answer{Files: true}
	case inv.line.awaitsValue:
		return inv.completeValue(inv.line.flags[len(inv.line.flags)-1].typed.Value, current)
	case isFlag && joined:
		a := inv.completeValue(name, value)
		for i := range a.Candidates {
			a.Candidates[i].Text = name + "=" + a.Candidates[i].Text
		}
		return a
	case isFlag:
		return inv.completeFlag(current)
	case inv.line.command.Value == "":
		return inv.completeCommandName(request)
	}
	return inv.completePosArg(current)
}

// completeCommandName completes the name of a command, and after `help` also a topic.
func (inv *invocation) completeCommandName(request shell.Request) shell.Answer {
	var candidates []shell.Candidate
	for _, c := range inv.commands {
		summary, _ := c.helpText()
		candidates = append(candidates, shell.Candidate{Text: c.Name, Note: summary})
	}
	if len(request.Words) == 0 {
		candidates = append(candidates, shell.Candidate{Text: "help", Note: "show the help, or a page of the manual"})
	} else if request.Words[0] == "help" {
		candidates = append(candidates, inv.topicCandidates()...)
	}
	return shell.Matching(candidates, request.Current)
}

// completePosArg completes a positional argument, according to what the command expects at its position.
func (inv *invocation) completePosArg(current string) shell.Answer {
	if inv.cmd.completeArg != nil {
		return inv.cmd.completeArg(current)
	}
	return inv.completeBySpec(current)
}

// completeBySpec completes a positional argument from the argSpecs of the command.
func (inv *invocation) completeBySpec(current string) shell.Answer {
	specs := inv.cmd.argSpecs
	n := len(inv.posArgs)
	if n < len(specs) || len(specs) > 0 && specs[len(specs)-1].repeats {
		return inv.completeKind(strings.Join(specs[min(n, len(specs)-1)].choices(), "|"), current)
	}
	return shell.Answer{}
}

// completeExplain completes an image or a slug and, after the first of these, also a path in the config.
func (inv *invocation) completeExplain(current string) shell.Answer {
	if len(inv.posArgs) > 0 {
		if a := inv.completeKind("KEY", current); len(a.Candidates) > 0 {
			return a
		}
	}
	return inv.completeKind("IMAGE|SLUG", current)
}

// completeAdd completes the words after `tailor add axis` and the like.
func (inv *invocation) completeAdd(current string) shell.Answer {
	if len(inv.posArgs) == 0 {
		return inv.completeBySpec(current)
	}
	kind := map[string]string{"axis": "AXIS", "fragment": "AXIS=VALUE[,VALUE]"}[inv.posArgs[0].Value]
	if kind == "" || kind == "AXIS" && len(inv.posArgs) > 2 {
		return shell.Answer{}
	}
	a := inv.completeKind(kind, current)
	if len(inv.posArgs) == 1 {
		a.Candidates = append(inv.completeKind("IMAGE", current).Candidates, a.Candidates...)
	}
	return a
}

// completeVariant completes the `[IMAGE] AXIS=VALUE` of `tailor rename` and `tailor remove`.
func (inv *invocation) completeVariant(current string) shell.Answer {
	if len(inv.posArgs) > 1 || len(inv.posArgs) == 1 && strings.Contains(inv.posArgs[0].Value, "=") {
		return shell.Answer{}
	}
	a := inv.completeKind("AXIS=VALUE[,...]", current)
	if len(inv.posArgs) == 0 {
		a.Candidates = append(inv.completeKind("IMAGE", current).Candidates, a.Candidates...)
	}
	return a
}

// completeFlag completes the name of a flag. It omits flags that are on the line already, unless they may be repeated.
func (inv *invocation) completeFlag(current string) shell.Answer {
	var candidates []shell.Candidate
	for _, f := range inv.cmd.listedFlags {
		long, short := flagNames(f)
		if _, repeats := f.(*ucli.StringSliceFlag); len(inv.line.values(longName(f))) > 0 && !repeats {
			continue
		}
		note := flagDescription(f)
		candidates = append(candidates, shell.Candidate{Text: "--" + long, Note: note})
		if short != "" && current == "-"+short {
			candidates = append(candidates, shell.Candidate{Text: current, Note: note})
		}
	}
	return shell.Matching(candidates, current)
}

// completeValue completes the value of the flag name, such as `--format`. If the line has no command yet, the flag may
// belong to any command.
func (inv *invocation) completeValue(name, current string) shell.Answer {
	f := inv.cmd.findFlag(name)
	if inv.line.command.Value == "" {
		f = inv.findAnyFlag(name)
	}
	switch {
	case f == nil:
		return shell.Answer{}
	case allowedValues(f) != nil:
		return shell.Matching(shell.ToCandidates(allowedValues(f)), current)
	case name == "--path":
		return inv.completeKind("KEY", current)
	}
	return inv.completeKind(placeholder(f), current)
}

// completeKind completes a word by its placeholder in the help, such as `SLUG` or `REV|DIR`. A lowercase kind lists the
// allowed words, as in `bash|zsh|fish`.
func (inv *invocation) completeKind(kind, current string) (a shell.Answer) {
	switch {
	case kind == "FILE" || kind == "PATH":
		return shell.Answer{Files: true}
	case kind == "DIR" || kind == "":
		return shell.Answer{Dirs: kind != ""}
	case kind == strings.ToLower(kind):
		return shell.Matching(shell.ToCandidates(strings.Split(kind, "|")), current)
	}
	o := engine.Options{
		Workspace: inv.line.lastValue("manifest"), Names: inv.posArgs,
		Cells: inv.line.values("cell"), Select: inv.line.values("select"),
	}
	if rest, ok := strings.CutPrefix(o.Workspace.Value, "~/"); ok { // expand `~` as the shell would
		o.Workspace.Value = os.Getenv("HOME") + "/" + rest
	}
	engine.Inspect(context.Background(), o, func(w *render.Workspace) {
		names, _, takesRevisions := strings.Cut(kind, "REV|")
		a = complete.Word(w, o.Selection(), strings.TrimSuffix(names, "|"), current)
		if takesRevisions {
			a.Candidates = append(a.Candidates, completeRevision(w, current)...)
		}
	})
	a.Dirs = strings.HasSuffix(kind, "REV|DIR")
	a.Files = strings.HasSuffix(kind, "REV|FILE")
	return a
}

// completeRevision returns the branches and tags, and HEAD, that start with current. It returns nil outside of a git
// repository.
func completeRevision(w *render.Workspace, current string) []shell.Candidate {
	ctx := context.Background()
	repo, err := revision.Find(ctx, w.Dir())
	if err != nil {
		return nil
	}
	names, _ := repo.RefNames(ctx)
	return shell.Matching(shell.ToCandidates(append([]string{"HEAD"}, names...)), current).Candidates
}
