package keycheck

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// patterns has the compiled pattern of each syntax.
var patterns = sync.OnceValue(func() map[*ic.Syntax]*regexp.Regexp {
	return map[*ic.Syntax]*regexp.Regexp{
		ic.Size: regexp.MustCompile(ic.Size.Pattern), ic.UUID: regexp.MustCompile(ic.UUID.Pattern),
	}
})

// foreignSize matches a size as other programs take it, such as `4GB`, `512Mi` or `1.5g`.
var foreignSize = sync.OnceValue(func() *regexp.Regexp {
	return regexp.MustCompile(`(?i)^(\d+)(\.\d+)? ?([KMGT])i?B?$`)
})

// isAllowed reports whether a type allows a value that has its shape. An empty text stands for the default.
func isAllowed(n *yamltree.Node, t *ic.Type) bool {
	if t.Values == nil && t.Syntax == nil || n.Value == "" || n.IsNull() {
		return true
	}
	return slices.Contains(t.Values, n.Value) || t.Syntax != nil && patterns()[t.Syntax].MatchString(n.Value)
}

// wrongValue reports a scalar that its type does not allow.
func (c *Checker) wrongValue(n *yamltree.Node, t *ic.Type) {
	d := diag.Diagnostic{
		Code: CodeValue, Labels: labelOf(n, nil), Help: "write " + allowedValues(t),
		Message: "Image Customizer does not allow " + directives.ShownText(n) + " for `" + c.subject() + "`",
	}
	meant := typos(n.Value, t.Values)
	if meant == nil {
		meant = extensions(n.Value, t.Values)
	}
	var size []string
	if t.Syntax == ic.Size {
		size = foreignSize().FindStringSubmatch(n.Value)
	}
	switch {
	case len(size) > 0 && size[2] != "":
		d.Help = "write a whole number, with a smaller unit if needed: `1536M` for 1.5 GiB"
	case len(size) > 0:
		d.Help = "did you mean `" + size[1] + strings.ToUpper(size[3]) + "`?"
	case meant != nil:
		d.Help = "did you mean " + diag.Either(meant) + "?"
	case n.Type == yamltree.String: // a later release may know a new word, but hardly a number or a boolean
		if c.Strict {
			c.warnOfUnknown(n, d)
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
