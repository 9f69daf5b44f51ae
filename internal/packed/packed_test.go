package packed_test

import (
	"strconv"
	"strings"
	"testing"

	"tailor/internal/packed"
)

func TestRoundTrip(t *testing.T) {
	t.Parallel()
	for _, lines := range []int{0, 1, 100} {
		text := func(i int) string { return strconv.Itoa(i) + strings.Repeat("  - p"+strconv.Itoa(i%7)+"\n", lines) }
		p := packed.Packer{End: '\n'}
		all := make([]packed.Text, 600)
		room := make([]byte, 1000)
		for i := range all {
			all[i] = p.Pack([]byte(text(i)))
		}
		for i, one := range all {
			if got := string(one.Unpack(room)); got != text(i) {
				t.Fatalf("text %d of %d lines is %.40q", i, lines, got)
			}
		}
	}
}

func FuzzRoundTrip(f *testing.F) {
	f.Add("a\nb\nc", "a\nb\ncd\n", "")
	f.Add("", "\n\n", "a")
	f.Add("ab\n", "a", "ab\nabc")
	f.Fuzz(func(t *testing.T, a, b, c string) {
		p := packed.Packer{End: '\n'}
		for _, text := range []string{a, b, c, b + a} {
			if got := string(p.Pack([]byte(text)).Unpack(nil)); got != text {
				t.Errorf("%q became %q", text, got)
			}
		}
	})
}
