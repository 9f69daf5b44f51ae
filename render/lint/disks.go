package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
	"tailor/render"
)

// diskPolicies are the policies that merge the disk of a later file into the inherited disk. `tailor init NAME
// advanced` writes them.
const diskPolicies = "merge:\n" +
	"  - { at: storage.disks, list: index }\n" +
	`  - { at: "storage.disks[*].partitions", list: "key:id" }`

// secondDisk warns of a disk that is added beside the disk of an earlier file. Image Customizer supports only one.
func (l *Linter) secondDisk(r render.Rendering) {
	disks := ic.FieldDisks.In(r.Config).List()
	if len(disks) < 2 {
		return
	}
	first := slices.MinFunc(disks, func(a, b *yamltree.Node) int { return compareOrder(r.Cell, a, b) })
	for _, disk := range disks {
		if compareOrder(r.Cell, disk, first) == 0 {
			continue
		}
		inherited := labelAt(first, first.Shown(nil))
		inherited.Text = "the inherited disk"
		d := warning(render.CodeSecondDisk, "this adds a second disk, and Image Customizer supports only one", "",
			labelAt(disk, disk.Shown(nil)), inherited)
		d.Help, d.Notes = secondDiskHelp(r.Cell, first, disk)
		l.addConfigWarning(d, disk)
	}
}

// secondDiskHelp explains how to make the disk second modify or replace the inherited disk first.
func secondDiskHelp(cell *render.Cell, first, second *yamltree.Node) (help string, notes []string) {
	const replace = "to replace the inherited disk, write `disks: { $replace: [...] }`"
	old, added := partitionIDs(first), partitionIDs(second)
	// second is a complete layout
	if second.Get("partitionTableType") != nil && len(old) > 0 && slices.Contains(added, old[0]) {
		return replace, []string{"to change only a part of it, write `disks: { $merge: { index: 0, items: [...] } }`"}
	}
	help = "to change the inherited disk, "
	_, edit := findInSource(cell, second)
	switch merges := mergesDisks(cell.Image); {
	case merges && edit == "":
		help += "list only one disk here"
	case merges:
		help += "write a plain list in place of `" + edit + "`"
	case edit == "":
		help += "add these policies to image.yaml:\n" + diskPolicies
	default:
		help += "write a plain list in place of `" + edit + "`, and add these policies to image.yaml:\n" + diskPolicies
	}
	return help + partitionsHelp(first, old, added), []string{replace}
}

// partitionsHelp returns further lines of help for merging partitions into disk. old has the ids of disk's partitions,
// and added those of the new ones. It may overwrite added.
func partitionsHelp(disk *yamltree.Node, old, added []string) (help string) {
	isOld := func(id string) bool { return slices.Contains(old, id) }
	if slices.ContainsFunc(added, isOld) {
		help += "\nChange the values of an inherited partition with `$set`, as in `size: { $set: 8G }`."
	}
	partitions := disk.Get("partitions").List()
	if len(old) == 0 || len(slices.DeleteFunc(added, isOld)) == 0 {
		return help
	}
	last := partitions[len(partitions)-1]
	id := old[len(old)-1]
	if size := last.Get("size"); last.Get("end").IsNull() && (size.IsNull() || size.Value == "grow") {
		help += "\n`" + id + "` fills the disk and must stay last, so put new partitions before it:\n" +
			"`partitions: { $insert: { before: { $match: { id: " + id + " } }, items: [...] } }`"
	}
	return help
}

// mergesDisks reports whether an image has a policy that merges disks by position.
func mergesDisks(img *render.Image) bool {
	return slices.ContainsFunc(img.Policies(), func(p directives.Policy) bool {
		return p.List == directives.ListIndex && p.At.Covers(yamltree.Path{}.Key(ic.LayoutKey).Key(ic.DisksKey))
	})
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
