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
	key := keyText(at.nearestKey)
	isEmpty := func(c Contribution) bool { return c.Node.IsNull() && c.Node.Value == "" }
	switch meant := guessDirective(last.Node); {
	case last.highestPriority(none) == Forced:
		return "remove all but one `$force`: `$set` cannot override a forced value"
	case last.Node.IsNull():
		return "remove this key to keep the inherited value, or write `" + key + "$unset` to drop it"
	case slices.ContainsFunc(from, isEmpty):
		return "remove the `" + at.nearestKey + ":` that has no value"
	case last.Node.Value == KeyUnset:
		return "did you mean `$unset`, without quotes?"
	case meant != "":
		return "did you mean `" + meant + "`?"
	case IsDirective(last.Node) && last.Node.Get(KeyReplace) == nil && from[0].Kind() == yamltree.Map:
		return "list directives only work on lists; to remove a key from a map, write `KEY: $unset`, and to add one, " +
			"write it directly"
	case IsDirective(last.Node):
		return "list directives only work on lists; to replace the whole value, write `" + key + "{ $set: VALUE }`"
	}
	return overrideHelp(key, last, from[0].Kind())
}

// overrideHelp returns the help for the plain value last, which conflicts with a value of the kind inherited. key is a
// result of keyText.
func overrideHelp(key string, last Contribution, inherited yamltree.Kind) string {
	switch {
	case last.Kind() == yamltree.Scalar && inherited == yamltree.List:
		return "to add to the list, " + offerList(key, last.Node)
	case len(last.Node.Entries) > 0 && inherited == yamltree.List:
		return "to add this map as an item, put `- ` before its first key; to replace the list, " + offerSet(key, last.Node)
	case last.Kind() != yamltree.Map && inherited == yamltree.Map:
		return "to change one value of the map, write its key below `" + strings.TrimSpace(key) +
			"`; to replace the whole map, " + offerSet(key, last.Node)
	}
	return "to override the inherited value, " + offerSet(key, last.Node)
}

// guessDirective returns the directive that the plain value n was probably meant to be, or "": `$append` for `{ append:
// [x] }`, `$unset` for `$delete`.
func guessDirective(n *yamltree.Node) string {
	if len(n.Entries) > 0 {
		return lookupDirective(meantDirective("$"+n.Entries[0].Key.Name, n.Entries[0].Value)).Name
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
	case "$exclude":
		return KeyRemove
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

// unknownDirectiveMessage returns the message for a key that starts with `$` and is not allowed in a config.
func unknownDirectiveMessage(name string) string {
	if name == KeyParams {
		return "`$params` cannot be used here"
	}
	return "unknown directive `" + name + "`"
}

// unknownDirectiveHelp says what to write instead of a key that starts with `$` and is none of the directives.
func unknownDirectiveHelp(e yamltree.Entry, directives []string) string {
	switch name := e.Key.Name; {
	case strings.HasPrefix(name, "${"):
		return "`${...}` is only replaced in values, so write the literal key in a fragment for each axis value"
	case name == KeyParams:
		return "`$params` declares the params of a part, so move it to the top level of a file that you merge with `$use`"
	case name == "$patch" && e.Value.Value == "delete":
		return "write `KEY: $unset` to remove a key, or `$remove: [{ $match: { ... } }]` to remove an item of a list"
	case name == "$patch" && e.Value.Value == "replace":
		return "write `{ $set: VALUE }` to replace a value, or `{ $replace: [...] }` to replace a list"
	default:
		return diag.Suggest(meantDirective(name, e.Value), directives,
			cmp.Or(habit.KeyHelp(name), "the directives are "+diag.List(directives)))
	}
}

// mixedKeysHelp says what to write instead of a directive beside plain keys.
func mixedKeysHelp(directive string, allowUse bool) string {
	if directive == KeyInclude && !allowUse {
		return "move the other keys into the included file"
	}
	if directive == KeyInclude {
		return "write `$use` instead, which merges a file into a map that has other keys"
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

// wrappingDirective returns the name of the directive if n is one around a value, such as `$default`, and else "".
func wrappingDirective(n *yamltree.Node) string {
	if Body(n) == n {
		return ""
	}
	return n.Entries[0].Key.Name
}

// shownOperand is [Shown] for a place where no directive is allowed. It names the directive and not the value in it,
// which may well have the right shape.
func shownOperand(n *yamltree.Node) string {
	if name := wrappingDirective(n); name != "" {
		return "the directive `" + name + "`"
	}
	return Shown(n)
}

// listOperandHelp returns the help for v, the value of a directive that takes a list.
func listOperandHelp(directive string, v *yamltree.Node) string {
	help := offerList(directive+": ", v)
	if directive == KeyReplace {
		help += "; to replace a value that is not a list, use `$set`"
	}
	return help
}

// meantDirective is resolveSynonym for a directive with a value. One that names items removes those, and not its key.
func meantDirective(name string, value *yamltree.Node) string {
	meant := resolveSynonym(name)
	namesItems := len(value.Items) > 0 || value.Type == yamltree.String && value.Value != ""
	if meant != name && meant == KeyUnset && namesItems {
		return KeyRemove
	}
	return meant
}
