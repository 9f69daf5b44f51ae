package yamltree

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"slices"
	"strings"
)

// Equal reports whether two trees have the same data. The order of keys does not matter, and scalars are compared by
// [SameScalar].
func Equal(a, b *Node) bool {
	switch {
	case a == b || a == nil || b == nil || a.Kind != b.Kind:
		return a == b
	case a.Kind == Scalar:
		return SameScalar(a, b)
	case len(a.Entries) != len(b.Entries):
		return false
	}
	for i, e := range a.Entries {
		other := b.Entries[i].Value
		if b.Entries[i].Key.Name != e.Key.Name {
			other = b.Get(e.Key.Name)
		}
		if !Equal(e.Value, other) {
			return false
		}
	}
	return slices.EqualFunc(a.Items, b.Items, Equal)
}

// SameScalar reports whether two scalars are equal: strings by their value, null to null, and others by their literal
// text. So `1.10` and `1.1` differ, and so do `1` and `"1"`.
func SameScalar(a, b *Node) bool {
	return a.Type == b.Type && (a.Type == Null || a.Value == b.Value)
}

// AppendData appends a canonical binary encoding of n, for use in hashes and map keys. Two trees have the same encoding
// if and only if they are [Equal].
func AppendData(dst []byte, n *Node) []byte { return (*Series)(nil).appendData(dst, n) }

// appendData implements [AppendData]. If s is not nil, it reuses bytes from the previous tree.
func (s *Series) appendData(dst []byte, n *Node) []byte {
	if n == nil {
		return append(dst, '-', 0)
	}
	switch n.Kind {
	case Map:
		return s.appendEntries(dst, n.Entries)
	case List:
		dst = appendLength(dst, 'l', len(n.Items))
		for _, item := range n.Items {
			dst = s.appendData(dst, item)
		}
		return dst
	default:
		if n.Type == Null {
			return append(dst, '0'+byte(Null), 0)
		}
		return append(appendLength(dst, '0'+byte(n.Type), len(n.Value)), n.Value...)
	}
}

// appendEntries appends the encoding of a map, with its entries sorted by key.
func (s *Series) appendEntries(dst []byte, entries []Entry) []byte {
	var buf [smallMapKeys]int // enough for most maps, without an allocation
	order := buf[:0]
	for i, e := range entries {
		order = append(order, i)
		for k := i; k > 0 && len(entries) <= smallMapKeys && e.Key.Name < entries[order[k-1]].Key.Name; k-- {
			order[k], order[k-1] = order[k-1], i
		}
	}
	if len(entries) > smallMapKeys {
		slices.SortFunc(order, func(a, b int) int { return strings.Compare(entries[a].Key.Name, entries[b].Key.Name) })
	}
	dst = appendLength(dst, 'm', len(entries))
	for _, i := range order {
		name := entries[i].Key.Name
		value := entries[i].Value
		dst = append(appendLength(dst, 'k', len(name)), name...)
		start := len(dst)
		if cached := s.lookup(value, 0); cached != nil {
			dst = append(dst, cached...)
		} else {
			dst = s.appendData(dst, value)
		}
		s.record(value, textRange{start: start, end: len(dst)})
	}
	return dst
}

// appendLength appends tag, and then length as a varint.
func appendLength(dst []byte, tag byte, length int) []byte {
	return binary.AppendUvarint(append(dst, tag), uint64(length)) //nolint:gosec // a length is not negative
}

// AppendJSON writes a tree as JSON on one line, with the keys in order. A scalar that is not a string keeps its literal
// text if that is JSON (`1`, `true`), and becomes a string otherwise (`0755`, `yes`).
func AppendJSON(dst []byte, n *Node) []byte {
	switch {
	case n.IsNull():
		return append(dst, "null"...)
	case n.Kind == Map:
		dst = append(dst, '{')
		for i, e := range n.Entries {
			if i > 0 {
				dst = append(dst, ',')
			}
			dst = AppendJSON(append(appendJSONString(dst, e.Key.Name), ':'), e.Value)
		}
		return append(dst, '}')
	case n.Kind == List:
		dst = append(dst, '[')
		for i, item := range n.Items {
			if i > 0 {
				dst = append(dst, ',')
			}
			dst = AppendJSON(dst, item)
		}
		return append(dst, ']')
	case n.Type != String && json.Valid([]byte(n.Value)):
		return append(dst, n.Value...)
	}
	return appendJSONString(dst, n.Value)
}

// appendJSONString writes a JSON string, without escapes for `<` and `&`.
func appendJSONString(dst []byte, text string) []byte {
	escaped := func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }
	if !strings.ContainsFunc(text, escaped) {
		return append(append(append(dst, '"'), text...), '"')
	}
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	_ = e.Encode(text) //nolint:errchkjson // a string always has JSON
	return append(dst, bytes.TrimSpace(b.Bytes())...)
}
