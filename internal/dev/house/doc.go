// Package house tests rules for the whole code that no linter knows: which package may import which, which may write to
// the disk, and that no package has state or does work when it is loaded. docs/architecture.md gives the reasons.
//
// The rules are tables at the top of the test file. A new package needs a row in layers.
package house
