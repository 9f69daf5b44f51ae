package manual

import (
	"slices"
	"strings"
)

type blockKind int

const (
	paragraph blockKind = iota // or a list
	heading
	caption // the name of a file, above its content
	table
	code
)

// block is a part of a page between empty lines, or a code block.
type block struct {
	kind     blockKind
	lines    []string // without the fences of a code block
	language string   // of a code block
}

// splitBlocks returns the blocks of a page. It leaves out comments and pictures.
func splitBlocks(markdown string) (blocks []block) {
	lines := strings.Split(markdown, "\n")
	for len(lines) > 0 {
		var b block
		switch first := lines[0]; {
		case first == "":
			lines = lines[1:]
			continue
		case strings.HasPrefix(first, "<!--"), strings.HasPrefix(first, "!["):
			_, lines = cutLines(lines, "")
			continue
		case strings.HasPrefix(strings.TrimSpace(first), "```"):
			b.kind = code
			b.language = strings.TrimLeft(first, " `")
			b.lines, lines = cutLines(lines[1:], strings.TrimSuffix(first, b.language))
		default:
			b.kind = kindOf(first)
			b.lines, lines = cutLines(lines, "")
		}
		blocks = append(blocks, b)
	}
	return blocks
}

// kindOf returns the kind of the block that starts with line, which is not a fence.
func kindOf(line string) blockKind {
	switch {
	case strings.HasPrefix(line, "#"):
		return heading
	case strings.HasPrefix(line, "|"):
		return table
	case strings.HasPrefix(line, "**`") && strings.HasSuffix(line, "`**"):
		return caption
	}
	return paragraph
}

// cutLines is like [strings.Cut] for the first line that equals separator.
func cutLines(lines []string, separator string) (before, after []string) {
	if i := slices.Index(lines, separator); i >= 0 {
		return lines[:i], lines[i+1:]
	}
	return lines, nil
}
