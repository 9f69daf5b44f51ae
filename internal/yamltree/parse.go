package yamltree

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"go.yaml.in/yaml/v3"

	"tailor/internal/diag"
	"tailor/internal/source"
)

// The limits of a file. A config that a person wrote is far below each of them.
const (
	// MaxFile is the largest size of a file, in bytes.
	MaxFile = 512 << 10
	// MaxDepth is the deepest nesting of maps and lists, after aliases are expanded.
	MaxDepth = 200
	// MaxValues is the most values in a file, after aliases are replaced.
	MaxValues = 200_000
	// MaxBytes is the most text in a config, and in a file after aliases are replaced.
	MaxBytes = 16 << 20
)

// Parse reads a file as one YAML document; docs/reference/yaml.md describes what it accepts. It uses yaml.v3 because
// Image Customizer does. Aliases and `<<` are replaced. The node is nil for an empty document, and when there are
// faults.
func Parse(f *source.File) (*Node, []diag.Diagnostic) {
	if d := checkText(f); d != nil {
		return nil, []diag.Diagnostic{*d}
	}
	doc, err := decode(f.Text)
	if err != nil {
		return nil, []diag.Diagnostic{explainSyntaxError(f, err)}
	}
	if len(doc.Content) == 0 {
		return nil, nil
	}
	r := reader{file: f, text: f.Text, line: 1, column: 1, anchors: map[*yaml.Node]*Node{}, badTagAt: map[int]bool{}}
	root := r.node(doc.Content[0], 0)
	if len(r.faults) > 0 || root.IsNull() {
		const maxFaults = 20
		return nil, r.faults[:min(len(r.faults), maxFaults)]
	}
	return root, nil
}

// Text returns the whole content of f as a string scalar with the style Whole. It reports a file that is too large or
// is not UTF-8, but allows control characters.
func Text(f *source.File) (*Node, []diag.Diagnostic) {
	if d := checkText(f); d != nil && d.Code != CodeCharacter {
		if d.Code == CodeFileSize {
			d.Help = "refer to the file by its path instead, so that Image Customizer copies it"
		}
		return nil, []diag.Diagnostic{*d}
	}
	return NewScalar(f.Text, String, Whole, f.Span(0, len(f.Text))), nil
}

// decode parses a text with yaml.v3. The node is zero for a text without a document.
func decode(text string) (doc yaml.Node, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("the parser fails: %v", r)
		}
	}()
	d := yaml.NewDecoder(strings.NewReader(text))
	if err := d.Decode(&doc); err != nil && !errors.Is(err, io.EOF) {
		return doc, err
	}
	for {
		var next yaml.Node
		switch err := d.Decode(&next); {
		case errors.Is(err, io.EOF):
			return doc, nil
		case err != nil:
			return doc, err
		case !isImplicitNull(next.Content[0]):
			return doc, secondDocumentError{next.Line}
		}
	}
}

// secondDocumentError reports the line at which a second YAML document starts. Empty documents are ignored.
type secondDocumentError struct{ line int }

func (secondDocumentError) Error() string { return "a second document" }

// The codes of this package; docs/errors.md has an example of each.
const (
	CodeFileSize       diag.Code = "T0101" // a file that is larger than MaxFile
	CodeEncoding       diag.Code = "T0102" // text that is not UTF-8
	CodeCharacter      diag.Code = "T0103" // a character that YAML readers disagree about
	CodeSyntax         diag.Code = "T0104" // text that is not YAML
	CodeDuplicateKey   diag.Code = "T0105"
	CodeSecondDocument diag.Code = "T0106"
	CodeTag            diag.Code = "T0107" // a tag that changes a value, or that Image Customizer does not know
	CodeKeyShape       diag.Code = "T0108" // a key that is a map or a list
	CodeDepth          diag.Code = "T0109" // values that are nested deeper than MaxDepth
	CodeAliasCycle     diag.Code = "T0112" // an alias inside the value that it stands for
	CodeValues         diag.Code = "T0113" // a file with more than MaxValues values
	CodeUnknownAnchor  diag.Code = "T0114" // an alias without its anchor
	CodeMergeKey       diag.Code = "T0115" // a `<<` whose value is not a map
	CodeTab            diag.Code = "T0117" // a tab where YAML takes spaces only
	CodeText           diag.Code = "T0119" // a config with more than MaxBytes of text
)
