package calls

import (
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

func TestAssignLocks(t *testing.T) {
	t.Parallel()
	list := make([]Call, 5)
	for i, dirs := range []string{"/a", "/b", "/b /a", "/c", ""} {
		list[i].sharedDirs = strings.Fields(dirs)
	}
	assignLocks(list, "/")
	for i, want := range []bool{true, true, true, false, false} {
		if c := list[i]; (c.lock == list[0].lock) != want || (c.lock == "") != (len(c.sharedDirs) == 0) {
			t.Errorf("%v has the lock %q, and /a has %q", c.sharedDirs, c.lock, list[0].lock)
		}
	}
}

func TestArchGuard(t *testing.T) {
	t.Parallel()
	own := runtime.GOARCH
	other := map[string]string{"amd64": "arm64", "arm64": "amd64"}[runtime.GOARCH]
	if other == "" {
		t.Skip("no image has this architecture")
	}
	const both = "both"
	for _, tt := range []struct{ program, env, builds string }{
		{"imagecustomizer", "", own},
		{"sudo -E /opt/bin/imagecustomizer", "", own},
		{"env PATH=$PATH imagecustomizer", "", own},
		{"TMPDIR=/big sudo -u root nice -n 10 timeout 1h imagecustomizer --log-level debug", "", own},
		{"time sudo env A=$B docker run ic", "", own},
		{"DOCKER_HOST=ssh://builder docker run ic", "", both},
		{"sudo chroot /arm imagecustomizer", "", both},
		{"imagecustomizer", "TAILOR_IC_ARCH=" + other, other},
		{"imagecustomizer", "DOCKER_DEFAULT_PLATFORM=linux/" + other, own},
		{`docker run -v "$PWD:/ws" ic`, "", own},
		{"docker run ic", "DOCKER_HOST=unix:///run/docker.sock", own},
		{"docker run ic", "DOCKER_DEFAULT_PLATFORM=linux/" + other, other},
		{"podman run --platform linux/" + other + " ic", "", other},
		{"qemu-" + unameMachines[other] + " ic", "", other},
		{"./wrapper", "TAILOR_IC_ARCH=" + own, own},
		{"./wrapper", "", both},
		{"ssh builder imagecustomizer", "", both},
		{"docker run $FLAGS ic", "", both},
		{"docker --context remote run ic", "", both},
		{"docker run ic", "DOCKER_HOST=ssh://builder", both},
	} {
		for arch := range unameMachines {
			cmd := exec.CommandContext(t.Context(), "sh", "-ec",
				scriptFunction("check_arch")+"check_arch slug "+arch+" "+parseProgram(tt.program).runner)
			cmd.Env = append(strings.Fields(tt.env), "PATH="+os.Getenv("PATH"))
			if said, err := cmd.CombinedOutput(); (err == nil) != (arch == tt.builds || tt.builds == both) {
				t.Errorf("%+v for %s: %v %s", tt, arch, err, said)
			}
		}
	}
}

func TestFilledByRoot(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct {
		program string
		call    Call
		want    string
	}{
		{"sudo ic", Call{Output: "images/pxe", isDir: true}, "images/pxe"},
		{"/bin/sudo ic", Call{files: files{cache: "images/.cache"}}, "images/.cache"},
		{"sudo ic", Call{files: files{cache: "/var/cache"}}, ""},
		{"ic", Call{Output: "images/pxe", isDir: true}, ""},
	} {
		l := List{options: Options{Program: tt.program, Images: "images"}}
		_, owned := l.chownCommand(tt.call)
		if got := strings.Join(owned, " "); got != tt.want {
			t.Errorf("%+v: got %q", tt, got)
		}
	}
}

// TestScriptCanBeQuoted holds what the files for make and ninja assume of the script.
func TestScriptCanBeQuoted(t *testing.T) {
	t.Parallel()
	for _, text := range []string{"'", "\\\n", "\t", "\ndefine", "\nendef"} {
		if strings.Contains(script(), text) {
			t.Errorf("the script has %q", text)
		}
	}
}
