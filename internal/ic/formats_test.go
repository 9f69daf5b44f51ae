package ic_test

import (
	"slices"
	"testing"

	"tailor/internal/ic"
	"tailor/matrix"
)

// TestPublicFormats checks the copy of the formats that package matrix exports, which may not import this one.
func TestPublicFormats(t *testing.T) {
	t.Parallel()
	if !slices.Equal(slices.Sorted(slices.Values(matrix.Formats)), ic.FormatNames) {
		t.Errorf("matrix.Formats is %q, want %q", matrix.Formats, ic.FormatNames)
	}
}
