// Package packed stores many similar texts in little memory. A text becomes a list of byte ranges in a shared store,
// which holds each distinct line once. See BenchmarkCold.
package packed

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"hash/maphash"
)

// Text is a packed text. The zero Text means that there is no text, and cannot be unpacked.
type Text struct {
	store  *[]byte
	ranges string // uvarint pairs of start and length in store; "" means the whole store
}

// Unpack returns the text, reusing buf if it is large enough. It must not run concurrently with the [Packer] that made
// t.
func (t Text) Unpack(buf []byte) []byte {
	if t.ranges == "" {
		return append(buf[:0], *t.store...)
	}
	text := buf[:0]
	for rest := []byte(t.ranges); len(rest) > 0; {
		start, n := binary.Uvarint(rest)
		length, m := binary.Uvarint(rest[n:])
		text = append(text, (*t.store)[start:start+length]...)
		rest = rest[n+m:]
	}
	return text
}

// Plain returns a Text that wraps text without packing or copying it.
func Plain(text []byte) Text { return Text{store: &text} }

// Packer packs a series of similar texts. It is not safe for concurrent use.
type Packer struct {
	// End is the byte that ends a line.
	End byte

	store  *[]byte
	starts map[uint64]int // the offset of each line in store, by the hash of the line
	seed   maphash.Seed
	count  int    // how many non-empty texts were packed
	ranges []byte // reused for the ranges of each text
}

// textsPerStore is the number of texts that share a store. The first is stored whole, so that the similar texts after
// it need few ranges.
const textsPerStore = 64

// Pack returns a packed copy of a text.
func (p *Packer) Pack(text []byte) Text {
	if len(text) == 0 {
		return Plain(nil)
	}
	if p.count%textsPerStore == 0 {
		p.newStore(text)
	}
	p.count++
	p.ranges = p.ranges[:0]
	for len(text) > 0 {
		line := p.firstLine(text)
		start := p.starts[maphash.Bytes(p.seed, line)]
		length := commonPrefixLen((*p.store)[start:], text)
		if length < len(line) {
			start = p.addLine(line)
			length = len(line)
		} else if length < len(text) {
			length = bytes.LastIndexByte(text[:length], p.End) + 1
		}
		for _, n := range [...]int{start, length} {
			p.ranges = binary.AppendUvarint(p.ranges, uint64(n)) //nolint:gosec // not negative
		}
		text = text[length:]
	}
	return Text{p.store, string(p.ranges)}
}

// newStore starts a new store that contains text. It reuses the buffer of the previous store, whose texts get a copy.
func (p *Packer) newStore(text []byte) {
	var buf []byte
	if p.store == nil {
		p.seed = maphash.MakeSeed()
		p.starts = map[uint64]int{}
	} else {
		buf = (*p.store)[:0]
		*p.store = bytes.Clone(*p.store)
	}
	clear(p.starts)
	for p.store = &buf; len(buf) < len(text); {
		p.addLine(p.firstLine(text[len(buf):]))
	}
}

// addLine appends a line to the store, and returns its start.
func (p *Packer) addLine(line []byte) int {
	start := len(*p.store)
	p.starts[maphash.Bytes(p.seed, line)] = start
	*p.store = append(*p.store, line...)
	return start
}

// firstLine returns text up to and including the first End, or all of it if there is none.
func (p *Packer) firstLine(text []byte) []byte {
	return text[:cmp.Or(bytes.IndexByte(text, p.End)+1, len(text))]
}

// commonPrefixLen returns the length of the longest common prefix of a and b.
func commonPrefixLen(a, b []byte) (n int) {
	const step = 16
	limit := min(len(a), len(b))
	for n+step <= limit && [step]byte(a[n:]) == [step]byte(b[n:]) {
		n += step
	}
	for n < limit && a[n] == b[n] {
		n++
	}
	return n
}
