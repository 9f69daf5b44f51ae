package load

import (
	"cmp"
	"context"
	"maps"
	"path"
	"path/filepath"
	"slices"

	"tailor/directives"
	"tailor/internal/diag"
	"tailor/internal/revision"
	"tailor/internal/source"
	"tailor/internal/yamledit"
	"tailor/render"
)

// inclusion is the first directive that includes a file in the configs of an image.
type inclusion struct {
	image *render.Image
	at    source.Span // of the directive: messages must not show the content
	text  string      // the path as `$text` has it, or ""
}

// IgnoredIncludes warns of the files that the selected cells include and git ignores. People keep secrets in such
// files. output names what the command writes, such as "the report".
func IgnoredIncludes(ctx context.Context, plan *render.Plan, output string) (warnings []diag.Diagnostic) {
	w := plan.Workspace()
	uses := inclusions(plan)
	root, _ := filepath.EvalSymlinks(w.Dir())
	targets := map[string]string{}
	asked := map[string]bool{}
	for name, use := range uses {
		targets[name] = resolveLinks(root, name)
		asked[targets[name]] = true
		asked[use.image.Path] = true
	}
	ignored := revision.IgnoredFiles(ctx, w.Dir(), slices.Sorted(maps.Keys(asked)))
	for _, name := range slices.Sorted(maps.Keys(uses)) {
		use := uses[name]
		// If the whole image is ignored, nothing says that this file is secret.
		if !ignored[targets[name]] || ignored[use.image.Path] {
			continue
		}
		d := diag.Warn(render.CodeIgnoredInclude, use.at,
			"git ignores `"+name+"`, but its content can end up in "+output, secretHelp(cmp.Or(use.text, "FILE"), use.image))
		d.Notes = []string{"if the file is not secret, commit it, or turn this warning off"}
		warnings = append(warnings, d)
	}
	return warnings
}

// secretHelp says how a config can name a secret file without having its content.
func secretHelp(name string, img *render.Image) string {
	file := yamledit.Flow(yamledit.String(name))
	listIt := " In image.yaml, add\n  generated: [" + file + "]"
	switch listed := img.Generated; {
	case slices.Contains(listed, name):
		listIt = ""
	case len(listed) > 0:
		listIt = " Add `" + file + "` to `generated:`."
	}
	return "let Image Customizer read the file itself." + listIt + "\n" +
		"For a password, write this, with `plain-text-file` for a plain one:\n" +
		"  password: { type: hashed-file, value: " + file + " }\n" +
		"For a file in the image, write this in place of `content`:\n" +
		"  source: " + file
}

// resolveLinks follows the symbolic links in a path from root, as long as they stay below it.
func resolveLinks(root, name string) string {
	if target, err := filepath.EvalSymlinks(filepath.Join(root, name)); err == nil {
		if below, err := filepath.Rel(root, target); err == nil && filepath.IsLocal(below) {
			return filepath.ToSlash(below)
		}
	}
	return name
}

// inclusions returns the files that the selected cells include, by their paths from the root.
func inclusions(plan *render.Plan) map[string]inclusion {
	uses := map[string]inclusion{}
	var addIncludes func(*render.Image, []directives.Include)
	addIncludes = func(img *render.Image, includes []directives.Include) {
		for _, in := range includes {
			use := inclusion{image: img, at: in.Site}
			if in.Directive == directives.KeyText {
				use.text = in.Path
			}
			name := path.Join(img.Dir, in.Path)
			uses[name] = cmp.Or(uses[name], use)
			addIncludes(img, in.Includes)
		}
	}
	seen := map[*render.Layer]bool{}
	for _, c := range plan.Cells {
		for _, layer := range c.Layers {
			if len(layer.Includes) > 0 && !seen[layer] {
				seen[layer] = true
				addIncludes(c.Image, layer.Includes)
			}
		}
	}
	return uses
}
