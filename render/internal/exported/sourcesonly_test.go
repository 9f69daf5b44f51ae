package exported_test

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"tailor/internal/dev/long"
)

// TestSourcesOnly lets people change only the sources, export before each commit, and combine their branches in the
// ways that git offers. With -v the test prints how often the next export asked a question.
func TestSourcesOnly(t *testing.T) {
	long.Test(t)
	counts := map[string]int{}
	for seed := range *histories {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			m := newRepository(t, seed, counts)
			write(t, ".gitignore", ".tailor-manifest.json\n")
			write(t, "tailor.yaml", "images: { members: [.] }\nexport: { edits: keep }\n")
			write(t, "image.yaml", firstImage)
			m.exportAndCommit()
			for round := range 4 {
				m.workOnBranches("topic" + strconv.Itoa(round))
			}
		})
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%6d %s", counts[name], name)
	}
}

// firstImage has a fixed line between those that people change, so that most merges are clean. A line that starts with
// `#` is turned on and off.
const firstImage = `name: app
matrix:
  variant:
#    - v0
    - base
    - v1
    # fixed
#    - v2
    # fixed too
#    - v3
  arch:
    - amd64
#    - arm64
params:
  prefix: 0
config:
  os:
    hostname: host${prefix}-${variant}
    modules:
      - name: vfio
        options:
          key0: { $default: 0 }
          mode: fixed
          key1: { $default: 0 }
    packages:
      install:
        - pkg0
        - kernel
#        - pkg1
        - systemd
        - pkg2
        - openssl
    users:
      - name: root
#      - { name: user0, uid: 1000 }
      - name: admin
`

// overrides are the texts of the fragments. Some of them hide a change of image.yaml from their cells.
var overrides = []string{
	"params: { prefix: { $set: own } }",
	"config: { os: { packages: { install: [extra] } } }",
	"config: { os: { packages: { install: { $replace: [pkg0, kernel, systemd, pkg2, openssl] } } } }",
	"config: { os: { selinux: { mode: enforcing } } }",
	"config: { os: { users: $unset } }",
}

// subjects are what people change: lines of image.yaml, and fragments.
var subjects = strings.Fields("v0 v1 v2 v3 v2 v3 arm64 pkg0 pkg1 pkg2 user0 prefix key0 key1 base.yaml v1.yaml v2.yaml")

// changeSources changes one subject. Numbers and lines often return to an earlier state.
func (m *team) changeSources(subject string) {
	text := read("image.yaml")
	switch {
	case strings.HasSuffix(subject, ".yaml"):
		if os.Remove("by-variant/"+subject) != nil {
			m.require(os.MkdirAll("by-variant", 0o755) == nil)
			write(m.t, "by-variant/"+subject, pick(m, overrides)+"\n")
		}
	case strings.Contains(text, subject+": "):
		text = regexp.MustCompile(`(`+subject+`: \D*)\d`).ReplaceAllString(text, "${1}"+strconv.Itoa(m.rng.IntN(4)))
	default:
		text = regexp.MustCompile(`(?m)^#? *- .*`+subject).ReplaceAllStringFunc(text, func(line string) string {
			return strings.TrimPrefix("#"+line, "##")
		})
		_ = os.Remove("by-variant/" + subject + ".yaml") // a removed variant may have had one
	}
	write(m.t, "image.yaml", text)
}

// makeCommits makes up to three commits on the current branch, and returns their subjects.
func (m *team) makeCommits() (changed []string) {
	for range 1 + m.rng.IntN(3) {
		subject := pick(m, subjects)
		changed = append(changed, subject)
		m.changeSources(subject)
		if !m.succeeds("validate", "-q") {
			m.discard("HEAD")
		}
		m.exportAndCommit()
	}
	return changed
}

func (m *team) exportAndCommit() {
	m.require(m.succeeds("export"), "export fails although nothing was merged")
	m.git("add", ".")
	// The number keeps equal commits on two branches apart. The command fails if nothing has changed.
	m.serial++
	m.tryGit("commit", "-qm", "work "+strconv.Itoa(m.serial))
}

func (m *team) discard(commit string) {
	m.tryGit("rebase", "--abort")
	m.git("reset", "-q", "--hard", commit)
	m.git("clean", "-qfd")
}

// workOnBranches makes commits on main and on a new branch, brings them together on one of the two, and exports.
func (m *team) workOnBranches(topic string) {
	m.git("branch", topic)
	onMain := m.makeCommits()
	m.git("switch", "-q", topic)
	overlaps := slices.ContainsFunc(m.makeCommits(), func(subject string) bool { return slices.Contains(onMain, subject) })
	kind := pick(m, strings.Split("merge,merge,merge --no-commit,squash,squash --no-commit,rebase,cherry-pick", ","))
	if kind != "rebase" {
		m.git("switch", "-q", "main")
	}
	head := m.git("rev-parse", "HEAD")
	changes := m.configChanges(kind, topic)
	if m.combine(kind, topic) && m.succeeds("validate", "-q") {
		if m.sourcesUndo(changes) {
			m.require(!m.exportAfter("merged sources would undo a change of a config", true), "export undoes a change")
			m.t.SkipNow()
		}
		isCopy := !strings.HasPrefix(kind, "merge")
		if !strings.HasSuffix(kind, "--no-commit") {
			m.t.Chdir(m.cloneOfBranch())
			m.exportAfter(kind+", in a clone without the other branch", isCopy)
			m.t.Chdir(m.ann)
		}
		// A copy that has lost changes, because main has them already, is not recognized.
		if !m.exportAfter(kind, isCopy && overlaps) {
			m.t.SkipNow()
		}
		m.exportAndCommit()
	} else {
		m.discard(head)
	}
	m.git("switch", "-qC", "main")
}

// configChanges returns the diffs that main and topic bring to the configs which both have.
func (m *team) configChanges(kind, topic string) string {
	ranges := []string{topic + "...main", "main..." + topic}
	if kind == "cherry-pick" {
		ranges[1] = topic + "^.." + topic
	}
	diffs := make([]string, len(ranges))
	for i, commits := range ranges {
		diffs[i], _ = m.tryGit("diff", "-U0", "--no-renames", "--diff-filter=M", commits, "--", "app_*") // may be the root
	}
	return strings.Join(diffs, "\n")
}

// sourcesUndo reports whether the sources lack a line that a diff adds to a config, or have one that it removes.
func (m *team) sourcesUndo(diff string) bool {
	for _, file := range strings.Split(diff, "\n+++ b/")[1:] {
		name, hunks, _ := strings.Cut(file+"\n", "\n")
		rendered, hasCell := m.tailor("render", "-q", "--stdout", name)
		for _, line := range regexp.MustCompile(`(?m)^([+-])( .*\n)`).FindAllStringSubmatch(hunks, -1) {
			isRendered := strings.Contains(rendered, line[2])
			if hasCell && isRendered == (line[1] == "-") && isRendered != strings.Contains(read(name), line[2]) {
				return true
			}
		}
	}
	return false
}

// combine brings main and topic together on the current branch, and reports whether git had no conflict.
func (m *team) combine(kind, topic string) bool {
	command := map[string]string{
		"merge":              "merge --no-edit " + topic,
		"merge --no-commit":  "merge --no-commit " + topic,
		"squash":             "merge --squash " + topic,
		"squash --no-commit": "merge --squash " + topic,
		"rebase":             "rebase main",
		"cherry-pick":        "cherry-pick " + topic,
	}[kind]
	_, isClean := m.tryGit(strings.Fields(command)...)
	if isClean && kind == "squash" {
		m.tryGit("commit", "-qm", "squashed")
	}
	return isClean
}

// cloneOfBranch returns a clone that has only the current branch, as after a pull request whose branch is deleted.
func (m *team) cloneOfBranch() string {
	dir := m.t.TempDir()
	m.git("clone", "-q", "--template=", "--single-branch", ".", dir)
	return dir
}

// exportAfter exports, counts the result if a config was out of date, and reports whether all are up to date now.
func (m *team) exportAfter(kind string, mayAsk bool) bool {
	if out, ok := m.tailor("export", "--check", "-q"); ok && !strings.Contains(out, "T0836") {
		return true
	}
	out, ok := m.tailor("export")
	slugs, _ := m.tailor("slugs")
	files, _ := filepath.Glob("app_*.yaml")
	switch {
	case !ok:
		m.counts[kind+": asked"]++
		m.require(mayAsk, "export asks after", kind)
		m.require(strings.Contains(out, "export --force") || strings.Contains(out, "`rm "), "that is no question")
	case len(files) > len(strings.Fields(slugs)):
		m.counts[kind+": left a config without a cell"]++
		m.require(!strings.HasPrefix(kind, "merge"), "export leaves a config without a cell after", kind)
	default:
		m.counts[kind+": updated"]++
		m.require(m.succeeds("export", "--check"), "configs and sources differ")
		return true
	}
	return false
}
