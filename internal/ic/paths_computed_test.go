package ic_test

import (
	"slices"
	"testing"

	"tailor/internal/ic"
)

func TestComputedPaths(t *testing.T) {
	t.Parallel()
	for script, want := range map[string][]string{
		`cp "$CONFIG_DIR/motd/$X.txt" /etc`:                        {"motd/"},
		`open(os.path.join("/_imageconfigs", "motd", x + ".txt"))`: {"motd"},
		`Path('/_imageconfigs') / 'a' / 'b' / name`:                {"a/b"},
		`open("/_imageconfigs/" + "key-" + name)`:                  {"key-"},
		`cp /_imageconfigs/a/*/$X.txt /etc`:                        {"a/"},
		"cp /_imageconfigs/`cat /etc/which` /etc":                  {""},
		`cp /_imageconfigs/motd "$ROOT/$X"`:                        nil,
		`cp "/_imageconfigs"/motd /etc`:                            nil,
		`cp -r "/_imageconfigs/files" /etc`:                        nil,
	} {
		var got []string
		for _, p := range ic.ScriptPaths(script) {
			if p.Computed {
				got = append(got, p.Path)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: the computed paths start with %q, want %q", script, got, want)
		}
	}
}
