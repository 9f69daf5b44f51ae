package directives

import (
	"cmp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/yamltree"
)

// conflictHelp returns the help text that says how to resolve a conflict between the contributions in from.
func conflictHelp(at *pathState, from []Contribution) string {
	last := from[len(from)-1]
	key := at.nearestKey
	if key != "" {
		key += ": "
	}
	isEmpty := func(c Contribution) bool { return c.Node.IsNull() && c.Node.Value == "" }
	switch meant := guessDirective(last.Node); {
	case last.highestPriority(none) == Forced:
		return "remove all but one `$force`: `$set` cannot override a forced value"
	case last.Node.IsNull():
		return "remove this key to keep the inherited value, or write `" + key + "$unset` to drop it"
	case slices.ContainsFunc(from, isEmpty):
		return "remove the `" + at.nearestKey + ":` that has no value"
	case meant == KeyUnset:
		return "did you mean `$unset`, without quotes?"
	case meant != "":
		return "did you mean `" + meant + "`?"
	case IsDirective(last.Node) && last.Node.Get(KeyReplace) == nil && from[0].Kind() == yamltree.Map:
		return "move the edit below the key of a list; `KEY: $unset` removes a key of a map, and plain keys are added"
	case IsDirective(last.Node):
		return "write `" + key + "{ $set: [...] }` to replace the whole value on purpose"
	case last.Kind() == yamltree.Scalar && from[0].Kind() == yamltree.List:
		return "write `" + key + flowListText(last.Node) + "` to add an item to the list"
	}
	return "write `" + key + "{ $set: " + flowText(last.Node) + " }` to override it on purpose"
}

// guessDirective returns the directive that the plain value n was probably meant to be, or "": `$append` for `{ append:
// [x] }`, `$unset` for `$delete`.
func guessDirective(n *yamltree.Node) string {
	if len(n.Entries) > 0 {
		return lookupDirective(resolveSynonym("$" + n.Entries[0].Key.Name)).Name
	}
	if n.Value == "(( prune ))" || n.Value == KeyRemove || n.Value == KeyUnset { // a `$unset` is quoted if it gets here
		return KeyUnset
	}
	if n.Style == yamltree.Plain && strings.HasPrefix(n.Value, "$") {
		return diag.Nearest(resolveSynonym(n.Value), []string{KeyUnset})
	}
	return ""
}

// resolveSynonym translates a directive name from another tool, such as `$override`, to tailor's. It returns any other
// name unchanged.
func resolveSynonym(name string) string {
	switch name {
	case "$override", "$overwrite":
		return KeySet
	case "$delete", "$reset", "$prune":
		return KeyUnset
	case "$add", "$push":
		return KeyAppend
	case "$update", "$patch":
		return KeyMerge
	case "$ref", "$import":
		return KeyInclude
	case "$extends":
		return KeyUse
	}
	return name
}

// unknownDirectiveHelp says what to write instead of a key that starts with `$` and is none of the directives.
func unknownDirectiveHelp(e yamltree.Entry, directives []string) string {
	switch name := e.Key.Name; {
	case strings.HasPrefix(name, "${"):
		return "only values get their names filled in: write the key out, in a fragment for each value"
	case name == "$patch" && e.Value.Value == "delete":
		return "write `KEY: $unset` to remove a key, or `$remove: [{ $match: { ... } }]` to remove an item of a list"
	case name == "$patch" && e.Value.Value == "replace":
		return "write `{ $set: VALUE }` to replace a value, or `{ $replace: [...] }` to replace a list"
	default:
		return diag.Suggest(resolveSynonym(name), directives,
			cmp.Or(habit.KeyHelp(name), "the directives are "+diag.List(directives)))
	}
}

// mixedKeysHelp says what to write instead of a directive beside plain keys.
func mixedKeysHelp(directive string) string {
	if directive == KeyInclude {
		return "write `$use` instead: under `config` it merges a file into a map with other keys"
	}
	return "move `" + directive + "` to the value that it should change, or remove it"
}

// onlyTrueHelp returns the help text for v, a wrong value of a directive that takes only `true`. A user who writes
// `$unset: KEY` wants to remove that key, so the help does not suggest `$unset: true`, which would remove the whole
// map.
func onlyTrueHelp(directive string, v *yamltree.Node) string {
	if len(v.Items) > 0 {
		v = v.Items[0]
	}
	if directive == KeyUnset && v.Kind == yamltree.Scalar && v.Type == yamltree.String && v.Value != "true" &&
		v.Value != "yes" {
		return "write `" + flowText(v) + ": $unset` to remove that key, or `$remove` for items of a list"
	}
	return "write `" + directive + ": true`, or remove the directive"
}
