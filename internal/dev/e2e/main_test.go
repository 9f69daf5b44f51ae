package e2e_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"tailor/internal/dev/isolate"
	"tailor/internal/dev/long"
)

// built is the path of the program under test, which the first test that needs it builds.
var built = sync.OnceValues(func() (string, error) {
	bin := filepath.Join(os.Getenv("TMPDIR"), "tailor")
	if out, err := exec.Command("go", "build", "-o", bin, "tailor").CombinedOutput(); err != nil {
		return "", fmt.Errorf("%w\n%s", err, out)
	}

	return bin, nil
})

// TestMain gives the tests a temporary directory for all that they make. It hides from tailor that they run in a workflow
// of GitHub, where it prints problems in another format.
func TestMain(m *testing.M) { os.Exit(testMain(m)) }

func testMain(m *testing.M) int {
	dir, err := os.MkdirTemp("", "tailor-e2e-")
	if err == nil {
		err = os.Setenv("TMPDIR", dir)
	}

	if err == nil {
		err = os.Unsetenv("GITHUB_ACTIONS")
	}

	if err != nil {
		panic(err)
	}

	defer os.RemoveAll(dir)

	return isolate.Tests{M: m}.Run()
}

// buildTailor returns the path of the program under test. What is tested with it takes long.
func buildTailor(t *testing.T) string {
	t.Helper()
	long.Test(t)

	bin, err := built()
	if err != nil {
		t.Fatal(err)
	}

	return bin
}
