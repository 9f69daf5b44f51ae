package doctest_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/rogpeppe/go-internal/txtar"

	"tailor/internal/dev/long"
)

// The tests of this file hold the promises of docs/compatibility.md. They only read testdata/compat, also with -update.

// releases are the archives there, the latest last.
var releases = []string{"edc4a4f", "da2dd33", "6cd41a3", "c01ae38", "81deb9f1", "20848f74"}

// contradicted are the JSON fields that a later release changed. Each has an upgrade note.
var contradicted = map[string][]string{
	"edc4a4f": {"diff.added[] string", "diff.removed[] string"},
}

// release is what a released tailor read, wrote and printed, unpacked into a directory.
type release struct {
	t         *testing.T
	name, dir string
	files     map[string]string
}

func frozen(t *testing.T, name string) map[string]string {
	t.Helper()
	files := map[string]string{}
	for _, f := range txtar.Parse([]byte(readPage(t, "testdata/compat/"+name+".txtar"))).Files {
		name, isBinary := strings.CutSuffix(f.Name, ".base64")
		files[name] = string(f.Data)
		if isBinary {
			data, err := base64.StdEncoding.DecodeString(files[name])
			if err != nil {
				t.Fatal(err)
			}
			files[name] = string(data)
		}
	}
	return files
}

func eachRelease(t *testing.T, test func(r release)) {
	t.Helper()
	for _, name := range releases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := docRun{t: t}
			files := frozen(t, name)
			for name, text := range files {
				if !strings.HasPrefix(name, "exit ") {
					d.file(name, text)
				}
			}
			test(release{t, name, d.dir, files})
		})
	}
}

// run runs a shell command in the workspace, which must exit with a code.
func (r release) run(code int, command string) string {
	r.t.Helper()
	cmd := exec.Command("sh", "-c", command)
	cmd.Dir = filepath.Join(r.dir, "workspace")
	cmd.Env = gitAlone(r.dir)
	out, _ := cmd.CombinedOutput()
	if got := cmd.ProcessState.ExitCode(); got != code {
		r.t.Fatalf("%s exits %d, want %d:\n%s", command, got, code, out)
	}
	return string(out)
}

// isBefore reports whether the release is older than another one.
func (r release) isBefore(other string) bool {
	return slices.Index(releases, r.name) < slices.Index(releases, other)
}

// outputs returns the names of the files that the release wrote. It leaves out the record of the export, whose bytes
// depend on the version of Go.
func (r release) outputs() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(r.files)), func(name string) bool {
		return !strings.HasPrefix(name, "workspace/out/") && !strings.HasPrefix(name, "workspace/configs/") ||
			strings.Contains(name, "/.tailor-record/")
	})
}

func TestCompatData(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		r.run(0, "tailor export --check && rm -r out configs && tailor validate && tailor render && tailor export")
		for _, name := range r.outputs() {
			now, err := os.ReadFile(filepath.Join(r.dir, name))
			switch {
			case err != nil:
				r.t.Error(err)
			case path.Ext(name) == ".json":
				r.hasFields("manifest", r.files[name], string(now))
			case string(now) != r.files[name]:
				r.t.Errorf("%s (-then +now):\n%s", name, cmp.Diff(r.files[name], string(now)))
			}
		}
	})
}

// TestCompatDirectories changes and removes sources, and renders over the old output without --force.
func TestCompatDirectories(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		r.run(0, "rm -r rescue && echo Hi >hub/files/motd && echo 'params: { console: tty7 }' >hub/by-arch/arm64.yaml")
		r.run(3, "tailor render --check")
		r.run(0, "tailor render --strict && tailor export --strict")
		r.run(0, "grep tty7 out/hub/hub_pro_arm64_cosi.yaml && test ! -e out/rescue && mv out configs ..")
		r.run(0, "tailor render && tailor export && diff -r out ../out && diff -r -x .tailor-record configs ../configs")
	})
}

// TestCompatEdits takes over where a release with commands that edit sources left off.
func TestCompatEdits(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		if r.isBefore("6cd41a3") {
			return
		}
		r.run(3, "cd ../edited && tailor export --check")
		r.run(0, "cd ../edited && tailor absorb && tailor export --check && grep -r edited hub/by-*")
		r.run(1, "diff -r hub ../killed/hub")
		r.run(0, "rm -r out && (cd ../killed && tailor absorb) && diff -r -x .tailor-record . ../killed")
	})
}

// TestCompatRecord changes the sources of a config that was edited too. Outside git, only the record of the export
// tells who changed which value.
func TestCompatRecord(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		if r.isBefore("c01ae38") {
			return
		}
		r.run(0, "echo 'params: { console: tty7 }' >../edited/hub/by-arch/arm64.yaml && cp -R ../edited ../lost")
		r.run(2, "cd ../lost && rm -r configs/.tailor-record && tailor absorb")
		r.run(0, "cd ../edited && tailor absorb && tailor export && grep -r edited hub/by-*")
		r.run(0, "grep -q tty7 ../edited/configs/hub_pro_arm64_cosi.yaml")
	})
}

// TestCompatBuilds has images that a release built with make. Its makefile goes on working, and its records are
// accepted.
func TestCompatBuilds(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		if _, err := exec.LookPath("make"); err != nil || r.isBefore("c01ae38") {
			return
		}
		const build = "tailor build hub_home_amd64_cosi --ic 'sh ic'"
		r.run(0, "cd ../built && export TZ=UTC0 && touch -t 202601010000 base/* artifacts/*.cosi && cp -Rp . ../changed")
		r.run(0, "cd ../built && tailor render && make -f images.mk && test ! -e log")
		r.run(0, "cd ../built && "+build+" && touch base/* && "+build+" && test ! -e log")
		r.run(0, "cd ../changed && echo newer >base/amd64.vhdx && "+build+" && grep newer artifacts/*.cosi")
	})
}

// TestCompatArtifacts has the images of `tailor build`, made from each kind of input that a record has. They are
// current, a change to any of those inputs is noticed, and after the first check times no longer count.
func TestCompatArtifacts(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		if r.isBefore("81deb9f1") {
			return
		}
		const build = "TAILOR_IC_ARCH=amd64 tailor build --ic 'sh ic' -- --rpm-source rpms --tools-dir tools " +
			"--disable-telemetry"
		r.run(0, "cd ../chain && chmod 644 */dist/* out/*/dist/* rpms/* tools/* artifacts/*.raw && "+
			"TZ=UTC0 touch -t 202601010000 base.raw rpms/* tools/* artifacts/*.raw")
		inputs := []string{"base.raw", "core/dist/agent", "rpms/a.rpm", "tools/tdnf"}
		for _, name := range inputs[:long.Rounds(1, len(inputs))] {
			r.run(0, "rm -rf ../changed && cp -Rp ../chain ../changed && cd ../changed && echo new >"+name+" && "+build+
				" && grep core log")
		}
		r.run(0, "rm -rf ../changed && cp -Rp ../chain ../changed && cd ../changed && tailor clean --old && ls artifacts/*.raw"+
			" && tailor clean && test -z \"$(ls artifacts)\"")
		r.run(0, "cd ../chain && rm -r out && "+strings.Replace(build, " --ic", " -n --ic", 1)+" 2>&1 | grep '2 current'")
		r.run(0, "cd ../chain && "+build+" && touch base.raw rpms/* tools/* && "+build+" && test ! -e log")
	})
}

// TestCompatContainer has an image from the default container of a release. It is current for every runner, unless the
// workspace names another container.
func TestCompatContainer(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		if _, err := exec.LookPath("make"); err != nil || r.isBefore("20848f74") {
			return
		}
		const there = `cd ../contained && chmod +x bin/* && export PATH="$PWD/bin:$PATH" TAILOR_IC_ARCH=amd64 && `
		r.run(0, there+"tailor build && touch base.raw && tailor commands --ic docker --format make >images.mk && "+
			"make -f images.mk && test ! -e log")
		r.run(0, there+"echo '{ images: { members: [.] }, build: { container: ghcr.io/microsoft/imagecustomizer:1.6.0 } }' "+
			">tailor.yaml && tailor build | grep 'the container changed'")
	})
}

func TestCompatJSON(t *testing.T) {
	t.Parallel()
	eachRelease(t, func(r release) {
		ran := 0
		for name, then := range r.files {
			var code int
			if _, err := fmt.Sscanf(name, "exit %d:", &code); err == nil {
				_, command, _ := strings.Cut(name, ": ")
				if strings.Contains(command, "--shards") { // its `axes` are those that the cells of a shard happen to share
					then = regexp.MustCompile(`"axes":\{[^}]*\}`).ReplaceAllString(then, `"axes":{}`)
				}
				r.hasFields(strings.Fields(command)[1], then, r.run(code, command))
				ran++
			}
		}
		if ran < 10 {
			r.t.Errorf("only %d commands", ran)
		}
	})
}

// hasFields checks that each field of an old JSON text is in the new one, with its type.
func (r release) hasFields(what, then, now string) {
	r.t.Helper()
	var sets [2]map[string]bool
	for i, text := range []string{then, now} {
		var v any
		if err := json.Unmarshal([]byte(text), &v); err != nil {
			r.t.Fatalf("%s: %v\n%s", what, err, text)
		}
		sets[i] = map[string]bool{}
		addFields(sets[i], what, v)
	}
	for _, field := range slices.Sorted(maps.Keys(sets[0])) {
		if !sets[1][field] && !slices.Contains(contradicted[r.name], field) {
			r.t.Errorf("missing: %s", field)
		}
	}
}

// addFields adds the path and the type of a value and of all below it, such as `diff.added[].slug string`.
func addFields(set map[string]bool, at string, v any) {
	set[fmt.Sprintf("%s %T", at, v)] = true
	switch v := v.(type) {
	case map[string]any:
		for key, below := range v {
			if at == "matrix.include[].axes" { // a job has those that its cells share
				key = "*"
			}
			addFields(set, at+"."+key, below)
		}
	case []any:
		for _, item := range v {
			addFields(set, at+"[]", item)
		}
	}
}

// TestCompatCodes checks that no code is reused or dropped: each keeps the title that the last release with it gave it,
// or the one in retitled.
func TestCompatCodes(t *testing.T) {
	t.Parallel()
	titles := func(page string) map[string]string {
		out := map[string]string{}
		for _, m := range regexp.MustCompile(`(?m)^## (T\d{4}): (.*)$`).FindAllStringSubmatch(page, -1) {
			out[m[1]] = m[2]
		}
		return out
	}
	var latest map[string]string
	ever := map[string]string{}
	now := titles(readPage(t, "docs/errors.md"))
	for _, name := range releases {
		latest = titles(frozen(t, name)["codes"])
		maps.Copy(ever, latest)
		maps.Copy(ever, retitled[name])
	}
	for code, title := range ever {
		if retired := now[code] == "" && latest[code] == ""; !retired && now[code] != title {
			t.Errorf("%s was %q and is %q: keep it, and take a new code for a new meaning", code, title, now[code])
		}
	}
}

func TestCompatModulePath(t *testing.T) {
	t.Parallel()
	if !strings.HasPrefix(readPage(t, "go.mod"), "module tailor\n") {
		t.Error("programs that import this module know it as `tailor`")
	}
}
