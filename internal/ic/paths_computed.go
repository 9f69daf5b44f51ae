package ic

import (
	"regexp"
	"strings"
	"sync"
)

// joint is an operator between the parts of a path, as in `join("a", b)`, `Path("a") / b` and `"a/" + b`.
const joint = `["'](?:\)?\s*[,+]|\)\s*/| / )\s*["']?`

var (
	joints = sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(joint) })
	// joinedPath matches a path below [ConfigMount] up to its first part that is no text.
	joinedPath = sync.OnceValue(func() *regexp.Regexp {
		return regexp.MustCompile(ConfigMount + `((?:[\w./-]|` + joint + `["'])*)(?:` + joint + "|`)[\\w.]")
	})
)

// fromJoined adds the starts of the paths that a script joins from parts, or ends with the output of a command.
func (s *scriptScan) fromJoined(script string) {
	if !strings.Contains(script, ConfigMount) {
		return
	}
	for _, m := range joinedPath().FindAllStringSubmatch(script, -1) {
		start := joints().ReplaceAllStringFunc(m[1], func(joint string) string {
			if strings.Contains(joint, "+") {
				return ""
			}
			return "/"
		})
		s.addComputed(strings.TrimLeft(start, "/"), true)
	}
}

func (s *scriptScan) addComputed(start string, mounted bool) {
	if p := (ScriptPath{Path: start, Mounted: mounted, Computed: true}); !s.seen[p] {
		s.seen[p], s.paths = true, append(s.paths, p)
	}
}
