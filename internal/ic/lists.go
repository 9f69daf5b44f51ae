package ic

import "strings"

// UniqueKey returns the key whose value must be unique among the items of the list at path, or "". Image Customizer
// refuses duplicates, except among users and groups: there it applies the second item to the first, and fails if the
// second has an id. In other lists, such as those of files and scripts, a repetition can be intended.
func UniqueKey(path string) string {
	switch last := path[strings.LastIndexByte(path, '.')+1:]; {
	case path == "os.users", path == "os.groups", path == "os.modules":
		return "name"
	case path == "os.overlays":
		return "mountPoint"
	case path == "storage.filesystems":
		return "deviceId"
	case path == "storage.verity", last == "partitions" && strings.HasPrefix(path, "storage.disks["):
		return "id"
	case last == "subvolumes" && strings.HasPrefix(path, "storage.filesystems["):
		return "path"
	}
	return ""
}

// Opposite is a pair of lists in one map that do opposite things to a name. Image Customizer always applies First and
// then Second, so a name in both lists ends up as Second says.
type Opposite struct {
	Section       Field
	First, Second string
	// Noun says what the items are. Suffix is an optional ending of a name: `sshd` and `sshd.service` are one service.
	Noun, Suffix string
}

// Opposites are all such pairs. First and Second are both keys and verbs. `update` is among them because tdnf installs
// a package that it is told to update and does not find.
var Opposites = []Opposite{
	{Section: "os.packages", First: "remove", Second: "install", Noun: "package"},
	{Section: "os.packages", First: "remove", Second: "update", Noun: "package"},
	{Section: "os.services", First: "enable", Second: "disable", Noun: "service", Suffix: ".service"},
}

// A list of packages can also come from files. Their paths are in the key with ListFilesSuffix, as in `installLists`,
// and each file has its names under ListFileKey.
const (
	ListFilesSuffix = "Lists"
	ListFileKey     = "packages"
)
