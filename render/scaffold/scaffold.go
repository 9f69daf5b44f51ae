// Package scaffold makes the first files of a workspace, an image or a fragment.
//
// The directory templates has the texts, with `NAME` for the name of the image:
//
//	files, schemas, next := scaffold.Workspace("advanced", "gizmo")
//	for _, f := range files {
//		fmt.Println(f.Path) // tailor.yaml, gizmo/image.yaml, gizmo/by-edition/pro.yaml ...
//	}
//
// docs/reference/editing.md describes `tailor init` and `tailor add`.
package scaffold

import (
	"embed"
	"io"
	"io/fs"
	"path"
	"slices"
	"strings"

	"tailor/docs/schema"
	"tailor/fragments"
	"tailor/internal/configschema"
	"tailor/internal/layout"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

//go:embed templates
var templates embed.FS

// allKeys is the setting of templates/tailor.yaml that a lone image must have itself.
const allKeys = "  imageCustomizer: true # warn of every unknown key and value, not only of likely typos\n"

// diskPath is where an image has the disk layout that all templates share.
const diskPath = "layouts/disk.yaml"

// Names are the templates for a workspace, the simplest first.
var Names = []string{"simple", "base", "advanced"}

// File is a new file.
type File struct {
	// Path is relative to the root of the workspace, with slashes.
	Path string
	// Template is the path of the template in FS.
	FS       fs.FS
	Template string

	// Schema is the schema that the first line of the file names, or "". The workspace must have a file with it.
	Schema string

	words []string // of the template, each followed by its replacement
}

// Workspace returns the files of a new workspace with an image. template is one of [Names], and name must be valid.
// schemas are the files with the schemas that the other files name. next has commands that the user may run next, each
// with a reason.
func Workspace(template, name string) (files, schemas []File, next [][]string) {
	next = [][]string{
		{"tailor render", "write every config to out/"},
		{"tailor build", "build the image into artifacts/, with Docker"},
		{"tailor add axis edition home pro", "turn it into two configs, one for each edition"},
	}
	files = []File{file("tailor.yaml", "tailor.yaml", name)}
	disk := file("disk.yaml", path.Join(name, diskPath), name)
	kinds := schema.Names
	switch template {
	case "simple":
		files = []File{file("image.yaml", "image.yaml", name)}
		kinds = []string{"image", "fragment"}
		files[0].words = append(files[0].words, "\nchecks:\n", "\nchecks:\n"+allKeys,
			"    $include: "+diskPath+"\n", inlineDisk())
	case "base":
		files = append(files, file("image.yaml", path.Join(name, "image.yaml"), name), disk)
	case "advanced":
		for _, pattern := range []string{"advanced/*.yaml", "advanced/*/*.yaml"} {
			names, _ := fs.Glob(templates, "templates/"+pattern) // the pattern is valid
			for _, t := range names {
				t = strings.TrimPrefix(t, "templates/")
				files = append(files, file(t, name+strings.TrimPrefix(t, "advanced"), name))
			}
		}
		files = append(files, disk)
		next = [][]string{
			{"tailor explain " + name + "_pro_arm64_cosi", "show what this config is made of"}, next[0],
			{"tailor build -s edition=home", "build one image, with Docker"},
		}
	}
	return files, forEditors(kinds...), next
}

// inlineDisk returns the disk layout without its comment, indented for `storage` in an image.yaml.
func inlineDisk() string {
	text, _ := templates.ReadFile("templates/disk.yaml") // it is embedded
	lines := slices.Collect(strings.Lines(string(text)))[1:]
	return "    " + strings.Join(lines, "    ")
}

// forEditors returns the files that `tailor schema --write` writes in a new workspace.
func forEditors(schemas ...string) []File {
	files := make([]File, len(schemas))
	keys := [][]*configschema.Schema{{configschema.Builtin(true)}}
	for i, name := range schemas {
		files[i] = Text(schema.Path(name), string(configschema.ForEditor(schema.Text(name), keys)))
	}
	return files
}

// Image returns the definition of a new image with an empty config.
func Image(name string) File { return file("added.yaml", path.Join(name, "image.yaml"), name) }

// Fragment returns a new fragment without content.
func Fragment(dir string, fragment *fragments.Fragment) File {
	f := file("fragment.yaml", path.Join(dir, fragment.Path), "")
	f.words = []string{"CONDITION", fragment.Reason()}
	return f
}

// Text returns a file of a workspace with a text of its own.
func Text(to, text string) File {
	f := file("text.yaml", to, "")
	f.words = []string{"TEXT\n", text}
	return f
}

// file makes a file from a template. Included files have no schema, because they have the keys of a config.
func file(template, to, name string) File {
	kind := strings.TrimSuffix(path.Base(to), ".yaml")
	switch {
	case path.Base(template) == "fragment.yaml", layout.IsFragment(template): // not to: an image may be named `by-pass`
		kind = "fragment"
	case !slices.Contains(schema.Names, kind):
		kind = ""
	}
	words := []string{"NAME", scalar(name)}
	return File{Path: to, FS: templates, Template: "templates/" + template, Schema: kind, words: words}
}

// Fill returns the text of the file, made from its template.
func (f File) Fill(template io.Reader) io.Reader {
	text, _ := io.ReadAll(template) // templates are embedded
	first := ""
	if f.Schema != "" {
		first = schema.Modeline(f.Schema, path.Dir(f.Path)) + "\n"
	}
	return strings.NewReader(first + strings.NewReplacer(f.words...).Replace(string(text)))
}

// scalar returns a text as a YAML scalar that every reader reads as that text: an image may be called `null`.
func scalar(text string) string {
	node := yamltree.NewString(text, yamltree.Plain, source.Span{})
	return strings.TrimSuffix(string(yamltree.Append(nil, node)), "\n")
}
