package axes

import (
	"slices"

	"tailor/internal/diag"
	"tailor/matrix"
	"tailor/render"
)

// CodeRefused is an axis or a value that cannot be renamed or removed.
const CodeRefused diag.Code = "T0660"

// CheckRename reports why a value of an axis cannot get a name, or the axis itself if the value is empty.
func CheckRename(img *render.Image, axis, value, name render.Arg) []diag.Diagnostic {
	if faults := checkKnown(img, axis, value); faults != nil {
		return faults
	}
	refuse := func(at render.Arg, message, help string) []diag.Diagnostic {
		return []diag.Diagnostic{diag.New(CodeRefused, at.Span, message, help)}
	}
	old, _ := img.Matrix.Axis(axis.Value)
	switch isAxis := value.Value == ""; {
	case axis.Value == matrix.ArchAxis || isAxis && name.Value == matrix.ArchAxis:
		return refuse(axis, "the axis `arch` selects the architecture, so it and its values cannot be renamed",
			"use `tailor add axis` and `tailor remove` to change the architectures")
	case isAxis && slices.Contains(img.Matrix.AxisNames(), name.Value):
		return refuse(name, "`"+img.Name+"` already has an axis `"+name.Value+"`", "choose another name")
	case isAxis:
		return img.CheckAxis(name, []render.Arg{{Value: old.Values[0]}})
	case slices.Contains(old.Values, name.Value):
		return refuse(name, "axis `"+axis.Value+"` already has a value `"+name.Value+"`",
			"choose another name, or remove one of the two with `tailor remove`")
	}
	_, faults := matrix.New([]matrix.Axis{matrix.NewAxis(axis, name)})
	return faults
}

// CheckRemove reports why a value of an axis cannot be removed.
func CheckRemove(img *render.Image, axis, value render.Arg) []diag.Diagnostic {
	faults := checkKnown(img, axis, value)
	stays := func(c matrix.Cell) bool {
		return !slices.Contains(c, matrix.Pair{Axis: axis.Value, Value: value.Value})
	}
	if faults == nil && !slices.ContainsFunc(img.Cells, stays) {
		faults = append(faults, diag.New(CodeRefused, value.Span, "`"+img.Name+"` would have no cell left",
			"to remove the whole image, delete its definition and its fragments"))
	}
	return faults
}

// checkKnown reports an axis or a value that the image does not have. The value may be empty.
func checkKnown(img *render.Image, axis, value render.Arg) []diag.Diagnostic {
	if _, ok := img.Matrix.Axis(axis.Value); ok && value.Value == "" {
		return nil
	}
	return img.Matrix.Check(matrix.Selector{matrix.NewAxis(axis, value)})
}
