package e2e_test

import (
	"maps"
	"os"
	"os/exec"
	"strings"
	"testing"
)

// TestKillEdits kills each command that changes sources at each of its writes. A render must then give the old configs,
// the new ones, or an error. The same command again must leave the files of a run that nobody disturbed.
func TestKillEdits(t *testing.T) {
	t.Parallel()
	p := program(buildTailor(t))
	empty := scratch(t)
	configs := scratch(t)
	exported := scratch(t)
	for _, name := range []string{"home", "pro", "lab"} {
		put(t, configs, "box/box-"+name+".yaml", 0o644, "os: { hostname: box, packages: { install: ["+name+"] } }\n")
		put(t, exported, "box/by-edition/"+name+".yaml", 0o644, "config: { tools: ["+name+"] }\n")
		put(t, exported, "box/layouts/"+name+".yaml", 0o755, "size: 1G\n")
	}
	put(t, exported, "tailor.yaml", 0o644, "images: { members: [box] }\n")
	put(t, exported, "box/by-edition/home+pro.yaml", 0o644, "config: { sold: true }\n")
	put(t, exported, "box/image.yaml", 0o644, "name: box\nfileName: box-${edition}\n"+
		"matrix: { edition: [home, pro, lab] }\nconfig: { disk: { $include: 'layouts/${edition}.yaml' } }\n")
	run(t, string(p), "export", "--manifest", exported)
	put(t, exported, "box/box-pro.yaml", 0o644, "disk: { size: 2G }\ntools: [pro, vim]\nsold: true\n")
	put(t, exported, "box/box-kiosk.yaml", 0o644, "disk: { size: 3G }\ntools: [kiosk]\n")
	os.Remove(exported + "/box/box-home.yaml")

	for line, start := range map[string]string{
		"absorb": exported, "absorb box/box-kiosk.yaml": exported, "absorb box/box-home.yaml": exported,
		"rename edition=pro work": exported, "rename edition tier": exported, "remove edition=pro": exported,
		"add image spare": exported, "add axis ring fast": exported, "add fragment edition=pro,lab": exported,
		"schema --write": exported, "import .": configs, "init box advanced": empty,
	} {
		t.Run(line, func(t *testing.T) {
			t.Parallel()
			p.killEdit(t, start, strings.Fields(line))
		})
	}
}

func (p program) killEdit(t *testing.T, start string, args []string) {
	t.Helper()
	done := copyOf(t, start)
	if text, err := p.in(done, args...).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	files := func(dir string) map[string]string {
		if args[0] == "import" { // it writes the manifest after the sources, and a second one has nothing to import
			run(t, string(p), "export", "--force", "--manifest", dir)
		}
		all := look(t, dir).all()
		// The record is written last, and counts only where it agrees with the manifest.
		maps.DeleteFunc(all, func(name, _ string) bool { return strings.HasPrefix(name, ".tailor-record") })
		return all
	}
	old := p.rendered(t, start)
	next := p.rendered(t, done)
	want := files(done)
	if next == nil {
		t.Fatal("the result does not render")
	}
	n := 1
	for dir := copyOf(t, start); killAtWrite(t, p.in(dir, args...), n); dir, n = copyOf(t, start), n+1 {
		if got := p.rendered(t, dir); got != nil && !maps.Equal(got, old) && !maps.Equal(got, next) {
			t.Errorf("write %d: the configs are neither old nor new: %s", n, differ(next, got))
		}
		text, _ := p.in(dir, args...).CombinedOutput() // it may refuse what is done already
		if diff := differ(want, files(dir)); diff != "" {
			t.Errorf("write %d: the second run prints %q, and %s", n, text, diff)
		}
	}
	t.Log(n-1, "writes")
	if n == 1 {
		t.Error("the command was never killed")
	}
}

// in returns a command that runs in a directory.
func (p program) in(dir string, args ...string) *exec.Cmd {
	cmd := exec.Command(string(p), args...)
	cmd.Dir = dir
	return cmd
}

// rendered returns the files that a render writes, or nil if it reports an error.
func (p program) rendered(t *testing.T, dir string) map[string]string {
	t.Helper()
	out := scratch(t)
	text, err := p.in(dir, "render", "-o", out).CombinedOutput()
	if err == nil {
		return look(t, out).files
	}
	if !strings.Contains(string(text), "error[T") {
		t.Fatalf("%v\n%s", err, text)
	}
	return nil
}

func copyOf(t *testing.T, dir string) string {
	t.Helper()
	to := scratch(t)
	if err := os.CopyFS(to, os.DirFS(dir)); err != nil {
		t.Fatal(err)
	}
	return to
}
