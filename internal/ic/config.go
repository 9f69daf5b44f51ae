package ic

import (
	"slices"
	"strings"

	"tailor/internal/yamltree"
)

// MainSections are the top-level keys of a config that are misplaced if they appear next to `config:` instead of below
// it.
var MainSections = []string{"os", "storage", "scripts", "iso", "pxe", "baseConfigs"}

// IsConfig reports whether a YAML file is a config, and not a list of packages, a pipeline or the like.
func IsConfig(root *yamltree.Node) bool { return ResemblesConfig(root) && ForeignKey(root) == "" }

// ResemblesConfig reports whether a YAML file has a known part of a config, such as `os.packages`, or consists only of
// empty config sections.
func ResemblesConfig(root *yamltree.Node) bool {
	for _, section := range Config.Keys {
		n := root.Get(section.Name)
		isKnown := func(key Key) bool { return n.Get(key.Name) != nil }
		if section.Type.Shape == List && len(n.List()) > 0 || slices.ContainsFunc(section.Type.Keys, isKnown) {
			return true
		}
	}
	return len(root.Keys()) > 0 && !slices.ContainsFunc(root.Entries, func(e yamltree.Entry) bool {
		return !IsSection(e.Key.Name) || e.Value.Size() > 1 || e.Value.Kind == yamltree.Scalar && !e.Value.IsNull()
	})
}

// ForeignKey returns a key that shows that a file is meant for another program, or "". It looks at the top level and
// at the disks only, so that configs of other versions of Image Customizer pass.
func ForeignKey(root *yamltree.Node) string {
	for _, key := range root.Keys() {
		if !IsSection(key) {
			return key
		}
	}
	for _, disk := range root.Get(LayoutKey).Get("disks").List() {
		if disk.Get("device") != nil { // an installer names the disks of a machine
			return "storage.disks[*].device"
		}
	}
	return ""
}

// IsSection reports whether a config can have a key at its top level.
func IsSection(key string) bool { return Config.Get(key) != nil }

// LayoutKey is the key of a config that has the disk layout.
const LayoutKey = "storage"

// IsLayout reports whether the value of [LayoutKey] has a partition table or file systems.
func IsLayout(storage *yamltree.Node) bool {
	return len(storage.Get("disks").List())+len(storage.Get("filesystems").List()) > 0
}

// IsSize reports whether the config field at path is a disk or partition size or offset. Layouts that differ only in
// these are considered equal.
func IsSize(path string) bool {
	field, ok := strings.CutPrefix(path, "storage.disks[*].partitions[*].")
	return ok && (field == "size" || field == "start" || field == "end") || path == "storage.disks[*].maxSize"
}

// Keys inside a layout.
const (
	DisksKey    = "disks"
	DiskSizeKey = "maxSize" // optional
)

// IsUnordered reports whether the list at a path of a config gives the same image in any order.
func IsUnordered(path string) bool {
	return slices.Contains([]string{
		"os.packages.install", "os.packages.remove", "os.packages.update", "os.services.enable", "os.services.disable",
		"previewFeatures",
	}, path)
}

// IntendedFormat returns the output format that a config is written for, or "". chain is the config followed by its
// base configs, see [Chain]. Without `output.image.format`, a `pxe` or `iso` section decides, since no other format
// reads those.
func IntendedFormat(chain []*yamltree.Node) string {
	for _, config := range chain {
		if n := config.Get("output").Get("image").Get("format"); !n.IsNull() {
			return n.Value
		}
	}
	for _, s := range []struct{ key, format string }{{"pxe", "pxe-tar"}, {"iso", "iso"}} {
		if slices.ContainsFunc(chain, func(config *yamltree.Node) bool { return !config.Get(s.key).IsNull() }) {
			return s.format
		}
	}
	return ""
}

// IDKeys are the keys that identify a map in a list, in order of preference. Two maps that differ at a Decisive key are
// different items, whatever else they have in common.
var IDKeys = [...]struct {
	Name     string
	Decisive bool
}{{"id", true}, {"name", true}, {"destination", true}, {"deviceId", true}, {"path", false}, {"mountPoint", false}}
