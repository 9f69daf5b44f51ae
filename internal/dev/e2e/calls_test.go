package e2e_test

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/ic"
	"tailor/render/engine"
)

// callsIn renders a workspace and returns its calls.
func callsIn(t *testing.T, dir string, extra ...string) []engine.Call {
	t.Helper()

	const script = `cd "$1" && shift && "$0" render -q && "$0" commands --format json -- --disable-telemetry "$@"`

	var calls []engine.Call

	text := run(t, "sh", append([]string{"-c", script, buildTailor(t), dir}, extra...)...)
	if err := json.Unmarshal([]byte(text), &calls); err != nil {
		t.Fatal(err)
	}

	return calls
}

// TestImageCustomizerAcceptsCalls runs the calls of the example, and of an image with awkward paths, as a user who is
// not root. Image Customizer checks flags, config and files before it asks for root.
func TestImageCustomizerAcceptsCalls(t *testing.T) {
	t.Parallel()

	program := imageCustomizer(t)

	dir, err := os.MkdirTemp("/tmp", "tailor-calls-") //nolint:usetesting // another user cannot reach t.TempDir
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(dir)

	if err := os.CopyFS(dir, os.DirFS(filepath.Join(examples, "appliance"))); err != nil {
		t.Fatal(err)
	}

	for _, name := range []string{
		"base/azurelinux-3.0-amd64.vhdx", "base/azurelinux-3.0-arm64.vhdx", "-odd/a b.vhdx", "-odd/a,b/c.rpm", "-odd/d.repo",
	} {
		put(t, dir, name, 0o644, "")
	}

	put(t, dir, "-odd/image.yaml", 0o644, "name: odd\nrpmSources: ['a,b', d.repo]\n"+
		"outputs: [{ format: baremetal-image, cosiCompressionLevel: 22 }, { format: pxe-dir }]\n"+
		"config: { input: { image: { path: a b.vhdx } } }\n")

	calls := callsIn(t, dir)
	if len(calls) != 14 {
		t.Errorf("%d calls, want 14", len(calls))
	}

	run(t, "cp", program, filepath.Join(dir, "ic"))
	run(t, "chmod", "-R", "a+rX", dir)
	run(t, "mkdir", "-m", "777", filepath.Join(dir, "artifacts"))

	for _, call := range calls {
		cmd := exec.CommandContext(t.Context(), filepath.Join(dir, "ic"), call.Args...)
		cmd.Dir = dir
		cmd.Env = []string{"HOME=" + dir, "USER=nobody"}

		if os.Geteuid() == 0 {
			cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: 65534, Gid: 65534}}
		}

		if said, err := cmd.CombinedOutput(); !strings.Contains(string(said), "tool should be run as root") {
			t.Errorf("%s: %v\n%s", call.Slug, err, said)
		}
	}
}

// flagsIn returns the flags in a text.
func flagsIn(text string) []string { return regexp.MustCompile(`--[a-z-]+`).FindAllString(text, -1) }

// TestImageCustomizerHasFlags compares calls that cannot be run in a test with the help of their subcommand.
func TestImageCustomizerHasFlags(t *testing.T) {
	t.Parallel()

	program := imageCustomizer(t)
	dir := t.TempDir()
	put(t, dir, "tailor.yaml", 0o644, `images:
  inline:
    - { name: a, base: { oci: { uri: "registry.example/os:1" } },
        config: &c { previewFeatures: [input-image-oci, tools-dir, create] } }
    - { name: b, base: { azureLinux: { variant: minimal-os, version: 3.0 } }, config: *c }
    - { name: c, operation: create, rpmSources: [a.repo], outputs: [{ format: raw }], config: *c }
    - { name: d, operation: convert, base: { path: d.vhd }, rpmSources: [a.repo],
        outputs: [{ format: cosi, cosiCompressionLevel: 1 }] }
`)

	calls := callsIn(t, dir, "--tools-dir", "tools", "--distro-version", "3.0")
	if len(calls) != 4 {
		t.Errorf("%d calls, want 4", len(calls))
	}

	for _, call := range calls {
		help := run(t, program, call.Args[0], "--disable-telemetry", "--help")
		usage, _, _ := strings.Cut(help, "\n\n")

		for _, flag := range flagsIn(usage) {
			if !slices.Contains(call.Args, flag) {
				t.Errorf("%s lacks %s", call.Slug, flag)
			}
		}

		for _, flag := range flagsIn(strings.Join(call.Args, " ")) {
			if !slices.Contains(flagsIn(help), flag) {
				t.Errorf("%s has the unknown flag %s", call.Slug, flag)
			}
		}
	}
}

// TestImageCustomizerTables compares the table of operations with the help.
func TestImageCustomizerTables(t *testing.T) {
	t.Parallel()

	program := imageCustomizer(t)
	general := flagsIn(run(t, program, "validate-config", "--disable-telemetry", "--help"))
	general = append(general, ic.FlagFormat, ic.FlagOutput)
	set := func(names []string) []string { return slices.Compact(slices.Sorted(slices.Values(names))) }

	for _, op := range ic.Operations {
		help := run(t, program, op.Name, "--disable-telemetry", "--help")
		if diff := cmp.Diff(set(append(flagsIn(help), general...)), set(slices.Concat(op.Flags, general))); diff != "" {
			t.Errorf("flags of %s (-help +table):\n%s", op.Name, diff)
		}

		formats := regexp.MustCompile(ic.FlagFormat + `=\((.*?)\)`).FindStringSubmatch(help)[1]
		if diff := cmp.Diff(set(strings.Split(formats, "|")), set(op.Formats)); diff != "" {
			t.Errorf("formats of %s (-help +table):\n%s", op.Name, diff)
		}
	}
}
