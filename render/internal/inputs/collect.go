package inputs

import (
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/relpath"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render/bundle"
)

// collector finds the files of one [List].
type collector struct {
	*Finder

	files      []Input
	isCompared map[string]bool // by path
	generated  []Input         // those that are not covered
}

// add appends in. It skips a path with a control character, which the script cannot take.
func (c *collector) add(in Input) {
	if !strings.ContainsFunc(in.Path, unicode.IsControl) {
		in.isCovered = in.isCovered || c.isCompared[in.Path]
		c.isCompared[in.Path] = c.isCompared[in.Path] || !in.isCovered
		c.files = append(c.files, in)
	}
}

// addPacked adds the images of the parents other than the base, and returns the bundle paths where config reads them.
func (c *collector) addPacked(config *bundle.Config) (places []string) {
	for _, parent := range config.MadeFrom() {
		if parent.IsBase {
			continue
		}
		in := Input{Kind: Packed, Name: parent.Output.Slug, Path: c.ImagePath(parent.Output), At: parent.At}
		if parent.Packed != "" && !slices.Contains(places, parent.Packed) {
			places = append(places, parent.Packed)
			to := relpath.Arg(c.configs, parent.Packed)
			if fs.ValidPath(parent.Packed) && c.RealPath(to) != c.RealPath(in.Path) {
				in.Copy = to
			}
		}
		c.add(in)
	}
	return places
}

// addUntracked adds the generated files of config and those outside the bundle, apart from the images in packed.
func (c *collector) addUntracked(config *bundle.Config, packed []string) {
	for _, u := range config.Untracked() {
		in := Input{
			Kind: File, Name: u.Path, Path: c.fromBundleRoot(u.Path), What: "the file", At: diag.Label{Span: u.NamedAt},
			IsStaged: u.Staged,
		}
		isPacked := slices.ContainsFunc(packed, func(image string) bool { return relpath.IsWithin(u.Path, image) })
		if isPacked || strings.ContainsFunc(in.Path, unicode.IsControl) {
			if in.IsStaged {
				in.isCovered = true
				c.files = append(c.files, in)
			}
			continue
		}
		if u.Required {
			in.Need = Required
		}
		if u.Generated {
			c.addGenerated(in, u)
		} else {
			c.add(in)
		}
	}
}

// addGenerated adds in, which a later step creates. A directory must be added before the files in it.
func (c *collector) addGenerated(in Input, u bundle.Untracked) {
	in.Kind = Generated
	in.What = "the generated file"
	in.Glob = u.Glob
	in.IsPattern = u.Optional
	if u.Copied {
		in.Copy = relpath.Arg(c.configs, u.Path)
	}
	if !u.Optional && !u.NamedAt.IsZero() {
		in.Need = max(in.Need, Expected)
	}
	in.isCovered = slices.ContainsFunc(c.generated, func(other Input) bool {
		isSame := other.Path == in.Path && other.Glob == in.Glob
		return (isSame || other.Contains(in.Path)) && (other.Copy != "" || in.Copy == "")
	})
	if !in.isCovered {
		c.generated = append(c.generated, in)
	}
	c.files = append(c.files, in)
}

// addFlagFiles adds the RPM sources and the tools directory that flags name.
func (c *collector) addFlagFiles(flags []Flag) {
	for i, f := range flags {
		switch {
		case f.Name == ic.FlagRPMSource:
			for _, name := range f.Paths() {
				for _, in := range c.rpmSource(f.input(Input{Kind: File}, name)) {
					c.files = append(c.files, in) // also if the path is compared already, because this name is another one
					c.isCompared[in.Path] = true
				}
			}
		case &flags[i] == LastFlag(flags, ic.FlagToolsDir) && f.Value != "":
			tools := Input{Kind: Tools, Need: Required, What: "the tools directory", IsWritten: true}
			c.files = append(c.files, f.input(tools, f.Value))
		}
	}
}

// addRPMSources adds the RPM sources of the cell. The digest covers them too, but as they were when it was computed.
// They are not copied, so the record must say what the build has really read.
func (c *collector) addRPMSources(config *bundle.Config) {
	if !ic.OperationNamed(config.Cell.Image.Operation).Accepts(ic.FlagRPMSource) {
		return
	}
	for _, n := range config.RPMSources.List() {
		name := relpath.Resolve(config.Cell.Image.Dir, n.Value)
		for _, in := range c.rpmSource(Input{Kind: RPMs, Name: name, Path: c.FromRoot(name), At: n.Label("")}) {
			c.add(in)
		}
	}
}

// rpmSource returns the RPM source rpms and, for a `.repo` file, the local paths in it. Image Customizer does not index
// the directories behind such a file, so their metadata decides which packages it finds.
func (c *collector) rpmSource(rpms Input) []Input {
	rpms.Need = Required
	rpms.What = "the RPM source"
	rpms.IsWritten = !ic.IsRepoFile(rpms.Path)
	all := []Input{rpms}
	if rpms.IsWritten {
		return all
	}
	add := func(kind Kind, name string) {
		all = append(all, Input{
			Kind: kind, Name: relpath.Resolve(filepath.Dir(rpms.Name), name),
			Path: relpath.Arg(relpath.Resolve(filepath.Dir(rpms.Path), name)), IsIndirect: true,
		})
	}
	text := string(c.read(rpms.Path))
	for _, name := range ic.RepoPaths(text) {
		add(rpms.Kind, name)
	}
	for _, dir := range ic.RepoDirs(text) {
		add(RepoData, filepath.Join(dir, ic.RepoData))
	}
	return all
}

// addOutsideBaseConfigs adds what the base configs with an absolute path name. The bundle does not read those.
func (c *collector) addOutsideBaseConfigs(chain Chain) {
	isRead := map[string]bool{}
	for _, config := range chain.Configs {
		for _, item := range ic.FieldBaseConfigs.In(config.Root).List() {
			if n := yamltree.NonNull(item, "path"); n != nil && filepath.IsAbs(n.Value) {
				c.addNamedBy(n.Value, n.Label(""), isRead)
			}
		}
	}
}

// addNamedBy adds the files that a base config names, unless isRead has that config. at leads to it.
func (c *collector) addNamedBy(config string, at diag.Label, isRead map[string]bool) {
	if isRead[config] {
		return
	}
	isRead[config] = true
	dir := filepath.Dir(config)
	root, _ := yamltree.Parse(source.New(config, c.read(config))) // Image Customizer reports a broken one
	ic.EachPath(root, func(n, _ *yamltree.Node, use ic.Use) {
		name := relpath.Resolve(dir, n.Value)
		if use == ic.ScriptFile { // it sees this directory, which may have anything, even the images
			c.add(Input{Kind: File, Name: dir, Path: dir, IsIndirect: true, isCovered: true})
		}
		if use.IsRead() {
			c.add(Input{Kind: File, Name: name, Path: name, Need: Required, What: "the file", At: at})
		}
		if use == ic.BaseConfig {
			c.addNamedBy(name, at, isRead)
		}
	})
}
