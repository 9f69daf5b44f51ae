package ic

import (
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/yamltree"
)

// This file says which values of a config a [Failure] is about.

// Subject are the values that an error names, and the pattern of the paths at which a config has them.
type Subject struct {
	At     string
	Values []string
	// AllAtFault is true if every such value of a config fails, as a package does that two files list. Otherwise only one
	// of several equal values may be meant.
	AllAtFault bool
}

// namedValues are the messages that name a value, which is the group of the pattern. The first row that matches counts.
var namedValues = []struct {
	message, at string
	allAtFault  bool
}{
	{`^failed to enable service \(service='(.*)'\)`, "os.services.enable[*]", true},
	{`^failed to disable service \(service='(.*)'\)`, "os.services.disable[*]", true},
	{`^failed to copy file \(destination='(.*)'\)`, "os.additionalFiles[*].destination", false},
	{`^failed to copy directory \(.*destination='(.*)'\)`, "os.additionalDirs[*].destination", false},
	{`^cannot set UID .*\(UID='(\d+)'`, "os.users[*].uid", false},
	{`^cannot set home .*\(homeDir='(.*?)'`, "os.users[*].homeDirectory", false},
	{`^cannot set GID .*\(GID='(\d+)'`, "os.groups[*].gid", false},
	{`^useradd: group '(.*)' does not exist`, "os.users[*].primaryGroup", true},
	{`^usermod: group '(.*)' does not exist`, "os.users[*].secondaryGroups[*]", true},
	{`^failed to .*\(user='(.*)'\)`, "os.users[*].name", false},
	{`^failed to .*\(group='(.*)'\)`, "os.groups[*].name", false},
	{`^cannot add options for disabled module \((.*)\)`, "os.modules[*].name", false},
}

// Subject returns the packages, the service, the file, the user or the like that f names. It may have no values.
func (f *Failure) Subject() Subject {
	if verb, packages := f.faultyPackages(); verb != "" {
		return Subject{At: "os.packages." + verb + "[*]", Values: packages, AllAtFault: true}
	}
	for _, row := range namedValues {
		if value := lastGroup(row.message, f.Chain); value != "" {
			return Subject{At: row.at, Values: []string{value}, AllAtFault: row.allAtFault}
		}
	}
	return Subject{}
}

// packageComplaints are the messages of tdnf, dnf, rpm and apt about packages. The group of each has their names, which
// may end in a version.
var packageComplaints = []string{
	`(\S+) package not found or not installed`, `No package (\S+) available`,
	`Unable to find a match: (.*)`, `No match for argument: (\S+)`,
	`needed by (\S+)`, `package (\S+) (?:from \S+ )?(?:requires|conflicts|needs)`, `from install of (\S+) conflicts`,
	`Unable to locate package (\S+)`, `Package '(\S+)' has no installation candidate`,
}

// faultyPackages returns the key under `os.packages` whose packages have failed, or "". Image Customizer lists all of
// them, so the result has those of which the package manager complains, or the only one, unless the network failed.
func (f *Failure) faultyPackages() (key string, faulty []string) {
	key = lastGroup(`^failed to (install|update|remove) packages \(\[`, f.Chain)
	listed := strings.Fields(lastGroup(`^failed to \w+ packages \(\[(.*)\]\):$`, f.Chain))
	text := strings.Join(slices.Concat(f.Warnings, f.Output, f.Chain), "\n")
	versionAndRelease := regexp.MustCompile(`-\d[^-]*-[^-]+$`)
	isNamed := map[string]bool{}
	for _, pattern := range packageComplaints {
		for _, m := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
			for name := range strings.FieldsSeq(m[1]) {
				isNamed[name] = true
				isNamed[versionAndRelease.ReplaceAllString(name, "")] = true
			}
		}
	}
	const networkError = `(?i)(resolve host|connect to|timeout was|timed out|curl error|to (download|fetch))`
	isOnly := len(listed) == 1 && lastGroup(networkError, f.Chain) == ""
	for _, name := range listed {
		if (isNamed[name] || isOnly) && !slices.Contains(faulty, name) {
			faulty = append(faulty, name)
		}
	}
	return key, faulty
}

// ScriptsNamed returns the scripts of config to which the log refers by name.
func ScriptsNamed(config *yamltree.Node, name string) (found []*yamltree.Node) {
	for _, list := range []string{"postCustomization", "finalizeCustomization"} {
		for i, script := range config.Get("scripts").Get(list).List() {
			given := textAt(script, "name")
			file := textAt(script, "path")
			logged := given + file
			if logged == "" {
				logged = list + "[" + strconv.Itoa(i) + "]"
			} else if given != "" && file != "" {
				logged = given + "(" + file + ")"
			}
			if logged == name {
				found = append(found, script)
			}
		}
	}
	return found
}

// PartitionSize returns the value of config that limits the partition with a path of the image, or nil.
func PartitionSize(config *yamltree.Node, inImage string) *yamltree.Node {
	device := ""
	longest := ""
	for _, fs := range Field("storage.filesystems").In(config).List() {
		point := textAt(fs, "mountPoint") + textAt(fs, "mountPoint.path")
		if len(point) > len(longest) && strings.HasPrefix(path.Clean(inImage)+"/", strings.TrimSuffix(point, "/")+"/") {
			longest = point
			device = textAt(fs, "deviceId")
		}
	}
	for _, verity := range Field("storage.verity").In(config).List() {
		if textAt(verity, "id") == device {
			device = textAt(verity, "dataDeviceId")
		}
	}
	for _, disk := range FieldDisks.In(config).List() {
		for _, partition := range disk.Get("partitions").List() {
			switch size := textAt(partition, "size"); {
			case textAt(partition, "id") != device:
			case size != "" && size != "grow":
				return partition.Get("size")
			case partition.Get("end") != nil:
				return partition.Get("end")
			default:
				return disk.Get("maxSize")
			}
		}
	}
	return nil
}

// textAt returns the scalar at field in n, or "".
func textAt(n *yamltree.Node, field Field) string {
	if value := field.In(n); value != nil {
		return value.Value
	}
	return ""
}
