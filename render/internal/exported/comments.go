package exported

import (
	"bytes"
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"tailor/directives"
	"tailor/internal/layout"
	"tailor/internal/yamledit"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
	"tailor/render/output"
)

// lines is a multiset of trimmed lines: a line that occurs twice is counted twice.
type lines []string

// linesOf returns the lines of text that are not blank, without surrounding white space.
func linesOf(text []byte) (all lines) {
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) > 0 {
			all = append(all, string(line))
		}
	}
	return all
}

// minus returns the multiset difference: each line of b cancels one equal line of a.
func (a lines) minus(b lines) (rest lines) {
	counts := make(map[string]int, len(b))
	for _, line := range b {
		counts[line]++
	}
	for _, line := range a {
		counts[line]--
		if counts[line] < 0 {
			rest = append(rest, line)
		}
	}
	return rest
}

func (a lines) intersect(b lines) lines { return a.minus(a.minus(b)) }

// humanComments returns the comments in text, a config, except those for which [IsMachineComment] is true.
func humanComments(text []byte) lines {
	if !bytes.ContainsRune(bundle.WithoutHeader(text), '#') {
		return nil
	}
	doc, _ := yamledit.Open("", text)
	return slices.DeleteFunc(doc.Notes(), IsMachineComment)
}

// IsMachineComment reports whether line is the header of an export or an editor modeline. Such a comment describes the
// file that it is in, and must not be copied to another one.
func IsMachineComment(line string) bool { return isHeader(line) || yamledit.IsModeline(line) }

// CommentChanges returns the comments that a person has added to and deleted from the config d since its comments were
// last absorbed.
func (r *Review) CommentChanges(d output.Drift) (added, dropped []string) {
	current := humanComments(d.Text)
	last := cmp.Or(r.record.entries()[d.Path], &entry{})
	old := last.Notes
	fresh := current.minus(last.Notes)
	isKnown := last.Complete && (last.Stamp == r.record.stamp || bytes.Equal(last.Text, d.Text))
	if !isKnown && !bytes.Equal(d.Text, d.Config.Text) {
		old, fresh = r.commentsByHistory(d, last, current)
	}
	const maxDropped = 2
	if dropped = old.minus(current); len(current) == 0 && len(dropped) > maxDropped && hasRenderedLayout(d.Text) {
		return nil, nil // an earlier release regenerated the file without its comments
	}
	return fresh, dropped
}

// commentsByHistory returns the comments that the config d had before, and those in current that are new. It is used if
// last, the record entry of d, may be incomplete. It reads commits only if the config and its sources disagree about a
// comment.
func (r *Review) commentsByHistory(d output.Drift, last *entry, current lines) (old, fresh lines) {
	old = last.Notes
	fresh = current.minus(last.Notes)
	unknown := slices.DeleteFunc(slices.Clone(fresh), r.inSources(d.Config))
	// otherwise the config had no comments, so each one is new
	if last.Stamp != r.record.stamp || humanComments(last.Text) != nil {
		fresh = unknown
	}
	if len(unknown) == 0 && len(r.sourceComments(d.Config).minus(current)) == 0 {
		return old, fresh
	}
	committed, isAbsorbed := r.history.committedComments(d)
	if slices.ContainsFunc(old.minus(current), r.inSources(d.Config)) { // that commit did not absorb the config's comments
		committed = committed.minus(unknown)
	}
	old = append(old.minus(committed), committed...)
	if isAbsorbed {
		fresh = current.minus(old)
	}
	return old, fresh
}

// committedComments returns the comments that the config d had in the last commit that changed its sources. isAbsorbed
// is false if there is no such commit or if it has no parent: then nothing suggests that these comments were absorbed.
func (h *history) committedComments(d output.Drift) (_ lines, isAbsorbed bool) {
	if len(h.heads()) == 0 {
		return nil, false
	}
	changed := h.lastSourceChange(imageAtCommit{cmp.Or(h.lastLoaded[d.Path], h.heads()[0]), d.Config.Cell.Image})
	if len(changed) == 0 {
		return nil, false
	}
	return humanComments(h.readFile(changed[0], filepath.Join(h.dir, d.Path))), len(changed) > 1
}

// inSources returns a function that reports whether a comment line occurs in one of the source files of c.
func (r *Review) inSources(c *bundle.Config) func(string) bool {
	names := c.Entry().Sources
	return func(line string) bool {
		return slices.ContainsFunc(names, func(name string) bool {
			file := r.w.File(name)
			return file != nil && strings.Contains(file.Text, line) &&
				slices.Contains(slices.Collect(yamledit.PossibleComments(file.Text)), line)
		})
	}
}

// sourceComments returns the comments that the values of a config have in the sources.
func (r *Review) sourceComments(c *bundle.Config) (all lines) {
	treeOf(r.w, c.Rendering).Walk(func(n *yamltree.Node) { all = append(all, r.sourceCommentOf(n).Lines()...) })
	return all
}

// sourceCommentOf returns the comment that a value has in the file that it comes from.
func (r *Review) sourceCommentOf(n *yamltree.Node) yamledit.Comment {
	file := n.Span.File
	if file == nil || !layout.IsYAML(file.Path) {
		return yamledit.Comment{}
	}
	if r.commentCache[file] == nil {
		r.commentCache[file] = yamledit.Comments{}
		if strings.Contains(file.Text, "#") {
			root, _ := yamltree.Parse(file)
			r.commentCache[file] = (&yamledit.Document{File: file, Root: root}).Comments()
			copyCommentsToOperands(root, r.commentCache[file])
		}
	}
	return r.commentCache[file][n.Span].Without(IsMachineComment)
}

// copyCommentsToOperands gives the comment of a value such as `{ $set: x }` or `$append: [x]` to x.
func copyCommentsToOperands(root *yamltree.Node, comments yamledit.Comments) {
	if root == nil {
		return
	}
	pass := func(from, to *yamltree.Node) { comments[to.Span] = comments[from.Span].Plus(comments[to.Span]) }
	root.Walk(func(n *yamltree.Node) {
		for _, e := range n.Entries {
			switch {
			case !strings.HasPrefix(e.Key.Name, "$"):
			case len(e.Value.Items) == 1 && (e.Key.Name == directives.KeyAppend || e.Key.Name == directives.KeyPrepend):
				pass(e.Value, e.Value.Items[0])
				delete(comments, e.Value.Span)
			case len(n.Entries) == 1:
				pass(n, e.Value)
			}
		}
	})
}
