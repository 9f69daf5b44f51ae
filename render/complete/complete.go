// Package complete finds words of a workspace for the end of a command line: images, slugs, axes with their values, and
// keys of configs.
//
//	answer := complete.Word(ws, selection, "SLUG", "gizmo_p") // selection is what is typed already
//
// In a workspace with errors it uses what can be read. docs/how-to/editor-and-shell.md is the manual.
package complete

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/shell"
	"tailor/matrix"
	"tailor/render"
)

// Word completes a word. kind is what the help calls it, and line is the selection before it.
func Word(w *render.Workspace, line render.Selection, kind, current string) shell.Answer {
	switch kind {
	case "IMAGE":
		return shell.Matching(images(w, line), current)
	case "IMAGE|SLUG":
		return imagesAndSlugs(w, line, current)
	case "SLUG":
		return slugs(w, line, chosen(w, line.Names), current)
	case "AXIS":
		var found []shell.Candidate
		for _, axis := range axes(w, line) {
			found = append(found, shell.Candidate{Text: axis.Name, Note: strings.Join(axis.Values, ", ")})
		}
		return shell.Matching(found, current)
	case "AXIS=VALUE[,...]":
		return pairs(axes(w, line), current)
	case "AXIS=VALUE[,VALUE]":
		return conditions(w, line.Names, current)
	case "NAME=VALUE":
		return params(w, current)
	case "KEY":
		return keys(w, line, current)
	}
	return shell.Answer{}
}

// images returns the images that the line does not name yet.
func images(w *render.Workspace, line render.Selection) []shell.Candidate {
	var found []shell.Candidate
	for _, img := range w.Images {
		if img.Name != "" && !isTyped(line, img.Name) {
			found = append(found, shell.Candidate{Text: img.Name, Note: diag.Count(w.CountCells(img, nil), "cell")})
		}
	}
	return found
}

// params completes the name of a param, with the `=` after it.
func params(w *render.Workspace, current string) shell.Answer {
	w.LoadAll()
	names := w.ParamNames()
	found := make([]shell.Candidate, len(names))
	for i, name := range names {
		found[i] = shell.Candidate{Text: name + "="}
	}
	a := shell.Matching(found, current)
	a.Open = true
	return a
}

// isTyped reports whether the line has a name, also as a value of --cell.
func isTyped(line render.Selection, name string) bool {
	is := func(arg render.Arg) bool { return arg.Value == name }
	return slices.ContainsFunc(line.Names, is) || slices.ContainsFunc(line.Slugs, is)
}

// imagesAndSlugs completes images, and the slugs of an image if only one is left.
func imagesAndSlugs(w *render.Workspace, line render.Selection, current string) shell.Answer {
	a := shell.Matching(images(w, line), current)
	near := slices.DeleteFunc(slices.Clone(w.Images), func(img *render.Image) bool {
		return !strings.HasPrefix(img.Name, current) && !strings.HasPrefix(current, img.Name+"_")
	})
	if len(near) == 1 {
		more := slugs(w, line, near, current)
		a.Candidates = append(a.Candidates, more.Candidates...)
		a.Open = more.Open
	}
	return a
}

// chosen returns the images of names or slugs, or all images without any.
func chosen(w *render.Workspace, names []render.Arg) []*render.Image {
	images := slices.DeleteFunc(slices.Clone(w.Images), func(img *render.Image) bool {
		return !slices.ContainsFunc(names, func(arg render.Arg) bool { return w.ImageOf(arg.Value) == img })
	})
	if len(images) == 0 {
		return w.Images
	}
	return images
}

// slugs completes the slugs of images. If there are more than 500, it completes only their next part.
func slugs(w *render.Workspace, line render.Selection, images []*render.Image, current string) shell.Answer {
	var a shell.Answer
	for _, img := range images {
		for _, cell := range w.Evaluate(img) {
			outputs := cell.Outputs
			if len(outputs) == 0 && img.Name != "" { // the image has errors, and only its name is known
				outputs = []render.Output{{Slug: matrix.Stem(img.Name, cell.Values) + "_"}}
			}
			for _, o := range outputs {
				if strings.HasPrefix(o.Slug, current) && !isTyped(line, o.Slug) {
					a.Open = a.Open || strings.HasSuffix(o.Slug, "_")
					a.Candidates = append(a.Candidates, shell.Candidate{Text: o.Slug, Note: cell.Values.String()})
				}
			}
		}
	}
	if len(a.Candidates) > 500 {
		return shell.Answer{Candidates: shell.ToCandidates(slugPrefixes(a.Candidates)), Open: true}
	}
	return a
}

// slugPrefixes shortens a list of slugs that is too long to offer, so that the user chooses one axis at a time. It cuts
// each slug after the first word in which the slugs differ, which leaves `hub_home_` and `hub_pro_`, for example.
func slugPrefixes(slugs []shell.Candidate) []string {
	same := slugs[0].Text
	for _, c := range slugs {
		for !strings.HasPrefix(c.Text, same) {
			same = same[:strings.LastIndexByte(same[:len(same)-1], '_')+1]
		}
	}
	parts := make([]string, len(slugs))
	for i, c := range slugs {
		parts[i] = c.Text[:len(same)+strings.IndexByte(c.Text[len(same):], '_')+1]
	}
	return slices.Compact(parts)
}

// axes returns the axes of the images that the line names, or else of all images.
func axes(w *render.Workspace, line render.Selection) []matrix.Axis {
	names := slices.Concat(line.Names, line.Slugs)
	var matrices []matrix.Matrix
	for _, img := range chosen(w, names) {
		if !img.Skip || len(names) > 0 {
			matrices = append(matrices, img.Matrix)
		}
	}
	return matrix.Selectable(matrices)
}

// conditions completes `AXIS=VALUE` for a new fragment. Each axis occurs once, and a feature stands alone.
func conditions(w *render.Workspace, names []render.Arg, current string) shell.Answer {
	given := map[string]bool{} // axes
	for _, name := range names {
		if axis, _, ok := strings.Cut(name.Value, "="); ok {
			given[axis] = true
		}
	}
	typed, _, isPair := strings.Cut(current, "=")
	features := matrix.Axis{Name: "feature"}
	var axes []matrix.Axis
	for _, img := range chosen(w, names) {
		axes = append(axes, img.Matrix...)
		features.Values = append(features.Values, img.Features...)
	}
	switch {
	case given["feature"]:
		return shell.Answer{}
	case len(features.Values) > 0 && len(given) == 0 && !strings.Contains(current, ","):
		axes = append(axes, features)
	}
	return pairs(slices.DeleteFunc(axes, func(a matrix.Axis) bool {
		return given[a.Name] || isPair && a.Name != typed
	}), current)
}

// pairs completes the value of --select: an axis, or values of the last axis. Candidates repeat the text before them. A
// single axis is completed with its values.
func pairs(axes []matrix.Axis, current string) shell.Answer {
	cut := strings.LastIndexByte(current, ',') + 1
	done := current[:cut]
	isPair := strings.Contains(current[cut:], "=")
	given := map[string]bool{} // axes, and pairs
	last := ""
	for word := range strings.SplitSeq(strings.TrimSuffix(done, ","), ",") {
		name, value, ok := strings.Cut(word, "=")
		if ok {
			last = name
			word = value
		}
		given[last] = true
		given[last+"="+word] = true
	}
	var values, names []shell.Candidate
	for _, axis := range axes {
		if !isPair && !given[axis.Name] {
			names = append(names, shell.Candidate{Text: done + axis.Name + "=", Note: strings.Join(axis.Values, ", ")})
		}
		for _, value := range axis.Values {
			pair := axis.Name + "=" + value
			switch {
			case given[pair]:
			case isPair:
				values = append(values, shell.Candidate{Text: done + pair})
			case axis.Name == last:
				values = append(values, shell.Candidate{Text: done + value, Note: pair})
			}
		}
	}
	a := shell.Matching(append(values, names...), current)
	a.Open = slices.ContainsFunc(a.Candidates, func(c shell.Candidate) bool { return strings.HasSuffix(c.Text, "=") })
	if len(a.Candidates) == 1 && a.Open && !isPair {
		return pairs(axes, a.Candidates[0].Text)
	}
	return a
}
