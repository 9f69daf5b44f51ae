// Package schema has the JSON Schemas of the files that tailor reads, and the comment that names one in a file. Editors
// use both.
//
// Each workspace has its own copy of the schemas, so editors need no network, and the schemas fit the version of tailor
// that wrote them:
//
//	tailor schema image > .tailor/image.schema.json
//
// docs/how-to/editor-and-shell.md is the manual.
package schema

import (
	"embed"
	"io/fs"
	"path"
	"strings"
)

//go:embed *.json
var files embed.FS

// Names are the schemas: for tailor.yaml, for image.yaml and for fragments.
var Names = []string{"tailor", "image", "fragment"}

// FS has the schemas, each as NAME.json.
func FS() fs.FS { return files }

// Text returns the JSON of a schema, or nil.
func Text(name string) []byte {
	text, err := files.ReadFile(name + ".json")
	if err != nil {
		return nil
	}
	return text
}

// Dir is the directory of the schemas, relative to the root of the workspace.
const Dir = ".tailor"

// Path returns the path of a schema, relative to the root of the workspace. Write the file before a [Modeline] names
// it: editors complain if it is missing.
func Path(name string) string { return path.Join(Dir, name+".schema.json") }

// Modeline returns the comment that tells editors the schema of a file, without a line break. dir is the directory of
// the file, relative to the root of the workspace.
func Modeline(name, dir string) string {
	up := ""
	if dir = path.Clean(dir); dir != "." {
		up = strings.Repeat("../", strings.Count(dir, "/")+1)
	}
	return "# yaml-language-server: $schema=" + up + Path(name)
}
