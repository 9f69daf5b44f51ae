package fragments

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/matrix"
)

// valuesRule says how a file name selects values. It is the help wherever tailor cannot tell which were meant.
const valuesRule = "a file name has no ranges or wildcards: list the values, as in `a,b.yaml`, " +
	"or those to leave out, as in `!a,b.yaml`; see `tailor help fragments`"

// unknownAxisHelp returns the help for a directory that names axis, which is not among known.
func unknownAxisHelp(axis string, known []string) string {
	isFormat := slices.Contains([]string{"format", "output", "outputformat"}, strings.TrimSuffix(diag.Fold(axis), "s"))
	switch {
	case axis == matrix.FeatureAxis:
		return "features cannot be combined with axes: write `by-feature/<name>.yaml`"
	case isFormat && diag.Nearest(axis, known) == "":
		return "all `outputs` of a cell have the same config; to vary it by format, move `outputs` from image.yaml " +
			"into the fragments of an axis such as `target`; see `tailor help azure-and-local`"
	}
	return diag.Suggest(axis, []string{matrix.FeatureAxis}, diag.SuggestOrList(axis, "axis", known))
}

// unknownValueHelp returns the help for value, which axis does not have, in the file name stem.
func unknownValueHelp(stem, value string, axis matrix.Axis) string {
	if hasOperator(stem) {
		return valuesRule
	}
	return diag.SuggestOrList(value, "value", axis.Values)
}

// hasOperator reports whether the file name stem has more than values with separators between them, as `>=1.32`,
// `1.32+` and `!=dev` do. The path with only those values would apply to other cells.
func hasOperator(stem string) bool {
	between := nameRegexp().Split(strings.TrimSpace(stem), -1)
	isOperator := func(text string) bool {
		text = strings.TrimSpace(text)
		return len(text) > 1 || strings.Trim(text, "+,_|&;") != ""
	}
	hasAffix := len(between) > 0 && between[0]+between[len(between)-1] != ""
	return hasAffix || slices.ContainsFunc(between, isOperator)
}
