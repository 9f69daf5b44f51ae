package adopt

import (
	"path"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/layout"
	"tailor/matrix"
	"tailor/render"
	"tailor/render/importer"
)

// nameImages gives each image the first of its candidates that no other image has or wants at that step.
func (im *Import) nameImages() {
	taken := map[string]bool{}
	if im.before != nil {
		for _, img := range im.before.Images {
			taken[img.Name] = true
		}
	}
	for _, dir := range slices.Concat(im.lone, im.neighbors) {
		if name := parse(im.onDisk(path.Join(dir, layout.Image))).Get("name"); name != nil {
			taken[name.Value] = true
		}
	}
	if im.Name.Value != "" {
		im.useName(taken[im.Name.Value])
		return
	}
	rest := slices.Clone(im.Images)
	for step := 0; len(rest) > 0; step++ {
		wanted := map[string]int{}
		for i, img := range rest {
			if names := im.candidates(img); step < len(names) {
				img.Name = names[step]
			} else {
				img.Name = names[len(names)-1] + "-" + strconv.Itoa(step-len(names)+i+1)
			}
			wanted[img.Name]++
		}
		rest = slices.DeleteFunc(rest, func(img *Image) bool {
			isFree := wanted[img.Name] == 1 && !taken[img.Name]
			taken[img.Name] = taken[img.Name] || isFree
			return isFree
		})
	}
}

// useName gives the only image the name that the user chose.
func (im *Import) useName(isTaken bool) {
	switch name := im.Name; {
	case !matrix.ValidImageName(name.Value):
		im.Report.Add(render.BadName(name))
	case len(im.Images) > 1:
		im.Report.Add(diag.New(importer.CodeNotOne, name.Span,
			"the configs are in "+strconv.Itoa(len(im.Images))+" directories, and each directory becomes a separate image",
			"omit `--image`, or import one directory at a time"))
	case isTaken:
		im.Report.Add(diag.New(render.CodeDuplicateName, name.Span, "two images would be named `"+name.Value+"`",
			"choose another name, since every slug starts with it"))
	default:
		im.Images[0].Name = name.Value
	}
}

// candidates returns names for an image, the best first. Directories tell several images apart, while the names of its
// files say most about a single one.
func (im *Import) candidates(img *Image) []string {
	telling := slices.DeleteFunc(strings.Split(img.Dir, "/"), isGeneric)
	byDir := nameOf(telling[max(0, len(telling)-2):]...)
	byFiles := importer.NameOf(img.Configs, "")
	names := []string{byDir, byFiles, nameOf(telling...)}
	if len(im.Images) == 1 {
		names[0], names[1] = byFiles, byDir
	}
	if names = slices.DeleteFunc(names, isGeneric); len(names) == 0 { // the name of the root is that of one clone
		names = append(names, nameOf(path.Base(img.Dir)))
	}
	return append(names, nameOf(img.Dir))
}

// nameOf joins the words of some texts to the name of an image.
func nameOf(texts ...string) string {
	return importer.NameOf([]importer.Config{{}}, strings.Join(texts, " "))
}

// isGeneric reports whether a name would fit any image.
func isGeneric(name string) bool {
	const generic = " base config configs image images img imageconfigs imagecustomizer src test tests toolkit "
	return !slices.ContainsFunc(strings.Split(strings.ToLower(nameOf(name)), "-"), func(word string) bool {
		return !strings.Contains(generic, " "+word+" ")
	})
}
