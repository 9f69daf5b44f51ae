package textdiff

import (
	"slices"
	"sort"
)

// repeatWindow bounds the search for a frequent key: its nth occurrence in one list is compared only with the
// occurrences from n-repeatWindow to n+repeatWindow in the other. A key is frequent if the old list has it more than
// repeatWindow times.
const repeatWindow = 16

// Common returns a common subsequence of old and now, as pairs of an index in old and an index in now. It takes n log n
// time, by the method of Hunt and Szymanski. The subsequence is a longest one, unless a key occurs more than 16 times.
// Such keys are paired last, in the gaps between the other pairs.
func Common[K comparable](old, now []K) [][2]int {
	rare := commonPass(old, now, false)
	out := make([][2]int, 0, len(rare)+1)
	i, k := 0, 0
	for _, next := range append(rare, [2]int{len(old), len(now)}) {
		for _, at := range commonPass(old[i:next[0]], now[k:next[1]], true) {
			out = append(out, [2]int{i + at[0], k + at[1]})
		}
		out = append(out, next)
		i = next[0] + 1
		k = next[1] + 1
	}
	return out[:len(out)-1] // drop the sentinel for the ends of the lists
}

// commonPass pairs the common prefix and suffix of old and now, and a common subsequence of the keys between them. That
// subsequence has no frequent keys, unless withFrequent is true.
func commonPass[K comparable](old, now []K, withFrequent bool) [][2]int {
	shorter := min(len(old), len(now))
	out := make([][2]int, 0, shorter)
	head, tail := 0, 0
	for ; head < shorter && old[head] == now[head]; head++ {
		out = append(out, [2]int{head, head})
	}
	for head+tail < shorter && old[len(old)-1-tail] == now[len(now)-1-tail] {
		tail++
	}
	for l := longestSubsequence(old[head:len(old)-tail], now[head:len(now)-tail], withFrequent); l != nil; l = l.prev {
		out = append(out, [2]int{head + l.old, head + l.now})
	}
	slices.Reverse(out[head:])
	for ; tail > 0; tail-- {
		out = append(out, [2]int{len(old) - tail, len(now) - tail})
	}
	return out
}

// link is a pair of indexes in a common subsequence. A subsequence is a linked list that starts at its last pair.
type link struct {
	old, now int
	prev     *link
}

// longestSubsequence returns the last link of a longest common subsequence of old and now, or nil. It skips frequent
// keys, unless withFrequent is true; then it matches them within repeatWindow.
func longestSubsequence[K comparable](old, now []K, withFrequent bool) *link {
	if len(old) == 0 || len(now) == 0 {
		return nil
	}
	positions := make(map[K][]int, len(old))
	seen := map[K]int{}
	for i, key := range old {
		positions[key] = append(positions[key], i)
	}
	best := []*link{nil} // for each length, the subsequence that ends first in old
	for k, key := range now {
		at := positions[key]
		if len(at) > repeatWindow {
			if !withFrequent {
				continue
			}
			nth := min(seen[key], len(at))
			at = at[max(0, nth-repeatWindow):min(len(at), nth+repeatWindow+1)]
			seen[key]++
		}
		for _, i := range slices.Backward(at) {
			length := sort.Search(len(best), func(n int) bool { return n > 0 && best[n].old >= i })
			switch {
			case length == len(best):
				best = append(best, &link{i, k, best[length-1]})
			case best[length].old > i:
				best[length] = &link{i, k, best[length-1]}
			}
		}
	}
	return best[len(best)-1]
}
