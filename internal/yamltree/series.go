package yamltree

// Series serializes trees one after the other. If a tree shares a large subtree with the previous one, Series copies
// its text instead of serializing it again. The configs of neighboring cells share most of their subtrees.
//
// Use a Series for either Text or Data, not both. The zero value is ready to use, and a nil *Series caches nothing.
type Series struct {
	text, prevText     []byte
	ranges, prevRanges map[*Node]textRange // where the large subtrees are in text and in prevText
}

// textRange is the byte range of a serialized subtree, and the indentation that it was written with.
type textRange struct{ start, end, depth int }

// minCachedSize is the [Node.Size] of the smallest subtree that is faster to look up than to serialize.
const minCachedSize = 16

// Text returns what [Append] writes. The next call may overwrite it.
func (s *Series) Text(n *Node) []byte {
	s.text = s.appendTree(s.rotate(), n)
	return s.text
}

// Data returns what [AppendData] writes. The next call may overwrite it.
func (s *Series) Data(n *Node) []byte {
	s.text = s.appendData(s.rotate(), n)
	return s.text
}

// rotate makes the current tree the previous one, and returns an empty buffer for the next tree.
func (s *Series) rotate() []byte {
	s.text, s.prevText = s.prevText, s.text
	s.ranges, s.prevRanges = s.prevRanges, s.ranges
	clear(s.ranges)
	if s.ranges == nil {
		s.ranges = map[*Node]textRange{}
	}
	return s.text[:0]
}

// lookup returns the text that n, the value of a key, had in the previous tree at the same depth, or nil.
func (s *Series) lookup(n *Node, depth int) []byte {
	if s != nil && n.size >= minCachedSize {
		if p, ok := s.prevRanges[n]; ok && p.depth == depth {
			return s.prevText[p.start:p.end]
		}
	}
	return nil
}

// record remembers that the text of n is at p, so that the next tree can reuse it. It skips small subtrees.
func (s *Series) record(n *Node, p textRange) {
	if s != nil && n.size >= minCachedSize {
		s.ranges[n] = p
	}
}
