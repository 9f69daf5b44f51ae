package render

import (
	"slices"

	"tailor/directives"
	"tailor/fragments"
	"tailor/internal/checks"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/keycheck"
	"tailor/matrix"
)

// The codes of this package; docs/errors.md has an example of each and what to do.
const (
	CodeJoinedKey          diag.Code = "T0118" // warning: a key with a colon in it and no value
	CodeJoinedItem         diag.Code = "T0120" // warning: a list item that YAML joins to the string before it
	CodeUnknownKey         diag.Code = "T0201" // a key that is not allowed in its map
	CodeWrongShape         diag.Code = "T0202" // a value of the wrong kind
	CodeMissingKey         diag.Code = "T0203" // a missing key
	CodeBadName            diag.Code = "T0204" // an image name with characters that cannot be in a slug
	CodeDuplicateName      diag.Code = "T0205" // a name that was given twice
	CodeNoMember           diag.Code = "T0206" // a member of `images:` without an image
	CodeBadPattern         diag.Code = "T0207" // a path or glob that cannot be used
	CodeBadValue           diag.Code = "T0208" // a value that its key does not allow
	CodeConvertConfig      diag.Code = "T0209" // a config in an image with `operation: convert`
	CodeDuplicateFormat    diag.Code = "T0210" // an output format that a cell has twice
	CodeTwoBases           diag.Code = "T0211" // a base that names two sources; can be a warning
	CodeUnknownBase        diag.Code = "T0212" // a base that refers to no `baseImages` entry
	CodeArchMismatch       diag.Code = "T0213" // a base of another architecture than the cell
	CodeNoWorkspace        diag.Code = "T0214" // a directory without tailor.yaml and image.yaml
	CodeNoImages           diag.Code = "T0215" // a workspace without an image
	CodeExportImage        diag.Code = "T0216" // a name in `export.images` that no image has
	CodeCheckPattern       diag.Code = "T0218" // a malformed pattern or regular expression in `checks`
	CodeSameFile           diag.Code = "T0219" // two configs with the same path
	CodeBadFileName        diag.Code = "T0220" // a `fileName` or `imageName` that no file can have
	CodeSameImage          diag.Code = "T0234" // two built images with the same name
	CodeSelectorsAlone     diag.Code = "T0308" // `selectors` without `matrix`
	CodeNoCells            diag.Code = "T0309" // selectors that exclude every cell of the matrix
	CodeNoSuchCell         diag.Code = "T0333" // warning: a fragment that applies to no cell
	CodeFeatureWithoutFile diag.Code = "T0334" // warning: a feature without a fragment
	CodeOriginalOrder      diag.Code = "T0350" // warning: fragments that the original tailor merges in another order
	CodeOriginalText       diag.Code = "T0351" // warning: a text that the original tailor reads in another way
	CodeIncludeTarget      diag.Code = "T0411" // an `$include` of a missing file
	CodeIncludeEscape      diag.Code = "T0412" // an `$include` of a file outside the workspace
	CodeRemoveUnmatched    diag.Code = "T0413" // warning: a `$remove` item that matches nothing in any cell
	CodeUnorderedSet       diag.Code = "T0414" // warning: two fragments of equal rank that `$set` one value
	CodeIdleSet            diag.Code = "T0415" // warning: a `$set` that repeats the inherited value
	CodeNotIncluded        diag.Code = "T0416" // warning: a file that nothing includes, beside files that are included
	CodeRepeatedItem       diag.Code = "T0417" // warning: an item that a list holds already
	CodeKeyNowhere         diag.Code = "T0419" // warning: a `$merge` by a key that no item of the list has
	CodeIdleConfig         diag.Code = "T0420" // warning: a fragment whose `config` changes nothing in any cell
	CodeIncludeText        diag.Code = "T0421" // an `$include` of a text that is not YAML
	CodeEditInItem         diag.Code = "T0422" // warning: an edit of a list that is an item of a list
	CodeLostDefault        diag.Code = "T0442" // warning: a default list or map that another value replaces as a whole
	CodeKeptForce          diag.Code = "T0443" // warning: a `$set`, `$replace` or `$unset` at or around a forced value
	CodeParamShadowsAxis   diag.Code = "T0508" // a param with the name of an axis
	CodeUnusedParam        diag.Code = "T0509" // warning: a param that nothing uses
	CodeOverride           diag.Code = "T0510" // a `--set` that overrides no param
	CodeUnknownName        diag.Code = "T0601" // a name on the command line that is neither an image nor a cell
	CodeEmptySelection     diag.Code = "T0605" // a selection without a cell
	CodeNotTaken           diag.Code = "T0632" // a new image that the workspace would not find
	CodeUnfinished         diag.Code = "T0633" // the journal of a killed edit; a warning unless it is half applied
	CodeTooManyErrors      diag.Code = "T0690" // the remaining cells are not rendered
	CodeAssetOutside       diag.Code = "T0801" // warning: a path in a config that leaves the workspace
	CodeAssetTooLarge      diag.Code = "T0802" // warning: a large file, which is copied only if `assets:` lists it
	CodeAssetIrregular     diag.Code = "T0803" // warning: a config names something that is not a file
	CodeNoAsset            diag.Code = "T0804" // an entry of `assets:` without a file
	CodeTooManyAssets      diag.Code = "T0805" // configs that name more assets than the limit
	CodeEdited             diag.Code = "T0810" // warning: a file that was edited after tailor wrote it
	CodeEditedStale        diag.Code = "T0811" // warning: a stale file that was edited after tailor wrote it
	CodeUnspelt            diag.Code = "T0813" // warning: a file whose name cannot be in a dependency file
	CodeNoFile             diag.Code = "T0820" // a missing file that Image Customizer reads; a warning in a base config
	CodeScriptOutside      diag.Code = "T0821" // a script outside the directory of its config; can be a warning
	CodeBaseConfig         diag.Code = "T0830" // warning: a base config that cannot be followed
	CodeWholeDirectory     diag.Code = "T0831" // warning: a directory with an image or with output, named as a source
	CodePointer            diag.Code = "T0832" // warning: a pointer of Git LFS in place of a file
	CodeSetID              diag.Code = "T0833" // warning: set-id bits that a copy cannot keep
	CodeUncounted          diag.Code = "T0834" // warning: an input whose changes will not trigger a rebuild
	CodeNotReplaced        diag.Code = "T0835" // warning: a user's file at the path of a base image or generated file
	CodeNoCell             diag.Code = "T0836" // warning: a config among the exported ones that belongs to no cell
	CodeQuotedArgs         diag.Code = "T0857" // warning: arguments of jobs that cannot be split at blanks
	CodeSubmodule          diag.Code = "T0858" // warning: a submodule whose commit is not in the clone
	CodeEmptySubmodule     diag.Code = "T0860" // warning: an input that is a submodule and not checked out
	// An image that is made from an unknown cell, or from itself; can be a warning.
	CodeNoParent       diag.Code = "T0861"
	CodeParentLeftOut  diag.Code = "T0862" // warning: an image whose parent is not built with it
	CodeNamesake       diag.Code = "T0475" // warning: two items for one user, module or partition
	CodeConflictMarker diag.Code = "T0476" // warning: a merge conflict in a file that is included as a text
	CodeSecondDisk     diag.Code = "T0477" // warning: a disk that is appended to that of an earlier file
	CodeUndone         diag.Code = "T0478" // warning: an item that an earlier file cancels in Image Customizer
	CodeIgnoredInclude diag.Code = "T0867" // warning: a file that git ignores, whose content would be published
	CodeSharedOutput   diag.Code = "T0863" // warning: cells that write side outputs into one directory
	CodeBaseArch       diag.Code = "T0865" // warning: a base that may have another architecture than its cell
	CodeNoProgram      diag.Code = "T0708" // a program that cannot be started; a warning in a dry run
	CodeMissingInput   diag.Code = "T0711" // a file that a build needs does not exist; can be a warning
	CodeRewrittenInput diag.Code = "T0712" // warning: an input that was written while the image was built
	CodeNotMounted     diag.Code = "T0713" // warning: a container that the user has set up cannot see a path
	CodeNotDeleted     diag.Code = "T0714" // `tailor clean` cannot delete something that a build has made
	CodeLateFiles      diag.Code = "T0866" // warning: generated files that a build cannot find

	// CodeRead is a file or directory that cannot be read.
	CodeRead = fragments.CodeUnreadable
)

// Warnings lists the codes of all warnings, which `warnings:` in tailor.yaml can silence.
var Warnings = append([]diag.Code{
	CodeJoinedKey, CodeJoinedItem, matrix.CodeUnusedSelector, CodeNoSuchCell, CodeFeatureWithoutFile,
	CodeOriginalOrder, CodeLostDefault, CodeKeptForce, directives.CodeUsedTwice,
	CodeRemoveUnmatched, CodeUnorderedSet, CodeIdleSet, CodeIdleConfig, CodeNotIncluded, CodeRepeatedItem,
	ic.CodeFormat, ic.CodePreview, ic.CodeArgument, ic.CodeIgnored, ic.CodeOtherFormat, ic.CodeConfig,
	CodeQuotedArgs, CodeSubmodule, CodeEmptySubmodule,
	CodeKeyNowhere, CodeEditInItem, CodeUnusedParam,
	CodeNoFile, CodeScriptOutside, CodeBaseConfig, CodeWholeDirectory, CodePointer, CodeSetID, CodeUncounted,
	CodeNotReplaced, CodeNoCell, CodeUnfinished, CodeNoParent, CodeParentLeftOut, CodeSharedOutput,
	CodeNamesake, CodeConflictMarker, CodeBaseArch, CodeLateFiles, CodeSecondDisk, CodeUndone, CodeIgnoredInclude,
	CodeTwoBases, CodeOriginalText, CodeNoProgram, CodeMissingInput, CodeRewrittenInput, CodeNotMounted,
	keycheck.CodeKey, keycheck.CodeValue, keycheck.CodeShape,
	CodeAssetOutside, CodeAssetTooLarge, CodeAssetIrregular, CodeEdited, CodeEditedStale, CodeUnspelt, checks.CodeIdle,
	checks.CodeUnchecked, checks.CodeIdleWhere,
}, slices.Concat(fragments.Warnings, mistakeWarnings)...)

// The codes of warnings about common mistakes; docs/errors.md has an example of each and what to do.
const (
	CodeSplitValue      diag.Code = "T0130" // a value that a comma splits, between brackets
	CodeNoValue         diag.Code = "T0131" // an implicit null: a key or `-` without a value
	CodeForeignOperator diag.Code = "T0132" // a merge operator of another tool, which is plain data here
	CodeIdleMember      diag.Code = "T0230" // a pattern in `images` that matches no image
	CodeNotRead         diag.Code = "T0231" // a misnamed image.yaml or tailor.yaml, or a link that is skipped
	CodeIgnoredKey      diag.Code = "T0232" // an unknown key that is ignored
	CodeWrongLevel      diag.Code = "T0233" // a key of a config that was meant for another level
	CodeIdleUnset       diag.Code = "T0470" // an `$unset` that removes nothing in any cell
	CodeNoTarget        diag.Code = "T0471" // an override or edit without an inherited value to apply to
	CodeIdleEmpty       diag.Code = "T0472" // a `[]` or `{}` that does not clear the inherited value
	CodeLeftEmpty       diag.Code = "T0473" // an empty map that an `$unset` leaves
	CodeIdlePolicy      diag.Code = "T0474" // a policy that applies to no value
	CodeEmptyOverride   diag.Code = "T0511" // a `--set` with an empty value
	CodeJoinedOverrides diag.Code = "T0512" // a `--set` whose value looks like several params
	CodeUnfilledName    diag.Code = "T0520" // a `${name}` where names are not filled in
	CodeCapturedName    diag.Code = "T0521" // a `${name}` that is a variable of the script around it
	CodeAfterFill       diag.Code = "T0522" // a list edit whose result is wrong once names are filled in
)

var mistakeWarnings = []diag.Code{
	CodeSplitValue, CodeNoValue, CodeForeignOperator, CodeIdleMember, CodeNotRead, CodeIgnoredKey, CodeWrongLevel,
	CodeIdleUnset, CodeNoTarget, CodeIdleEmpty, CodeLeftEmpty, CodeIdlePolicy,
	CodeUnfilledName, CodeCapturedName, CodeAfterFill, CodeEmptyOverride, CodeJoinedOverrides, directives.CodeLostIndent,
}
