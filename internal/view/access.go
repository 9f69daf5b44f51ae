package view

import (
	"io/fs"
	"syscall"
)

// Withheld returns the permissions that a file must lack if it is made from one with this mode: all of the group if the
// group cannot read that one, and likewise those of others. For a directory it counts who can enter it.
func Withheld(mode fs.FileMode) (bits fs.FileMode) {
	needed := fs.FileMode(0o044)
	if mode.IsDir() {
		needed = 0o011
	}
	for _, class := range []fs.FileMode{0o070, 0o007} {
		if mode&class&needed == 0 {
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

// Take makes o, which may be nil, the owner of a file as far as chown may, and returns the mode that the file may then
// have: what only the group of o may read is not for another group.
func (o *Owner) Take(chown func(user, group int) error, mode fs.FileMode) fs.FileMode {
	if o != nil && chown(o.User, o.Group) != nil && chown(-1, o.Group) != nil && Withheld(mode)&0o007 != 0 {
		return mode &^ 0o070
	}
	return mode
}
