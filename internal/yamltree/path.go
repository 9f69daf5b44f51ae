package yamltree

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Step is one element of a [Path]: a map key or a list index. In a pattern it may be a wildcard.
type Step struct {
	Key   string
	Index int // -1 for a key
	Wild  Wild
}

// Wild is the kind of wildcard that a step of a pattern is.
type Wild uint8

const (
	// One matches the key or the index that is written.
	One Wild = iota
	// Any matches each key of a map (`*`) or each item of a list (`[*]`).
	Any
	// Deep matches any number of keys and items, also none (`**`).
	Deep
)

// Path leads to a value in a tree. A pattern leads to several: `storage.disks[*].id`, `services.**`.
// docs/reference/cli.md describes the syntax.
type Path []Step

// Key returns a copy of p with a step for the key name appended.
func (p Path) Key(name string) Path { return append(slices.Clip(p), Step{Key: name, Index: -1}) }

// Item returns a copy of p with a step for the list index i appended.
func (p Path) Item(i int) Path { return append(slices.Clip(p), Step{Index: i}) }

// General returns the path with `[*]` for each index.
func (p Path) General() Path {
	p = slices.Clone(p)
	for i := range p {
		if p[i].Index >= 0 {
			p[i] = Step{Wild: Any}
		}
	}
	return p
}

// String returns the text of the path. It is "" for the root.
func (p Path) String() string {
	text := ""
	for _, s := range p {
		text = s.Below(text)
	}
	return text
}

// Below appends s to the text of a path. For example, the key `hostname` below "os" gives "os.hostname".
func (s Step) Below(path string) string {
	name := s.Key
	switch {
	case s.Wild == Deep:
		name = "**"
	case s.Wild == Any && s.Index < 0:
		name = "*"
	case s.Wild == Any:
		return path + "[*]"
	case s.Index >= 0:
		return path + "[" + strconv.Itoa(s.Index) + "]"
	case !isPlainKey(s.Key):
		return path + "[" + strconv.Quote(s.Key) + "]"
	}
	if path == "" {
		return name
	}
	return path + "." + name
}

// isPlainKey reports whether a key needs no quotes in a path.
func isPlainKey(key string) bool {
	return key != "" && !strings.ContainsFunc(key, func(r rune) bool {
		return r != '_' && r != '-' && (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9')
	})
}

// At returns the value at a path, or nil.
func (n *Node) At(p Path) *Node {
	for _, s := range p {
		switch {
		case n == nil:
			return nil
		case s.Index < 0:
			n = n.Get(s.Key)
		case s.Index < len(n.Items):
			n = n.Items[s.Index]
		default:
			return nil
		}
	}
	return n
}

// Each calls visit once for each value in n that the pattern p matches, in document order. The path passed to visit is
// reused, so visit must copy it to keep it.
func (p Path) Each(n *Node, visit func(path Path, n *Node)) {
	start := slices.IndexFunc(p, func(s Step) bool { return s.Wild != One })
	if start < 0 || n.At(p[:start]) != nil { // most patterns match nothing
		p.each(make(Path, 0, len(p)), n, visit)
	}
}

// each visits the matches below n, whose own path is path. Only `**` needs a Cursor.
func (p Path) each(path Path, n *Node, visit func(Path, *Node)) {
	switch {
	case n == nil:
	case len(p) == 0:
		visit(path, n)
	case p[0].Wild == Deep:
		eachWithCursor(p.Start(), slices.Grow(path, int(n.depth)), n, visit)
	case p[0].Wild == One:
		p[1:].each(append(path, p[0]), n.At(p[:1]), visit)
	case p[0].Index < 0:
		for _, e := range n.Entries {
			p[1:].each(append(path, Step{Key: e.Key.Name, Index: -1}), e.Value, visit)
		}
	default:
		for i, item := range n.Items {
			p[1:].each(append(path, Step{Index: i}), item, visit)
		}
	}
}

// eachWithCursor visits the values at and below n that the pattern of c matches. path is the path of n, and c is
// positioned there.
func eachWithCursor(c Cursor, path Path, n *Node, visit func(Path, *Node)) {
	if n == nil || c.Lost() {
		return
	}
	if c.Matches() {
		visit(path, n)
	}
	for _, e := range n.Entries {
		step := Step{Key: e.Key.Name, Index: -1}
		eachWithCursor(c.Down(step), append(path, step), e.Value, visit)
	}
	for i, item := range n.Items {
		eachWithCursor(c.Down(Step{Index: i}), append(path, Step{Index: i}), item, visit)
	}
}

// Cursor matches a pattern step by step during the descent into a tree. It tracks all possible matches at once, so the
// time does not grow with the number of `**`.
type Cursor struct {
	pattern Path
	next    []int // indexes of the steps that may match next, in order; len(pattern) after the last one
}

// Start returns a Cursor at the root of a tree.
func (p Path) Start() Cursor { return Cursor{pattern: p}.withCandidate(0) }

// withCandidate returns c with step i of the pattern added to c.next. If step i is `**`, which may match nothing, it
// also adds the step after it.
func (c Cursor) withCandidate(i int) Cursor {
	for ; len(c.next) == 0 || c.next[len(c.next)-1] < i; i++ {
		c.next = append(c.next, i)
		if i == len(c.pattern) || c.pattern[i].Wild != Deep {
			break
		}
	}
	return c
}

// Down returns the Cursor for the child that step leads to.
func (c Cursor) Down(step Step) Cursor {
	next := Cursor{pattern: c.pattern}
	for _, i := range c.next {
		if i == len(c.pattern) {
			break
		}
		switch s := c.pattern[i]; {
		case s.Wild == Deep:
			next = next.withCandidate(i)
		case s == step, s.Wild == Any && (s.Index < 0) == (step.Index < 0):
			next = next.withCandidate(i + 1)
		}
	}
	return next
}

// Matches reports whether the pattern matches the current path.
func (c Cursor) Matches() bool { return slices.Contains(c.next, len(c.pattern)) }

// Lost reports whether the pattern matches neither the current path nor one below it.
func (c Cursor) Lost() bool { return len(c.next) == 0 }

// PathError is a syntax error in a path. Start and End are byte offsets in the text of the path.
type PathError struct {
	Start, End int // bytes
	Message    string
	Help       string
}

// Error returns the message.
func (e *PathError) Error() string { return e.Message }

// ParsePath reads a path without wildcards. Keys need quotes only if they have a `.`, a `*`, brackets or quotes. The
// error is a *PathError.
func ParsePath(text string) (Path, error) {
	path, err := ParsePattern(text)
	if i := slices.IndexFunc(path, func(s Step) bool { return s.Wild != One }); err == nil && i >= 0 {
		return nil, &PathError{0, len(text), "this path matches several values",
			"name a single value, such as `[0]` for the first item"}
	}
	return path, err
}

// ParsePattern reads a path in which `*` matches each key, `[*]` each item, and `**` any number of both. A key with a
// `*` needs quotes: `["*"]`. The error is a *PathError.
func ParsePattern(text string) (Path, error) {
	if text == "" {
		return nil, &PathError{0, 0, "the path is empty", "write dotted keys, as in `os.hostname`"}
	}
	var path Path
	for at := 0; at < len(text); {
		read := readKey
		if text[at] == '[' {
			read = readBracket
		}
		step, size, err := read(text[at:], at == 0)
		if err != nil {
			err.Start += at
			err.End = min(err.End+at, len(text))
			return nil, err
		}
		if repeated := step.Wild == Deep && len(path) > 0 && path[len(path)-1].Wild == Deep; !repeated {
			path = append(path, step)
		}
		at += size
	}
	if len(path) > MaxDepth {
		return nil, &PathError{0, len(text), fmt.Sprintf("the path has more than %d steps", MaxDepth),
			"shorten it"}
	}
	return path, nil
}

// readKey parses the key at the start of text, and the dot before it unless first is true. It returns the step and the
// number of bytes consumed.
func readKey(text string, first bool) (Step, int, *PathError) {
	dot := 0
	if !first {
		if text[0] != '.' {
			return Step{}, 0, &PathError{0, 1, "a key follows `]` without a `.`", "write a `.` before the key"}
		}
		dot = 1
	}
	end := strings.IndexAny(text[dot:], ".[]\"'") + dot
	if end < dot {
		end = len(text)
	}
	key := text[dot:end]
	switch {
	case key == "":
		return Step{}, 0, &PathError{0, max(dot, 1), "a key is missing in the path",
			`write a key between the dots, with ["..."] around special characters`}
	case end < len(text) && text[end] != '.' && text[end] != '[':
		return Step{}, 0, &PathError{dot, end + 1, fmt.Sprintf("a key with `%c` must be quoted", text[end]),
			`write ["..."] around the key`}
	case key == "*":
		return Step{Index: -1, Wild: Any}, end, nil
	case key == "**":
		return Step{Index: -1, Wild: Deep}, end, nil
	case strings.Contains(key, "*"):
		return Step{}, 0, &PathError{dot, end, "`*` matches a whole key, not a part of `" + key + "`",
			"write * for any key, ** for any number of keys and items, or [\"...\"] around a key that contains a *"}
	}
	return Step{Key: key, Index: -1}, end, nil
}

// readBracket parses `[0]`, `[*]` or `["key"]` at the start of text. It returns the step and the number of bytes
// consumed.
func readBracket(text string, _ bool) (Step, int, *PathError) {
	if strings.HasPrefix(text, `["`) {
		quoted, err := strconv.QuotedPrefix(text[1:])
		key, _ := strconv.Unquote(quoted)
		if err != nil || !strings.HasPrefix(text[1+len(quoted):], "]") {
			return Step{}, 0, &PathError{0, len(text), "the quoted key is not closed", `write ["key"]`}
		}
		return Step{Key: key, Index: -1}, len(quoted) + len("[]"), nil
	}
	inside, _, closed := strings.Cut(text[1:], "]")
	size := len(inside) + len("[]")
	if inside == "*" && closed {
		return Step{Wild: Any}, size, nil
	}
	index, err := strconv.Atoi(inside)
	if !closed || err != nil || strings.Trim(inside, "0123456789") != "" {
		return Step{}, 0, &PathError{0, size, "`" + text[:min(size, len(text))] + "` is not a position in a list",
			`write [*] for every item, [0] for the first item, or ["key"] for a key`}
	}
	return Step{Index: index}, size, nil
}

// Covers reports whether the pattern p matches path when each list index in p is treated as `[*]`. path may have `[*]`
// in place of its indexes.
func (p Path) Covers(path Path) bool {
	c := p.General().Start()
	for _, step := range path {
		c = c.Down(step)
	}
	return c.Matches()
}

// InConfig returns p without a leading `config` key. Messages print paths with that key, so users may write it too.
func (p Path) InConfig() Path {
	if len(p) > 0 && p[0] == (Step{Key: "config", Index: -1}) {
		return p[1:]
	}
	return p
}
