package view_test

import (
	"io/fs"
	"testing"

	"tailor/internal/view"
)

// TestTake holds that what only one group may read never goes to another.
func TestTake(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		mayUser, mayGroup bool
		mode, want        fs.FileMode
	}{
		{true, true, 0o640, 0o640},
		{false, true, 0o660, 0o660},
		{false, false, 0o660, 0o600},
		{false, false, 0o664, 0o664},
		{false, false, fs.ModeDir | 0o750, fs.ModeDir | 0o700},
		{false, false, fs.ModeDir | 0o751, fs.ModeDir | 0o751},
	} {
		chown := func(user, _ int) error {
			if !c.mayGroup || user >= 0 && !c.mayUser {
				return fs.ErrPermission
			}
			return nil
		}
		if got := (&view.Owner{User: 1, Group: 2}).Take(chown, c.mode); got != c.want {
			t.Errorf("%+v: got %v", c, got)
		}
	}
}
