package lint

import (
	"slices"

	"tailor/directives"
	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/keycheck"
	"tailor/internal/yamltree"
	"tailor/matrix"
	"tailor/render"
)

// lint is one check. It sets a hook for each kind of input that it needs. Prefer value, document, image and finish:
// they run once, and not for each merge or cell.
type lint struct {
	// codes are the codes that the lint reports, and doc describes what it warns of. docs/errors.md explains each code.
	codes []diag.Code
	doc   string
	// mayError is true if the lint can report an error, or decides whether another lint does. A shard skips the other
	// lints.
	mayError bool

	// value gets each value of each document, and those of tailor.yaml that reach cells.
	value func(*Linter, *yamltree.Node)
	// document gets the definition and each fragment of the selected images, with their includes in place.
	document func(*Linter, *render.Image, *yamltree.Node)
	// image gets each selected image.
	image func(*Linter, *render.Image)
	// finish runs once, after the hooks above and after all hooks of earlier lints.
	finish func(*Linter)

	// merge gets the contributions to a path whenever they are merged in a new combination, so it must be quick.
	merge func(*Linter, directives.Place, []*facts)
	// precedence gets the event of each contribution when a merge is replayed, which is always the case where
	// priorities or equal ranks decide.
	precedence func(*Linter, directives.Place, []directives.Event)
	// effect gets the event of one contribution in a replayed merge, as long as it is unknown whether the contribution
	// has an effect. See [effectKeys].
	effect func(*Linter, directives.Event, *facts)
	// config gets each finished config of the selected cells. Several goroutines call it, and it must be quick.
	config func(*Linter, render.Rendering)
}

// codes returns its arguments as a slice, to keep the rows of the lint table short.
func codes(all ...diag.Code) []diag.Code { return all }

// lints returns all lints in their order.
func lints() []lint { return slices.Concat(mergeLints(), sourceLints()) }

// mergeLints returns the lints about what directives do. The last one reports the warnings that the others pass to
// [Linter.deferWarning].
func mergeLints() []lint {
	return []lint{
		{codes: codes(render.CodeKeptForce), doc: "an override of a forced value", precedence: (*Linter).checkForcedOverride},
		{codes: codes(render.CodeLostDefault), doc: "a default that is replaced whole", precedence: (*Linter).defaultLost},
		{codes: codes(render.CodeUnorderedSet), doc: "overrides of equal rank", precedence: (*Linter).unorderedSet},
		{codes: codes(render.CodeNamesake), doc: "two items for one thing", merge: (*Linter).checkUniqueKeys},
		{codes: codes(render.CodeSecondDisk), doc: "a disk that is appended to another", config: (*Linter).secondDisk},
		{
			codes: codes(render.CodeUndone), doc: "an item that an earlier one undoes",
			config: (*Linter).recordUndoneItems, finish: (*Linter).reportUndone,
		},
		{codes: codes(render.CodeIdleSet), doc: "a `$set` that changes nothing", effect: (*Linter).idleSet},
		{codes: codes(render.CodeKeyNowhere), doc: "a `$merge` by a key that no item has", effect: (*Linter).checkMergeKey},
		{
			codes: codes(render.CodeIdleEmpty), doc: "an empty value that clears nothing",
			value: (*Linter).emptyRemove, effect: (*Linter).idleEmpty,
		},
		{
			codes: codes(render.CodeRepeatedItem), doc: "an item that its list has already",
			merge: (*Linter).checkRepeats, effect: (*Linter).checkReplayedRepeats,
		},
		{
			codes: codes(render.CodeRemoveUnmatched), doc: "a `$remove` that matches nothing", mayError: true,
			effect: (*Linter).recordRemoves, finish: (*Linter).unmatchedRemoves,
		},
		{
			codes: codes(render.CodeNoTarget, render.CodeIdleUnset), doc: "a directive without a target",
			merge: (*Linter).recordTargets, image: (*Linter).checkTargets,
		},
		{
			codes: codes(render.CodeAfterFill, render.CodeLeftEmpty), doc: "an edit that does not hold in the end",
			merge: (*Linter).recordRechecks, config: (*Linter).runRechecks, finish: (*Linter).reportIdle, mayError: true,
		},
	}
}

// sourceLints returns the lints about what is written in the source files.
func sourceLints() []lint {
	return []lint{
		{
			codes: codes(render.CodeJoinedKey, render.CodeJoinedItem, render.CodeSplitValue, render.CodeNoValue,
				render.CodeEditInItem),
			doc: "what YAML reads in another way than its author", merge: (*Linter).recordNullOverride,
			value: (*Linter).checkSyntax,
		},
		{
			codes: codes(render.CodeForeignOperator), doc: "a text that was meant as a directive",
			merge: (*Linter).missingDollar, value: (*Linter).foreignOperator,
		},
		{
			codes: codes(render.CodeUnusedParam), doc: "a param that nothing uses", mayError: true,
			image: (*Linter).unusedImageParams, finish: (*Linter).unusedSharedParams,
		},
		{codes: codes(render.CodeUnusedParam), doc: "a param that its part does not use", finish: (*Linter).unusedPartParams},
		{
			codes: codes(render.CodeUnfilledName), doc: "a name where none is filled in",
			image: (*Linter).namesInKeys, finish: (*Linter).namesInSettings,
		},
		{codes: codes(render.CodeCapturedName), doc: "a name that its script sets too", document: (*Linter).checkScriptVars},
		{codes: codes(render.CodeWrongLevel), doc: "a key at the wrong level", document: (*Linter).checkKeyLevels},
		{codes: codes(render.CodeIgnoredKey), doc: "an unknown key that is ignored", finish: (*Linter).ignoredKeys},
		{codes: codes(render.CodeOriginalText), doc: "what the original reads in another way", image: (*Linter).originalTexts},
		{
			codes: codes(render.CodeNoSuchCell, matrix.CodeUnusedSelector), doc: "a fragment or selector without cells",
			image: (*Linter).neverApplies,
		},
		{codes: codes(render.CodeFeatureWithoutFile), doc: "a feature without a file", image: (*Linter).featureWithoutFile},
		{codes: codes(render.CodeIdlePolicy), doc: "a policy for no value", finish: (*Linter).warnUnusedPolicies},
		{
			codes: codes(render.CodeForeignOperator), doc: "a name or a removal as other tools write it",
			merge: (*Linter).negatedItems, document: (*Linter).checkForeignVars,
		},
		{codes: codes(render.CodeConflictMarker), doc: "a merge conflict in a text", image: (*Linter).conflictMarkers},
		{
			codes:  codes(keycheck.CodeKey, keycheck.CodeValue, keycheck.CodeShape),
			doc:    "what Image Customizer does not know",
			config: (*Linter).checkKeys, finish: (*Linter).reportConfigWarnings,
		},
		// Add new lints above this line: the next lint skips the files that already have a warning.
		{codes: codes(render.CodeIdleConfig), doc: "a fragment that changes nothing", finish: (*Linter).idleConfigs},
		{codes: codes(checks.CodeIdle, checks.CodeIdleWhere), doc: "a check of no value", finish: (*Linter).idleChecks},
		{codes: codes(render.CodeNotIncluded), doc: "a file that nothing includes", finish: (*Linter).notIncluded},
	}
}
