//go:build linux || darwin

package subprocess

import (
	"os/exec"
	"syscall"
)

// InForeground is like [InGroup], but leaves cmd in the process group of the caller, where it can use the terminal.
// Canceling its context sends SIGTERM to cmd and to its descendants in that group.
func InForeground(cmd *exec.Cmd) {
	cmd.Cancel = func() error {
		children := map[int][]int{}
		for pid, parent := range parentsOfProcesses() {
			children[parent] = append(children[parent], pid)
		}
		err := cmd.Process.Signal(syscall.SIGTERM)
		for todo := children[cmd.Process.Pid]; len(todo) > 0; todo = todo[1:] {
			if group, _ := syscall.Getpgid(todo[0]); group == syscall.Getpgrp() {
				_ = syscall.Kill(todo[0], syscall.SIGTERM) // sudo passes it on to what belongs to root
			}
			todo = append(todo, children[todo[0]]...)
		}
		return err
	}
}
