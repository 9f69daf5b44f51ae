package layout

// Owner is the command that an output directory belongs to, as the manifest of the directory spells it.
type Owner string

// The owners.
const (
	Render Owner = "render" // writes configs and assets, for a build
	Export Owner = "export" // writes only configs, which people commit and may edit
)

// IsValid reports whether o is one of the owners.
func (o Owner) IsValid() bool { return o == Render || o == Export }

// IsCommitted reports whether the files of such a directory are meant for version control.
func (o Owner) IsCommitted() bool { return o == Export }
