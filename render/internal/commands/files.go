package commands

import (
	"cmp"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/view"
	"tailor/render"
	"tailor/render/bundle"
)

// files are what a call reads besides its base and what the digest covers, and where it writes besides its image.
type files struct {
	watched   []string        // a change of their sizes, times or modes builds the image again
	generated []generated     // a change of their content does
	made      []string        // a rule of the user or another call may make them
	optional  map[string]bool // true for those among them that need not be there
	tools     string          // the directory of --tools-dir, or ""
	shared    []string        // directories that Image Customizer writes into, without links
	lock      string          // names the lock of the calls that share one, or ""

	cache, download string // the directory for a base from a registry, and a name for that base
}

// addFiles adds the files that only the bundle knows.
func (c *cell) addFiles(config *bundle.Config) {
	f, packed := &c.call.files, map[string]bool{}
	for _, parent := range config.Parents {
		if !slices.Contains(c.call.Parents, parent.Output.Slug) {
			c.call.Parents = append(c.call.Parents, parent.Output.Slug)
		}
		image := c.imageOf(parent.Output)
		if !parent.IsBase && !slices.Contains(f.made, image) {
			f.watched, f.made = append(f.watched, image), append(f.made, image)
		}
		if parent.Packed != "" && !packed[parent.Packed] {
			packed[parent.Packed] = true
			c.addPacked(image, parent)
		}
	}
	for _, u := range config.Untracked() {
		switch name := c.fromHere(relpath.Resolve(c.w.Settings.BundleRoot, u.Path)); {
		case packed[u.Path] || strings.ContainsFunc(name, unicode.IsControl):
		case u.Generated:
			c.addGenerated(name, u)
		default:
			f.watched = append(f.watched, name)
		}
	}
}

// addFlagFiles adds the files of the flags. The digest has the RPM sources of the cell, and not those after `--`.
func (c *cell) addFlagFiles() {
	for _, n := range c.RPMSources.List() {
		if c.op.Takes(ic.FlagRPMSource) {
			c.share(c.fromHere(relpath.Resolve(c.Cell.Image.Dir, n.Value)))
		}
	}
	for _, f := range c.flags {
		switch f.name {
		case ic.FlagRPMSource:
			for name := range strings.SplitSeq(strings.ReplaceAll(f.value, `\,`, "\x00"), ",") {
				c.watchRPMSource(argPath(strings.ReplaceAll(name, "\x00", ",")))
			}
		case ic.FlagToolsDir:
			c.call.tools = argPath(f.value)
			c.share(f.value)
		case ic.FlagBuildDir:
			c.share(f.value)
		}
	}
}

func (c *cell) watchRPMSource(name string) {
	c.share(name)
	if c.call.watched = append(c.call.watched, name); ic.IsRepoFile(name) {
		text, _ := fs.ReadFile(view.Disk{}, name) // Image Customizer reports a missing one
		for _, more := range ic.RepoPaths(string(text)) {
			c.call.watched = append(c.call.watched, argPath(relpath.Resolve(filepath.Dir(name), more)))
		}
	}
}

func (c *cell) share(dir string) {
	if !ic.IsRepoFile(dir) {
		c.call.shared = append(c.call.shared, render.WithoutLinks(dir))
	}
}

// assignLocks gives one lock to all calls that are connected by shared directories. With one lock each, none can wait
// for another in a circle.
func assignLocks(calls []Call) {
	leader := map[string]string{}
	find := func(dir string) string {
		for leader[dir] != "" {
			dir = leader[dir]
		}
		return dir
	}
	for _, c := range calls {
		for _, dir := range c.shared {
			if a, b := find(c.shared[0]), find(dir); a != b {
				leader[max(a, b)] = min(a, b)
			}
		}
	}
	for i, c := range calls {
		if len(c.shared) > 0 {
			calls[i].lock = shortSum(relpath.FromHere(find(c.shared[0])))
		}
	}
}

func shortSum(text string) string { return bundle.Sum([]byte(text))[:12] }

// sideOutput is a directory in which a call leaves more than its image.
type sideOutput struct {
	dir   string
	field ic.Field
	at    diag.Label
}

func (c *cell) addSideOutputs() {
	for _, field := range []ic.Field{ic.FieldArtifacts, ic.FieldPolicy} {
		if f := c.given(ic.FlagPolicy); f != nil && field == ic.FieldPolicy {
			c.side = append(c.side, sideOutput{f.value, field, f.at})
			continue
		}
		for _, config := range c.chain.configs {
			if n := field.In(config.root); n != nil {
				c.side = append(c.side, sideOutput{relpath.Resolve(config.dir, n.Value), field, place(n)})
				break
			}
		}
	}
}

// checkSideOutputs warns of calls that would overwrite each other's files to sign, or SELinux policy.
func checkSideOutputs(drafts []*draft, report *diag.Report) {
	first := map[[2]string]string{}
	for _, d := range drafts {
		for _, s := range d.side {
			key := [2]string{string(s.field), s.dir}
			if first[key] = cmp.Or(first[key], d.call.Slug); first[key] != d.call.Slug {
				report.AddIn(d.call.Slug, warning(render.CodeSharedOutput, s.at,
					"`"+first[key]+"` writes into this directory too, and the last build wins",
					"write `"+path.Base(s.dir)+"/${slug}` as the `"+string(s.field)+"` in `config`"))
			}
		}
	}
}
