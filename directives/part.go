package directives

import (
	"cmp"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// parseUseItem returns the path and the params of one item of a `$use`, which is a path or `{ path: PATH, params: {...}
// }`.
func (i *inclusion) parseUseItem(use *yamltree.Node) (path, given *yamltree.Node, ok bool) {
	if use.Kind != yamltree.Map {
		return use, nil, true
	}
	path = use.Get("path")
	given = use.Get("params")
	other := func(e yamltree.Entry) bool { return e.Value != path && e.Value != given }
	if path == nil || !given.IsNull() && given.Kind != yamltree.Map || slices.ContainsFunc(use.Entries, other) {
		help := "write `$use: { path: PATH, params: { NAME: VALUE } }`"
		if at := slices.IndexFunc(use.Entries, other); at >= 0 {
			help = diag.Suggest(use.Entries[at].Key.Name, []string{"path", "params"}, help)
		}
		i.fail(faultAt(CodeDirectiveValue, use, "a map in `$use` can only have a `path` and a map of `params`", help))
		return nil, nil, false
	}
	return path, given, true
}

// bindParams fills in the params that the part root declares in `$params`, and returns the filled part and the params.
// The values in given override the declared defaults. A file that a part loads with `$include` or `$text` inherits the
// part's params. All other names are left for the cell to fill in.
func (i *inclusion) bindParams(directive string, path, root, given *yamltree.Node) (_, params *yamltree.Node, ok bool) {
	if declared := root.Get(KeyParams); declared != nil || len(given.Keys()) > 0 {
		if params, ok = i.resolveParams(path, declared, given); !ok {
			return nil, nil, false
		}
		rest := slices.Clone(root.Entries)
		rest = slices.DeleteFunc(rest, func(e yamltree.Entry) bool { return e.Key.Name == KeyParams })
		root = yamltree.NewMap(rest, root.Span)
	} else if via := i.currentVia(); via != nil && directive != KeyUse {
		params = via.Params
	}
	if params == nil {
		return root, nil, true
	}
	const bytesPerValue = 256 // converts filled-in text to values for the include budget
	f := &filler{Names: &Names{Params: params, paramsOnly: true}, budget: MaxInterpolated}
	out := f.fillValue(root)
	i.faults = append(append(i.faults, f.faults...), f.warnings...)
	return out, params, len(f.faults) == 0 && i.chargeBudget((MaxInterpolated-f.budget)/bytesPerValue, path.Span)
}

// resolveParams returns the declared params, with the values in given overriding their defaults. It returns false after
// a fault, such as an undeclared param, and when a value uses a name that has no value yet.
func (i *inclusion) resolveParams(path, declared, given *yamltree.Node) (_ *yamltree.Node, ok bool) {
	ok = true
	for _, name := range given.Keys() {
		if declared.Get(name) == nil {
			ok = false
			i.fail(diag.New(CodeUnknownParam, given.Entries[given.Index(name)].Key.Span,
				"`"+path.Value+"` has no param `"+name+"`",
				diag.Suggest(name, declared.Keys(), "declare it in that file: `$params: { "+name+": DEFAULT }`")))
		}
	}
	if !ok {
		return nil, false
	}
	var entries []yamltree.Entry
	for _, e := range declared.Entries {
		if v := i.resolveParam(cmp.Or(given.Get(e.Key.Name), e.Value)); v != nil {
			entries = append(entries, yamltree.Entry{Key: e.Key, Value: v})
		}
	}
	return yamltree.NewMap(entries, declared.Span), len(entries) == len(declared.Entries)
}

// resolveParam returns the value of a param with its names filled in. It is nil after a fault, and when a name has no
// value yet.
func (i *inclusion) resolveParam(v *yamltree.Node) *yamltree.Node {
	if v.Kind != yamltree.Scalar || v.Type == yamltree.Null || v.Value == KeyUnset {
		i.fail(faultAt(CodeParamShape, v, "a param of a part cannot be "+shownOperand(v),
			"give it a string, a number or a boolean"))
		return nil
	}
	out := yamltree.NewScalar(v.Value, v.Type, v.Style, v.Span)
	if v.Has(yamltree.HasTemplate) {
		if !i.fillNames(out, v, "a param of a part") {
			return nil
		}
		out = yamltree.NewString(out.Value, v.Style, v.Span)
	}
	out.Via = i.currentVia()
	return out
}
