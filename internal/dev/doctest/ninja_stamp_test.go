package doctest_test

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/dev/long"
)

// stampWorkspace has every kind of input that no digest covers. TOP stands for its own directory.
const stampWorkspace = `
-- ws/image.yaml --
name: g
base: { path: base.raw }
outputs: [{ format: pxe-dir }]
rpmSources: [local.repo]
generated: [dist]
config:
  previewFeatures: [base-configs]
  baseConfigs: [{ path: TOP/team/base.yaml }]
  os:
    additionalFiles: [{ source: ../motd, destination: /motd }]
    additionalDirs:
      - { source: TOP/outside, destination: /a }
      - { source: dist, destination: /b }
      - { source: overlay, destination: /c }
  output: { selinuxPolicyPath: TOP/policy }
-- ws/local.repo --
baseurl=file://TOP/mirror
-- ws/ic --
until [ "$1" = --output-image-file ]; do shift; done
mkdir -p "$2" ../policy && echo $$ | tee "$2/initrd" "$2/kernel" >../policy/file
-- team/base.yaml --
os: { additionalFiles: [{ source: issue, destination: /issue }] }
-- team/issue --
-- ws/base.raw --
-- ws/dist/repodata/file --
-- ws/overlay/file --
-- motd --
-- mirror/repodata/repomd.xml --
-- outside/file --
-- elsewhere/file --
-- tools/tdnf --
`

// TestNinjaStamp holds that the stamp for ninja changes whenever the script stops finding the image current. ninja
// would otherwise not ask the script. Each change is made to an image that ninja has just built.
func TestNinjaStamp(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("ninja"); err != nil {
		t.Skip("needs ninja")
	}
	top := t.TempDir()
	if err := txtar.Write(txtar.Parse([]byte(strings.ReplaceAll(stampWorkspace, "TOP", top))), top); err != nil {
		t.Fatal(err)
	}
	b := &build{t: t, dir: top + "/ws", env: gitAlone(top)}
	b.env = append(b.env, "TAILOR_IC_ARCH=amd64", "TAILOR_IC_CMD=sh ic $RELEASE", "RELEASE=1")
	const flags = " -- --rpm-source ../packages --tools-dir ../tools"
	stamp := func() string {
		b.run("tailor commands --format ninja" + flags + " >build.ninja")
		return regexp.MustCompile(`stamp = .*`).FindString(b.read("build.ninja"))
	}
	b.run("mkdir ../packages && ln -s ../elsewhere ../outside/link && tailor render")
	changes := []struct{ command, reason string }{
		{"echo >>../mirror/repodata/repomd.xml", "repomd.xml changed"},
		{"echo >>../team/issue", "issue changed"},
		{"echo >>dist/repodata/file", "repodata/file changed"},
		{"rm artifacts/*/kernel", "the image was modified"},
		{"RELEASE=2 tailor build" + flags, "the variable RELEASE changed"},
		{"echo >>base.raw", "the base image changed"},
		{"echo >>../motd", "motd changed"},
		{"chmod +x ../outside/file", "file changed"},
		{"rm ../outside/file", "file was deleted"},
		{"echo >>../elsewhere/file", "link/file changed"},
		{"echo >../mirror/a.rpm", "a.rpm is new"},
		{"echo >../packages/b.rpm", "b.rpm is new"},
		{"echo >>../tools/tdnf", "tdnf changed"},
		{"echo >out/dist/mine", "mine is new"},
		{"echo >out/overlay/stray", "stray is new"},
		{"echo >>ic", "the program ic changed"},
		{"rm ../policy/file", "are missing"},
		{"rm artifacts/.done/.cells/*/*.record", "one of its inputs changed"},
		{"echo >out/overlay/file; rm -r artifacts/*; ninja; tailor render", "built from an edited"},
	}
	stamp()
	b.run("ninja")
	for _, change := range changes[:long.Rounds(5, len(changes))] {
		before := stamp()
		b.run(change.command)
		if stamp() == before {
			t.Errorf("the stamp remains after `%s`", change.command)
		}
		b.run("ninja >../said")
		if said := b.read("../said"); !strings.Contains(said, change.reason) {
			t.Errorf("after `%s`, ninja does not say %q:\n%s", change.command, change.reason, said)
		}
	}
}
