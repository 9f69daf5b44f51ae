package calls

import (
	"cmp"
	"path"
	"path/filepath"
	"strconv"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/render"
)

// sideOutput is a directory into which a call writes files besides its image: files to sign, or the SELinux policy.
// field is the setting that names it.
type sideOutput struct {
	dir    string // as a flag has it, or else as if the config were beside its image.yaml
	field  ic.Field
	at     diag.Label
	isFlag bool
}

// addSideOutputs records the side outputs that the config or a flag after `--` names.
func (c *callBuilder) addSideOutputs() {
	for _, field := range []ic.Field{ic.FieldArtifacts, ic.FieldPolicy} {
		if f := c.findExtraFlag(ic.FlagPolicy); f != nil && field == ic.FieldPolicy {
			c.sideOutputs = append(c.sideOutputs, sideOutput{f.Value, field, f.At, true})
			continue
		}
		for _, config := range c.chain.Configs {
			if n := field.In(config.Root); n != nil {
				dir := relpath.Resolve(config.Dir, n.Value)
				c.sideOutputs = append(c.sideOutputs, sideOutput{dir, field, labelOf(n), false})
				break
			}
		}
	}
}

// addSideDirs records where the side outputs of the call really are. A relative path in a config leads into the output
// directory.
func (c *callBuilder) addSideDirs() {
	for _, s := range c.sideOutputs {
		dir := s.dir
		if !s.isFlag && !filepath.IsAbs(dir) {
			dir = filepath.Join(c.options.Configs, c.inBundle(dir))
		}
		if !strings.ContainsFunc(dir, breaksLine) {
			c.call.sideDirs = append(c.call.sideDirs, relpath.Arg(dir))
		}
	}
}

// checkSideOutputs warns of calls that would overwrite each other's files to sign, or SELinux policy.
func checkSideOutputs(drafts []*draft, report *diag.Report) {
	first := map[[2]string]string{}
	for _, d := range drafts {
		for _, s := range d.sideOutputs {
			key := [2]string{string(s.field), s.dir}
			if first[key] = cmp.Or(first[key], d.call.Slug); first[key] != d.call.Slug {
				report.AddIn(d.call.Slug, newWarning(render.CodeSharedOutput, s.at,
					"`"+first[key]+"` writes into this directory too, and the last build wins",
					"give each cell its own directory: set `"+string(s.field)+"` to `"+strconv.Quote(path.Base(s.dir)+"/${slug}")+"`"))
			}
		}
	}
}
