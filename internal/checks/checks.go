// Package checks compares rendered configs with the rules under `checks:`.
//
// A [Rule] is a pattern and a [Test] of the values that the pattern matches: [Require], [Unique], [Refs], [Forbid],
// [Values.Test] or [Fits]. [Config.Check] reports what breaks the rules, at the place that set the value:
//
//	rule := &checks.Rule{At: pattern, Span: place, Test: checks.Unique}
//	faults := checks.Config{Tree: config, Home: configKey}.Check(ctx, rule)
//
// The package does not depend on workspaces. docs/reference/checks.md describes the rules.
package checks

import (
	"context"
	"strings"
	"sync/atomic"

	"tailor/directives"
	"tailor/internal/configschema"
	"tailor/internal/contents"
	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// The codes of this package; docs/errors.md explains each with an example.
const (
	// CodeMissing is a missing value that `require` asks for.
	CodeMissing diag.Code = "T0430"
	// CodeRepeated is a repeated value that must be unique.
	CodeRepeated diag.Code = "T0431"
	// CodeDangling is a value that refers to nothing.
	CodeDangling diag.Code = "T0432"
	// CodeIdle warns of a rule that matches no value in any cell.
	CodeIdle diag.Code = "T0435"
	// CodeValue is a value that `values` does not allow.
	CodeValue diag.Code = "T0436"
	// CodeTooMany says that the checks of a config stopped early, because they found too many faults.
	CodeTooMany diag.Code = "T0437"
	// CodeUnchecked warns of a file that a prohibition cannot read.
	CodeUnchecked diag.Code = "T0438"
	// CodeIdleWhere warns of a `where` that matches no cell, or has an unknown axis or value.
	CodeIdleWhere diag.Code = "T0439"
)

// Rule is a rule of `checks:`. It may check configs concurrently.
type Rule struct {
	At   yamltree.Path // the pattern, relative to `config`
	Span source.Span   // of the pattern
	Test Test
	// Where is nil if the rule applies to all cells.
	Where *Where
	// Message is appended to the message of each error. It may be empty.
	Message string
	// File is the path of a schema as it is written, for a rule that has a schema instead of a pattern. The caller must
	// load it into Schema before the first check.
	File   string
	Schema *configschema.Schema

	applied atomic.Bool // some config was checked
	matched atomic.Bool // the pattern matched in some config; Require and Fits always set it
}

// Test checks the values of a config that a rule matches.
type Test func(c Config, r *Rule) []diag.Diagnostic

// All returns a test that runs each of tests.
func All(tests []Test) Test {
	return func(c Config, r *Rule) (found []diag.Diagnostic) {
		for _, test := range tests {
			found = append(found, test(c, r)...)
		}
		return found
	}
}

// Config is the config to check.
type Config struct {
	// Tree is the merged config, with `${...}` filled in.
	Tree *yamltree.Node
	// Home is the span of the key `config:`. Faults without a better location point at it.
	Home source.Span
	// Reason returns the condition under which the file of a node applies, such as `edition=pro`.
	Reason func(*yamltree.Node) string
	// Unset returns the `$unset` that removed the value at a path, or nil.
	Unset func(yamltree.Path) *yamltree.Node
	// Uses returns the names that were filled into a value of Tree.
	Uses func(*yamltree.Node) []directives.Use
	// Pieces returns the config and all that it refers to, see [contents.Reader.Pieces].
	Pieces func(isWanted func(yamltree.Path) bool) []contents.Piece
}

// maxFaults is the most faults that are reported for one config. A Test stops when it has found more.
const maxFaults = 100

// Check applies rules in order and returns their faults, at most maxFaults and then one that says so. It starts no rule
// after ctx is done.
func (c Config) Check(ctx context.Context, rules ...*Rule) []diag.Diagnostic {
	var found, warnings []diag.Diagnostic
	for _, r := range rules {
		if ctx.Err() != nil {
			break
		}
		r.applied.Store(true)
		for _, d := range r.Test(c, r) {
			if d.Severity == diag.Warning {
				warnings = append(warnings, d)
				continue
			}
			if r.Message != "" {
				d.Message += ": " + r.Message
			}
			found = append(found, d)
		}
		if len(found) > maxFaults {
			return append(found[:maxFaults], diag.New(CodeTooMany, c.Home,
				"the checks of this config stopped after "+diag.Count(maxFaults, "problem"),
				"fix the problems that are shown, and run tailor again"))
		}
	}
	return append(found, warnings...)
}

// Idle warns of rules whose patterns matched nothing in any config so far. It skips those whose Where matched no cell.
func Idle(rules []*Rule) []diag.Diagnostic {
	var out []diag.Diagnostic
	for _, r := range rules {
		if !r.matched.Load() && (r.Where == nil || r.applied.Load()) {
			d := diag.New(CodeIdle, r.Span, "this rule checks nothing: no config has a value at `"+r.At.String()+"`",
				"correct the pattern, or remove the rule")
			d.Severity = diag.Warning
			out = append(out, d)
		}
	}
	return out
}

// eachMatch calls visit for each value of c that the pattern matches, and marks the rule as matched if there is one.
func (r *Rule) eachMatch(c Config, visit func(path yamltree.Path, n *yamltree.Node)) {
	r.At.Each(c.Tree, func(path yamltree.Path, n *yamltree.Node) {
		r.matched.Store(true)
		visit(path, n)
	})
}

// withReason appends the condition under which the file of n applies to text, as in "first here (edition=pro)".
func (c Config) withReason(text string, n *yamltree.Node) string {
	if why := c.Reason(n); why != "" {
		return strings.TrimSpace(text + " (" + why + ")")
	}
	return text
}

// label returns a label at n, the value at path, with text and the reason why its file applies.
func (c Config) label(path yamltree.Path, n *yamltree.Node, text string) diag.Label {
	at := diag.Label{Span: c.Home, Text: c.withReason(text, n)}
	if len(path) == 0 || n.Span.File == nil {
		return at
	}
	at.Span = n.Shown(c.keyAt(path))
	at.Via = n.Via.Sites()
	return at
}

// keyAt returns the key of the value at a path. Items and the config itself have none.
func (c Config) keyAt(path yamltree.Path) *yamltree.Key {
	last := len(path) - 1
	if last < 0 || path[last].Index >= 0 {
		return nil
	}
	parent := c.Tree.At(path[:last])
	return parent.Entries[parent.Index(path[last].Key)].Key
}

// displayPath formats path for messages, as in `config.os.users[*].name`. Indexes become `[*]`, so that a fault is the
// same at any position of the item.
func displayPath(path yamltree.Path) string {
	return append(yamltree.Path{}.Key("config"), path.General()...).String()
}
