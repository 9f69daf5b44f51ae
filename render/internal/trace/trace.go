// Package trace leads from what a program says about a rendered config back to the sources of that config.
package trace

import (
	"cmp"
	"path/filepath"
	"slices"
	"strings"

	"tailor/internal/contents"
	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/subprocess"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/explain"
)

// Mention is the source of a line of a config, and what a program says about that line.
type Mention struct {
	At   diag.Label
	Text string
}

// Mentions returns the lines of config that output names, by their numbers or by the paths of their values.
func Mentions(config *bundle.Config, output string) (found []Mention) {
	lines := explain.Blame(config.Config)
	paths := make([]string, len(lines))
	for i, line := range lines {
		paths[i] = strings.TrimPrefix(line.Path(), "config")
	}
	for _, named := range subprocess.FindMentions(output, config.Path, paths) {
		if line := lines[named.Line-1]; !line.Span.IsZero() {
			found = append(found, Mention{diag.Label{Span: line.Span, Via: line.Node.Via.Sites()}, named.Text})
		}
	}
	return found
}

// Failure returns the lines that have made the build of config fail. It returns none unless they are certain. w may be
// closed.
func Failure(w *render.Workspace, config *bundle.Config, f *ic.Failure) (labels []diag.Label) {
	if config.Cell.Image.Converts() {
		return nil
	}
	s := readSources(w, config)
	if full := f.FullDisk(); full != nil {
		labels = s.partitionSize(full.Path)
	}
	switch subject := f.Subject(); {
	case f.Script() != "":
		labels = append(labels, s.script(f.Script())...)
	case subject.At != "":
		labels = append(labels, s.values(subject)...)
	case f.Exit == "": // otherwise the error quotes a program that has never seen the config
		labels = append(labels, s.refusedValue(f.Chain)...)
	}
	for i := 1; i < len(labels); i++ {
		labels[i].Text = "this fails too"
		if f.FullDisk() != nil {
			labels[i].Text = "this needs the space"
		}
	}
	return slices.DeleteFunc(labels, func(l diag.Label) bool { return l.Span.IsZero() })
}

// sources are a config, its base configs and their package lists.
type sources struct {
	config  *bundle.Config
	pieces  []contents.Piece
	configs []*yamltree.Node // a base config that cannot be read is nil
}

func readSources(w *render.Workspace, config *bundle.Config) sources {
	reader := contents.NewReader(w, func(name string) *yamltree.Node {
		for _, base := range config.BaseConfigs() {
			if filepath.Join(w.Settings.BundleRoot, base.Path) == name {
				return base.Root
			}
		}
		return nil
	})
	isPackageList := func(at yamltree.Path) bool { return strings.HasPrefix(at.String(), "os.packages.") }
	s := sources{config: config, pieces: reader.Pieces(config.Config, config.Cell.Image.Dir, isPackageList)}
	for _, piece := range s.pieces {
		if len(piece.At) == 0 {
			s.configs = append(s.configs, piece.Tree)
		}
	}
	return s
}

// ifUnique returns candidates if there is only one, and no unreadable base config can have another.
func (s sources) ifUnique(candidates []diag.Label) []diag.Label {
	if len(candidates) != 1 || slices.Contains(s.configs, nil) {
		return nil
	}
	return candidates
}

// script labels the script that the log calls name. The text of a script may come from a secret file, so its key stands
// for it.
func (s sources) script(name string) (found []diag.Label) {
	for _, config := range s.configs {
		for _, script := range ic.ScriptsNamed(config, name) {
			label := cmp.Or(script.Get("path"), script).Label("")
			if i := script.Index(ic.ScriptContentKey); i >= 0 {
				label.Span = script.Entries[i].Key.Span
			}
			found = append(found, label)
		}
	}
	return s.ifUnique(found)
}

// values labels the values of subject.
func (s sources) values(subject ic.Subject) (found []diag.Label) {
	pattern, _ := yamltree.ParsePattern(subject.At) // package ic has only valid ones
	for _, piece := range s.pieces {
		piece.EachScalar(pattern, func(_ yamltree.Path, n *yamltree.Node) {
			if slices.Contains(subject.Values, n.Value) {
				found = append(found, n.Label(""))
			}
		})
	}
	if subject.AllAtFault {
		return found
	}
	return s.ifUnique(found)
}

// refusedValue labels what Image Customizer has refused when it checked the config.
func (s sources) refusedValue(refusal ic.Refusal) (found []diag.Label) {
	if refusal.IsAboutOtherFile() {
		return nil
	}
	for _, config := range s.configs {
		for _, n := range refusal.FindNamed(config) {
			found = append(found, n.Label(""))
		}
	}
	if found != nil {
		return s.ifUnique(found)
	}
	for _, m := range Mentions(s.config, refusal.Places()) {
		found = append(found, m.At)
	}
	return found
}

// partitionSize labels the size of the partition that has a path of the image.
func (s sources) partitionSize(inImage string) []diag.Label {
	for _, config := range s.configs {
		if size := ic.PartitionSize(config, inImage); size != nil {
			return []diag.Label{size.Label("`" + size.Value + "` is too small")}
		}
	}
	return nil
}
