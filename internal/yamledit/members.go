package yamledit

import (
	"slices"
	"strings"
)

// overwrite replaces the value of s with want.Value. It keeps the anchor and the comment on the first line.
func (e *editor) overwrite(s slot, want member) {
	start := e.valueStart(s)
	old := s.Value.Span
	if s.flow {
		text := Flow(want.Value)
		if old.Start == old.End {
			text = " " + text
		}
		e.replace(min(e.skipBlanks(start), old.Start), old.End, text)
		return
	}
	column := e.column(s.head)
	secondLine := e.nextLine(start)
	textColumn := column + defaultIndent
	if isBlockScalar(s.Value) {
		textColumn = max(column+1, e.skipSpaces(secondLine)-secondLine)
	}
	comment := e.existing[old]
	delete(e.existing, old) // the comment is kept in the text, so do not print it again if want contains the old value
	first, rest := e.valueText(want, column, textColumn)
	e.existing[old] = comment
	end := secondLine - 1 // of the value on the first line
	switch {
	case old.Start >= secondLine || old.Start == old.End:
		end = start
	case isBlockScalar(s.Value):
		end = old.Start + strings.IndexAny(string(e.text[old.Start:]), " \t\n")
	case old.End < secondLine:
		end = old.End
	}
	if first != "" && end > start {
		start = e.skipSpaces(start)
		first = first[1:]
	}
	e.replace(start, end, first)
	e.replace(secondLine, e.nextLine(old.End), rest)
}

// editLines adds and removes the members of a map or a list without brackets.
func (e *editor) editLines(slots []slot, p editPlan) {
	first := slots[0]
	column := e.column(first.head)
	floor := 0
	if e.slotTop(first, 0) == 0 { // comments at the top of the file do not belong to the first member
		floor = e.lineStart(first.head)
	}
	lines := e.blockText(p.inserts[0], column)
	from := 0
	if e.startsLine(first.head) {
		e.insert(e.slotTop(first, floor), lines)
	} else {
		from = e.editAfterDash(slots, p, lines)
	}
	for i := from; i < len(slots); i++ {
		start := i
		for !p.kept[i] && i+1 < len(slots) && !p.kept[i+1] && e.slotBottom(slots[i]) == e.lineStart(slots[i+1].head) {
			i++
		}
		end := e.slotBottom(slots[i])
		switch {
		case p.kept[i]:
			e.insert(end, e.blockText(p.inserts[i+1], column))
		case i+1 < len(slots) && end == e.lineStart(slots[i+1].head): // a comment above may be about the next one too
			e.replace(e.lineStart(slots[start].head), end, "")
		default:
			e.replace(e.slotTop(slots[start], floor), e.skipBlankLine(end, column, p, i), "")
		}
		floor = end
	}
}

// editAfterDash handles a block whose first slot shares its line with a dash. It replaces the slots before the first
// kept one with lines, and returns the number of replaced slots.
func (e *editor) editAfterDash(slots []slot, p editPlan, lines string) int {
	start := slots[0].head
	firstKept := slices.Index(p.kept, true)
	if firstKept < 0 {
		e.replace(start, e.slotBottom(slots[len(slots)-1]), strings.TrimLeft(lines, " "))
		return len(slots)
	}
	end := start
	var comments strings.Builder
	if firstKept > 0 {
		line := e.slotBottom(slots[firstKept-1])
		end = e.skipSpaces(line)
		for i, h := range e.commentsAbove {
			if h.start == line { // the start of this line is replaced, so its new comment moves into the replacement
				comments.WriteString(h.text)
				e.commentsAbove[i].text = ""
			}
		}
	}
	e.replace(start, end, strings.TrimLeft(lines+comments.String()+spaces(e.column(start)), " "))
	return firstKept
}

// editBrackets adds and removes the members of a map or a list in brackets.
func (e *editor) editBrackets(slots []slot, p editPlan) {
	end := slots[len(slots)-1].Value.Span.End
	last := len(slots) - 1 // that stays
	for last >= 0 && !p.kept[last] {
		last--
	}
	if last < 0 {
		e.replace(slots[0].head, end, flowMembers(p.inserts[0]))
		return
	}
	if len(p.inserts[0]) > 0 {
		e.insert(slots[slices.Index(p.kept, true)].head, flowMembers(p.inserts[0])+", ")
	}
	if from := e.valueEnd(slots[last]); from < end && !strings.Contains(string(e.text[from:end]), "#") {
		e.replace(from, end, "")
		slots = slots[:last+1]
	}
	for i, s := range slots {
		if !p.kept[i] {
			e.removeFromBrackets(s)
		} else if more := p.inserts[i+1]; len(more) > 0 {
			e.insert(e.valueEnd(s), ", "+flowMembers(more))
		}
	}
}

// removeFromBrackets removes a slot with the comma after it, and its line if nothing else is on it.
func (e *editor) removeFromBrackets(s slot) {
	start, end := s.head, s.Value.Span.End
	if e.nextIsOneOf(e.skipBlanks(end), ",") {
		end = e.skipSpaces(e.skipBlanks(end) + 1)
	}
	if e.startsLine(start) && e.nextIsOneOf(end, "#\n") {
		start, end = e.lineStart(start), e.nextLine(end)
	}
	e.replace(start, end, "")
}

// valueEnd returns the offset at which a comma can be inserted after s, a slot in brackets. If s has no value, that is
// after the space that its colon needs.
func (e *editor) valueEnd(s slot) int {
	if at := s.Value.Span; at.Start == at.End {
		return e.skipSpaces(at.End)
	}
	return s.Value.Span.End
}

// editBracketLines adds and removes the members of a `[...]` or `{...}` in which each member has its own lines. An
// appended last member gets a trailing comma only if the previous last member had one.
func (e *editor) editBracketLines(slots []slot, p editPlan) {
	hasComma := func(s slot) bool { return e.nextIsOneOf(e.skipBlanks(s.Value.Span.End), ",") }
	column := e.column(slots[0].head)
	endsInComma := hasComma(slots[len(slots)-1])
	lines := func(next int) string {
		var b strings.Builder
		for i, m := range p.inserts[next] {
			c := gatherComments(m.Value, true, e.existing).Plus(gatherComments(m.Value, true, e.added))
			comma := ","
			if i == len(p.inserts[next])-1 && !endsInComma && !slices.Contains(p.kept[next:], true) {
				comma = ""
			}
			b.WriteString(commentLines(c.Above, column) + spaces(column) + flowMembers([]member{m}) + comma +
				trailingComment(c.Behind) + "\n" + commentLines(c.Below, column))
		}
		return b.String()
	}
	e.insert(e.slotTop(slots[0], 0), lines(0))
	for i, s := range slots {
		if !p.kept[i] {
			e.removeFromBrackets(s)
		} else if len(p.inserts[i+1]) > 0 {
			if !hasComma(s) { // the comma must precede a comment that is added to the same line
				e.splices = slices.Insert(e.splices, 0, splice{e.valueEnd(s), e.valueEnd(s), ","})
			}
			e.insert(e.nextLine(s.Value.Span.End), lines(i+1))
		}
	}
}

// skipBlankLine returns where the deletion of slot i, which ends at end, should stop. It includes the blank line below
// the slot if a nested block would otherwise begin with that line.
func (e *editor) skipBlankLine(end, column int, p editPlan, i int) int {
	if column > 0 && len(p.inserts[0]) == 0 && slices.Index(p.kept, true) > i && e.nextIsOneOf(end, "\n") {
		return e.nextLine(end)
	}
	return end
}
