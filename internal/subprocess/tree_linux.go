package subprocess

import (
	"bytes"
	"os"
	"strconv"
	"strings"
)

// parentsOfProcesses returns the ID of the parent of each process, by its own ID.
func parentsOfProcesses() map[int]int {
	parents := map[int]int{}
	entries, _ := os.ReadDir("/proc") // without it, no process is known
	for _, e := range entries {
		pid, err := strconv.Atoi(e.Name())
		if err != nil {
			continue
		}
		text, _ := os.ReadFile("/proc/" + e.Name() + "/stat") // the process may have ended
		// The line is "PID (NAME) STATE PARENT ...", and NAME may have any character.
		afterName := text[bytes.LastIndexByte(text, ')')+1:]
		if fields := strings.Fields(string(afterName)); len(fields) > 1 {
			parents[pid], _ = strconv.Atoi(fields[1])
		}
	}
	return parents
}
