package directives

import "tailor/internal/diag"

// The codes of this package; docs/errors.md has an example of each and what to do.
const (
	CodeConflict          diag.Code = "T0401" // two contributions to one path that cannot be combined
	CodeMixedKeys         diag.Code = "T0402" // a map that holds directives and plain keys
	CodeUnknownDirective  diag.Code = "T0403" // a key that starts with `$` and is not a directive
	CodeReservedDirective diag.Code = "T0404" // `$select` or `$rename`
	CodeLoneDirective     diag.Code = "T0405" // a directive beside another that it cannot share a map with
	CodeDirectiveValue    diag.Code = "T0406" // a directive whose value has the wrong shape
	CodeMisplacedUnset    diag.Code = "T0407" // an `$unset` that is not the value of a key
	CodeMisplacedInclude  diag.Code = "T0408" // an `$include` in a section that takes none
	CodeIncludeCycle      diag.Code = "T0409" // a file that includes itself, directly or through others
	CodeIncludeBudget     diag.Code = "T0410" // a set of includes that expand to too many nodes
	CodeIncludeName       diag.Code = "T0418" // a `${name}` in the path of an include that cannot be used there
	CodeMisplacedMarker   diag.Code = "T0440" // a `$default` or `$force` where it has no effect
	CodeItemKey           diag.Code = "T0450" // an item to merge whose key matches several list items
	CodeRepeatedKey       diag.Code = "T0451" // two items to merge that have the same key
	CodeItemPosition      diag.Code = "T0452" // a position that the list does not have
	CodeAnchor            diag.Code = "T0453" // an anchor of `$insert` that matches no item, or several
	CodeMisplacedMatch    diag.Code = "T0454" // a `$match` that is neither in `$remove` nor an anchor
	CodeUnkeyedItem       diag.Code = "T0455" // an item without keys in a list that a policy merges by key

	CodeMisplacedUse diag.Code = "T0460" // a `$use` where it has no effect
	CodePartShape    diag.Code = "T0461" // a part that is not a map
	CodeUnknownParam diag.Code = "T0463" // a param that a part does not declare
	CodeUsedTwice    diag.Code = "T0462" // warning: a file that one map uses twice

	CodeUndefinedName       diag.Code = "T0501" // a `${name}` that is not an axis, a param or a built-in
	CodeEmptyName           diag.Code = "T0502" // `${}`
	CodeUnterminated        diag.Code = "T0503" // a `${` without its `}`
	CodeParamCycle          diag.Code = "T0504" // a param that depends on itself
	CodeParamShape          diag.Code = "T0505" // a param that is used in a text and is not a scalar with a value
	CodeUnavailableName     diag.Code = "T0506" // a built-in that is not known yet where it is used
	CodeInterpolationBudget diag.Code = "T0507" // an interpolation that makes too much text
	CodeLostIndent          diag.Code = "T0523" // warning: a param of several lines at an indented `${name}`
)
