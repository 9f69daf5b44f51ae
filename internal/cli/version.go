package cli

import (
	"context"
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
)

// showVersion runs `tailor version`, which also prints the commit, the Go version and the platform. For `--version` it
// prints only the version.
func (inv *invocation) showVersion(context.Context) error {
	info, _ := debug.ReadBuildInfo()
	version, commit := versionFromBuild(inv.version, info)
	fmt.Fprintln(inv.out, "tailor "+version)
	if !inv.isOn("version") {
		fmt.Fprintf(inv.out, "commit  %s\ngo      %s %s/%s\n", commit, runtime.Version(), runtime.GOOS, runtime.GOARCH)
	}
	return nil
}

// versionFromBuild returns version with `+` and the abbreviated commit from info appended, and the full commit. A
// version that ends in `-dev` is replaced by the tag, if the program was built from one.
func versionFromBuild(version string, info *debug.BuildInfo) (full, commit string) {
	settings := map[string]string{"vcs.revision": "unknown"}
	for _, setting := range info.Settings {
		settings[setting.Key] = setting.Value
	}
	commit = settings["vcs.revision"]
	short := commit[:min(len(commit), 12)]
	if settings["vcs.modified"] == "true" {
		commit += ", with uncommitted changes"
	}
	tag, isTag := strings.CutPrefix(info.Main.Version, "v")
	tag, _, _ = strings.Cut(tag, "+")
	if isTag && !strings.HasSuffix(tag, short) && strings.HasSuffix(version, "-dev") {
		version = tag // a real tag, since Go's pseudo-versions end with the commit
	}
	return version + "+" + short, commit
}
