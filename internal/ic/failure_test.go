package ic_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/ic"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

const inOS = "image customization failed:\nfailed to customize OS:\n"

// failure returns the failure for an error, after a program has printed some lines. A warning starts with `Low`.
func failure(chain string, printed ...string) *ic.Failure {
	var log strings.Builder
	for _, line := range append([]string{"Executing: [program -v]"}, printed...) {
		level := "debug"
		if strings.HasPrefix(line, "Low") {
			level = "warning"
		}
		fmt.Fprintf(&log, "time=\"now\" level=%s msg=%q\n", level, line)
	}
	fmt.Fprintf(&log, "time=\"now\" level=fatal msg=%q\n", inOS+chain)
	return ic.ParseFailure("FATA[0029] "+inOS+chain, log.String())
}

func TestFailureFormats(t *testing.T) {
	t.Parallel()
	const chain = inOS + "failed to do it:\nno way"
	for _, output := range []string{
		"INFO[0001] Starting\nFATA[0002] " + chain + "\nwrapper: cleaning up",
		"FATA[0002] " + chain + "\nexit status 1\nwrapper: cleaning up",
		`time="now" level=fatal msg=` + strconv.Quote(chain),
		`{"level":"fatal","msg":` + strconv.Quote(chain) + `}`,
		"2025/01/01 12:00:00 " + chain,
		"Usage: imagecustomizer\n\nimagecustomizer: error: failed to do it: no way",
	} {
		if f := ic.ParseFailure(output, ""); f == nil || f.Cause() != "failed to do it: no way" {
			t.Errorf("%q gives %+v", output, f)
		}
	}
	for _, output := range []string{"", "FATA[0000]", "INFO[0001] Starting\nKilled", `{"level":""}`} {
		if f := ic.ParseFailure(output, ""); f != nil {
			t.Errorf("%q gives %+v", output, f)
		}
	}
}

func TestFailureCause(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 200)
	for chain, want := range map[string]string{
		"failed to make PXE files\nno tar":   "failed to make PXE files no tar",
		"it broke:\n+ exit 1\nexit status 1": "it broke: no license",
		"it broke:\nsignal: killed":          "it broke: signal: killed",
		long + ":\nno such host":             "no such host",

		"failed to install packages ([jq]):\nCould not resolve host": "failed to install packages: Could not resolve host",
	} {
		if got := failure(chain, "no license", "+ exit 1").Cause(); got != want {
			t.Errorf("%q gives %q, want %q", chain, got, want)
		}
	}
}

func TestFailureOutput(t *testing.T) {
	t.Parallel()
	const chain = "script execution failed (script='a.sh'):\nexit status 3"
	f := failure(chain, "earlier", "Executing: [/bin/sh a.sh]", "Checking disk space", "", "too little",
		"Checking disk space", "Disk space 8% (1/8 MiB) on (/)", "Executing: [lsof -v]", "lsof 4.95")
	if got := f.Program + ": " + strings.Join(f.Output, ", "); got != "/bin/sh: Checking disk space, too little" {
		t.Errorf("the output is %q", got)
	}
	stale := "level=debug msg=\"Executing: [sh]\"\nlevel=debug msg=old\nlevel=fatal msg=other"
	if f := ic.ParseFailure("FATA[0001] "+chain, stale); f.Output != nil {
		t.Errorf("the log of another build gives %q", f.Output)
	}
}

func TestFailureSubject(t *testing.T) {
	t.Parallel()
	for printed, want := range map[string]string{
		"vim-extra package not found or not installed":                      "[vim-extra]",
		"No package vim available":                                          "[vim]",
		"Error: Unable to find a match: vim jq":                             "[vim jq]",
		"No match for argument: jq":                                         "[jq]",
		"1. nothing provides libx needed by vim-extra-9.1-2.azl3.x86_64":    "[vim-extra]",
		"1. package jq-1.7-1.azl3.x86_64 requires vim, but none can be had": "[jq]",
		"file /a from install of jq-1.7-1.x86_64 conflicts with file":       "[jq]",
		"E: Unable to locate package vim":                                   "[vim]",
		"E: Package 'jq' has no installation candidate":                     "[jq]",
		"Installing/Updating: vim-9.1-2.azl3.x86_64":                        "[]",
	} {
		got := failure("failed to update packages ([vim vim-extra jq]):\nexit status 1", printed).Subject()
		if got.At != "os.packages.update[*]" || fmt.Sprint(got.Values) != want {
			t.Errorf("%q gives %v, want %s", printed, got, want)
		}
	}
	for chain, want := range map[string]string{
		"failed to remove packages ([7]):\nexit status 1":                    "os.packages.remove[*]",
		"failed to disable service (service='7'):\nno":                       "os.services.disable[*]",
		"failed to copy directory (source='/a', destination='7'):\nno":       "os.additionalDirs[*].destination",
		"cannot set UID on a user that already exists (UID='7', user='a')":   "os.users[*].uid",
		"cannot set home directory on a user (homeDir='7', user='a')":        "os.users[*].homeDirectory",
		"cannot set GID on a group that already exists (GID='7', group='a')": "os.groups[*].gid",
		"failed to add user (user='a'):\nuseradd: group '7' does not exist":  "os.users[*].primaryGroup",
		"failed to set groups:\nusermod: group '7' does not exist":           "os.users[*].secondaryGroups[*]",
		"failed to add user (user='7'):\nno":                                 "os.users[*].name",
		"failed to add group (group='7'):\nno":                               "os.groups[*].name",
		"cannot add options for disabled module (7) at index 0:\nno":         "os.modules[*].name",
	} {
		if got := failure(chain).Subject(); got.At != want || fmt.Sprint(got.Values) != "[7]" {
			t.Errorf("%q gives %v, want %s", chain, got, want)
		}
	}
}

func TestFullDisk(t *testing.T) {
	t.Parallel()
	const packages, script = "failed to install packages ([a b]):\n", "script execution failed (script='a'):\n"
	for _, c := range []struct{ chain, printed, want string }{
		{packages + "Error(1036) : Insufficient disk space at cache directory /var/cache/tdnf (x)", "", "/var/cache/tdnf"},
		{packages, "installing package a-1-1.noarch needs 29MB more space on the /usr filesystem", "/usr"},
		{packages, "installing package a-1-1.noarch needs 29MB on the /_imageroot filesystem", "/"},
		{packages + "E: You don't have enough free space in /var/cache/.", "", "/var/cache/."},
		{"failed to copy:\ncp: cannot create '/b/newimageroot/./var': No space left on device", "", "/./var"},
		{script + "dd: No space left on device", "", ""},
		{script + "dd: No space left on device", "Low free disk space 0% (0 B) on (/opt)", "/opt"},
		{script + "dd: No space left on device", "Low free disk space 0% (0 B) on (host:/b)", "machine"},
		{script + "dd: Input/output error", "Low free disk space 0% (0 B) on (host:/b)", "machine"},
		{"failed to convert:\nqemu-img: No space left on device", "", "machine"},
		{script + "cp: error writing '/tmp/a': No space left on device", "", "none"},
		{script + "no license", "Low free disk space 0% (0 B) on (/)", "none"},
	} {
		got := "none"
		if full := failure(c.chain+"\nexit status 1", c.printed).FullDisk(); full != nil && full.InImage {
			got = full.Path
		} else if full != nil {
			got = "machine"
		}
		if got != c.want {
			t.Errorf("%q after %q gives %q, want %q", c.chain, c.printed, got, c.want)
		}
	}
	both := failure(script+"No space left on device", "Low free disk space 0% (0 B) on (/)",
		"Low free disk space 3% (400 MiB) on (host:/b)")
	if !both.FullDisk().InImage {
		t.Error("a machine that is only short of space hides the full partition")
	}
}

func TestPartitionSize(t *testing.T) {
	t.Parallel()
	config, _ := yamltree.Parse(source.New("config", []byte(`storage:
  disks: [{ maxSize: 9G, partitions: [{ id: root, end: 1G }, { id: usr, size: 2G }, { id: var, size: grow }] }]
  verity: [{ id: checked, dataDeviceId: usr }]
  filesystems:
    - { deviceId: checked, mountPoint: { path: /usr } }
    - { deviceId: root, mountPoint: / }
    - { deviceId: var, mountPoint: /var }
`)))
	for path, want := range map[string]string{"/": "1G", "/various": "1G", "/./usr/lib": "2G", "/var": "9G"} {
		if got := ic.PartitionSize(config, path); got == nil || got.Value != want {
			t.Errorf("%s gives %v, want %s", path, got, want)
		}
	}
	if got := ic.PartitionSize(config, ""); got != nil {
		t.Errorf("an unknown path gives %s", got.Value)
	}
}
