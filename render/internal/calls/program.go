package calls

import (
	"runtime"
	"strings"

	"tailor/internal/diag"
	"tailor/render"
)

// unameMachines maps each architecture to the name that `uname -m` prints for it.
var unameMachines = map[string]string{"amd64": "x86_64", "arm64": "aarch64"}

// ArchIn returns the architecture that a value of TAILOR_IC_ARCH names, such as `aarch64` or `linux/arm64`, or "".
func ArchIn(text string) string {
	for arch, machine := range unameMachines {
		if text == machine || strings.Contains(text, arch) {
			return arch
		}
	}
	return ""
}

// checkRunner warns if the cell pulls its base image from a registry, is for another architecture than this machine's,
// and the script cannot determine as which architecture Image Customizer runs.
func (c *callBuilder) checkRunner() {
	isForeign := c.call.pullsHostArch && c.Cell.Arch != runtime.GOARCH
	if isForeign && c.options.Arch == "" && c.program.runner == unknownRunner && c.program.engine == "" {
		c.warn(render.CodeBaseArch, c.baseAt,
			"the registry provides the base for `"+c.Cell.Arch+"` only if Image Customizer runs on that architecture",
			"tailor cannot tell from your `--ic` whether it does; if so, set `TAILOR_IC_ARCH="+c.Cell.Arch+"`")
	}
}

// checkSubstitutions warns of each command substitution in the program, because only a build evaluates it.
func (p *Planner) checkSubstitutions() []diag.Diagnostic {
	warnings := make([]diag.Diagnostic, len(p.program.substitutions))
	for i, text := range p.program.substitutions {
		warnings[i] = diag.Diagnostic{
			Severity: diag.Warning, Code: render.CodeUncounted,
			Message: "changes to the output of `" + text + "` in the command for Image Customizer will not trigger a rebuild",
			Help:    "put that output into an environment variable, and use the variable in the command",
		}
	}
	return warnings
}

// IsWrapped reports whether the calls of l start anything but Image Customizer or a container line that tailor writes.
func IsWrapped(l *List) bool { return !l.program.isLocal }
