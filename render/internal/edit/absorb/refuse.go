package absorb

import (
	"slices"

	"tailor/render/internal/exported"
	"tailor/render/output"
)

const exportFirst = "run `tailor export` first, or name the directory of the configs with `--output-dir`"

// checkDeleted returns an error if the missing config d was never exported or, unless Force is set, if its sources have
// changed since the export.
func (c *chooser) checkDeleted(d output.Drift) error {
	c.Review.JudgeMissing([]string{d.Path})
	f := c.file(d)
	past := c.manifest[d.Path]
	now := d.Config.Entry()
	isChanged := past.ConfigEntry != nil && past.SHA256 != now.SHA256 && past.Data != now.Data
	if last := c.Review.FindingFor(d.Path).Last; last != nil {
		isChanged = len(exported.DescribeChanges(last, d.Config.Text)) > 0
	} else if d.State == output.NeverExported && (len(c.manifest) > 0 || !slices.ContainsFunc(c.Drifts, exists)) {
		return f.fault(CodeNoConfig, "`"+f.Path+"` does not exist, and was never exported", exportFirst)
	}
	if !isChanged || c.Force {
		return nil
	}
	return f.fault(exported.CodeBothChanged, "`"+f.Path+"` was deleted since the export, and its sources changed too",
		"to remove the cell anyway, run `"+c.Review.ForceCommand("absorb", f.Path)+"`")
}
