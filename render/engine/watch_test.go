package engine_test

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	"github.com/google/go-cmp/cmp"

	"tailor/internal/diag"
	"tailor/render/engine"
)

func TestWatchFault(t *testing.T) {
	t.Parallel()
	const full = `error[T0709]: cannot watch ` + "`gizmo`" + `: the system limit on watched files is reached
  --> gizmo
   = help: raise ` + "`fs.inotify.max_user_watches` and `fs.inotify.max_user_instances` with `sysctl`" + `, or stop other programs that watch files
`
	const other = `error[T0709]: cannot watch ` + "`gizmo`" + `: it is on fire
  --> gizmo
   = help: make the directory readable, or run without ` + "`--watch`" + `
`
	for err, want := range map[error]string{syscall.ENOSPC: full, syscall.EMFILE: full, errors.New("it is on fire"): other} {
		var b strings.Builder
		fault, _ := errors.AsType[*diag.Diagnostic](engine.WatchFault("gizmo", err))
		if err := diag.Print(&b, diag.Part{List: []diag.Diagnostic{*fault}}); err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(want, b.String()); diff != "" {
			t.Errorf("%v (-want +got):\n%s", err, diff)
		}
	}
}

func TestIgnores(t *testing.T) {
	t.Parallel()
	known := []string{"/ws/gizmo/image.yaml", "/ws/.skel/rc", "/far/key", "/ws/old~"}
	for _, tt := range []struct {
		path string
		want bool
	}{
		{"/ws/gizmo/image.yaml", false},
		{"/ws/gizmo/log", false}, // it may be one that is missing
		{"/ws/out", true},
		{"/ws/out/gizmo/x.yaml", true},
		{"/ws/outer", false},
		{"/ws", false},
		{"/ws/.git", true},
		{"/ws/gizmo/.image.yaml.swp", true},
		{"/ws/.skel/rc", false},
		{"/ws/.skel/other", true},
		{"/ws/image.yaml~", true},
		{"/ws/old~", false},
		{"/far/key", false},
		{"/far/other", false},
	} {
		if got := engine.Ignores(tt.path, known...); got != tt.want {
			t.Errorf("%+v: %v", tt, got)
		}
	}
}
