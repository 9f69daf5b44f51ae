package cli

import (
	"context"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/manual"
	"tailor/internal/shell"
)

// allTopics is the argument of `tailor help` that lists the topics.
const allTopics = "topics"

// manual returns the pages that are built into the program.
func (inv *invocation) manual() manual.Manual { return manual.Open(inv.commandNames()) }

// asksForTopic reports whether the line is `tailor help WORD` with a word that is not a command.
func (inv *invocation) asksForTopic() bool {
	return inv.line.command.Value == "help" && !inv.line.isOn("help") &&
		len(inv.posArgs) > 0 && inv.findCommand(inv.posArgs[0].Value) == nil
}

// showTopic runs `tailor help TOPIC`. TOPIC may also be an error code.
func (inv *invocation) showTopic(ctx context.Context) error {
	word := inv.posArgs[0]
	pages := inv.manual()
	topic, isTopic := pages.Find(word.Value)
	switch {
	case isTopic:
		return inv.page(ctx, pages.Page(topic, inv.outTerminal))
	case word.Value == allTopics || word.Value == "help":
		return inv.page(ctx, pages.List(inv.outTerminal))
	case isErrorCode(word.Value):
		return inv.explainCode(word)
	}
	inv.usageError(word.Span, "unknown command or topic `"+word.Value+"`", inv.unknownTopicHelp(pages, word.Value))
	return nil
}

// unknownTopicHelp suggests the topics that are about word, tailor's equivalent of another tool's command, a similar
// name, or the topics that mention word most often.
func (inv *invocation) unknownTopicHelp(pages manual.Manual, word string) string {
	if strings.HasPrefix(word, "$") { // `$remove` is not a typo of the command
		return "see " + helpCommands([]string{"directives", "interpolation"})
	}
	if titled := pages.Titled(word); len(titled) > 0 {
		return "see " + helpCommands(titled)
	}
	if h, isHabit := habit.Find(word, habit.Command); isHabit {
		command, _, _ := strings.Cut(strings.Replace(h.Ours, "WRITE", "render", 1), " ")
		if command == "" {
			return h.Says
		}
		if inv.findCommand(command) != nil {
			return "see " + helpCommands([]string{command})
		}
	}
	names := append(inv.commandNames(), allTopics)
	for _, topic := range pages {
		names = append(names, topic.Name)
	}
	if near := diag.Nearest(word, names); near != "" {
		return "did you mean " + inv.line.suggest(change{inv.posArgs[0].Span, []string{near}}) + "?"
	}
	if mentioning := pages.Mentioning(word); len(mentioning) > 0 {
		return "the manual mentions it; see " + helpCommands(mentioning)
	}
	return "run `tailor help topics` to list the topics, or `tailor --help` to list the commands"
}

// helpCommands lists the commands that show the first few of topics.
func helpCommands(topics []string) string {
	const most = 4
	commands := make([]string, 0, most)
	for _, topic := range topics[:min(len(topics), most)] {
		commands = append(commands, "tailor help "+topic)
	}
	return diag.Either(commands)
}

// topicCandidates returns the topics for completion.
func (inv *invocation) topicCandidates() []shell.Candidate {
	pages := inv.manual()
	candidates := make([]shell.Candidate, len(pages))
	for i, topic := range pages {
		candidates[i] = shell.Candidate{Text: topic.Name, Note: topic.Title}
	}
	return slices.Concat(candidates, []shell.Candidate{{Text: allTopics, Note: "List the pages of the manual"}})
}
