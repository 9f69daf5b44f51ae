package docpage_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"tailor/internal/dev/docpage"
)

func TestExamples(t *testing.T) {
	t.Parallel()
	page := strings.ReplaceAll(`# Title

**'tailor.yaml'** is an empty file.

**'a/image.yaml'**

'''yaml
name: a

<!-- empty -->
'''

**'not a caption'**

Text comes between.

'''yaml
'''

<!-- example -->
''''console
$ tailor diff
'''diff
'''
''''

<!-- empty -->
'''text
.
'''
`, "'", "`")
	want := [][]docpage.Step{
		{
			{Kind: docpage.File, Name: "tailor.yaml"},
			{Kind: docpage.File, Name: "a/image.yaml", Language: "yaml", Text: "name: a\n\n<!-- empty -->\n"},
			{Kind: docpage.Snippet, Language: "yaml"},
		},
		{
			{Kind: docpage.StartExample},
			{Kind: docpage.Console, Language: "console", Text: "$ tailor diff\n```diff\n```\n"},
		},
		{{Kind: docpage.StartEmpty}, {Kind: docpage.Tree, Language: "text", Text: ".\n"}},
	}
	if diff := cmp.Diff(want, docpage.Examples(page), cmpopts.IgnoreFields(docpage.Step{}, "Offset")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	for _, step := range docpage.Parse(page) {
		if !strings.HasPrefix(page[step.Offset:], step.Text) {
			t.Errorf("%q is not at its offset", step.Text)
		}
	}
}

func TestTreeFiles(t *testing.T) {
	t.Parallel()
	const tree = `.
├── tailor.yaml       a remark
├── hub/
│   ├── by-arch/
│   │   └── arm64.yaml
│   └── image.yaml
└── parts/
    └── ssh.yaml
`
	want := []string{"tailor.yaml", "hub/by-arch/arm64.yaml", "hub/image.yaml", "parts/ssh.yaml"}
	if diff := cmp.Diff(want, docpage.TreeFiles(tree)); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
