package checkwith

import (
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/subprocess"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
	"tailor/render/internal/trace"
)

// refusal returns the diagnostics for a config that a program refused: one for each line that the output names, at the
// place that set the value, or else one with the cause at the end of the output. They are equal for all cells with the
// same fault, so it is reported once. The first one has the whole output.
func refusal(program string, config bundle.Config, said, end string) []diag.Diagnostic {
	fault := func(at source.Span, text string) diag.Diagnostic {
		message := "`" + program + "` rejects the config"
		if text = strings.TrimSpace(text); text != "" {
			message += ": " + subprocess.Shorten(text)
		}
		return diag.New(codeRefused, at, message, "")
	}
	var out []diag.Diagnostic
	for _, m := range trace.Mentions(&config, said) {
		d := fault(m.At.Span, m.Text)
		d.Labels[0] = m.At
		out = append(out, d)
	}
	chain := ic.ParseRefusal(said)
	if len(out) == 0 {
		d := fault(source.NewPath(config.Cell.Image.Path).Whole(), chain.Cause())
		if values := chain.Find(config.Config); len(values) > 0 {
			d.Labels = candidates(values)
		} else if files := contributors(config, chain.Sections()); len(files) > 0 {
			d.Labels = files
		}
		out = append(out, d)
	}
	prints := " nothing"
	if said != "" {
		prints = ":\n" + subprocess.Shorten(said)
	}
	slug := config.Output.Slug
	out[0].Notes = []string{"for " + slug + " the command ended with " + end + " and printed" + prints}
	if program == ic.Program && !strings.Contains(said, "line ") { // the place is only a guess
		out[0].Notes = append(otherFiles(config, chain.Sections(), out[0].Labels), out[0].Notes...)
	}
	out[0].Help = "`tailor explain " + slug + " --blame` prints the config with the source of every line"
	return out
}

// candidates labels the first few of the values that an error may be about.
func candidates(values []*yamltree.Node) []diag.Label {
	const most = 4
	labels := []diag.Label{values[0].Label("")}
	for _, n := range values {
		if len(labels) < most && !slices.ContainsFunc(labels, func(l diag.Label) bool { return l.Span == n.Span }) {
			labels = append(labels, n.Label("or here"))
		}
	}
	return labels
}

// contributors labels each file that contributes to some sections of a config, at the start of its contribution. The
// file that is merged last comes first: it is the most specific one, and so the most likely cause.
func contributors(config bundle.Config, sections []yamltree.Path) (labels []diag.Label) {
	for _, layer := range config.Cell.Layers {
		for _, section := range sections {
			add := func(n *yamltree.Node, at source.Span) {
				isInFile := func(l diag.Label) bool { return l.Span.File == at.File }
				if !at.IsZero() && !slices.ContainsFunc(labels, isInFile) {
					text := "contributes to `" + section.String() + "`"
					labels = append(labels, diag.Label{Span: at, Text: text, Via: n.Via.Sites()})
				}
			}
			last := len(section) - 1
			if around := layer.Config().At(section[:last]); around.Get(section[last].Key) != nil { // it may only remove
				add(around, around.Entries[around.Index(section[last].Key)].Key.Span)
			}
			config.Config.At(section).Walk(func(n *yamltree.Node) {
				if n.Root() == layer.File() && n.Style != yamltree.Whole { // a `$text` file may be secret
					add(n, n.Shown(nil))
				}
			})
		}
	}
	slices.Reverse(labels)
	return labels
}

// otherFiles returns a note that names the files which contribute to some sections, without those that an error shows
// already. A section that is one scalar, such as `os.hostname`, comes from a single file.
func otherFiles(config bundle.Config, sections []yamltree.Path, shown []diag.Label) []string {
	sections = slices.DeleteFunc(sections, func(at yamltree.Path) bool {
		n := config.Config.At(at)
		return n != nil && n.Kind == yamltree.Scalar
	})
	var names []string
	for _, c := range contributors(config, sections) {
		if !slices.ContainsFunc(shown, func(l diag.Label) bool { return l.Span.File == c.Span.File }) {
			names = append(names, c.Span.File.Path)
		}
	}
	if names == nil {
		return nil
	}
	return []string{"the cause may also be in another file that contributes here: " + diag.Either(names)}
}
