package yamledit

import (
	"slices"
	"strings"

	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// editor compares a document with the wanted tree, and collects the splices. Its methods take a value in three forms:
// written has aliases as they are in the text, old has them expanded, and want is the new value.
type editor struct {
	text
	printer

	newValues     map[*yamltree.Node]*yamltree.Node // the new value of each old node still in the text, to check aliases
	splices       []splice
	commentsAbove []splice // new comments above members; applied after other insertions at the same offset
}

// computeSplices returns the edits that give d the data of want and the comments in added. If the root cannot be edited
// member by member, one splice replaces all of it.
func (d *Document) computeSplices(want *yamltree.Node, added Comments, mode safeMode) []splice {
	e := editor{text: d.terminatedText(), printer: printer{mode, defaultIndents(), d.Comments(), added}}
	e.newValues = map[*yamltree.Node]*yamltree.Node{}
	want = orEmpty(want)
	start, end := len(e.text), len(e.text)
	if d.Root != nil {
		written := yamltree.ParseAsWritten(d.File)
		e.learnIndents(written)
		if e.editCollection(written, d.Root, want) {
			return append(e.splices, e.commentsAbove...)
		}
		start, end = written.Span.Start, e.nextLine(written.Span.End)
	}
	if needsBlockStyle(want) {
		return []splice{{start, end, e.blockText(members(want), 0)}}
	}
	first, rest := e.valueText(member{Value: want}, 0, defaultIndent)
	return []splice{{start, end, first[1:] + "\n" + rest}}
}

// replace records a splice that replaces the bytes from start to end with text. It does not modify e.text.
func (e *editor) replace(start, end int, text string) {
	if start < end || text != "" {
		e.splices = append(e.splices, splice{start, end, text})
	}
}

// insert records a splice that inserts text at the offset at.
func (e *editor) insert(at int, text string) { e.replace(at, at, text) }

// sameMeaning is like [yamltree.Equal], but a string that starts with `$` must also be plain in both or in neither,
// because quotes matter for `$unset` and `${name}`.
func sameMeaning(a, b *yamltree.Node) bool {
	return yamltree.Equal(a, b) &&
		(!strings.HasPrefix(a.Value, "$") || (a.Style == yamltree.Plain) == (b.Style == yamltree.Plain))
}

// editMember edits the existing member s, whose expanded value is old, so that it has the key and the value of want.
func (e *editor) editMember(s slot, old *yamltree.Node, want member) {
	if s.Key != nil && s.Key.Name != want.Key.Name {
		e.replace(s.Key.Span.Start, s.Key.Span.End, KeyText(want.Key, s.flow))
	}
	var done bool
	switch {
	case isAlias(s.Value):
		done = sameMeaning(e.newValues[old], want.Value)
	case old.Kind == yamltree.Scalar:
		endsAtEOF := isBlockScalar(old) && old.Span.End == len(old.Span.File.Text) // a line after it changes its value
		done = sameMeaning(old, want.Value) && (!e.quoteBlocks || !endsAtEOF)
	case !s.flow && outgrowsLine(s.Value, old, want.Value):
	default:
		done = e.editCollection(s.Value, old, want.Value)
	}
	if !isAlias(s.Value) {
		e.newValues[old] = want.Value
	}
	if !done {
		e.overwrite(s, want)
	}
	if !s.flow || s.ownLines {
		e.addComments(s, want.Value, done)
	}
}

// addComments inserts at s the comments that e.added has for want, unless s already has them. That includes the
// comments of nested values that have no line of their own. editedInPlace is false if the value of s was overwritten.
func (e *editor) addComments(s slot, want *yamltree.Node, editedInPlace bool) {
	bracketed := editedInPlace && inBrackets(s.Value) && !e.hasOwnLines(s.Value) ||
		!editedInPlace && !needsBlockStyle(want)
	existing := gatherComments(s.Value, bracketed, e.existing)
	e.insertComment(s, gatherComments(want, bracketed, e.added).Without(existing.Has))
}

// editCollection edits a map or a list member by member. It returns false if the caller must overwrite the whole value
// instead.
func (e *editor) editCollection(written, old, want *yamltree.Node) bool {
	if old.Kind == want.Kind && written.Size() == 1 && want.Size() > 1 && !needsBlockStyle(want) {
		e.insert(written.Span.Start+1, flowMembers(members(want)))
		return true
	}
	if old.Kind != want.Kind || old.Size() == 1 || want.Size() == 1 {
		return sameMeaning(old, want)
	}
	slots := e.slots(written)
	p := editPlan{kept: make([]bool, len(slots)), inserts: make([][]member, len(slots)+1)}
	if old.Kind == yamltree.Map {
		e.matchEntries(slots, old, want, p)
	} else {
		e.matchItems(slots, old, want, p)
	}
	switch {
	case inBrackets(written) && e.hasOwnLines(written):
		e.editBracketLines(slots, p)
	case inBrackets(written):
		e.editBrackets(slots, p)
	default:
		e.editLines(slots, p)
	}
	return true
}

// editPlan records which slots of a map or a list are kept, and where new members are inserted. New members follow a
// kept slot, or come first.
type editPlan struct {
	kept    []bool     // by slot
	inserts [][]member // the new members before each slot; the last element is for the end
}

// matchEntries matches the entries of want with slots by key name, or by key span if the key was renamed. It edits the
// matched slots and fills in p. Existing entries keep their order.
func (e *editor) matchEntries(slots []slot, old, want *yamltree.Node, p editPlan) {
	byName := map[string]int{}
	bySpan := map[source.Span]int{}
	for i, s := range slots {
		byName[s.Key.Name] = i
		bySpan[s.Key.Span] = i
		p.kept[i] = s.Key.Span.Text() == "<<" && !e.expandMerges
	}
	values := map[string]*yamltree.Node{}
	for _, m := range old.Entries {
		values[m.Key.Name] = m.Value
	}
	wanted := make([]member, len(slots))
	next := 0
	for _, m := range want.Entries {
		i, ok := byName[m.Key.Name]
		if !ok {
			i, ok = bySpan[m.Key.Span]
		}
		switch {
		case ok:
			wanted[i] = m
			p.kept[i] = true
			next = i + 1
		case !e.expandMerges && e.mergeKeyProvides(values[m.Key.Name], m.Value):
			next = byName["<<"] + 1
		default:
			p.inserts[next] = append(p.inserts[next], m)
		}
	}
	for i, s := range slots {
		if wanted[i].Value != nil {
			e.editMember(s, values[s.Key.Name], wanted[i])
		}
	}
}

// mergeKeyProvides reports whether the merge key (`<<`) supplies the value want after the edit. old is the value that
// it supplied before, or nil.
func (e *editor) mergeKeyProvides(old, want *yamltree.Node) bool {
	if now := e.newValues[old]; now != nil {
		old = now
	}
	return sameMeaning(old, want)
}

// matchItems matches the items of want with slots by span, in order. It edits the matched slots and fills in p.
func (e *editor) matchItems(slots []slot, old, want *yamltree.Node, p editPlan) {
	indexesBySpan := map[source.Span][]int{}
	for i, item := range old.Items {
		indexesBySpan[item.Span] = append(indexesBySpan[item.Span], i)
	}
	next := 0
	for _, m := range members(want) {
		all := indexesBySpan[m.Value.Span]
		at, _ := slices.BinarySearch(all, next)
		if at == len(all) {
			p.inserts[next] = append(p.inserts[next], m)
			continue
		}
		i := all[at]
		p.kept[i] = true
		next = i + 1
		e.editMember(slots[i], old.Items[i], m)
	}
}

// outgrowsLine reports whether written, a one-line value in brackets without anchors and aliases, gains members and is
// then too long for one line.
func outgrowsLine(written, old, want *yamltree.Node) bool {
	return want.Size() > old.Size() && inBrackets(written) && !strings.ContainsAny(written.Span.Text(), "\n&*") &&
		tooLongForLine(want)
}
