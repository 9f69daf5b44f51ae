package importer

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"tailor/internal/template"
	"tailor/matrix"
	"tailor/render/internal/edit/cover"
)

// axis is an axis with the value of each file.
type axis struct {
	name   string
	values []string
}

// usual are axes that are known by their values.
var usual = []struct{ axis, values string }{
	{"edition", `home|pro|lite|core|standard|enterprise|community`},
	{"filesystem", `ext[234]|btrfs|xfs`},
	{"media", `iso|pxe|usb|disk|vhdx?|raw|network`},
	{"channel", `stable|beta|edge|dev|prod|test|nightly|preview`},
	{"release", `[a-z]*\d+(\.\d+)*`},
}

func (a axis) isArch() bool { return a.name == matrix.ArchAxis }

// guess finds axes other than the architecture in the names of files. They get none of the taken names.
func guess(configs []Config, taken []string) []axis {
	short := differences(configs)
	columns := cut(short, len(axisNames))[0]
	if combinations(append(slices.Clip(columns), arches(configs))) < len(configs) { // the same words in another way
		used := newNames()
		for i, c := range configs {
			short[i] = used.take(cmp.Or(strings.Join(words(c.Name), "-"), "config"))
		}
		columns = [][]string{short}
	}
	out := make([]axis, 0, len(columns))
	for _, values := range columns {
		name := axisName(values, taken)
		empty := "plain"
		if slices.Contains(values, empty) {
			empty = newNames(values...).take("none")
		}
		for i, v := range values {
			values[i] = cmp.Or(v, empty)
		}
		out = append(out, axis{name, values})
		taken = append(taken, name)
	}
	return out
}

// cut returns ways to part names into axes behind their first word or before their last, the best first. Each has a
// column for each axis, with a value for each name. most limits the axes.
func cut(names []string, most int) [][][]string {
	ways := [][][]string{{slices.Clone(names)}}
	for _, find := range []func(s, sep string) int{strings.Index, strings.LastIndex} {
		left := slices.Clone(names)
		right := make([]string, len(names))
		for i, name := range names {
			if at := find(name, "-"); at >= 0 {
				left[i], right[i] = name[:at], name[at+1:]
			}
		}
		if most > 1 && len(distinct(left)) > 1 && len(distinct(right)) > 1 {
			rights := cut(right, most-1)
			for _, l := range cut(left, most-1) {
				for _, r := range rights {
					ways = append(ways, slices.Concat(l, r))
				}
			}
		}
	}
	slices.SortStableFunc(ways, compareWays)
	return ways[:min(len(ways), 4)]
}

// compareWays puts the better way first: with most combinations there, with more axes, with fewer values.
func compareWays(a, b [][]string) int {
	rank := func(columns [][]string) []int {
		product := 1
		values := 0
		axes := 0
		for _, c := range columns {
			n := len(distinct(c))
			product *= n
			values += n
			axes += min(1, n-1)
		}
		there := combinations(columns)
		return []int{-10 * there / (6 * product), -axes, 2*values + product - there}
	}
	return slices.Compare(rank(a), rank(b))
}

// combinations counts the different combinations of values that columns have.
func combinations(columns [][]string) int {
	rows := make([]string, len(columns[0]))
	for _, c := range columns {
		for i, v := range c {
			rows[i] += v + "\n"
		}
	}
	return len(distinct(rows))
}

// axisNames are for axes whose values say nothing about them.
var axisNames = []string{"variant", "flavor", "kind", "type", "option", "choice"}

// axisName returns a name for an axis with some values that is not taken: a usual one, if most of the
// values are usual for it.
func axisName(values, taken []string) string {
	isFree := func(name string) bool { return !slices.Contains(taken, name) }
	for _, u := range usual {
		strange := slices.DeleteFunc(distinct(values), regexp.MustCompile(`^(`+u.values+`|)$`).MatchString)
		if isFree(u.axis) && 2*len(strange) < len(distinct(values)) {
			return u.axis
		}
	}
	return newNames(taken...).take(axisNames[max(0, slices.IndexFunc(axisNames, isFree))])
}

// byPattern finds the axes that a `fileName` uses in the names of files. misfit is the first name that does not fit.
func byPattern(fileName string, configs []Config) (out []axis, misfit string) {
	names := template.Names(fileName)
	ways := make([][][]string, len(configs))
	seen := map[string]bool{}
	for i, c := range configs {
		// a.yaml and a.yml would be one cell.
		if ways[i] = template.Match(fileName, c.Name, cover.Allows); ways[i] == nil || seen[c.Name] {
			return nil, c.FileName()
		}
		seen[c.Name] = true
	}
	var best [][]string
	for lazy := range 1 << min(len(names), 6) { // a-b-c fits ${x}-${y} in two ways
		columns := make([][]string, len(names))
		for _, all := range ways {
			for j, value := range slices.MaxFunc(all, byGreed(lazy)) {
				columns[j] = append(columns[j], value)
			}
		}
		if best == nil || compareWays(columns, best) < 0 {
			best = columns
		}
	}
	for i, name := range names {
		out = append(out, axis{name, best[i]})
	}
	return out, ""
}

// byGreed prefers longer values, from the first on, except at the positions that are set in a bit mask.
func byGreed(lazy int) func(a, b []string) int {
	return func(a, b []string) int {
		for i := range a {
			if more := len(a[i]) - len(b[i]); more != 0 && lazy>>i&1 == 1 {
				return -more
			} else if more != 0 {
				return more
			}
		}
		return 0
	}
}
