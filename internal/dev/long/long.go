// Package long skips tests that take long, unless the environment has TAILOR_LONG=1.
//
// Without it, `go test ./...` tests every feature with its common cases. With it, as in .ci/run, there are also rarer
// cases, kills, races, full disks, real shells and the real Image Customizer, and random tests have more rounds.
package long

import (
	"os"
	"testing"
)

func wanted() bool { return os.Getenv("TAILOR_LONG") != "" }

// Test skips a test that takes long, unless TAILOR_LONG is set.
func Test(tb testing.TB) {
	tb.Helper()
	if !wanted() {
		tb.Skip("takes long: TAILOR_LONG=1 runs it")
	}
}

// Rounds returns the number of rounds for a random test: few, or all with TAILOR_LONG.
func Rounds(few, all int) int {
	if wanted() {
		return all
	}
	return few
}
