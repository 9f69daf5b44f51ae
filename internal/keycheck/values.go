package keycheck

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// syntaxPatterns has the compiled pattern of each syntax.
var syntaxPatterns = sync.OnceValue(func() map[*ic.Syntax]*regexp.Regexp {
	return map[*ic.Syntax]*regexp.Regexp{
		ic.Size: regexp.MustCompile(ic.Size.Pattern), ic.UUID: regexp.MustCompile(ic.UUID.Pattern),
		ic.Mode: regexp.MustCompile(ic.Mode.Pattern),
	}
})

// foreignSize matches a size in the notation of other programs, such as `4GB`, `512Mi` or `1.5g`. Its groups are the
// integer, the fraction and the unit letter.
var foreignSize = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)^(\d+)(\.\d+)? ?([KMGT])i?B?$`)
})

// isAllowed reports whether the type t allows the value n, which must have t's shape. Null and an empty string select
// the default, except that a file mode cannot be empty.
func isAllowed(n *yamltree.Node, t *ic.Type) bool {
	if t.Values == nil && t.Syntax == nil || n.Value == "" && t.Syntax != ic.Mode || n.IsNull() {
		return true
	}
	return slices.Contains(t.Values, n.Value) || t.Syntax != nil && syntaxPatterns()[t.Syntax].MatchString(n.Value)
}

// wrongValue reports a scalar that its type does not allow.
func (c *Checker) wrongValue(n *yamltree.Node, t *ic.Type) {
	d := diag.Diagnostic{
		Code: CodeValue, Labels: labelOf(n, nil), Help: "write " + allowedValues(t),
		Message: "Image Customizer does not allow " + directives.ShownText(n) + " for `" + c.displayPath() + "`",
	}
	meant := typoCorrections(n.Value, t.Values)
	if meant == nil {
		meant = expansions(n.Value, t.Values)
	}
	var size []string
	if t.Syntax == ic.Size {
		size = foreignSize().FindStringSubmatch(n.Value)
	}
	switch {
	case t.Syntax == ic.Mode:
		if mode, err := strconv.ParseUint(n.Value, 8, 12); err == nil && mode > 0o777 {
			d.Help = "it cannot set the setuid, setgid or sticky bit; run `chmod` in a script for those"
		}
	case len(size) > 0 && size[2] != "":
		d.Help = "write a whole number, with a smaller unit if needed: `1536M` for 1.5 GiB"
	case len(size) > 0:
		d.Help = "did you mean `" + size[1] + strings.ToUpper(size[3]) + "`?"
	case meant != nil:
		d.Help = "did you mean " + diag.Either(meant) + "?"
	case n.Type == yamltree.String: // a later release may know a new word, but hardly a number or a boolean
		if c.Strict {
			c.warnMaybeNewer(n, d)
		}
		return
	}
	c.warn(n, d)
}

// allowedValues lists the values of a type for a message.
func allowedValues(t *ic.Type) string {
	switch {
	case t.Syntax == nil:
		return diag.Either(t.Values)
	case t.Values == nil:
		return t.Syntax.Name
	}
	return t.Syntax.Name + ", or " + diag.Either(t.Values)
}
