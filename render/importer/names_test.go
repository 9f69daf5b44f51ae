package importer_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/importer"
)

// TestAxes holds which axes names have.
func TestAxes(t *testing.T) {
	t.Parallel()
	tests := []struct{ names, fileName, want string }{
		{"hub-home hub-pro", "", "edition=home|pro"},
		{"hub hub-pro", "", "edition=plain|pro"},
		{"osguard-amd64 osguard-ci-amd64 marketplace-gen1-amd64 marketplace-gen1-arm64", "",
			"variant=osguard|osguard-ci|marketplace-gen1 arch=amd64|arm64"},
		{"create-azl4-amd64 create-azl4-btrfs-amd64 create-fedora-amd64 create-azl4-arm64 create-fedora-btrfs-arm64", "",
			"variant=azl4|fedora filesystem=plain|btrfs arch=amd64|arm64"},
		{"iso-full-os-vm-azl2 iso-bootstrap-vm-azl3 pxe-full-os-vm-azl3 pxe-bootstrap-vm-azl2 pxe-full-os-vm-azl2", "",
			"media=iso|pxe variant=full-os|bootstrap release=azl2|azl3"},
		{"hub_3.0_x86_64 hub_3.1_aarch64", "", "release=3.0|3.1 arch=amd64|arm64"},
		{"a-b a_b", "", "variant=a-b|a-b-2"},
		{"one", "", ""},
		{"live_iso_a_iso live_pxe_a_iso", "", "media=iso|pxe"},
		{"box box-arm64", "", "arch=amd64|arm64"},
		{"box-AArch64 box-pro.x86-64", "", "edition=plain|pro arch=amd64|arm64"},
		{"webArm64 azl3aarch64 swarm64", "", "release=web|azl3|swarm64 arch=amd64|arm64"},
		{"box box-amd64", "", "variant=box|box-amd64 arch=amd64"},
		{"a-aarch64 b-aarch64", "${x}-aarch64.yml", "x=a|b arch=arm64"},
		{"recovery_network_amd64_pxe-tar recovery_usb_amd64_iso", "", "variant=network-pxe-tar|usb-iso arch=amd64"},
		{"osguard-amd64 osguard-ci-amd64 marketplace-gen1-amd64", "",
			"variant=osguard|osguard-ci|marketplace-gen1 arch=amd64"},
		{"hub-home-arm64 hub-pro-arm64", "", "edition=home|pro arch=arm64"},
		{"a-b-c a-b-d a-e-c", "${x}-${y}", "x=a-b|a-e y=c|d"},
		{"a-amd64 b-arm64", "${kind}-${arch}.yaml", "kind=a|b arch=amd64|arm64"},
		{"a-amd64 b-riscv", "${kind}-${arch}", "`b-riscv.yaml` does not match `${kind}-${arch}`"},
		{"a-b", "${feature}-${x}", ""},
		{"a-b c-b", "${feature}-${x}", "an axis cannot be called `feature` feature=a|c"},
		{"a-b c-d", "${x}-${x}", "`a-b.yaml` does not match `${x}-${x}`"},
	}
	for _, tt := range tests {
		var img importer.Image
		for name := range strings.FieldsSeq(tt.names) {
			img.Configs = append(img.Configs, importer.Config{Name: name})
		}
		var got []string
		for _, d := range img.SetAxes(render.Arg{Value: tt.fileName}) {
			got = append(got, d.Message)
		}
		for _, axis := range img.Matrix {
			got = append(got, axis.Name+"="+strings.Join(axis.Values, "|"))
		}
		if text := strings.Join(got, " "); text != tt.want {
			t.Errorf("%s:\ngot  %s\nwant %s", tt.names, text, tt.want)
		}
	}
}

// TestGroups holds which configs are taken for variants of one image.
func TestGroups(t *testing.T) {
	t.Parallel()
	const (
		disk   = "storage: { bootType: efi, disks: [{ partitionTableType: gpt, maxSize: 4G }] }\n"
		rescue = "iso: { initramfsType: full-os }\nos: { hostname: b, selinux: { mode: off } }"
		more   = "{ a: 1, b: 2, c: 3 }"
	)
	tests := []struct {
		configs map[string]string
		want    int
	}{
		{map[string]string{"home": "os: { hostname: a }", "pro": "os: { hostname: b }"}, 1},
		{map[string]string{"home": disk + "os: { hostname: a }", "pro": disk + "iso: { initramfsType: full-os }"}, 1},
		{map[string]string{"hub": disk, "rescue": rescue}, 2},
		// The one in the middle is related to both others.
		{map[string]string{"hub-a": disk + "os: " + more, "hub-b": disk, "hub-c": disk + "iso: " + more}, 1},
	}
	for _, tt := range tests {
		var configs []importer.Config
		for _, name := range slices.Sorted(maps.Keys(tt.configs)) {
			root, _ := yamltree.Parse(source.New(name, []byte(tt.configs[name])))
			configs = append(configs, importer.Config{Name: name, Root: root})
		}
		if got := importer.Groups(configs); len(got) != tt.want {
			t.Errorf("%v: %d groups, want %d", tt.configs, len(got), tt.want)
		}
	}
}
