package subprocess

import "golang.org/x/sys/unix"

// parentsOfProcesses returns the ID of the parent of each process, by its own ID.
func parentsOfProcesses() map[int]int {
	parents := map[int]int{}
	all, _ := unix.SysctlKinfoProcSlice("kern.proc.all") // after an error, no process is known
	for _, p := range all {
		parents[int(p.Proc.P_pid)] = int(p.Eproc.Ppid)
	}
	return parents
}
