package ic

import "slices"

// Program is the name of Image Customizer's program.
const Program = "imagecustomizer"

// Container is the image of the version whose rules this package has.
const Container = "mcr.microsoft.com/azurelinux/imagecustomizer:" + Version

// NeedsRoot is what the program says if another user starts a build.
const NeedsRoot = "should be run as root"

// ValidateArgs make the program check the config that follows them. With colors it prints lines, without them one
// quoted text.
const ValidateArgs = "validate-config --disable-telemetry --log-level=error --log-color=always " +
	"--validate-resources=files " + FlagConfig

// The operations, named like their subcommands.
const (
	Customize = "customize"
	Create    = "create"
	Convert   = "convert"
)

// The flags that tailor writes or looks for.
const (
	FlagBuildDir      = "--build-dir"
	FlagConfig        = "--config-file"
	FlagImageFile     = "--image-file"
	FlagImage         = "--image"
	FlagImageCache    = "--image-cache-dir"
	FlagRPMSource     = "--rpm-source"
	FlagFormat        = "--output-image-format"
	FlagOutput        = "--output-image-file"
	FlagOutputAlias   = "--output-path"
	FlagCompression   = "--cosi-compression-level"
	FlagToolsDir      = "--tools-dir"
	FlagPolicy        = "--output-selinux-policy-path"
	FlagDistroVersion = "--distro-version"
	FlagSnapshotTime  = "--package-snapshot-time"
)

// Operation is a subcommand that writes an image.
type Operation struct {
	Name    string
	Formats []string
	// Flags are those that it takes besides the build directory, the output and the flags of the whole program.
	Flags []string
	// Required are the flags among them that it cannot run without. The base is not listed: it has several flags.
	Required []string
	// Preview must be in `previewFeatures`, unless it is "".
	Preview string
	// Needs has groups of places in a config, of which one must have a value. Refuses are those that must have none.
	Needs   [][]Field
	Refuses []Field
}

// Operations has the default operation first.
var Operations = []Operation{
	{
		Name:    Customize,
		Formats: FormatNames,
		Flags: []string{
			FlagConfig, FlagImageFile, FlagImage, FlagImageCache, FlagRPMSource, FlagCompression, FlagToolsDir,
			FlagSnapshotTime, "--disable-base-image-rpm-repos", FlagPolicy, "--setfiles-context",
		},
		Required: []string{FlagConfig},
	},
	{
		Name:     Create,
		Formats:  PlainDisks,
		Flags:    []string{FlagConfig, FlagRPMSource, FlagToolsDir, FlagSnapshotTime, "--distro", FlagDistroVersion},
		Required: []string{FlagConfig, FlagRPMSource, FlagToolsDir, FlagDistroVersion},
		Preview:  "create",
		Needs:    [][]Field{{FieldDisks}, {"os.packages.install", "os.packages.installLists"}},
		Refuses: []Field{
			"os.additionalDirs", "os.additionalFiles", "os.modules", "os.overlays", "os.selinux.mode", "os.uki",
			"storage.resetPartitionsUuidsType", "storage.verity",
		},
	},
	{
		Name:    Convert,
		Formats: []string{"cosi", "vhd", "vhd-fixed", "vhdx", "qcow2", "raw", "baremetal-image"},
		Flags:   []string{FlagImageFile, FlagCompression, FlagToolsDir},
	},
}

// OperationNames returns the names of [Operations].
func OperationNames() []string {
	names := make([]string, len(Operations))
	for i, op := range Operations {
		names[i] = op.Name
	}
	return names
}

// OperationNamed returns the operation with a name, else the default one.
func OperationNamed(name string) *Operation {
	return &Operations[max(0, slices.IndexFunc(Operations, func(op Operation) bool { return op.Name == name }))]
}

// Takes reports whether a flag is one of op.Flags.
func (op *Operation) Takes(flag string) bool { return slices.Contains(op.Flags, flag) }

// Lacks reports whether only other operations take a flag. An unknown flag may belong to a later version.
func (op *Operation) Lacks(flag string) bool {
	return !op.Takes(flag) && slices.ContainsFunc(Operations, func(other Operation) bool { return other.Takes(flag) })
}
