package ic

import "tailor/internal/diag"

// The codes for calls of Image Customizer that would fail or build a different image than the workspace describes; see
// docs/errors.md.
const (
	CodeNoBase      diag.Code = "T0850" // a cell without a base
	CodeFormat      diag.Code = "T0851" // a format that the call cannot write
	CodePreview     diag.Code = "T0852" // a preview that the call needs
	CodeArgument    diag.Code = "T0853" // an argument that is missing or wrong
	CodeIgnored     diag.Code = "T0854" // warning: a setting that no call uses
	CodeOtherFormat diag.Code = "T0855" // warning: a config with another format than its cell
	CodeConfig      diag.Code = "T0856" // warning: a config that Image Customizer refuses
)
