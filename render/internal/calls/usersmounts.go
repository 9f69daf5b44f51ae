package calls

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/relpath"
	"tailor/render"
)

// usersContainer is the view of the files that a `docker run` line of the user gives to Image Customizer.
type usersContainer struct {
	workDir string   // the value of -w, or ""
	targets []string // the paths in the container at which something is mounted
}

// parseUsersContainer examines the words after `docker run`. workDir is the current directory. It returns nil if the
// mounts are not certain, because the line has other variables or other kinds of mounts.
func parseUsersContainer(words []string, workDir string) *usersContainer {
	box := &usersContainer{}
	hasVariable := func(word string) bool { return strings.ContainsAny(replaceWorkDir(word, ""), "$`~\\") }
	for i := 0; i < len(words); i++ {
		flag, value, isJoined := strings.Cut(words[i], "=")
		if !slices.Contains([]string{"-v", "--volume", "--mount", "-w", "--workdir"}, flag) {
			if regexp.MustCompile(`^("?\$|-v|--volumes-from)`).MatchString(flag) {
				return nil
			}
			continue
		}
		if !isJoined && i+1 < len(words) {
			i++
			value = words[i]
		}
		if hasVariable(value) {
			return nil
		}
		value = replaceWorkDir(strings.NewReplacer(`"`, "", "'", "").Replace(value), workDir)
		if flag == "-w" || flag == "--workdir" {
			box.workDir = value
		} else if target := mountTarget(flag, value); target != "" {
			box.targets = append(box.targets, path.Clean(target))
		}
	}
	return box
}

// mountTarget returns the path in the container that the value of a flag for a mount names, or "".
func mountTarget(flag, value string) string {
	pattern := `^[^:]*:([^:]+)`
	if flag == "--mount" {
		pattern = `(?:^|,)(?:dst|destination|target)=([^,]+)`
	}
	if match := regexp.MustCompile(pattern).FindStringSubmatch(value); match != nil {
		return match[1]
	}
	return ""
}

// misses reports whether name, an argument of Image Customizer, certainly leads into no mount.
func (box *usersContainer) misses(name string) bool {
	if !filepath.IsAbs(name) && box.workDir == "" { // the container image sets the directory
		return false
	}
	name = relpath.Resolve(box.workDir, name)
	return !slices.ContainsFunc(box.targets, func(target string) bool { return relpath.IsWithin(name, target) })
}

// checkUsersMounts warns if a `docker run` line of the user does not mount the images, the configs or an input.
// An image would be built for minutes, and then be deleted with the container.
func (p *Planner) checkUsersMounts(drafts []*draft) []diag.Diagnostic {
	box := parseUsersContainer(p.program.runArgs, p.finder.WorkDir)
	if p.program.runArgs == nil || box == nil {
		return nil
	}
	warn := func(what, name string) []diag.Diagnostic {
		return []diag.Diagnostic{{
			Severity: diag.Warning, Code: render.CodeNotMounted,
			Message: "your command for Image Customizer does not mount " + what + " `" + name + "` at that path",
			Help:    "use only `docker` or `podman` as the command, and tailor mounts what each build needs",
		}}
	}
	for _, d := range drafts {
		switch c := d.call; {
		case box.misses(c.Output):
			return warn("the directory of the images", p.options.Images)
		case c.configPath != "" && box.misses(c.configPath):
			return warn("the directory of the configs", p.options.Configs)
		}
		for _, n := range d.call.inputs.Files {
			if n.IsReadInPlace() && box.misses(n.Path) && exists(n.Path) {
				return warn(n.What, n.Path)
			}
		}
	}
	return nil
}
