package directives

import (
	"tailor/internal/diag"
	"tailor/internal/yamltree"
)

// The keys of the directives. docs/reference/directives.md describes them.
const (
	KeySet     = "$set"
	KeyReplace = "$replace"
	KeyUnset   = "$unset"
	KeyRemove  = "$remove"
	KeyMerge   = "$merge"
	KeyInsert  = "$insert"
	KeyPrepend = "$prepend"
	KeyAppend  = "$append"
	KeyUnion   = "$union"
	KeySort    = "$sort"
	KeyInclude = "$include"
	KeyText    = "$text"
	KeyUse     = "$use"
	KeyDefault = "$default"
	KeyForce   = "$force"
	KeyMatch   = "$match"
	KeyParams  = "$params"
)

// Directive is a row of the table of directives. The merge, the checks, `tailor explain` and the schemas for editors
// read it.
type Directive struct {
	Name string
	// Doc is the description that editors show.
	Doc string
	// Value names the schema definition of the directive's value in docs/schema/schemas.yaml, such as "listBody". It
	// also determines the [Operands].
	Value string
	// Did is the verb of `tailor explain` for its effect on a list, such as "appends".
	Did string

	edit      func(l *list, value *yamltree.Node) *diag.Diagnostic // nil if it does not edit lists
	addsItems bool                                                 // its items outrank a `$default` list
}

// EditsList reports whether the directive edits lists. Such directives may share a map, and act in the order of the
// table.
func (d *Directive) EditsList() bool { return d.edit != nil }

// onlyTrue is the [Directive.Value] of directives whose value must be `true`.
const onlyTrue = "onlyTrue"

// TakesList reports whether the value is a list of items.
func (d *Directive) TakesList() bool { return d.Value == "listBody" || d.Value == "removeBody" }

// lookupDirective returns the row of the [Table] with the given name, or the zero Directive.
func lookupDirective(name string) Directive {
	for _, d := range Table() {
		if d.Name == name {
			return d
		}
	}
	return Directive{}
}

// Table returns the directives.
func Table() []Directive {
	return []Directive{
		{Name: KeySet, Value: "body", Doc: "Replaces the inherited value, whatever its shape."},
		{Name: KeyReplace, Value: "listBody", Doc: "Replaces the inherited list. A map or a scalar there is a conflict."},
		{
			Name: KeyRemove, Value: "removeBody", Did: "removes", edit: (*list).remove,
			Doc: "Removes all items that equal one of these. A map is written whole, or as `{ $match: MAP }` with some entries.",
		},
		{
			Name: KeyMerge, Value: "mergeBody", Did: "merges", edit: (*list).merge,
			Doc: "Merges items onto those with the same key, or from a position on: `{ key: NAME, items: [...] }`.",
		},
		{
			Name: KeyInsert, Value: "insertBody", Did: "inserts", edit: (*list).insert,
			Doc: "Puts items before or after another one: `{ before: ITEM, items: [...] }`, or a list of such.",
		},
		{Name: KeyPrepend, Value: "listBody", Did: "prepends", edit: (*list).prepend, addsItems: true,
			Doc: "Puts items before the inherited ones."},
		{Name: KeyAppend, Value: "listBody", Did: "appends", edit: (*list).append, addsItems: true,
			Doc: "Puts items after the inherited ones, as a plain list does."},
		{Name: KeyUnion, Value: "listBody", Did: "adds", edit: (*list).union, addsItems: true,
			Doc: "Appends the items that are not there yet."},
		{Name: KeySort, Value: onlyTrue, Did: "sorts", edit: (*list).sort,
			Doc: "Sorts the items, which must be scalars, by their text."},
		{Name: KeyUnset, Value: onlyTrue, Doc: "Removes the key: `key: { $unset: true }`, or shorter `key: $unset`."},
		{
			Name: KeyInclude, Value: "path",
			Doc: "Is replaced by the content of a file. The path is relative to the image's directory, and may use ${AXIS}, " +
				"${arch} and ${name}.",
		},
		{
			Name: KeyText, Value: "path",
			Doc: "Is replaced by the text of a file, as a string in which ${NAME} is substituted. The path works as " +
				"for $include.",
		},
		{
			Name: KeyUse, Value: "paths",
			Doc: "Merges a file, or a list of files, into this map, which may also have plain keys. Paths work as for " +
				"$include. `{ path: PATH, params: { NAME: VALUE } }` passes params to the file.",
		},
		{Name: KeyDefault, Value: "markerBody", Doc: "A value that any other value overrides, whatever the order " +
			"of the files."},
		{Name: KeyForce, Value: "markerBody", Doc: "A value that cannot be overridden, whatever the order of the files."},
	}
}
