package view

import (
	"io/fs"
	"syscall"
)

// Withheld returns the permission bits to clear on a file that is derived from a source with this mode: all group bits
// if the group cannot read the source, and likewise for others. For a directory it checks who can enter it.
func Withheld(mode fs.FileMode) (bits fs.FileMode) {
	accessBits := fs.FileMode(0o044)
	if mode.IsDir() {
		accessBits = 0o011
	}
	for _, class := range []fs.FileMode{0o070, 0o007} {
		if mode&class&accessBits == 0 {
			bits |= class
		}
	}
	return bits
}

// Owner is the user and the group of a file.
type Owner struct {
	User  int `json:"user"`
	Group int `json:"group"`
}

// OwnerOf returns the owner of a file on the disk, or nil. info may be nil.
func OwnerOf(info fs.FileInfo) *Owner {
	if info == nil {
		return nil
	}
	if stat, ok := info.Sys().(*syscall.Stat_t); ok {
		return &Owner{int(stat.Uid), int(stat.Gid)}
	}
	return nil
}

// Take calls chown to give a file the user and group of o, or failing that only the group. It returns the mode that is
// safe for the file: mode without its group bits if the group could not be set and others cannot read the file. If o is
// nil, it does nothing and returns mode.
func (o *Owner) Take(chown func(user, group int) error, mode fs.FileMode) fs.FileMode {
	if o != nil && chown(o.User, o.Group) != nil && chown(-1, o.Group) != nil && Withheld(mode)&0o007 != 0 {
		return mode &^ 0o070
	}
	return mode
}
