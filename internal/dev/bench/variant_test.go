package bench_test

import "testing"

// BenchmarkNewConfig measures `absorb` of a new config of 150, 1,500 and 15,000 lines. It shares half of them with the
// other cells, and has its own in place of the rest. [BenchmarkGrowth] explains the figures.
func BenchmarkNewConfig(b *testing.B) {
	tailor := program(b)
	for _, shape := range []struct{ name, old, added string }{
		{"items", "      - same#\n      - old#\n", "    - same#\n    - new#\n"},
		{"keys", "      same#: x\n      k#: old\n", "    same#: x\n    k#: new\n"},
	} {
		b.Run(shape.name, func(b *testing.B) {
			var labs []*lab
			for lines := 150; lines <= 15000; lines *= 10 {
				l := newLab(b, tailor, repeat(map[string]string{
					"image.yaml": fourCells + "fileName: a-${e}\nconfig:\n  os:\n    l:\n" + shape.old,
					"a-new.yaml": "os:\n  l:\n" + shape.added,
				}, lines/2, "."))
				l.run(tailor, "export")
				labs = append(labs, l)
			}
			grow(b, labs, []string{"absorb", "--dry-run", "a-new.yaml"})
		})
	}
}
