package docpage

import (
	"regexp"
	"strings"
)

var (
	code = regexp.MustCompile("(?ms)^```.*?\n```$|`[^`\n]+`") // blocks and spans of code
	link = regexp.MustCompile(`\]\(([^)\s]+)\)`)
)

// Links returns the targets of the links and pictures in a page, except for those that are URLs.
func Links(page string) []string {
	var targets []string
	for _, m := range link.FindAllStringSubmatch(code.ReplaceAllString(page, ""), -1) {
		if !strings.Contains(m[1], "://") {
			targets = append(targets, m[1])
		}
	}
	return targets
}
