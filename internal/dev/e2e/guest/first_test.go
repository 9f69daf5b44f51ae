package guest_test

import (
	"context"
	"flag"
	"net"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
	"time"
)

var wantsBoot = flag.Bool("boot", false, "run TestFirstImage, which needs `.ci/guest DIR base`, OVMF and ssh")

// TestFirstImage has testdata/first.sh build the default template and a child of it, and boots both as the tutorial
// does.
func TestFirstImage(t *testing.T) {
	if !*wantsBoot {
		t.Skip("it takes long: bash .ci/run boot")
	}
	guest := findGuest(t)
	dir := job(t, "first.sh", "container/usr/bin/imagecustomizer", "child")
	key := t.TempDir() + "/operator"
	run(t, "ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
	run(t, "cp", key+".pub", dir+"/child")
	run(t, "cp", "-R", guest+"/base.qcow2", guest+"/rpms", dir)
	seen := boot(t, guest, dir)

	t.Run("failing script", func(t *testing.T) {
		want := regexp.MustCompile(`error\[T0710\]: .*license 42 is missing\n +--> child/by-with/fault.yaml:4:`)
		if said := read(t, seen+"/failure"); !want.Match(said) {
			t.Errorf("tailor prints:\n%s", said)
		}
	})
	t.Run("login prompt", func(t *testing.T) { startMachine(t, seen+"/hub_amd64_qcow2.qcow2") })
	t.Run("ssh", func(t *testing.T) {
		port := startMachine(t, seen+"/child_key_amd64_qcow2.qcow2")
		waitFor(t, "This is hub, amd64.", func() []byte {
			out, _ := exec.CommandContext(t.Context(), "ssh", "-F", "none", "-i", key, "-p", port, "-o", "BatchMode=yes",
				"-o", "ConnectTimeout=30", "-o", "StrictHostKeyChecking=no", "-o", "UserKnownHostsFile=/dev/null",
				"operator@127.0.0.1", "cat /etc/motd").CombinedOutput() // a failure is in the output
			return out
		})
	})
}

// startMachine boots an image to its login prompt with the command of the tutorial, and returns the port for ssh. The
// machine cannot open connections itself, and runs until the test ends.
func startMachine(t *testing.T, image string) (port string) {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	_, port, _ = net.SplitHostPort(listener.Addr().String())
	check(t, listener.Close())

	line := regexp.MustCompile("(?m)^qemu-system-x86_64 [^`]*").FindString(string(read(t, "../../../../docs/tutorial.md")))
	line = regexp.MustCompile(`artifacts/\S+`).ReplaceAllLiteralString(line, `"$1"`)
	line = strings.NewReplacer(":2222-", ":"+port+"-", "-nic user,", "-nic user,restrict=on,").Replace(line)
	console := t.TempDir() + "/console"
	cmd := exec.CommandContext(t.Context(), "sh", "-c", `exec >"$2" 2>&1 `+line, "sh", image, console)
	check(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() })
	waitFor(t, "hub login:", func() []byte {
		text, _ := os.ReadFile(console) // it may not exist yet
		return text
	})
	return port
}

// waitFor calls look until its result has a text.
func waitFor(t *testing.T, text string, look func() []byte) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), 8*time.Minute)
	defer stop()
	for got := look(); !strings.Contains(string(got), text); got = look() {
		if ctx.Err() != nil {
			t.Fatalf("there is no %q in:\n%s", text, got)
		}
		time.Sleep(2 * time.Second)
	}
}
