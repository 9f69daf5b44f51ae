// Package shell completes command lines in bash, zsh and fish. It also quotes words for a shell, and finds the
// variables that a script sets and the directories that it reads.
//
// At each TAB, the shell runs a small script, see [Script]. The script runs tailor with the command line. [Read] makes
// a [Request] of the arguments, and [Request.Print] writes the answer for the script:
//
//	request, ok := shell.Read(args)
//	answer := shell.Answer{Candidates: []shell.Candidate{{Text: "render", Note: "write every config"}}}
//	err := request.Print(os.Stdout, answer)
//
// Nothing on the line is expanded or run, not even `$(...)` and variables. docs/how-to/editor-and-shell.md is the
// manual.
package shell
