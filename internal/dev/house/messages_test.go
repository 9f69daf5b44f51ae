package house_test

import (
	"go/ast"
	"regexp"
	"testing"

	"tailor/internal/manual"
)

// TestMessagesNameTopics checks that messages point to topics that exist, and not to the files in docs/, which an
// installed program does not have.
func TestMessagesNameTopics(t *testing.T) {
	t.Parallel()

	pointer := regexp.MustCompile(`docs/\S+\.md|tailor help ([a-z/-]+)`)
	pages := manual.Open(nil)
	fset, files := load(t)
	for _, f := range files {
		for n := range ast.Preorder(f.tree) {
			literal, ok := n.(*ast.BasicLit)
			if !ok {
				continue
			}
			for _, match := range pointer.FindAllStringSubmatch(literal.Value, -1) {
				if _, exists := pages.Find(match[1]); !exists && match[1] != "topics" {
					t.Errorf("%s: instead of %q, write `tailor help TOPIC` with a topic", place(fset, f, n), match[0])
				}
			}
		}
	}
}
