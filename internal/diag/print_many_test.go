package diag_test

import (
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
	"tailor/internal/diag"
)

// TestPrintMany checks that errors are not lost behind many warnings.
func TestPrintMany(t *testing.T) {
	t.Parallel()
	var list []diag.Diagnostic
	thousands := long.Rounds(2, 400)
	for range thousands * 1000 {
		list = append(list, diag.Diagnostic{Severity: diag.Warning, Code: "T0413", Message: "odd"})
	}
	list = append(list, diag.Diagnostic{Code: "T0401", Message: "wrong"})
	var b strings.Builder
	if err := diag.Print(&b, diag.Part{Printer: diag.Printer{Format: diag.Short}, List: list}); err != nil {
		t.Fatal(err)
	}
	want := "error[T0401]: wrong\n" + strings.Repeat("warning[T0413]: odd\n", 99) +
		"and " + strconv.Itoa(thousands-1) + ",901 more; `--all-errors` prints them\n"
	if b.String() != want {
		t.Errorf("got %d bytes, which begin with %.100s", b.Len(), b.String())
	}
}
