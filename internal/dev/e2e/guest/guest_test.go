// Package guest_test builds whole images with the real Image Customizer. That needs root and loop devices, so it runs
// in a QEMU guest without a network. With QEMU and e2fsprogs installed, and TAILOR_IC as for package e2e:
//
//	sudo bash .ci/guest /tmp/guest
//	TAILOR_LONG=1 TAILOR_GUEST=/tmp/guest go test -v ./internal/dev/e2e/guest
package guest_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/dev/long"
)

// TestWholeImages has testdata/job.sh run the Makefile of the manual and `tailor build` several times, and reads what
// they built.
func TestWholeImages(t *testing.T) {
	guest := findGuest(t)
	dir := job(t, "job.sh", "bin/imagecustomizer", "workspace", "versioned")
	block := regexp.MustCompile("(?s)```makefile\n(.*?)```").FindSubmatch(read(t, "../../../../docs/how-to/build-step.md"))
	if block == nil {
		t.Fatal("build-step.md has no Makefile")
	}
	makefile := dir + "/workspace/Makefile"
	check(t, os.WriteFile(makefile, append(block[1], read(t, makefile)...), 0o644))
	seen := boot(t, guest, dir)

	const core, app = "core_amd64_vhdx.vhdx", "app_amd64_cosi.cosi"
	const disk, solo = "disk_amd64_qcow2.qcow2", "solo_amd64_raw.raw"
	for round, want := range map[string]map[string]string{
		"first": {
			core: "core north hello", disk: "core north hello", app: "app north hello ONE", solo: "solo north",
		},
		"unchanged": {},
		"generated": {app: "app north hello TWO"},
		"neighbour": {core: "core north goodbye", disk: "core north goodbye", app: "app north goodbye TWO"},

		"built":           {"core-1.2.3.raw": "core core=1.2.3", "app-1.2.3.raw": "app core=1.2.3 app=1.2.3"},
		"built-again":     {},
		"made-afterwards": {},
		"fetched-again":   {},
	} {
		if diff := cmp.Diff(want, built(t, filepath.Join(seen, round))); diff != "" {
			t.Errorf("the images of round %q (-want +got):\n%s", round, diff)
		}
	}
	// job.sh has checked that the images are the old ones, to the byte.
	if undone := read(t, seen+"/undone"); !regexp.MustCompile(`^current .*app.*\nrestored .*core.*\n$`).Match(undone) {
		t.Errorf("after a failed build is undone, tailor prints:\n%s", undone)
	}
	if diff := cmp.Diff(files(t, seen+"/beside"), files(t, seen+"/neighbour/"+core)); diff != "" {
		t.Errorf("the files of core (-built beside image.yaml +built from out/):\n%s", diff)
	}
}

// TestContainer has testdata/container.sh build with Docker and Podman, on a machine without Image Customizer.
func TestContainer(t *testing.T) {
	seen := boot(t, findGuest(t), job(t, "container.sh", "container/usr/bin/imagecustomizer", "contained"))
	for round, want := range map[string]string{"docker": "hub north hello", "podman": "hub north goodbye"} {
		if diff := cmp.Diff(map[string]string{"hub": want}, built(t, filepath.Join(seen, round))); diff != "" {
			t.Errorf("the images of round %q (-want +got):\n%s", round, diff)
		}
	}
}

// TestOriginal has testdata/original.sh build a workspace of the original tailor.
func TestOriginal(t *testing.T) {
	seen := boot(t, findGuest(t), job(t, "original.sh", "bin/imagecustomizer", "original"))
	if diff := cmp.Diff(map[string]string{"kiosk": "kiosk north hello floor=large"}, built(t, seen+"/first")); diff != "" {
		t.Errorf("the image (-want +got):\n%s", diff)
	}
	if second := read(t, seen+"/second"); !regexp.MustCompile(`^(current .*\n){3}$`).Match(second) {
		t.Errorf("a second build prints:\n%s", second)
	}
}

// findGuest returns the directory of the guest, or skips the test.
func findGuest(t *testing.T) string {
	t.Helper()
	long.Test(t)
	guest := os.Getenv("TAILOR_GUEST")
	if guest == "" {
		t.Skip("TAILOR_GUEST is not set: it must hold the directory that .ci/guest has filled")
	}
	t.Setenv("PATH", os.Getenv("PATH")+":/usr/sbin") // e2fsprogs
	return guest
}

// job returns a directory for the guest with tailor, and with a script and some workspaces from testdata. Image
// Customizer is at icPath in it.
func job(t *testing.T, script, icPath string, workspaces ...string) string {
	t.Helper()
	ic := os.Getenv("TAILOR_IC")
	dir := t.TempDir()
	if ic == "" {
		t.Fatal("TAILOR_GUEST needs TAILOR_IC, the path of an imagecustomizer binary")
	}
	run(t, "go", "build", "-o", dir+"/bin/tailor", "tailor")
	check(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, icPath)), 0o755))
	check(t, os.WriteFile(filepath.Join(dir, icPath), read(t, ic), 0o755))
	check(t, os.WriteFile(dir+"/job.sh", read(t, "testdata/"+script), 0o644))
	check(t, os.WriteFile(dir+"/common.sh", read(t, "testdata/common.sh"), 0o644))
	for _, name := range workspaces {
		check(t, txtar.Write(txtar.Parse(read(t, "testdata/"+name+".txtar")), filepath.Join(dir, name)))
	}
	return dir
}

// boot runs a job in the guest, which stays as it is, and returns a copy of the directory seen/ of the job.
func boot(t *testing.T, guest, job string) string {
	t.Helper()
	dir := t.TempDir()
	run(t, "mkfs.ext4", "-q", "-d", job, dir+"/disk", "4G")
	run(t, "qemu-system-x86_64", "-nodefaults", "-nic", "none", "-display", "none", "-serial", "stdio", "-no-reboot",
		"-accel", "tcg", "-smp", "2", "-m", "2G", "-kernel", guest+"/kernel", "-initrd", guest+"/initrd",
		"-append", "console=ttyS0 quiet panic=-1 no_timer_check mitigations=off root=/dev/vda rw",
		"-drive", "if=virtio,format=raw,snapshot=on,file="+guest+"/disk",
		"-drive", "if=virtio,format=raw,cache=unsafe,file="+dir+"/disk")
	run(t, "debugfs", "-R", "rdump /seen "+dir, dir+"/disk")
	if _, err := os.Stat(dir + "/seen/done"); err != nil {
		t.Fatal("job.sh did not reach its end")
	}
	return dir + "/seen"
}

// built returns, for each image of a round, the words in those files that the workspace writes.
func built(t *testing.T, round string) map[string]string {
	t.Helper()
	images, err := os.ReadDir(round)
	check(t, err)
	all := map[string]string{}
	for _, image := range images {
		var words []string
		for _, name := range []string{"etc/hostname", "opt/site", "opt/greeting", "opt/program"} {
			text, _ := os.ReadFile(filepath.Join(round, image.Name(), name)) // a missing file has no words
			words = append(words, strings.Fields(string(text))...)
		}
		all[image.Name()] = strings.Join(words, " ")
	}
	return all
}

// files describes all that an image has, but for the two files in which Image Customizer records its run.
func files(t *testing.T, dir string) map[string]string {
	t.Helper()
	all := map[string]string{}
	check(t, filepath.Walk(dir, func(name string, info fs.FileInfo, err error) error {
		check(t, err)
		content, _ := os.Readlink(name)
		if info.Mode().IsRegular() {
			content = fmt.Sprintf("%x", sha256.Sum256(read(t, name)))
		}
		all[strings.TrimPrefix(name, dir)] = info.Mode().String() + " " + content
		return nil
	}))
	delete(all, "/etc/image-customizer-release")
	delete(all, "/usr/share/image-customizer/history.json")
	return all
}

// run logs what a program prints. It ends the program before the time of the test is up, so that no guest stays.
func run(t *testing.T, program string, args ...string) {
	t.Helper()
	ctx := t.Context()
	if deadline, ok := t.Deadline(); ok {
		var stop context.CancelFunc
		ctx, stop = context.WithDeadline(ctx, deadline.Add(-10*time.Second))
		defer stop()
	}
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Stdout, cmd.Stderr = t.Output(), t.Output()
	if err := cmd.Run(); err != nil {
		t.Fatalf("%s: %v", program, errors.Join(err, ctx.Err()))
	}
}

func read(t *testing.T, name string) []byte {
	t.Helper()
	data, err := os.ReadFile(name)
	check(t, err)
	return data
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
