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

// lines are lines without their indentation. A line counts as often as it is there.
type lines []string

func linesOf(text []byte) (all lines) {
	for line := range bytes.Lines(text) {
		if line = bytes.TrimSpace(line); len(line) > 0 {
			all = append(all, string(line))
		}
	}
	return all
}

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

func (a lines) common(b lines) lines { return a.minus(a.minus(b)) }

// notesOf returns the comments of a config that are for people.
func notesOf(text []byte) lines {
	if !bytes.ContainsRune(bundle.WithoutHeader(text), '#') {
		return nil
	}
	doc, _ := yamledit.Open("", text)
	return slices.DeleteFunc(doc.Notes(), IsMachineComment)
}

// IsMachineComment reports whether a comment is about the file that has it, and must not go to another one.
func IsMachineComment(line string) bool { return isHeader(line) || yamledit.IsModeline(line) }

// Notes returns the comments that a person has added to a config and taken out of it, since the sources were last told.
func (r *Review) Notes(d output.Drift) (added, dropped []string) {
	now, last := notesOf(d.Text), cmp.Or(r.record.entries()[d.Path], &entry{})
	old, fresh := last.Notes, now.minus(last.Notes)
	isKnown := last.Complete && (last.Stamp == r.record.stamp || bytes.Equal(last.Text, d.Text))
	if !isKnown && !bytes.Equal(d.Text, d.Config.Text) {
		old, fresh = r.notesByHistory(d, last, now)
	}
	const mostAtOnce = 2
	if dropped = old.minus(now); len(now) == 0 && len(dropped) > mostAtOnce && isInLayout(d.Text) {
		return nil, nil // an earlier release has printed it anew
	}
	return fresh, dropped
}

// notesByHistory returns the comments that a config had and those that are new, where the record does not know all. It
// asks the commits only if the config and its sources disagree about a comment.
func (r *Review) notesByHistory(d output.Drift, last *entry, now lines) (old, fresh lines) {
	old, fresh = last.Notes, now.minus(last.Notes)
	unknown := slices.DeleteFunc(slices.Clone(fresh), r.inSources(d.Config))
	if last.Stamp != r.record.stamp || notesOf(last.Text) != nil { // else each comment is new
		fresh = unknown
	}
	if len(unknown) == 0 && len(r.notesFor(d.Config).minus(now)) == 0 {
		return old, fresh
	}
	committed, isTold := r.history.notes(d)
	if slices.ContainsFunc(old.minus(now), r.inSources(d.Config)) { // that commit has not told them
		committed = committed.minus(unknown)
	}
	if old = append(old.minus(committed), committed...); isTold {
		fresh = now.minus(old)
	}
	return old, fresh
}

// notes returns the comments that a config had when its sources were last changed. isTold is false if the history
// begins there: then nothing says that the sources have been told of them.
func (h *history) notes(d output.Drift) (_ lines, isTold bool) {
	if len(h.heads()) == 0 {
		return nil, false
	}
	changed := h.lastChange(origin{cmp.Or(h.oldest[d.Path], h.heads()[0]), d.Config.Cell.Image})
	if len(changed) == 0 {
		return nil, false
	}
	return notesOf(h.file(changed[0], filepath.Join(h.dir, d.Path))), len(changed) > 1
}

// inSources returns the test whether a source of a config has a comment.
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

// notesFor returns the comments that the values of a config have in the sources.
func (r *Review) notesFor(c *bundle.Config) (all lines) {
	r.treeOf(c.Rendering).Walk(func(n *yamltree.Node) { all = append(all, r.commentOf(n).Lines()...) })
	return all
}

// commentOf returns the comment that a value has in the file that it comes from.
func (r *Review) commentOf(n *yamltree.Node) yamledit.Comment {
	file := n.Span.File
	if file == nil || !layout.IsYAML(file.Path) {
		return yamledit.Comment{}
	}
	if r.comments[file] == nil {
		r.comments[file] = yamledit.Comments{}
		if strings.Contains(file.Text, "#") {
			root, _ := yamltree.Parse(file)
			r.comments[file] = (&yamledit.Document{File: file, Root: root}).Comments()
			passToOperands(root, r.comments[file])
		}
	}
	return r.comments[file][n.Span].Without(IsMachineComment)
}

// passToOperands gives the comment of a value such as `{ $set: x }` or `$append: [x]` to x.
func passToOperands(root *yamltree.Node, comments yamledit.Comments) {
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
