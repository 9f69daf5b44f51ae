package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
)

// diskPolicies make the disk of a later file change the inherited one. `tailor init NAME advanced` writes them.
const diskPolicies = "merge:\n" +
	"  - { at: storage.disks, list: index }\n" +
	`  - { at: "storage.disks[*].partitions", list: "key:id" }`

// secondDisk warns of a disk that is added to that of an earlier file. Image Customizer supports only one.
func (l *Linter) secondDisk(p directives.Place, all []*facts) {
	disks := p.Value().List()
	if len(disks) < 2 || p.Path() != "config."+string(ic.FieldDisks) {
		return
	}
	var first *yamltree.Node
	for _, f := range all {
		i := slices.IndexFunc(f.items, func(it item) bool {
			return slices.ContainsFunc(disks, func(disk *yamltree.Node) bool { return disk.Span == it.node.Span })
		})
		switch {
		case i < 0:
		case first == nil:
			first = f.items[i].node
		case p.Appends() || f.items[i].edit != "": // with a policy, a plain list adds a disk only if it has two
			l.report.Add(secondDiskWarning(f.items[i], first, p.Appends()))
		}
	}
}

// secondDiskWarning makes the warning. needsPolicy is false if the image has a policy for its disks.
func secondDiskWarning(second item, first *yamltree.Node, needsPolicy bool) diag.Diagnostic {
	inherited := in(first, first.Shown(nil))
	inherited.Text = "the inherited disk"
	d := warning(render.CodeSecondDisk, "this adds a second disk, and Image Customizer supports only one",
		"to replace the inherited disk, write `disks: { $replace: [...] }`",
		in(second.node, second.node.Shown(nil)), inherited)
	old, added := partitionIDs(first), partitionIDs(second.node)
	if second.node.Get("partitionTableType") != nil && len(old) > 0 && slices.Contains(added, old[0]) {
		d.Notes = []string{"to change only some partitions, write `disks: { $merge: { index: 0, items: [...] } }`"}
		return d // it is a whole layout
	}
	d.Notes, d.Help = []string{d.Help}, "to change the inherited disk, "
	if second.edit != "" {
		d.Help += "write a plain list in place of `" + second.edit + "`"
	}
	if needsPolicy && second.edit != "" {
		d.Help += ", and "
	}
	if needsPolicy {
		d.Help += "add these policies to image.yaml:\n" + diskPolicies
	}
	if slices.ContainsFunc(added, func(id string) bool { return slices.Contains(old, id) }) {
		d.Help += "\nThen change the values of an inherited partition with `$set`, as in `size: { $set: 8G }`"
	}
	return d
}

// partitionIDs returns the ids of the partitions that a disk lists.
func partitionIDs(disk *yamltree.Node) (ids []string) {
	for _, partition := range disk.Get("partitions").List() {
		if id := partition.Get("id"); id != nil {
			ids = append(ids, id.Value)
		}
	}
	return ids
}
