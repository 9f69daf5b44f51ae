package calls

import (
	"cmp"
	"slices"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/yamltree"
)

// checkConfig checks the content of the config. It only warns, because the call itself is still correct and these rules
// change with the version of Image Customizer.
func (c *callBuilder) checkConfig() {
	c.checkOwnPreviews()
	c.checkStorage()
	for _, group := range c.op.Needs {
		if !slices.ContainsFunc(group, func(f ic.Field) bool { return c.chain.Get(f) != nil }) && !c.chain.Incomplete {
			c.warn(ic.CodeConfig, c.operationLabel(), "`operation: "+c.op.Name+"` needs `"+string(group[0])+"`",
				"add it to `config`")
		}
	}
	for _, field := range c.op.Refuses {
		if n := c.chain.Get(field); n != nil {
			c.warn(ic.CodeConfig, labelOf(n), "`operation: "+c.op.Name+"` does not allow `"+string(field)+"`",
				"move it into a second image, which has this one as its base")
		}
	}
	for _, field := range c.op.Ignores {
		if n := c.chain.Get(field); n != nil {
			c.warn(ic.CodeIgnored, labelOf(n), "`operation: "+c.op.Name+"` ignores `"+string(field)+"`",
				"move it into a second image, which has this one as its base")
		}
	}
	if n := c.chain.Get(ic.FieldDisks); n != nil && ic.IsISO(c.call.base.Path) {
		c.warn(ic.CodeConfig, labelOf(n), "the partitions of an ISO base cannot be changed",
			"remove `"+string(ic.FieldDisks)+"`, or start from a disk image")
	}
}

// checkOwnPreviews warns of fields whose preview feature the config does not enable itself. For these fields, enabling
// it in a base config is not enough.
func (c *callBuilder) checkOwnPreviews() {
	check := func(n *yamltree.Node, name, preview string) {
		if n != nil && !ic.EnablesPreview(c.Config, preview) {
			c.warn(ic.CodeConfig, labelOf(n), "`"+name+"` needs the preview feature `"+preview+
				"`", previewHelp(preview))
		}
	}
	for _, need := range ic.PreviewFields {
		check(need.Field.In(c.Config), string(need.Field), need.Preview)
	}
	for _, need := range ic.PreviewItems {
		for _, item := range need.List.In(c.Config).List() {
			if n := ic.Field(need.Key).In(item); n != nil && (need.Value == "" || need.Value == n.Value) {
				check(n, cmp.Or(need.Value, need.Key), need.Preview)
			}
		}
	}
}

// checkStorage checks that at most one config of the chain describes the storage.
func (c *callBuilder) checkStorage() {
	if len(c.chain.Configs) == 1 {
		return
	}
	var labels []diag.Label
	for _, config := range c.chain.Configs {
		for _, field := range ic.StorageFields {
			if n := field.In(config.Root); n != nil {
				labels = append(labels, labelOf(n))
				break
			}
		}
	}
	if len(labels) > 1 {
		d := newWarning(ic.CodeConfig, labels[0],
			"`"+ic.LayoutKey+"` must be in only one file among a config and its base configs",
			"move all of it into one file")
		labels[1].Text = "also here"
		d.Labels = labels[:2]
		c.problems = append(c.problems, d)
	}
}
