package prove

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/internal/template"
	"tailor/internal/yamledit"
	"tailor/render"
)

// deleteUnused deletes the files in Intent.Unused that nothing needs after the edit, and notes why it keeps the other
// ones that are no longer included.
func (p *proof) deleteUnused(ctx context.Context) (err error) {
	isLoaded := p.after.loadedFiles()
	unused := slices.DeleteFunc(slices.Sorted(maps.Keys(p.Unused)), func(name string) bool {
		return !p.after.fileExists(name) || isLoaded[render.WithoutLinks(p.set.Absolute(name))]
	})
	if len(unused) == 0 {
		return nil
	}
	kept := p.after.commentSet()
	readers := p.remainingInputs()
	ignored := p.unrecoverableFiles(ctx, unused)
	deletes := false
	for _, name := range unused {
		switch why := p.reasonToKeep(name, readers, kept, ignored); {
		case why != "":
			p.note("%s is no longer included, but was not deleted because %s", p.set.Shown(name), why)
		case !p.Unused[name]:
			p.note("%s is no longer included, but was not deleted", p.set.Shown(name))
		default:
			if err := p.set.Delete(name); err != nil {
				return err
			}
			deletes = true
		}
	}
	if deletes {
		p.after, err = takeSnapshot(ctx, p.set, nil)
	}
	return err
}

// reasonToKeep returns why the file name must be kept although nothing includes it, or "". readers has the files that
// are inputs of an image, kept the comments that remain in the sources, and ignored the files that git ignores.
func (p *proof) reasonToKeep(name string, readers, kept, ignored map[string]bool) string {
	text, _ := p.set.Read(name) // the workspace has read it
	own := p.set.Absolute(name)
	unseen := p.unseenReader(name)
	switch {
	case readers[own]:
		return "it is an input of an image"
	case own != render.WithoutLinks(own):
		return "it is a link"
	case len(p.after.renderErrors) > 0:
		return "a cell with errors may read it"
	case unseen != "":
		return unseen
	case len(p.lostComments(name, text, kept)) > 0:
		return "it has comments"
	case ignored[name]:
		return "git ignores it, so no commit has a copy"
	}
	return ""
}

// unrecoverableFiles returns those of names that git ignores and that the edit does not copy or move, so that deleting
// them would lose their content. It returns nil if git ignores the whole workspace.
func (p *proof) unrecoverableFiles(ctx context.Context, names []string) map[string]bool {
	marker := p.set.Place().Marker
	ignored := revision.IgnoredAmong(ctx, p.set.Place().Dir, append(slices.Clip(names), marker))
	if ignored[marker] {
		return nil
	}
	for _, c := range p.set.Changes() {
		delete(ignored, c.Original())
	}
	return ignored
}

// remainingInputs returns the resolved paths of the files that images read after the edit. A pattern in `assets:` or in
// a script skips a file while it is included, so a file is left out if it only starts to match such a pattern in an
// unchanged cell.
func (p *proof) remainingInputs() map[string]bool {
	isRead := p.after.inputs()
	wasRead := p.before.inputs()
	for slug, now := range p.after.bySlug {
		if _, isMeant := p.Goals[slug]; isMeant || p.before.bySlug[slug] == nil {
			continue
		}
		for _, c := range now.ChangedInputs(p.before.bySlug[slug]) {
			if _, target := p.inputPaths(c); !wasRead[target] && len(now.BaseConfigs()) == 0 {
				delete(isRead, target)
			}
		}
	}
	return isRead
}

// noteLostComments prints the comments that no source has afterwards, such as those in the fragment of a removed value.
func (p *proof) noteLostComments() {
	kept := p.after.commentSet()
	for _, c := range p.set.Changes() {
		if lost := p.lostComments(c.Path, c.Before, kept); len(lost) > 0 {
			p.note("these comments were removed from %s:", p.set.Shown(c.Path))
			for _, line := range lost {
				fmt.Fprintln(&p.notes, "  "+diag.Clean(line))
			}
		}
	}
}

// lostComments returns the comments of a YAML file that are not among the kept ones.
func (p *proof) lostComments(name string, text []byte, kept map[string]bool) []string {
	includes := func(img *render.Image) bool {
		documents, _ := img.Included()
		return slices.Contains(documents, name)
	}
	if _, isYAML := source.YAMLStem(name); !isYAML && !slices.ContainsFunc(p.before.w.Images, includes) {
		return nil
	}
	doc, _ := yamledit.Open(name, text)
	return slices.DeleteFunc(doc.Notes(), func(line string) bool { return kept[commentKey(line)] })
}

// commentSet returns everything in the sources that may be a comment, normalized by [commentKey].
func (s *snapshot) commentSet() map[string]bool {
	all := map[string]bool{}
	files, _, _ := s.w.Inputs()
	for _, name := range files {
		for line := range yamledit.PossibleComments(s.w.File(name).Text) {
			all[commentKey(line)] = true
		}
	}
	return all
}

// commentKey returns a comment without each `${name}`, which a renamed axis changes.
func commentKey(comment string) string {
	for _, name := range template.Names(comment) {
		comment = template.Replace(comment, name, "")
	}
	return comment
}
