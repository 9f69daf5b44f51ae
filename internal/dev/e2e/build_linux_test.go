package e2e_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// newBuildWorkspace returns a workspace that everybody can write to, and a function that runs `tailor build` there as a
// user, or as root for nil. The stand-in `sh ic SIZE` writes an image of that size.
func newBuildWorkspace(t *testing.T) (dir string, build func(user *syscall.Credential, args ...string) (string, int)) {
	t.Helper()
	tailor := buildTailor(t)
	dir, err := os.MkdirTemp("/tmp", "tailor-build-") //nolint:usetesting // another user must be able to enter it
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	setup := exec.Command("sh", "-ec", `chmod 777 .; cp "$0" tailor; echo base >base.raw
		echo '{ name: g, base: { path: base.raw } }' >image.yaml
		echo 'size=$1; until [ "$1" = --output-image-file ]; do shift; done; head -c "$size" /dev/zero >"$2"' >ic`, tailor)
	setup.Dir = dir
	if out, err := setup.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return dir, func(user *syscall.Credential, args ...string) (string, int) {
		cmd := exec.Command(filepath.Join(dir, "tailor"), append([]string{"build", "g_amd64_cosi"}, args...)...)
		cmd.Dir = dir
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: user}
		out, _ := cmd.CombinedOutput()
		return string(out), cmd.ProcessState.ExitCode()
	}
}

// TestBuildOnFullDisk has a build fill the disk, so that not even its log can say why it fails.
func TestBuildOnFullDisk(t *testing.T) {
	t.Parallel()
	_, build := newBuildWorkspace(t)
	images := mount(t, "size=4m")
	if out, code := build(nil, "--images-dir", images, "--ic", "sh ic 3500k"); code != exitOK {
		t.Fatal(out)
	}
	out, code := build(nil, "--images-dir", images, "--ic", "exec 2>&-; sh ic 3500k")
	if code != exitFailed || !strings.Contains(out, "is full") || !strings.Contains(out, "the last good image is") {
		t.Errorf("a build without room exits %d and prints:\n%s", code, out)
	}
	if out, _ := build(nil, "--images-dir", images, "--ic", "sh ic 3500k"); !strings.HasPrefix(out, "restored") {
		t.Errorf("the image is not restored:\n%s", out)
	}
}

// TestBuildAfterRoot builds as a user after `sudo tailor build`, and follows the help.
func TestBuildAfterRoot(t *testing.T) {
	t.Parallel()
	dir, build := newBuildWorkspace(t)
	if os.Geteuid() != 0 {
		t.Skip("only root can build as two users")
	}
	user := &syscall.Credential{Uid: 65534, Gid: 65534}
	if out, code := build(user, "--ic", "sh ic 1"); code != exitOK {
		t.Fatal(out)
	}
	_ = os.RemoveAll(filepath.Join(dir, "artifacts", ".logs"))
	if out, code := build(nil, "--ic", "sh ic 2"); code != exitOK {
		t.Fatal(out)
	}
	out, code := build(user, "--ic", "sh ic 3")
	_, help, _ := strings.Cut(out, "help: run `sudo ")
	help, _, _ = strings.Cut(help, "`")
	if code != exitFailed || !strings.Contains(out, "g_amd64_cosi.log`: it belongs to root") || help == "" {
		t.Fatalf("the build exits %d and prints:\n%s", code, out)
	}
	chown := exec.Command("sh", "-c", "id() { echo 65534; }; "+help)
	chown.Dir = dir
	if out, err := chown.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", help, err, out)
	}
	if out, code := build(user, "--ic", "sh ic 3"); code != exitOK {
		t.Errorf("after %s:\n%s", help, out)
	}
}

// TestCleanAfterRoot has builds leave directories of root to a user.
func TestCleanAfterRoot(t *testing.T) {
	t.Parallel()
	dir, _ := newBuildWorkspace(t)
	if os.Geteuid() != 0 {
		t.Skip("only root can build as two users")
	}
	const asUser = "setpriv --reuid 65534 --regid 65534 --clear-groups "
	shell := func(line string) (string, int) {
		cmd := exec.Command("sh", "-ec", `export PATH="$PWD/bin:$PWD:$PATH" TAILOR_IC_ARCH=amd64; `+line)
		cmd.Dir = dir
		out, _ := cmd.CombinedOutput()
		return string(out), cmd.ProcessState.ExitCode()
	}
	put(t, dir, "image.yaml", 0o644, "{ name: g, base: { path: base.raw }, outputs: [{ format: pxe-dir }] }")
	put(t, dir, "pxe", 0o644, `until [ "$1" = --output-image-file ]; do shift; done; mkdir -p "$2/boot"; echo 1 >"$2/boot/k"`)
	for _, step := range []struct {
		line string
		code int
		want string
	}{
		{asUser + "tailor build --ic 'sh pxe' && chown -R 0 artifacts/g_*", exitOK, "1 built"},
		{asUser + "tailor build --ic 'sh pxe' --force", exitOK, "an old image belongs to root, and is now artifacts/g_"},
		{asUser + "tailor clean --old", exitFailed, "help: run `sudo rm -r artifacts/g_amd64_pxe-dir.old."},
		// This sudo can do nothing but note its arguments, so root follows them afterwards.
		{`mkdir bin; printf '#!/bin/sh\necho "$*" >asked\n' >bin/sudo; chmod 755 bin bin/sudo; ` +
			asUser + "tailor clean --old --ic 'sudo imagecustomizer'", exitFailed, "T0714"},
		{"grep '^chown -hR 65534:65534 artifacts/g_amd64_pxe-dir.old.[0-9]*$' asked && sh asked", exitOK, ""},
		{asUser + "tailor clean --old", exitOK, "freed 2 B"},
		{"chown 0 artifacts; " + asUser + "tailor clean", exitFailed, "you may not delete anything in `artifacts`"},
		{"chown 65534 artifacts", exitOK, ""},
		{"chmod 555 artifacts/g_*/boot; " + asUser + "tailor build --ic 'sh pxe' --force; ls artifacts | wc -l", exitOK, "built\n1\n"},
		{"chmod 555 artifacts/g_*/boot; " + asUser + "tailor clean; ls artifacts | wc -l", exitOK, " B\n0\n"},
	} {
		if out, code := shell(step.line); code != step.code || !strings.Contains(out, step.want) {
			t.Fatalf("%s\nexits %d and prints:\n%s", step.line, code, out)
		}
	}
}
