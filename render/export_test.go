package render

import (
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/matrix"
)

// Known lists the keys of the maps that are decoded, read or left alone, by their place in the JSON Schemas.
func Known() map[string][]string {
	out := map[string][]string{}
	for at, k := range map[string]keySpec{
		"tailor":                                           workspaceKeys,
		"tailor/properties/images":                         imagesKeys,
		"tailor/properties/baseImages/items":               baseImageKeys,
		"tailor/properties/render":                         renderKeys,
		"tailor/properties/build":                          buildKeys,
		"tailor/properties/export":                         exportKeys,
		"tailor/definitions/image":                         imageKeys,
		"image":                                            imageKeys,
		"image/definitions/selectors":                      selectorsKeys,
		"image/definitions/merge/items":                    policyKeys,
		"image/definitions/checks":                         checksKeys,
		"image/definitions/checks/properties/refs/items":   refKeys,
		"image/definitions/checks/properties/values/items": valueKeys,
		"image/definitions/input":                          inputKeys,
		"image/definitions/extraParam":                     extraParamKeys,
		"fragment":                                         fragmentKeys,
	} {
		out[at] = slices.Clone(k.names)
	}
	out["image/definitions/base"] = append(slices.Clone(baseSources), "arch", "image", "output")
	out["tailor/definitions/warnings"] = codeNames(Warnings)
	return out
}

// Words lists the words that a value may be, by its place in the JSON Schemas.
func Words() map[string][]string {
	return map[string][]string{
		"image/properties/operation":                            ic.OperationNames(),
		"image/definitions/merge/items/properties/list/anyOf/0": listPolicyValues[:len(listPolicyValues)-1],
		"image/definitions/format":                              matrix.Formats,
		"image/definitions/matrix/properties/arch/items":        matrix.Arches,
		"image/definitions/base/properties/arch/anyOf/0":        append(slices.Clone(matrix.Arches), "$unset"),
		"tailor/properties/baseImages/items/properties/arch":    matrix.Arches,
	}
}

func codeNames(codes []diag.Code) []string {
	out := make([]string, len(codes))
	for i, c := range codes {
		out[i] = string(c)
	}
	return out
}
