// Package docs has the manual, which is built into the program.
package docs

import "embed"

// Pages has the Markdown of all pages, by their paths below docs/. `tailor help TOPIC` prints one.
//
//go:embed *.md */*.md
var Pages embed.FS

// Errors is the Markdown of errors.md, which has a section for each error code.
//
//go:embed errors.md
var Errors string
