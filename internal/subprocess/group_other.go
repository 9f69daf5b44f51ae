//go:build !unix

package subprocess

import "os/exec"

// InGroup does nothing: there are no process groups, and an interrupt ends the program alone.
func InGroup(*exec.Cmd) {}

// endGroup does nothing.
func endGroup(*exec.Cmd) {}
