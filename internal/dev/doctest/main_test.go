// Package doctest_test does what the manual tells its readers to do: it runs the examples of the pages and of the help,
// the makefiles and CI pipelines, and completion in real shells.
package doctest_test

import (
	"flag"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"tailor/internal/cli"
	"tailor/internal/dev/isolate"
)

const (
	// root is the top of the repository. Pages are named from there.
	root = "../../../"
	// patience is how long a test waits for what must come.
	patience = time.Minute
)

var update = flag.Bool("update", false, "rewrite the output that the console blocks of the pages show")

// TestMain puts this very program on the PATH as `tailor`.
func TestMain(m *testing.M) {
	testscript.Main(isolate.Tests{M: m}, map[string]func(){"tailor": func() {
		os.Exit(cli.Main(os.Args, cli.Streams{Out: os.Stdout, Err: os.Stderr}, "0.1.0-dev"))
	}})
}

// repository returns the absolute path of root.
func repository(t *testing.T) string {
	t.Helper()
	dir, err := filepath.Abs(root)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
