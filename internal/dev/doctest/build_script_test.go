package doctest_test

import (
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"
)

// The tests of this file are about the script that make, ninja and `tailor build` share.

// TestRecordsAreShared builds with each of the three programs, after which the other two have nothing to do.
func TestRecordsAreShared(t *testing.T) {
	t.Parallel()
	b := newRules(t, "ninja")
	b.run("cp agent.c gateway/agent")
	programs := []string{"tailor build -j3 --ic 'sudo imagecustomizer'", "sh make.sh", "sh ninja.sh"}
	for i, first := range programs {
		b.run(fmt.Sprintf("echo %d >base", i))
		b.expect(first, 0, b.slugs())
		for _, other := range programs {
			b.expect(other, 0, nil)
		}
		b.expect("cd gateway && "+programs[0], 0, nil)
	}
}

// TestShellsOfMake runs the makefile in other shells, with variables whose names the script uses too.
func TestShellsOfMake(t *testing.T) {
	t.Parallel()
	for _, shell := range []string{"SHELL=bash '.SHELLFLAGS=-euo pipefail -c'", "SHELL=zsh"} {
		t.Run(shell, func(t *testing.T) {
			t.Parallel()
			b := newRules(t, strings.TrimPrefix(strings.Fields(shell)[0], "SHELL="))
			command := `cache=mine HOOK='printenv cache | grep -qx mine' make FLAGS='--tools-dir tools' ` + shell
			b.expect(command, 0, b.slugs())
			b.expect(command, 0, nil)
		})
	}
}

// TestLargeFilesAreReadOnce counts how often cksum reads a large base that two images share, and a large file in a
// directory.
func TestLargeFilesAreReadOnce(t *testing.T) {
	t.Parallel()
	b := newRules(t, "cksum")
	cksum, _ := exec.LookPath("cksum")
	b.put("../bin/cksum", "#!/bin/sh\nsum=$("+cksum+` "$@") && echo "$sum" | tee -a "$BUILD_STATE/sums"`+"\n")
	b.run("cp agent.c gateway/agent; head -c 9000001 /dev/zero >base; head -c 9500002 /dev/zero >rpms/large.rpm")
	b.setenv("HOOK", `echo >>"$image"`) // so that no image has the size of the base
	reads := func(command string, base, rpm int) {
		t.Helper()
		b.put("../state/sums", "")
		b.run(command + " -j2 -- --rpm-source rpms")
		sums := b.read("../state/sums")
		if strings.Count(sums, " 9000001") != base || strings.Count(sums, " 9500002") != rpm {
			t.Errorf("%s must read the base %d times and the package %d times:\n%s", command, base, rpm, sums)
		}
	}
	reads("tailor build", 1, 1)
	reads("tailor build", 0, 0)
	reads("touch base rpms/a.rpm; tailor build --dry-run", 1, 0)
	reads("tailor build", 1, 0)
	reads("touch -t 209901010000 base; tailor build", 1, 0) // the clock of a file server may be ahead
	b.made()
	b.expect("printf 1 | dd of=base conv=notrunc; tailor build -- --rpm-source rpms", 0, b.slugs())
}

// TestMakeWaitsAndIsWaitedFor runs a render and a second make while make builds an image.
func TestMakeWaitsAndIsWaitedFor(t *testing.T) {
	t.Parallel()
	b := newRules(t, "timeout")
	b.put("meet.sh", `until [ -e started ]; do sleep 0.01; done
		make -f images.mk gateway_amd64_vhdx >second &
		sed -i.old s/agent.}/other}/ gateway/image.yaml
		tailor render -q gateway 2>render &
		until grep -qs 'is waiting for another build' second && grep -qs 'waiting for the build' render; do sleep 0.01; done
		touch go
		wait`)
	b.setenv("HOOK", "touch started; timeout 100 sh -c 'until [ -e go ]; do sleep 0.01; done'")
	b.expect("timeout 100 sh meet.sh & make gateway_amd64_vhdx && wait $!", 0, []string{"gateway_amd64_vhdx"})
	b.run("grep /other out/gateway/gateway_amd64_vhdx.yaml")
}

// lateWorkspace has one image with generated files, which its definition must be completed to name. The stand-in joins
// all files below out/dist.
const lateWorkspace = `
-- base --
-- image.yaml --
name: g
base: { path: base }
-- ic --
until [ "$1" = --output-image-file ]; do shift; done
cat $(find out/dist -type f | sort) </dev/null >"$2" && echo g >>"$BUILD_STATE/log"
[ -s "$2" ] || printf nothing >"$2"
`

// The ways in which an image can name generated files.
const (
	lateFile = "generated: [dist/agent]\nconfig: { os: { additionalFiles: [{ source: dist/agent, destination: /a }] } }\n"
	lateDir  = "generated: ['dist/**']\nconfig: { os: { additionalDirs: [{ source: dist, destination: /opt }] } }\n"
	lateGlob = "generated: ['dist/a*']\nassets: ['dist/a*']\n"
)

// late is a build in that workspace.
type late struct{ *build }

func newLate(t *testing.T, definition string, programs ...string) late {
	t.Helper()
	b := newBuild(t, programs...)
	b.dir = b.path("../small")
	if err := txtar.Write(txtar.Parse([]byte(lateWorkspace)), b.dir); err != nil {
		t.Fatal(err)
	}
	b.put("image.yaml", b.read("image.yaml")+definition)
	return late{b}
}

// print renders, and prints images.FORMAT.
func (l late) print(format string) {
	l.t.Helper()
	l.run("tailor render -q --strict && tailor commands --strict --ic 'sh ic' --format " + format + " >images." + format)
}

// gives runs a command that must build the image, with some content.
func (l late) gives(command, want string) {
	l.t.Helper()
	l.expect(command, 0, []string{"g"})
	if got := l.read("artifacts/g_amd64_cosi.cosi"); got != want {
		l.t.Errorf("after %s the image has %q, want %q", command, got, want)
	}
}

// TestMakeGeneratesFiles has each kind of rule make a file that is missing, when the makefile is printed or only later.
func TestMakeGeneratesFiles(t *testing.T) {
	t.Parallel()
	const recipe = "\n\tmkdir -p dist; cp agent.src $@\n"
	for name, rule := range map[string]string{
		"one colon":       "dist/agent:" + recipe,
		"two colons":      "dist/agent::" + recipe,
		"pattern":         "clean::\ndist/%: %.src" + recipe,
		"in another file": "include rules.mk\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			l := newLate(t, lateFile, "make")
			l.put("Makefile", "include images.make\n"+rule)
			if strings.Contains(rule, "rules.mk") {
				l.put("rules.mk", "dist/agent::"+recipe)
			}
			for _, text := range []string{"one", "two"} {
				l.print("make")
				l.put("agent.src", text)
				l.gives("rm -rf dist; make", text)
			}
		})
	}
}

// TestMakeDoubleColonWithVariable has a target that tailor cannot read. It may or may not be the generated file.
func TestMakeDoubleColonWithVariable(t *testing.T) {
	t.Parallel()
	l := newLate(t, lateFile, "make")
	l.put("Makefile", "include images.make\nTARGET = docs\n$(TARGET)::\n\tmkdir -p dist; printf two >$@\n")
	l.print("make")
	l.put("out/dist/agent", "one")
	l.gives("make", "one")
	l.run("rm -r out; mkdir dist; : >dist/agent")
	l.print("make")
	l.gives("rm -r dist; make TARGET=dist/agent", "two")
}

// TestCopiesFollowGeneratedFiles removes a generated file together with the images, and makes another one executable.
func TestCopiesFollowGeneratedFiles(t *testing.T) {
	t.Parallel()
	l := newLate(t, lateDir, "make")
	l.print("make")
	l.gives("mkdir dist; printf 1 >dist/a; printf 2 >dist/b; chmod 644 dist/*; make -f images.make", "12")
	l.gives("rm -r artifacts dist/b; make -f images.make", "1")
	l.gives("chmod +x dist/a; make -f images.make && test -x out/dist/a", "1")
	l.gives("printf 3 >dist/a; make -f images.make", "3")
	l.run("printf 1 >out/dist/a; tailor render -q && grep -q 1 out/dist/a") // the user has put an old copy back
}

// TestNinjaSeesOtherBuilds has `tailor build` replace an image of ninja with one of another version.
func TestNinjaSeesOtherBuilds(t *testing.T) {
	t.Parallel()
	l := newLate(t, "params: { version: 1 }\nconfig: { os: { hostname: 'v${version}' } }\n", "ninja")
	for range 2 {
		l.print("ninja")
		l.gives("ninja -f images.ninja", "nothing")
		l.gives("tailor build --ic 'sh ic' --set version=2", "nothing")
	}
}

// TestGeneratedFileOnlyInOutput builds from a file that has no rule, and is only in the output directory.
func TestGeneratedFileOnlyInOutput(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"make", "ninja", "sh"} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			l := newLate(t, lateFile, command)
			run := strings.Replace(command+" -f images."+command, "sh -f", "sh", 1)
			l.print(command)
			l.put("out/dist/agent", "by a later step")
			if command == "ninja" { // it must know of the file
				l.print(command)
			}
			l.gives(run, "by a later step")

			l.put("dist/agent", "compiled")
			l.run("tailor render -q --force")
			l.print(command)
			l.put("out/dist/agent", "signed")
			l.gives(run, "signed") // a newer copy stays
			if command != "ninja" {
				l.gives("rm -r dist artifacts; "+run, "signed") // as on a machine that has only out/
			}
		})
	}
}

// TestGeneratedContentCounts touches a generated file, and then changes it.
func TestGeneratedContentCounts(t *testing.T) {
	t.Parallel()
	for _, definition := range []string{lateFile, lateDir, lateGlob} {
		l := newLate(t, definition, "make")
		l.print("make")
		l.put("dist/agent", "one")
		l.gives("make -f images.make", "one")
		l.expect("touch dist/agent; make -f images.make", 0, nil)
		l.put("dist/agent", "two")
		l.print("make") // the copy of the build is not the user's, though no render has listed it
		l.put("dist/agent", "three")
		l.gives("make -f images.make", "three")
		l.put("dist/agent", "four")
		l.print("make") // nor is it an edit
		l.gives("make -f images.make", "four")
		l.put("out/dist/agent", "edited")
		l.fails("tailor render --strict")
	}
}

// TestManyGeneratedFiles has more files than fit into one argument if each needs a few commands.
func TestManyGeneratedFiles(t *testing.T) {
	t.Parallel()
	var files []string
	for i := range 300 {
		files = append(files, fmt.Sprintf("{ source: dist/package%d-1.0-1.azl3.x86_64.rpm, destination: /%[1]d }", i))
	}
	for _, program := range []string{"make", "ninja"} {
		config := "config: { os: { additionalFiles: [" + strings.Join(files, ", ") + "] } }"
		l := newLate(t, "generated: ['dist/**']\n"+config, program)
		l.run("mkdir dist; for i in $(seq 0 299); do : >dist/package$i-1.0-1.azl3.x86_64.rpm; done")
		l.print(program)
		l.gives(program+" -f images."+program, "nothing")
		l.gives("echo new >dist/package299-1.0-1.azl3.x86_64.rpm; "+program+" -f images."+program, "new\n")
	}
}

// TestNinjaFindsRules has a rule in build.ninja for a missing generated path, for a file in it, or for its copy.
func TestNinjaFindsRules(t *testing.T) {
	t.Parallel()
	for _, tt := range []struct{ definition, outputs string }{
		{lateFile, "dist/agent"}, {lateFile, "out/dist/agent"},
		{lateDir, "dist/agent"}, {lateDir, "out/dist/agent"}, {lateGlob, "dist/agent"},
	} {
		l := newLate(t, tt.definition, "ninja")
		l.put("build.ninja", "include images.ninja\nagent = "+tt.outputs+"\ninclude rules.ninja\n")
		l.put("rules.ninja", "rule compile\n  command = printf one >$out\nbuild $\n    $agent: compile\n")
		l.print("ninja")
		l.gives("ninja amd64", "one")
	}
	l := newLate(t, lateDir, "ninja")
	l.print("ninja")
	l.gives("ninja -f images.ninja", "nothing") // a directory needs no rule
}

// TestNinjaLeavesLaterRulesAlone has rules that depend on an image, by its path and by its slug.
func TestNinjaLeavesLaterRulesAlone(t *testing.T) {
	t.Parallel()
	l := newLate(t, lateDir, "ninja")
	l.put("build.ninja", "include images.ninja\nrule sign\n  command = touch $out; echo $out >>$$BUILD_STATE/log\n"+
		"build a: sign artifacts/g_amd64_cosi.cosi\nbuild b: sign g_amd64_cosi\n")
	l.put("dist/agent", "one")
	l.print("ninja")
	l.expect("ninja", 0, []string{"a", "b", "g"})
	for _, change := range []string{":", "touch dist/agent", ":"} {
		l.run(change)
		l.print("ninja")
		l.expect("ninja", 0, nil)
	}
}

// TestOldBuildDirectory has what earlier versions left in artifacts/.build, which may belong to root.
func TestOldBuildDirectory(t *testing.T) {
	t.Parallel()
	l := newLate(t, lateDir+"rpmSources: [rpms]\n", "make")
	l.put("rpms/a.rpm", "")
	l.put("dist/agent", "one")
	l.print("make")
	l.put("out/dist/removed", "stale")
	l.put("artifacts/.build/.copied-0123456789ab", "dist/agent\ndist/removed\n")
	l.gives("make -f images.make", "one")
	if files := l.tree("artifacts/.build"); len(files) != 1 {
		t.Errorf("the script writes into the build directory: %v", files)
	}
}

// TestMakeVariableIsNoFlag gives MAKEFLAGS the value that it has in make 3.81.
func TestMakeVariableIsNoFlag(t *testing.T) {
	t.Parallel()
	l := newLate(t, lateDir, "make")
	l.print("make")
	l.put("Makefile", "include images.make\ng_amd64_cosi: override MAKEFLAGS = DEBUG=1\n")
	l.gives("make", "nothing")
	l.expect("make DEBUG=1 -I /Build", 0, nil)
}

// TestPackedDirectory packs an image that is a directory.
func TestPackedDirectory(t *testing.T) {
	t.Parallel()
	b := newRules(t, "make")
	b.run("rm -r gateway")
	b.put("app/image.yaml", "name: app\nimageName: boot\nbase: { path: ../base }\noutputs: [{ format: pxe-dir }]\n")
	b.put("setup/image.yaml", "name: setup\nbase: { path: ../base }\n"+
		"config: { os: { additionalDirs: [{ source: ../artifacts/boot, destination: /boot }] } }\n")
	b.put("ic", `until [ "$1" = --output-image-file ]; do shift; done
		case $2 in *boot) mkdir "$2" && cp base "$2/$(cat base)" ;; *) ls out/artifacts/boot >"$2" ;; esac`)
	for _, name := range []string{"kernel\n", "initrd\n"} {
		b.put("base", name)
		b.run("tailor build --ic 'sh ic'")
		if got := b.read("artifacts/setup_amd64_vhdx.vhdx"); got != name {
			t.Errorf("the image has %q, want %q", got, name)
		}
	}
}

// TestBuildInterrupt signals tailor alone, as a CI service does. It has no terminal.
func TestBuildInterrupt(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("setsid"); err != nil {
		t.Skip("there is no setsid")
	}
	for _, signal := range []string{"INT", "TERM"} {
		b := newRules(t, "sh")
		b.put("gateway/agent", "")
		b.setenv("HOOK", "kill -"+signal+" $(cat pid); sleep 600")
		printed := b.run(`setsid -w sh -c 'echo $$ >pid; exec tailor build'; echo "exit $?"; ls artifacts`)
		if !strings.HasSuffix(printed, "unfinished images were removed\nexit 130\n") {
			t.Errorf("after %s:\n%s", signal, printed)
		}
	}
}
