package doctest_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/dev/long"
)

var histories = flag.Int("histories", long.Rounds(1, 4), "how many histories TestRebuildRule plays")

// ruleWorkspace has a parent that may be staged, two children with every kind of input, and an image that packs the
// parent. The stand-in writes all that it reads into the image, and then a serial number, because no two real builds
// give the same bytes. It refuses to start where it was killed, as Image Customizer does.
const ruleWorkspace = `
-- .gitignore --
/out
/artifacts
/images.*
/.ninja_*
/base.raw
dist
-- tailor.yaml --
params: { version: 0 }
defaults: { outputs: [{ format: raw }] }
-- base.raw --
base
-- core/image.yaml --
name: core
matrix: { arch: [amd64, arm64] }
base: { path: ../base.raw }
assets: [site.pem]
config: { scripts: { postCustomization: [{ path: setup.sh }] } }
-- core/by-arch/arm64.yaml --
base: { $set: { path: ../arm64.raw } }
-- core/site.pem --
site
-- core/setup.sh --
cp /_imageconfigs/debug.pub /root || :
-- core/debug.pub --
key
-- hub/image.yaml --
name: hub
imageName: hub-${edition}-${version}
matrix: { edition: [home, pro] }
base: { cell: core_amd64_raw }
rpmSources: [rpms]
generated: [dist/agent]
config:
  os:
    additionalDirs: [{ source: overlay, destination: / }]
    additionalFiles: [{ source: dist/agent, destination: /usr/bin/agent }]
-- hub/by-edition/home.yaml --
config: { os: { hostname: home } }
-- hub/overlay/a --
a
-- hub/rpms/a.rpm --
package
-- hub/dist/agent --
agent
-- setup/image.yaml --
name: setup
base: { path: ../base.raw }
config: { os: { additionalFiles: [{ source: ../artifacts/core_amd64_raw.raw, destination: /core }] } }
-- imagecustomizer --
#!/bin/sh
for word; do
	case $flag in
	--config-file) config=$word ;; --image-file) base=$word ;; --output-image-file) image=$word ;;
	--build-dir) root=$word/imageroot ;; --rpm-source) rpms=$word ;;
	esac
	flag=$word
done
echo "${image##*/}" >>../calls
echo half >"$image"
[ ! -d "$root" ] || exit 1
[ -z "$KILL" ] || { mkdir -p "$root/usr"; kill -KILL 0; }
dir=${config%/*}
case $dir in
*/core) set -- "$dir"/setup.sh "$dir"/site.pem $(ls "$dir"/debug.pub) $(sed -n "s,.*source: ,$dir/,p" "$config") ;;
*/hub) set -- "$rpms"/*.rpm "$dir"/overlay/* "$dir"/dist/agent ;;
*/setup) set -- out/artifacts/core_amd64_raw.raw ;;
esac
! grep -q broken "$config" && sed -n 's/^ *hostname: //p' "$config" >"$image" && cat "$base" "$@" >>"$image" || exit 1
echo "made by VERSION" >>"$image"
echo "serial $$ $(date +%s)" >>"$image"
`

// ruleCells are the cells of that workspace for amd64, parents first.
var ruleCells = []string{"core_amd64_raw", "hub_home_amd64_raw", "hub_pro_amd64_raw", "setup_amd64_raw"}

// history is a workspace that somebody works in, and what the test knows about its past.
type history struct {
	*build

	random   *rand.Rand
	programs []string          // that can build: tailor, and make and ninja if they are installed
	count    int               // of the steps so far
	version  string            // of the param
	release  string            // of the stand-in
	flags    string            // after `--`
	good     map[string]string // the last good image of each name
	log      []string
}

// ruleSteps are the things that happen between two builds. Some include a build that must fail.
var ruleSteps = map[string]func(h *history){
	"nothing":            func(*history) {},
	"edit a fragment":    func(h *history) { h.setHostname("home" + h.unique()) },
	"edit a script":      func(h *history) { h.put("core/setup.sh", h.read("core/setup.sh")+"# "+h.unique()+"\n") },
	"an optional file":   func(h *history) { h.toggle("core/debug.pub") },
	"a file of a dir":    func(h *history) { h.toggle("hub/overlay/b") },
	"a package":          func(h *history) { h.toggle("hub/rpms/b.rpm") },
	"compile anew":       func(h *history) { h.put("hub/dist/agent", "agent "+h.unique()+"\n") },
	"compile the same":   func(h *history) { h.put("hub/dist/agent", h.read("hub/dist/agent")) },
	"another version":    func(h *history) { h.version = strconv.Itoa(h.random.IntN(3)) },
	"a new base":         func(h *history) { h.put("base.raw", "base "+h.unique()+"\n") },
	"the same base":      func(h *history) { h.run("cp base.raw new && mv new base.raw") },
	"delete out":         func(h *history) { h.remove("out") },
	"a new runner":       func(h *history) { h.run("cp -R artifacts ../cache && rm -rf artifacts out && mv ../cache artifacts") },
	"another log level":  func(h *history) { h.flags = "--log-level level" + h.unique() },
	"upgrade":            func(h *history) { h.install(h.unique()) },
	"switch the branch":  (*history).switchBranch,
	"a typo, undone":     (*history).makeTypo,
	"a missing base":     func(h *history) { h.hide("base.raw") },
	"a missing agent":    func(h *history) { h.hide("hub/dist/agent") },
	"staging on or off":  (*history).toggleStaging,
	"a file above":       func(h *history) { h.put("../motd", "motd "+h.unique()+"\n") },
	"a listed asset":     func(h *history) { h.put("core/site.pem", "site "+h.unique()+"\n") },
	"only a new parent":  (*history).buildNewParent,
	"clean":              func(h *history) { h.clean("", `.`) },
	"clean the parent":   func(h *history) { h.clean("core", `^core`) },
	"clean a version":    func(h *history) { h.clean("--set version=1", `-1\.raw`) },
	"clean the old":      (*history).cleanOld,
	"a kill":             func(h *history) { h.kill(false) },
	"a kill, and undone": func(h *history) { h.kill(true) },
}

// TestRebuildRule holds the rule of docs/reference/build.md over random histories. After each step, one of tailor, make
// and ninja builds all cells or one. The images must then be what the sources give, no image may have been built from
// the same inputs as before, and no last good image may be lost. A dry run must name exactly the images that are built.
func TestRebuildRule(t *testing.T) {
	t.Parallel()
	for seed := range *histories {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			t.Parallel()
			h := newHistory(t, uint64(seed))
			steps := slices.Repeat(slices.Sorted(maps.Keys(ruleSteps)), 2)
			h.random.Shuffle(len(steps), func(i, j int) { steps[i], steps[j] = steps[j], steps[i] })
			h.mustBuild("")
			for _, step := range steps[:long.Rounds(4, len(steps))] {
				h.count++
				h.log = append(h.log, step)
				ruleSteps[step](h)
				h.mustBuild(append([]string{"", "", ""}, ruleCells...)[h.random.IntN(3+len(ruleCells))])
			}
			h.mustBuild("")
		})
	}
}

func newHistory(t *testing.T, seed uint64) *history {
	t.Helper()
	top := t.TempDir()
	h := &history{
		build:  &build{t: t, dir: filepath.Join(top, "workspace"), env: gitAlone(top)},
		random: rand.New(rand.NewPCG(seed, 0)), programs: []string{"tailor", "tailor"},
		version: "0", good: map[string]string{},
	}
	h.env = append(h.env, "TAILOR_IC_ARCH=amd64", "TAILOR_IC_CMD=", "MAKEFLAGS=", "PATH="+top+":"+os.Getenv("PATH"))
	for _, program := range []string{"make", "ninja"} {
		if _, err := exec.LookPath(program); err == nil {
			h.programs = append(h.programs, program)
		}
	}
	if err := txtar.Write(txtar.Parse([]byte(ruleWorkspace)), h.dir); err != nil {
		t.Fatal(err)
	}
	h.install("1")
	if seed%2 == 0 {
		h.toggleStaging()
	}
	h.put("../motd", "motd\n")
	h.run("git init -q .. && git add . && git commit -qm first && git branch other")
	return h
}

func (h *history) unique() string { return strconv.Itoa(h.count) }

func (h *history) install(release string) {
	h.release = release
	h.put("../imagecustomizer", strings.Replace(h.read("imagecustomizer"), "VERSION", release, 1))
}

func (h *history) setHostname(name string) {
	h.put("hub/by-edition/home.yaml", "config: { os: { hostname: "+name+" } }\n")
}

func (h *history) toggle(name string) {
	if os.Remove(h.path(name)) != nil {
		h.put(name, name+" "+h.unique()+"\n")
	}
}

// switchBranch commits, and checks out the other branch. That writes the files which differ with new times.
func (h *history) switchBranch() {
	h.run("git add . && git commit -q --allow-empty -m step-" + h.unique() + " && " +
		`git checkout -q "$(git branch --format='%(refname:short)' --no-contains | head -n 1)"`)
}

func (h *history) makeTypo() {
	const fragment = "hub/by-edition/home.yaml"
	text := h.read(fragment)
	h.setHostname("broken")
	h.mustFail("")
	h.put(fragment, text)
}

// stagingFragment names a file above the workspace, if it exists.
const stagingFragment = "core/by-arch/amd64.yaml"

func (h *history) toggleStaging() {
	if os.Remove(h.path(stagingFragment)) != nil {
		h.put(stagingFragment, "config: { os: { additionalFiles: [{ source: ../../motd, destination: /motd }] } }\n")
	}
}

func (h *history) buildNewParent() {
	h.put("core/site.pem", "parent "+h.unique()+"\n")
	h.mustBuild(ruleCells[0])
}

// clean runs that command, which must delete exactly the good images whose names match a pattern.
func (h *history) clean(args, pattern string) {
	h.run("tailor clean " + args)
	for name := range h.good {
		if !regexp.MustCompile(pattern).MatchString(name) {
			continue
		}
		delete(h.good, name)
		if left, _ := filepath.Glob(h.path("artifacts/*" + name)); left != nil {
			h.fatalf("clean %s has left %v", args, left)
		}
	}
	h.checkImages(nil, "clean "+args)
}

// cleanOld builds a new version, breaks its next build, and deletes all other versions but the default.
func (h *history) cleanOld() {
	h.version = "new" + h.unique()
	h.mustBuild("")
	h.makeTypo()
	old := slices.DeleteFunc(slices.Collect(maps.Keys(h.good)), func(name string) bool {
		return !strings.HasPrefix(name, "hub") || regexp.MustCompile(`-(0|`+h.version+`)\.raw`).MatchString(name)
	})
	h.clean("--old", "^("+strings.Join(old, "|")+")$")
}

// hide builds while an input is missing.
func (h *history) hide(name string) {
	h.run("mv " + name + " ../hidden")
	h.mustFail("")
	h.run("mv ../hidden " + name)
}

// kill changes the base, and kills the build with all its processes.
func (h *history) kill(isUndone bool) {
	text := h.read("base.raw")
	h.put("base.raw", "killed "+h.unique()+"\n")
	h.mustFail("KILL=yes")
	if isUndone {
		h.put("base.raw", text)
	}
}

func (h *history) imageName(slug string) string {
	if edition, ok := strings.CutPrefix(slug, "hub_"); ok {
		return "hub-" + strings.TrimSuffix(edition, "_amd64_raw") + "-" + h.version + ".raw"
	}
	return slug + ".raw"
}

// want returns the image of a cell without its serial number, as the sources and the image of the parent give it.
func (h *history) want(slug string) string {
	var text strings.Builder
	patterns := []string{"artifacts/core_amd64_raw.raw", "hub/rpms/*", "hub/overlay/*", "hub/dist/agent"}
	switch slug {
	case "core_amd64_raw":
		patterns = []string{"base.raw", "core/setup.sh", "core/site.pem", "core/debug.pub"}
		if _, err := os.Stat(h.path(stagingFragment)); err == nil {
			patterns = append(patterns, "../motd")
		}
	case "setup_amd64_raw":
		patterns = []string{"base.raw", "artifacts/core_amd64_raw.raw"}
	case "hub_home_amd64_raw":
		text.WriteString(regexp.MustCompile(`home\d*`).FindString(h.read("hub/by-edition/home.yaml")) + "\n")
	}
	for _, pattern := range patterns {
		names, _ := filepath.Glob(h.path(pattern))
		for _, name := range names {
			text.WriteString(h.read(strings.Replace(name, filepath.Dir(h.dir), "..", 1)))
		}
	}
	return text.String() + "made by " + h.release + "\n"
}

func withoutSerial(image string) string {
	return image[:max(0, strings.LastIndex(image, "serial "))]
}

// mustBuild builds one cell, or all for "", and compares their images with the sources.
func (h *history) mustBuild(slug string) {
	h.t.Helper()
	if printed, ok := h.tryBuild(slug, ""); !ok {
		h.fatalf("the build is refused:\n%s", printed)
	}
	for _, cell := range ruleCells {
		if slug != "" && cell != slug && cell != ruleCells[0] {
			continue
		}
		if got := withoutSerial(h.read("artifacts/" + h.imageName(cell))); got != h.want(cell) {
			h.fatalf("%s is stale. It has:\n%s\nThe sources give:\n%s", cell, got, h.want(cell))
		}
	}
}

func (h *history) mustFail(variables string) {
	h.t.Helper()
	if printed, ok := h.tryBuild("", variables); ok {
		h.fatalf("the build does not fail:\n%s", printed)
	}
}

// tryBuild builds with a random program, and checks what must hold whether or not that succeeds.
func (h *history) tryBuild(slug, variables string) (printed string, ok bool) {
	h.t.Helper()
	program := h.programs[h.random.IntN(len(h.programs))]
	selection := slug + " -s arch=amd64 --set version=" + h.version
	command := fmt.Sprintf("tailor build -n %s -- %s; %s tailor build %[1]s -- %[2]s", selection, h.flags, variables)
	if program != "tailor" {
		command = fmt.Sprintf("tailor render -q %s && tailor commands --format %s %[1]s -- %[3]s >images.%[2]s && "+
			"%[4]s %[2]s -f images.%[2]s -j%[5]d", selection, program, h.flags, variables, 1+h.random.IntN(2))
		if slug != "" && slug != ruleCells[0] {
			command = strings.ReplaceAll(command, slug, ruleCells[0]+" "+slug)
		}
	}
	h.log = append(h.log, "  "+command)
	h.put("../calls", "")
	cmd := exec.CommandContext(h.t.Context(), "sh", "-c", command)
	cmd.Dir, cmd.Env = h.dir, h.env
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // a kill must not reach the test
	out, err := cmd.CombinedOutput()
	calls := sorted(strings.Fields(h.read("../calls")))
	if program == "tailor" && err == nil {
		var predicted []string
		for _, m := range regexp.MustCompile(`(?m)^would build +artifacts/(\S+)`).FindAllSubmatch(out, -1) {
			predicted = append(predicted, string(m[1]))
		}
		if !slices.Equal(sorted(predicted), calls) {
			h.fatalf("the dry run names %v, but %v are built:\n%s", predicted, calls, out)
		}
	}
	h.checkImages(calls, string(out))
	return string(out), err == nil
}

// checkImages fails if one of the images called was built without need, or if a last good image is gone.
func (h *history) checkImages(called []string, printed string) {
	h.t.Helper()
	for _, name := range called {
		image, _ := os.ReadFile(h.path("artifacts/" + name))
		content := withoutSerial(string(image))
		if content == "" { // its build has failed
			continue
		}
		if content == withoutSerial(h.good[name]) {
			h.fatalf("%s was built without need:\n%s", name, printed)
		}
		h.good[name] = string(image)
	}
	for name, good := range h.good {
		image, _ := os.ReadFile(h.path("artifacts/" + name))
		previous, _ := os.ReadFile(h.path("artifacts/.previous-" + name))
		if string(image) != good && string(previous) != good {
			h.fatalf("the last good %s is lost:\n%s", name, printed)
		}
	}
}

func (h *history) fatalf(format string, args ...any) {
	h.t.Helper()
	h.t.Fatalf("%s\nThe history:\n%s", fmt.Sprintf(format, args...), strings.Join(h.log, "\n"))
}
