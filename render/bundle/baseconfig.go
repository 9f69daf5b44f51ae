package bundle

import (
	"path"
	"path/filepath"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
)

// BaseConfig is a config that another one names under `baseConfigs`.
type BaseConfig struct {
	// Path is relative to the root of the bundle.
	Path string
	// Root is nil if the file is empty or cannot be read or parsed.
	Root *yamltree.Node

	namedBy mention // the item of `baseConfigs` that names it
}

// BaseConfigs returns the direct and indirect base configs of c, in the order in which Image Customizer applies them.
func (c *Config) BaseConfigs() []BaseConfig {
	if c.inputs == nil {
		return nil
	}
	return c.inputs.bases
}

// parsedConfig is a parsed base config, with those of its values that may name files.
type parsedConfig struct {
	root     *yamltree.Node
	mentions []mention
	faults   []diag.Diagnostic
}

// parseBaseConfig parses the base config at name and caches the result.
func (f *finder) parseBaseConfig(name string) parsedConfig {
	p, cached := f.configCache[name]
	if !cached {
		text, _ := f.readPrefix(name, yamltree.MaxFile+1) // hashFiles reports the error
		shown, _ := filepath.Rel(f.prefix, name)          // both are below one root
		p.root, p.faults = yamltree.Parse(source.New(shown, text))
		s := f.newScope(path.Dir(name))
		p.mentions = s.appendMentions(nil, p.root, nil)
		f.configCache[name] = p
	}
	return p
}

// followBaseConfig adds file, the base config that m names, to the trace, after the files that it names in turn.
func (t tracer) followBaseConfig(m mention, file *Asset) {
	p := t.parseBaseConfig(file.Path)
	if t.firstVisit(request{inConfig, "", file.Path}) {
		if p.root == nil && len(p.faults) > 0 && file.lfsID == "" && !t.isExport() {
			d := p.faults[0]
			d.Severity = diag.Warning
			d.Code = render.CodeBaseConfig
			d.Message = "cannot find the files that this base config refers to: " + d.Message
			t.problems = append(t.problems, d)
		}
		t.dir = path.Dir(file.Path)
		t.inBase = true
		for _, m := range p.mentions {
			t.follow(m)
		}
	}
	t.bases = append(t.bases, BaseConfig{file.Path, p.root, m})
}

// checkRepeatedBases adds a warning to in for each base config that is reached twice, if assets are copied.
func (f *finder) checkRepeatedBases(in *inputs) {
	first := map[string]mention{}
	for _, base := range in.bases {
		other, seen := first[base.Path]
		if !seen {
			first[base.Path] = base.namedBy
		} else if f.copiesAssets() {
			d := base.namedBy.warning(render.CodeBaseConfig, "the base config `"+base.namedBy.value+"` is included twice",
				"list it only once, because Image Customizer treats this as a cycle")
			d.Labels = append(d.Labels, diag.Label{Span: other.span, Text: "also here"})
			in.problems = append(in.problems, d)
		}
	}
}
