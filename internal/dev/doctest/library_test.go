package doctest_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
)

// TestLibraryPage builds the programs of the page in another module, and compares what they print.
func TestLibraryPage(t *testing.T) {
	t.Parallel()
	programs := regexp.MustCompile("(?s)```go\n(.*?)```\n\n```text\n(.*?)```").
		FindAllStringSubmatch(readPage(t, "docs/how-to/library.md"), -1)
	if len(programs) < 3 {
		t.Fatalf("the page has %d programs", len(programs))
	}
	module := docRun{t: t}
	module.copyExample()
	// With the requirements of tailor, no `go mod tidy` and so no network is needed.
	module.file("go.mod", strings.Replace(readPage(t, "go.mod"), "module tailor", "module example.org/other", 1))
	module.file("go.sum", readPage(t, "go.sum"))
	run := func(program string, args ...string) string {
		cmd := exec.Command(program, args...)
		cmd.Dir = module.dir
		printed, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%s: %v\n%s", cmd, err, printed)
		}
		return string(printed)
	}
	run("go", "mod", "edit", "-require", "tailor@v0.0.0", "-replace", "tailor="+repository(t))
	for i, program := range programs[:long.Rounds(1, len(programs))] {
		name := filepath.Join("cmd", strconv.Itoa(i), "main.go")
		module.file(name, program[1])
		if got := run("go", "run", name); got != program[2] {
			t.Errorf("program %d prints\n%s\nand the page shows\n%s", i+1, got, program[2])
		}
	}
	if _, err := os.Stat(filepath.Join(module.dir, "configs", "recovery", "recovery_usb_amd64_iso.yaml")); err != nil {
		t.Error(err)
	}
}
