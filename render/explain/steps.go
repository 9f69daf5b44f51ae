package explain

import (
	"fmt"
	"strings"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/items"
	"tailor/internal/template"
	"tailor/internal/yamltree"
)

// heading returns a line with subject and the cells that it is about, followed by an empty line.
func (l layout) heading(subject string, slugs []string) string {
	cells := strings.Join(slugs, ", ")
	if len(slugs) > 1 {
		cells = diag.Count(len(slugs), "cell") + ": " + cells
	}
	return l.wrap(subject+"   in "+cells, "    ") + "\n\n"
}

// body returns the text of s below the heading: the table of events, the result and its details.
func (l layout) body(s *Story) string {
	var events [][]string
	for i, e := range s.Events {
		mark := " "
		if e.Holds {
			mark = "*"
		}
		events = append(events, []string{fmt.Sprintf("%s%2d", mark, i+1), e.String(), e.Reason, e.Did})
		for _, site := range e.Via {
			events = append(events, []string{"", "└─ included at " + site.String()})
		}
	}
	return l.formatTable("  ", events) + "\n" + l.wrap("result: "+s.result, "    ") + "\n" + l.details(s)
}

// Result returns the final value as text, followed by the names that it uses, its items or keys, and the items that
// were removed.
func (s *Story) Result() string { return "result: " + s.result + "\n" + layout{lineWidth}.details(s) }

// details returns the tables below the result: the names in the value, its items or keys, and the removed items.
func (l layout) details(s *Story) string {
	var removedRows [][]string
	keyRows := make([][]string, 0, len(s.Keys))
	for _, k := range s.Keys {
		state := diag.Count(k.Contributions, "contribution")
		if k.Removed {
			state = "removed"
		}
		keyRows = append(keyRows, []string{k.Key, k.String(), k.Reason, state})
	}
	text := l.namesText(s.Names, "  ") + l.itemsText(s.Items) + l.formatTable("  ", keyRows)
	if len(s.Gone) == 0 {
		return text
	}
	for _, g := range s.Gone {
		removedRows = append(removedRows,
			[]string{"", g.String() + reasonSuffix(g.Reason), "by " + g.By.String() + reasonSuffix(g.ByReason)})
	}
	maxWidth := l.remainingWidth(removedRows)
	for i, g := range s.Gone {
		removedRows[i][0] = formatItem(g.node, maxWidth)
	}
	return text + "removed:\n" + l.formatTable("  ", removedRows)
}

// itemsText returns a table of the items in list with their places. If that is too wide, the file and the reason are
// printed once, above the consecutive items that share them.
func (l layout) itemsText(list []item) string {
	rows := make([][]string, len(list))
	for i, item := range list {
		rows[i] = []string{fmt.Sprintf("[%d]", i), "", item.String(), item.Reason}
	}
	l.fillItemColumn(rows, list)
	if l.remainingWidth(rows) >= 0 {
		return l.formatTable("  ", rows)
	}
	for i, item := range list {
		rows[i] = []string{"  " + rows[i][0], "", fmt.Sprintf("line %d", item.Line)}
	}
	l.fillItemColumn(rows, list)
	var out strings.Builder
	for from, to := 0, 1; from < len(list); to++ {
		if first := list[from]; to == len(list) || list[to].File != first.File || list[to].Reason != first.Reason {
			out.WriteString(l.wrap("  "+first.File+reasonSuffix(first.Reason), "      ") + "\n")
			out.WriteString(l.formatTable("  ", rows[from:to]))
			from = to
		}
	}
	return out.String()
}

// fillItemColumn writes each item of list into the empty second column of its row, shortened to fit the line.
func (l layout) fillItemColumn(rows [][]string, list []item) {
	maxWidth := l.remainingWidth(rows)
	for i, item := range list {
		rows[i][1] = formatItem(item.node, maxWidth)
	}
}

// namesText returns a table of the `${name}`s in a template with their values, followed by the names that those values
// use.
func (l layout) namesText(names []nameUse, indent string) string {
	rows := make([][]string, len(names))
	var below []string
	for i, n := range names {
		rows[i] = []string{template.Ref(n.Name), "`" + n.Value + "`", n.Kind, n.setText, n.atText}
		if len(n.Names) > 0 {
			below = append(below, indent+"in ${"+n.Name+"}:\n", l.namesText(n.Names, indent+"  "))
		}
	}
	return l.formatTable(indent, rows) + strings.Join(below, "")
}

// reasonSuffix returns " (reason)", or "" if reason is empty.
func reasonSuffix(reason string) string {
	if reason == "" {
		return ""
	}
	return " (" + reason + ")"
}

// describeResult describes the final value. last is the value of the last event, which is still a template if names
// were filled in.
func describeResult(value, last *yamltree.Node) string {
	switch {
	case value == nil:
		return "nothing"
	case value.Kind == yamltree.Scalar && last.Has(yamltree.HasTemplate) &&
		directives.ShownText(value) != directives.Shown(last):
		return directives.ShownText(value) + ", from the template " + directives.Shown(last)
	// the template was expanded with the params of a part
	case value.Kind == yamltree.Scalar && template.Is(value.Span.Text()):
		return directives.ShownText(value)
	}
	return describeValue(value)
}

// describeEvent says in a few words what e did, such as "appends 2 items".
func describeEvent(e directives.Event) string {
	if e.Repeated || e.Directive != "" {
		return describeOverride(e)
	}
	value := describeValue(directives.Body(e.Node))
	by := e.Priority.By()
	switch {
	case e.Outranked:
		return value + by + " is overridden"
	case e.Outranks:
		return describeOutranking(e, value) + by + ", overriding " + describeValue(e.Before)
	case e.After != nil && directives.IsDirective(e.Node):
		return describeListEdits(e)
	case e.Before == nil || e.After == nil || e.Before.Kind != e.After.Kind:
		return "sets " + value + by
	case e.After.Kind == yamltree.Map:
		return "merges " + diag.ListAtMost(e.Node.Keys(), 6)
	case e.After.Kind == yamltree.List:
		return describeListMerge(e)
	case yamltree.SameScalar(e.Before, directives.Body(e.Node)):
		return "repeats " + value
	case yamltree.SameScalar(e.Before, e.After):
		return "sets " + value + by + ", in conflict with " + describeValue(e.Before)
	}
	return "sets " + value + ", overriding " + describeValue(e.Before) + " (`scalar: last`)"
}

// describeOutranking describes an event that overrode a value of a lower priority. value is the new value, formatted.
func describeOutranking(e directives.Event, value string) string {
	if e.After != nil && directives.IsDirective(e.Node) {
		return describeListEdits(e)
	}
	return "sets " + value
}

// describeListMerge describes how a list without directives was merged into the inherited list.
func describeListMerge(e directives.Event) string {
	added := len(e.After.Items) - len(e.Before.Items) + len(e.Gone)
	appends := "appends " + diag.Count(added, "item")
	switch merged := len(e.Node.Items) - added; {
	case e.Policy == directives.ListReplace:
		return "sets " + describeValue(e.Node) + ", overriding " + describeValue(e.Before) + " (`list: replace`)"
	case e.Policy == directives.ListSet || merged == 0:
		return appends
	case added == 0:
		return "merges " + diag.Count(merged, "item")
	default:
		return "merges " + diag.Count(merged, "item") + ", " + appends
	}
}

// describeOverride describes a `$set`, `$replace` or `$unset`, or a `$use` of a part that was merged already.
func describeOverride(e directives.Event) string {
	over := ""
	switch {
	case e.Before == nil:
	case !e.Holds && yamltree.Equal(e.Before, e.After):
		over = ", overridden by " + describeValue(e.Before)
	default:
		over = ", overriding " + describeValue(e.Before)
	}
	switch {
	case e.Repeated:
		return "`$use` " + describeValue(e.Node) + ", which is already merged"
	case e.Above != "":
		return "`" + e.Directive + "` of the whole `" + e.Above + "`" + over
	case e.Directive == directives.KeyUnset:
		return "`$unset`" + over
	case e.Directive == directives.KeyReplace:
		return "`$replace` with " + describeValue(e.Node.Entries[0].Value) + over
	}
	return "`$set` " + describeValue(directives.Body(e.Node)) + over
}

// describeValue returns a short form of n: a scalar or directive as it is written, a map with an id in brief, and any
// other map or list by its size.
func describeValue(n *yamltree.Node) string {
	switch {
	case directives.IsDirective(n) || n.Kind == yamltree.Scalar:
		return directives.Shown(n)
	case items.Name(n) != "" && !n.Has(yamltree.HasDirective):
		return "`" + items.Brief(n, lineWidth/3) + "`"
	case n.Kind == yamltree.Map:
		return "a map of " + diag.Count(len(n.Entries), "key")
	}
	return "a list of " + diag.Count(len(n.Items), "item")
}

// describeListEdits says how many items each list directive of e edited.
func describeListEdits(e directives.Event) string {
	var words []string
	for _, d := range directives.Table() {
		if e.Node.Get(d.Name) != nil {
			words = append(words, d.Did+" "+diag.Count(countEditedItems(e, d.Name), "item"))
		}
	}
	return strings.Join(words, ", ")
}

// countEditedItems returns how many items the directive name edited in e. A directive without operands edits all items.
func countEditedItems(e directives.Event, name string) (count int) {
	if e.Node.Get(name).Kind == yamltree.Scalar {
		return len(e.After.Items)
	}
	for _, o := range directives.Operands(e.Node) {
		switch {
		case o.Directive != name:
		case o.Role == directives.NamedItems:
			count = len(e.Gone)
		case name == directives.KeyUnion: // without items that the list already had
			count = countContained(o.Node.Items, e.After.Items)
		default:
			count += len(o.Node.Items)
		}
	}
	return count
}

// countContained returns how many nodes of wanted are in list, compared by pointer. It searches from the end, where new
// items are.
func countContained(wanted, list []*yamltree.Node) int {
	missing := make(map[*yamltree.Node]bool, len(wanted))
	for _, item := range wanted {
		missing[item] = true
	}
	all := len(missing)
	for i := len(list) - 1; i >= 0 && len(missing) > 0; i-- {
		delete(missing, list[i])
	}
	return all - len(missing)
}

// formatItem returns the list item n in backquotes, shortened to about columns characters.
func formatItem(n *yamltree.Node, columns int) string {
	return "`" + items.Brief(n, columns-len("``")) + "`"
}
