package calls

import (
	"cmp"

	"tailor/internal/diag"
	"tailor/internal/habit"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

// This file warns where a build gives something else than that of the original tailor.

// checkLockFile warns that the pins of the original tailor have no effect.
func (p *Planner) checkLockFile() []diag.Diagnostic {
	const name = "tailor.lock"
	if _, err := p.w.Stat(name); err != nil || !p.w.IsForOriginal() {
		return nil
	}
	return []diag.Diagnostic{diag.Warn(ic.CodeIgnored, source.NewPath(name).Whole(),
		"tailor ignores `"+name+"`, so the container and the base images may be other ones than it pins", habit.NoLock)}
}

// checkOutputArtifacts warns that `outputArtifacts` is not followed, if the config extracts files. In a workspace of
// the original tailor, the key also has a default.
func (c *callBuilder) checkOutputArtifacts() {
	const key = "outputArtifacts"
	dir := ic.FieldArtifacts.In(c.Config)
	setting := cmp.Or(yamltree.NonNull(c.Cell.Image.Node(), key), yamltree.NonNull(c.w.Node().Get("defaults"), key))
	if dir == nil || !ic.EnablesPreview(c.Config, "output-artifacts") || setting == nil && !c.w.IsForOriginal() {
		return
	}
	const where = "the extracted files are written to this path, which starts at the rendered config"
	d := newWarning(ic.CodeIgnored, labelOf(dir), "tailor ignores `"+key+"`, so "+where,
		"collect them from there, below `"+c.options.Configs+"`, and not from `SLUG.artifacts` beside the image")
	if setting != nil {
		d.Labels = append(d.Labels, setting.Label("ignored"))
	}
	if setting != nil && setting.Value != "managed" {
		d.Help = "if you do not want these files, remove `output.artifacts` from the config"
	}
	c.problems = append(c.problems, d)
}
