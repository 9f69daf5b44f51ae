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

// lint is one check. It has a function for each kind of input that it needs; prefer the first ones, which run once.
type lint struct {
	// codes are those that it reports, and doc says of what. docs/errors.md explains each code.
	codes []diag.Code
	doc   string
	// mayFail is true if a finding can be an error, or decides about one. A shard skips the other lints.
	mayFail bool

	// value gets each value of each document, and those of tailor.yaml that reach cells.
	value func(*Linter, *yamltree.Node)
	// document gets the definition and each fragment of the selected images, with their includes in place.
	document func(*Linter, *render.Image, *yamltree.Node)
	// image gets each selected image.
	image func(*Linter, *render.Image)
	// finish runs once, after the functions above and after those of the lints before it.
	finish func(*Linter)

	// merge gets the contributions to a path whenever they are merged in a new combination, so it must be quick.
	merge func(*Linter, directives.Place, []*facts)
	// contest gets what each of them did, where priorities or equal ranks decide.
	contest func(*Linter, directives.Place, []directives.Event)
	// effect gets what one contribution did, while it has open [questions].
	effect func(*Linter, directives.Event, *facts)
	// config gets each finished config of the selected cells. Several goroutines call it, and it must be quick.
	config func(*Linter, render.Rendering)
}

func codes(all ...diag.Code) []diag.Code { return all }

// lints returns all lints in their order.
func lints() []lint { return slices.Concat(ofMerges(), ofFiles()) }

// ofMerges are the lints about what directives do. The last one reports what the others hand to [Linter.keep].
func ofMerges() []lint {
	return []lint{
		{codes: codes(render.CodeKeptForce), doc: "an override of a forced value", contest: (*Linter).forcedStays},
		{codes: codes(render.CodeLostDefault), doc: "a default that is replaced whole", contest: (*Linter).defaultLost},
		{codes: codes(render.CodeUnorderedSet), doc: "overrides of equal rank", contest: (*Linter).unorderedSet},
		{codes: codes(render.CodeNamesake), doc: "two items for one thing", merge: (*Linter).namesakes},
		{codes: codes(render.CodeSecondDisk), doc: "a disk that is appended to another", config: (*Linter).secondDisk},
		{
			codes: codes(render.CodeUndone), doc: "an item that an earlier one undoes",
			config: (*Linter).opposites, finish: (*Linter).reportUndone,
		},
		{codes: codes(render.CodeIdleSet), doc: "a `$set` that changes nothing", effect: (*Linter).idleSet},
		{codes: codes(render.CodeKeyNowhere), doc: "a `$merge` by a key that no item has", effect: (*Linter).keyNowhere},
		{
			codes: codes(render.CodeIdleEmpty), doc: "an empty value that clears nothing",
			value: (*Linter).emptyRemove, effect: (*Linter).idleEmpty,
		},
		{
			codes: codes(render.CodeRepeatedItem), doc: "an item that its list has already",
			merge: (*Linter).repeats, effect: (*Linter).repeatedEdit,
		},
		{
			codes: codes(render.CodeRemoveUnmatched), doc: "a `$remove` that matches nothing", mayFail: true,
			effect: (*Linter).noteRemoved, finish: (*Linter).unmatchedRemoves,
		},
		{
			codes: codes(render.CodeNoTarget, render.CodeIdleUnset), doc: "a directive that meets nothing",
			merge: (*Linter).noteTargets, image: (*Linter).targets,
		},
		{
			codes: codes(render.CodeAfterFill, render.CodeLeftEmpty), doc: "an edit that does not hold in the end",
			merge: (*Linter).noteClaims, config: (*Linter).answerClaims, finish: (*Linter).reportIdle, mayFail: true,
		},
	}
}

// ofFiles are the lints about what files say.
func ofFiles() []lint {
	return []lint{
		{
			codes: codes(render.CodeJoinedKey, render.CodeJoinedItem, render.CodeSplitValue, render.CodeNoValue,
				render.CodeEditInItem),
			doc: "what YAML reads in another way than its author", merge: (*Linter).noteErased, value: (*Linter).syntax,
		},
		{
			codes: codes(render.CodeForeignOperator), doc: "a text that was meant as a directive",
			merge: (*Linter).missingDollar, value: (*Linter).foreignOperator,
		},
		{
			codes: codes(render.CodeUnusedParam), doc: "a param that nothing uses", mayFail: true,
			image: (*Linter).unusedOwn, finish: (*Linter).unusedShared,
		},
		{codes: codes(render.CodeUnusedParam), doc: "a param that its part does not use", finish: (*Linter).unusedInParts},
		{
			codes: codes(render.CodeUnfilledName), doc: "a name where none is filled in",
			image: (*Linter).namesInKeys, finish: (*Linter).namesInSettings,
		},
		{codes: codes(render.CodeCapturedName), doc: "a name that its script sets too", document: (*Linter).scripts},
		{codes: codes(render.CodeWrongLevel), doc: "a key at the wrong level", document: (*Linter).levels},
		{codes: codes(render.CodeIgnoredKey), doc: "a misspelt key that is ignored", finish: (*Linter).ignoredKeys},
		{
			codes: codes(render.CodeNoSuchCell, matrix.CodeUnusedSelector), doc: "a fragment or selector without cells",
			image: (*Linter).neverApplies,
		},
		{codes: codes(render.CodeFeatureWithoutFile), doc: "a feature without a file", image: (*Linter).featureWithoutFile},
		{codes: codes(render.CodeIdlePolicy), doc: "a policy for no value", finish: (*Linter).idlePolicies},
		{
			codes: codes(render.CodeForeignOperator), doc: "a name or a removal as other tools write it",
			merge: (*Linter).negatedItems, document: (*Linter).foreignNames,
		},
		{codes: codes(render.CodeConflictMarker), doc: "a merge conflict in a text", image: (*Linter).conflictMarkers},
		{
			codes:  codes(keycheck.CodeKey, keycheck.CodeValue, keycheck.CodeShape),
			doc:    "what Image Customizer does not know",
			config: (*Linter).checkKeys, finish: (*Linter).reportConfigs,
		},
		// Add a lint here: the next one passes over the files that have a warning by then.
		{codes: codes(render.CodeIdleConfig), doc: "a fragment that changes nothing", finish: (*Linter).idleConfigs},
		{codes: codes(checks.CodeIdle), doc: "a check of no value", finish: (*Linter).idleChecks},
		{codes: codes(render.CodeNotIncluded), doc: "a file that nothing includes", finish: (*Linter).notIncluded},
	}
}
