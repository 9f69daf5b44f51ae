package keycheck_test

import (
	"slices"
	"strings"
	"testing"

	"tailor/internal/keycheck"
	"tailor/internal/source"
	"tailor/internal/yamltree"
)

func parse(t *testing.T, text string) *yamltree.Node {
	t.Helper()
	root, faults := yamltree.Parse(source.New("config.yaml", []byte(text)))
	if len(faults) > 0 {
		t.Fatal(faults)
	}
	return root
}

// TestLikelyMistakes has configs with one mistake that is reported in any case. at is the text that the warning marks.
func TestLikelyMistakes(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ config, at, help string }{
		// Similar keys.
		{"os: {pakages: {}}", "pakages", "did you mean `packages`?"},
		{"os: {bootLoader: {}}", "bootLoader", "`bootloader`"},
		{"os: {kernel_command_line: {}}", "kernel_command_line", "`kernelCommandLine`"},
		{"os: {aditionalFile: []}", "aditionalFile", "`additionalFiles`"},
		{"os: {ostname: a}", "ostname", "`hostname`"},
		{"os: {users: [{udi: 1}]}", "udi", "`uid`"},
		{"os: {users: [{groups: [wheel]}]}", "groups", "`secondaryGroups`"},
		{"os: {additionalFiles: [{dest: /a}]}", "dest", "`destination`"},
		{"storage: {disks: [{size: 4G}]}", "size", "`maxSize`"},
		{"storage: {filesystems: [{mountPoint: {Path: /}}]}", "Path", "`path`"},
		{"os: {name: a}", "name", "did you mean `hostname`?"},
		{"os: {packages: {installed: []}}", "installed", "`install`"},
		// Levels.
		{"services: {enable: [a]}", "services", "directly below `config.os`"},
		{"packages: [vim]", "packages", "directly below `config.os`"},
		{"kernelCommandLine: {}", "kernelCommandLine", "`config.iso`, `config.pxe` or `config.os`"},
		{"os: {storage: {bootType: efi}}", "storage", "directly below `config`"},
		{"os: {os: {hostname: a}}", "os", "remove this `os:`"},
		{"os: {install: [vim]}", "install", "`config.os.packages`"},
		{"os: {mode: enforcing}", "mode", "below `config.os.selinux`"},
		{"os: {users: [{password: {uid: 1}}]}", "uid", "`config.os.users[*]`"},
		{"storage: {hostname: a}", "hostname", "`config.os`"},
		{"storage: {filesystems: [{size: 4G}]}", "size", "`config.storage.disks[*].partitions[*]`"},
		{"storage: {disks: [{partitions: [{mountPoint: /}]}]}", "mountPoint", "below `config.storage.filesystems[*]`"},
		// Values.
		{"os: {selinux: {mode: enforce}}", "enforce", "did you mean `enforcing`?"},
		{"os: {selinux: {mode: Permissive}}", "Permissive", "`permissive`"},
		{"os: {selinux: {mode: false}}", "false", "write `disabled`, `enforcing`"},
		{"os: {bootloader: {resetType: reset}}", "reset", "`hard-reset`"},
		{"output: {image: {format: qcow}}", "qcow", "`qcow2`"},
		{"previewFeatures: [uki, base-config]", "base-config", "`base-configs`"},
		{"storage: {disks: [{maxSize: 4GiB}]}", "4GiB", "did you mean `4G`?"},
		{"storage: {disks: [{maxSize: 1.5g}]}", "1.5g", "a whole number"},
		{"storage: {disks: [{maxSize: 4096}]}", "4096", "write a size with the unit"},
		{"storage: {disks: [{partitions: [{size: Grow}]}]}", "Grow", "`grow`"},
		{"os: {selinux: {mode: enforced}}", "enforced", "did you mean `enforcing`?"},
		{"storage: {bootType: uefi}", "uefi", "`efi`"},
		// Shapes.
		{"os: {packages: {update: true}}", "true", "each item on its own line"},
		{"os: {packages: {install: vim}}", "vim", "write `install: [vim]`"},
		{"os:\n  packages:\n    install: a-${b}", "a-${b}", "write `install: [\"a-${b}\"]`"},
		{"os: {packages: {install: vim gdb}}", "vim gdb", "each item on its own line"},
		{"os: {packages: [vim]}", "packages", "put the list below the key `install`, `remove` or `update`"},
		{"os: {selinux: enforcing}", "enforcing", "write `selinux: { mode: enforcing }`"},
		{"os: {selinux: [{mode: enforcing}]}", "selinux", "without the list around it"},
		{"os: {users: [ops]}", "ops", "write `{ name: ops }` as the item"},
		{"os: {users: {name: ops}}", "users", "put `- ` before `name`"},
		{"os: {users: {ops: {uid: 1}}}", "users", "write a list of maps"},
		{"os: {users: [{password: secret}]}", "secret", "its keys are `type` and `value`"},
		{"os: {users: [{uid: '1'}]}", "'1'", "without quotes"},
		{"os: {users: [{uid: one}]}", "one", "a whole number"},
		{"os: {packages: {updateExistingPackages: 'true'}}", "'true'", "write `true` or `false`"},
		{"os: {hostname: [a, b]}", "hostname", "write a single string"},
		{"os: {selinux: {mode: {a: b}}}", "mode", "write `disabled`"},
		{"os: {modules: [{options: [a=b]}]}", "options", "`NAME: VALUE`"},
		{"scripts:\n  postCustomization:\n    - arguments:\n        - note: x", "note", "put quotes around"},
	} {
		found := new(keycheck.Checker).Check(parse(t, tt.config))
		if len(found) != 1 || found[0].Primary().Span.Text() != tt.at || !strings.Contains(found[0].Help, tt.help) {
			t.Errorf("%s: want one warning at %s with %q, got %d", tt.config, tt.at, tt.help, len(found))
			for _, m := range found {
				t.Log(m.Primary().Span.Text(), m.Help)
			}
		}
	}
}

// TestUnknown has configs that a newer Image Customizer may accept. Only a strict checker reports them.
func TestUnknown(t *testing.T) {
	t.Parallel()
	for _, config := range []string{
		"os: {timezone: UTC}", "os: {hostnameSuffix: a}", "os: {packages: {uninstall: [a]}}", "os: {version: 3}",
		"scripts: {preCustomization: []}", "os: {additionalFiles: [{mode: '0644'}]}",
		"os: {additionalFiles: [{name: a}]}", "os: {kernel: lts}", "name: a",
		"storage: {filesystems: [{type: zfs}]}", "storage: {filesystems: [{type: ext3}]}",
		"output: {image: {format: vhdx-dynamic}}", "previewFeatures: [uki-addons]",
		"storage: {disks: [{partitions: [{size: 50%}]}]}", "storage: {disks: [{partitions: [{name: root}]}]}",
	} {
		root := parse(t, config)
		if found := new(keycheck.Checker).Check(root); found != nil {
			t.Errorf("%s: %s; %s", config, found[0].Message, found[0].Help)
		}
		if found := (&keycheck.Checker{Strict: true}).Check(root); len(found) != 1 {
			t.Errorf("%s: a strict checker finds %d mistakes", config, len(found))
		}
	}
}

// TestAccepted has unusual spellings that Image Customizer accepts.
func TestAccepted(t *testing.T) {
	t.Parallel()
	for _, config := range []string{
		"os:", "os: {users: [~], selinux: {mode: ~}, bootloader: {resetType: ''}}",
		"os: {hostname: 3.0, packages: {install: [true, 2026-01-15], updateExistingPackages: yes}}",
		"os: {users: [{uid: 1e3}]}",
		"os: {additionalFiles: [{permissions: 644}], modules: [{options: {anything: 1}}]}",
		"storage: {filesystems: [{mountPoint: /}]}", "input: {image: {oci: {platform: linux/arm64}}}",
		"storage: {disks: [{partitions: [{size: grow, type: 0FC63DAF-8483-4772-8e79-3d69d8477de4}, {size: 1T}]}]}",
	} {
		if found := (&keycheck.Checker{Strict: true}).Check(parse(t, config)); found != nil {
			t.Errorf("%s: %s", config, found[0].Message)
		}
	}
}

// TestSharedValues holds that a checker skips what it has seen at the same place, and nothing else.
func TestSharedValues(t *testing.T) {
	t.Parallel()
	first := parse(t, "os: {selinux: {mode: enforce}}\npreviewFeatures: [uki, ukis]")
	features := first.Get("previewFeatures")
	second := yamltree.NewMap([]yamltree.Entry{first.Entries[0], {
		Key:   first.Entries[1].Key,
		Value: yamltree.NewList([]*yamltree.Node{parse(t, "btfs"), features.Items[1]}, features.Span),
	}}, first.Span)
	moved := yamltree.NewMap([]yamltree.Entry{{Key: &yamltree.Key{Name: "iso"}, Value: first.Get("os")}}, first.Span)
	var c keycheck.Checker
	for _, tt := range []struct {
		config *yamltree.Node
		want   []string
	}{
		{first, []string{"os.selinux.mode", "previewFeatures[1]"}},
		{second, []string{"previewFeatures[0]"}},
		{moved, []string{"iso.selinux"}},
	} {
		var got []string
		for _, m := range c.Check(tt.config) {
			got = append(got, m.At.String())
		}
		if !slices.Equal(got, tt.want) {
			t.Errorf("got %q, want %q", got, tt.want)
		}
	}
}
