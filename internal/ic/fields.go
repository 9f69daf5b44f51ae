package ic

import (
	"strings"

	"tailor/internal/yamltree"
)

// Field is a path of keys in a config, separated by dots, such as `output.image.path`.
type Field string

// The fields that a call of Image Customizer depends on.
const (
	FieldPreviews             Field = "previewFeatures"
	FieldBaseConfigs          Field = "baseConfigs"
	FieldInputFile            Field = "input.image.path"
	FieldInputOCI             Field = "input.image.oci"
	FieldInputAzureLinux      Field = "input.image.azureLinux"
	FieldInputPlatform        Field = "input.image.oci.platform"
	FieldOutputFile           Field = "output.image.path"
	FieldArtifacts            Field = "output.artifacts.path"
	FieldPolicy               Field = "output.selinuxPolicyPath"
	FieldFormat               Field = "output.image.format"
	FieldDisks                Field = "storage.disks"
	FieldRemovePackageManager Field = "os.packages.removePackageManager"
)

// In returns the value of the field in the config n, or nil if it is missing, null, "" or an empty list.
func (f Field) In(n *yamltree.Node) *yamltree.Node {
	for key := range strings.SplitSeq(string(f), ".") {
		if n = n.Get(key); n.IsNull() {
			return nil
		}
	}
	if n.Kind != yamltree.Map && n.Value == "" && len(n.Items) == 0 {
		return nil
	}
	return n
}

// PreviewFlags are the flags that need a preview. Any config in the chain of base configs may enable it.
var PreviewFlags = []struct{ Flag, Preview string }{
	{FlagImage, "input-image-oci"},
	{FlagSnapshotTime, "package-snapshot-time"},
	{FlagToolsDir, "tools-dir"},
}

// PreviewFields are the fields that need a preview, which must be enabled in the config that sets the field.
var PreviewFields = []struct {
	Field   Field
	Preview string
}{
	{FieldBaseConfigs, "base-configs"},
	{FieldInputOCI, "input-image-oci"},
	{"iso.kdumpBootFiles", "kdump-boot-files"},
	{FieldRemovePackageManager, "remove-package-manager"},
	{"os.packages.snapshotTime", "package-snapshot-time"},
	{"os.uki", "uki"},
	{"output.artifacts", "output-artifacts"},
	{"output.selinuxPolicyPath", "output-selinux-policy"},
	{"pxe.kdumpBootFiles", "kdump-boot-files"},
	{"storage.reinitializeVerity", "reinitialize-verity"},
}

// PreviewItems are like [PreviewFields] for the Key in the items of a List. The preview is needed if the key has Value,
// or any value if Value is "".
var PreviewItems = []struct {
	List                Field
	Key, Value, Preview string
}{
	{"storage.filesystems", "type", "btrfs", "btrfs"},
	{"storage.verity", "hashSignaturePath", "", "output-artifacts"},
}

// StorageFields are the fields that only one config in a chain of base configs may set.
var StorageFields = []Field{
	FieldDisks, "storage.filesystems", "storage.verity", "storage.bootType", "storage.resetPartitionsUuidsType",
	"storage.reinitializeVerity",
}

// EnablesPreview reports whether config lists preview in `previewFeatures`.
func EnablesPreview(config *yamltree.Node, preview string) bool {
	for _, item := range FieldPreviews.In(config).List() {
		if item.Value == preview {
			return true
		}
	}
	return false
}

// The keys of a script that have its text and its environment variables.
const (
	ScriptContentKey     = "content"
	ScriptEnvironmentKey = "environmentVariables"
)
