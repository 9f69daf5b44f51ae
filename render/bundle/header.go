package bundle

import (
	"bytes"
	"strconv"
	"strings"

	"tailor/render"
)

// The two lines that `export.header` puts before a config. The first ends with the path of the image definition.
const (
	headerSource = "# Exported by tailor from "
	headerAdvice = "# To keep an edit of this file, run `tailor absorb`."
)

// exportHeader returns the comment before the exported configs of an image.
func exportHeader(img *render.Image) string {
	name := img.Path
	if quoted := strconv.Quote(name); strings.Contains(quoted, `\`) { // a line break would end the comment
		name = quoted
	}
	return headerSource + name + "\n" + headerAdvice + "\n"
}

// WithoutHeader returns the text of a config without the comment of `export.header`.
func WithoutHeader(text []byte) []byte {
	for _, start := range []string{headerSource, headerAdvice} {
		if bytes.HasPrefix(text, []byte(start)) {
			_, text, _ = bytes.Cut(text, []byte("\n"))
		}
	}
	return text
}
