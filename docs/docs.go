// Package docs has the part of the manual that is built into the program.
package docs

import _ "embed"

// Errors is the Markdown of errors.md, which has a section for each error code. `tailor explain CODE` prints one.
//
//go:embed errors.md
var Errors string
