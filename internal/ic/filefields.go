package ic

// FileContent says how Image Customizer reads the file that a [FileField] names.
type FileContent uint8

// The kinds of content.
const (
	FileIsText        FileContent = iota // the file is one text
	FileIsTextItem                       // the file is one text in a list of texts
	FileIsPackageList                    // the file has a list under [ListFileKey]
	FileIsDirectory                      // each file below it is like an item of `additionalFiles`
)

// FileField is a field that names a file, whose content a config could also have in another field.
type FileField struct {
	// Parent is the pattern of the maps that have both fields, Path the pattern of the file names in such a map, and
	// Inline the key of the other field.
	Parent, Path, Inline string
	Content              FileContent
}

// FileFields are all such fields, except that of a password.
var FileFields = []FileField{
	{"os.packages", "installLists[*]", "install", FileIsPackageList},
	{"os.packages", "removeLists[*]", "remove", FileIsPackageList},
	{"os.packages", "updateLists[*]", "update", FileIsPackageList},
	{"*.additionalFiles[*]", "source", FileContentKey, FileIsText},
	{"os", "additionalDirs[*].source", "additionalFiles", FileIsDirectory},
	{"os.users[*]", "sshPublicKeyPaths[*]", "sshPublicKeys", FileIsTextItem},
	{"scripts.*[*]", "path", ScriptContentKey, FileIsText},
}

// The keys of an item of `additionalFiles` that have its text and its path in the image. An item of `additionalDirs`
// has the second one too.
const (
	FileContentKey     = "content"
	FileDestinationKey = "destination"
)
