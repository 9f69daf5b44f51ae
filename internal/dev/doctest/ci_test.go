package doctest_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// ciStep is a step of a pipeline of GitHub or Azure, or of an action.
type ciStep struct {
	ID   string            `yaml:"id"`
	Uses string            `yaml:"uses"`
	With map[string]string `yaml:"with"`
	Env  map[string]string `yaml:"env"`
	Run  string            `yaml:"run"`
	Bash string            `yaml:"bash"`
}

// action is what these tests need of action.yml.
type action struct {
	Inputs map[string]struct {
		Default string `yaml:"default"`
	} `yaml:"inputs"`
	Outputs map[string]struct {
		Value string `yaml:"value"`
	} `yaml:"outputs"`
	Runs struct {
		Steps []ciStep `yaml:"steps"`
	} `yaml:"runs"`
}

func readAction(t *testing.T) action {
	t.Helper()
	text, err := os.ReadFile(root + "action.yml")
	if err != nil {
		t.Fatal(err)
	}
	var a action
	parseYAML(t, string(text), &a)
	return a
}

var expression = regexp.MustCompile(`\$\{\{ *(.*?) *\}\}`)

// filled replaces the expressions of GitHub in a text by what they stand for.
func filled(t *testing.T, text string, known map[string]string) string {
	t.Helper()
	return expression.ReplaceAllStringFunc(text, func(e string) string {
		value, ok := known[expression.FindStringSubmatch(e)[1]]
		if !ok {
			t.Errorf("%s stands for nothing", e)
		}
		return value
	})
}

// github runs the steps of a job of GitHub. Of the actions only tailor's own does something.
func (b *build) github(steps []ciStep, known map[string]string) {
	b.t.Helper()
	for _, s := range steps {
		switch {
		case s.Run != "":
			b.with(s.Env).bash(filled(b.t, s.Run, known))
		case strings.HasPrefix(s.Uses, "OWNER/tailor@"):
			if printed, ok := b.action(s.With, known); !ok {
				b.t.Fatalf("the action fails:\n%s", printed)
			}
		}
	}
}

// action runs tailor as the action does, when that is built already. It returns what was printed, and whether that succeeded.
func (b *build) action(with, known map[string]string) (printed string, ok bool) {
	b.t.Helper()
	a := readAction(b.t)
	inputs := map[string]string{}
	for name, input := range a.Inputs {
		inputs["inputs."+name] = input.Default
		if value, ok := with[name]; ok {
			inputs["inputs."+name] = filled(b.t, value, known)
		}
	}
	if inputs["inputs.command"] == "" { // the `if` of the last step
		return "", true
	}
	last := a.Runs.Steps[len(a.Runs.Steps)-1]
	in := b.with(nil)
	for name, value := range last.Env {
		in.setenv(name, filled(b.t, value, inputs))
	}
	return in.script(last.Run)
}

// TestPipelineGitHub runs the workflow of docs/how-to/ci-github.md, with a stand-in for Image Customizer: for a pull
// request, for all cells, for a first commit, with several cells in a job, and after a broken main. The jobs have
// no history.
func TestPipelineGitHub(t *testing.T) {
	t.Parallel()
	var workflow struct {
		Jobs map[string]struct {
			Outputs map[string]string `yaml:"outputs"`
			Steps   []ciStep          `yaml:"steps"`
		} `yaml:"jobs"`
	}
	parseYAML(t, pageFile(t, "docs/how-to/ci-github.md", ".github/workflows/images.yaml"), &workflow)
	check, image := workflow.Jobs["check"], workflow.Jobs["image"]
	if check.Outputs["matrix"] != "${{ steps.cells.outputs.matrix }}" || check.Steps[len(check.Steps)-1].ID != "cells" ||
		readAction(t).Outputs["matrix"].Value != "${{ steps.run.outputs.matrix }}" {
		t.Errorf("the matrix is lost on its way: %s", check.Outputs["matrix"])
	}
	const event = "github.event_name == 'pull_request' && '--changed-since HEAD^' || ''"
	for _, tt := range []struct{ name, args, selection, fault string }{
		{"pull request", "--changed-since HEAD^", "edition=pro", ""},
		{"push", "", "arch=amd64,arm64", ""},
		{"first push", "", "arch=amd64,arm64", ""},
		{"shards", "--shards 3 --changed-since HEAD^", "edition=pro", ""},
		{"repair", "--shards 2 --changed-since HEAD^", "arch=amd64,arm64", ": ]"},
	} {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			first := newBuild(t, "bash", "git")
			isFirst := tt.name == "first push"
			if isFirst {
				first.run("git init -q && git add . && git commit -q -m one")
			} else {
				first.pullRequest(tt.fault)
			}
			first.setenv("GITHUB_OUTPUT", first.path("output"))
			first.setenv("GITHUB_STEP_SUMMARY", first.path("summary"))
			first.github(check.Steps, map[string]string{event: tt.args, "github.run_number": "42"})
			if tt.fault == "" && !isFirst && !strings.Contains(first.read("summary"), "gateway-professional") {
				t.Errorf("the summary does not show the change:\n%s", first.read("summary"))
			}
			first.run("test -s report.html && tailor render -q --set version=1.0.42 && grep -rq VERSION=1.0.42 out")
			var made []string
			for _, entry := range include(t, first.read("output")) {
				known := map[string]string{}
				for key, value := range entry {
					if text, ok := value.(string); ok {
						known["matrix."+key] = text
					}
				}
				second := newBuild(t)
				second.run("git clone -q --depth 1 'file://" + first.dir + "' ../job")
				second.dir = second.path("../job")
				second.github(image.Steps, known)
				second.run("cd artifacts && sha256sum -c SHA256SUMS")
				made = append(made, second.images(first)...)
			}
			if diff := cmp.Diff(sorted(first.slugs("-s", tt.selection)), sorted(made)); diff != "" {
				t.Errorf("other images than expected (-want +got):\n%s", diff)
			}
		})
	}
}

// TestPipelineGitHubPush runs the step that lists only what a push has changed: after an ordinary push, and after one
// for which GitHub names no previous commit.
func TestPipelineGitHubPush(t *testing.T) {
	t.Parallel()
	var steps []ciStep
	parseYAML(t, pageBlocks(t, "docs/how-to/ci-github.md", "yaml", 3)[1], &steps)
	b := newBuild(t, "bash", "git")
	b.pullRequest("")
	b.setenv("GITHUB_OUTPUT", b.path("../output"))
	b.setenv("GITHUB_RUN_NUMBER", "42")
	for before, selection := range map[string]string{
		strings.TrimSpace(b.run("git rev-parse HEAD^")): "edition=pro",
		strings.Repeat("0", 40):                         "arch=amd64,arm64",
	} {
		b.put("../output", "")
		b.with(map[string]string{"BEFORE": before}).bash(steps[0].Run)
		var listed []string
		for _, entry := range include(t, b.read("../output")) {
			listed = append(listed, fmt.Sprint(entry["args"]))
		}
		var want []string
		for _, slug := range b.slugs("-s", selection) {
			want = append(want, "--set version=1.0.42 --cell "+slug)
		}
		if diff := cmp.Diff(sorted(want), sorted(listed)); diff != "" {
			t.Errorf("after %s (-want +got):\n%s", before, diff)
		}
	}
}

// pullRequest makes the workspace a repository whose last commit changes the pro edition, and removes a fault from it.
func (b *build) pullRequest(fault string) {
	b.t.Helper()
	b.edit("gateway/by-edition/pro.yaml", "gateway-pro", "gateway-pro"+fault)
	b.run("git init -q && git add . && git commit -q -m one")
	b.edit("gateway/by-edition/pro.yaml", "gateway-pro"+fault, "gateway-professional")
	b.run("tailor export -q --output-dir configs && git add . && git commit -q -m two")
}

// include returns the entries of a matrix, as a step puts it out.
func include(t *testing.T, output string) []map[string]any {
	t.Helper()
	text, ok := strings.CutPrefix(output, "matrix=")
	var matrix map[string][]map[string]any
	if err := json.Unmarshal([]byte(text), &matrix); err != nil || !ok || len(matrix) != 1 {
		t.Fatalf("the output is no matrix: %v\n%s", err, output)
	}
	return matrix["include"]
}

var agentVariable = regexp.MustCompile(`\$\(([a-z]\w*)\)`)

// TestPipelineAzure does the same with the pipeline of docs/how-to/ci-azure.md.
func TestPipelineAzure(t *testing.T) {
	t.Parallel()
	var pipeline struct {
		Jobs []struct {
			Steps []ciStep `yaml:"steps"`
		} `yaml:"jobs"`
	}
	parseYAML(t, pageBlocks(t, "docs/how-to/ci-azure.md", "yaml", 1)[0], &pipeline)
	first := newBuild(t, "bash")
	first.run("tailor export -q --output-dir configs")
	first.run("tailor render -q --set version=1.0.42")
	printed := ""
	for _, s := range pipeline.Jobs[0].Steps {
		printed = first.bash(strings.ReplaceAll(s.Bash, "$(Build.BuildId)", "42"))
	}

	var legs map[string]map[string]string
	text, ok := strings.CutPrefix(printed, "##vso[task.setvariable variable=cells;isOutput=true]")
	if err := json.Unmarshal([]byte(text), &legs); err != nil || !ok {
		t.Fatalf("the output is no matrix of texts: %v\n%s", err, printed)
	}
	var made []string
	for leg, variables := range legs {
		if !regexp.MustCompile("^[A-Za-z][A-Za-z0-9_]{0,99}$").MatchString(leg) {
			t.Errorf("%s is no name in a matrix", leg)
		}
		second := newBuild(t)
		for _, s := range pipeline.Jobs[1].Steps {
			second.with(s.Env).bash(agentVariable.ReplaceAllStringFunc(s.Bash, func(v string) string {
				return variables[agentVariable.FindStringSubmatch(v)[1]]
			}))
		}
		made = append(made, second.images(first)...)
	}
	if diff := cmp.Diff(sorted(first.slugs("-s", "arch=amd64")), sorted(made)); diff != "" {
		t.Errorf("other images than expected (-want +got):\n%s", diff)
	}
}

// TestPipelineGitLab does the same with the pipelines of docs/how-to/ci-gitlab.md.
func TestPipelineGitLab(t *testing.T) {
	t.Parallel()
	var jobs map[string]struct {
		Script   []string `yaml:"script"`
		Extends  string   `yaml:"extends"`
		Parallel struct {
			Matrix []map[string]string `yaml:"matrix"`
		} `yaml:"parallel"`
	}
	parseYAML(t, strings.Join(pageBlocks(t, "docs/how-to/ci-gitlab.md", "yaml", 2), ""), &jobs)
	b := newBuild(t, "bash")
	b.setenv("CI_PIPELINE_IID", "42 it's $(x)")
	b.bash(strings.Join(jobs["cells"].Script, "\n"))
	parseYAML(t, b.read("matrix.yml"), &jobs)
	for _, variables := range jobs[jobs["build"].Extends].Parallel.Matrix {
		b.with(variables).bash(strings.Join(jobs["build"].Script, "\n"))
	}
	b.run(`grep -qF "VERSION=1.0.$CI_PIPELINE_IID" artifacts/gateway_*`)
	if diff := cmp.Diff(sorted(b.slugs()), sorted(b.images(b))); diff != "" {
		t.Errorf("other images than expected (-want +got):\n%s", diff)
	}
}

// with returns the build with more variables.
func (b *build) with(env map[string]string) *build {
	in := &build{b.t, b.dir, slices.Clone(b.env)}
	for name, value := range env {
		in.setenv(name, value)
	}
	return in
}

// TestFanOut runs the arguments of every job in every format, one after the other, and compares what they render with
// one render of the same selection.
func TestFanOut(t *testing.T) {
	t.Parallel()
	const (
		everything = ""
		some       = "gateway -s channel=stable,edge -s edition=pro"
		changed    = "--changed-since HEAD"
		quoted     = `--manifest "../it's two words"`
	)
	tests := []struct{ name, flags, selection string }{
		{"github", "--format github", everything},
		{"github, some", "--format github", some},
		{"github, shards", "--format github --shards 5", everything},
		{"github, some shards", "--format github --shards 3", some},
		{"ado", "--format ado", everything},
		{"ado, some shards", "--ado cells --shards 3", some},
		{"gitlab", "--format gitlab", everything},
		{"gitlab, some shards", "--format gitlab --shards 3", some},
		{"github, changed", "--format github", changed},
		{"github, changed shards", "--format github --shards 3", changed},
		{"github, quoted", "--format github", quoted},
		{"github, a version", "--format github", `--set "version=1 it's \$(x) \${y}"`},
		{"ado, quoted shards", "--format ado --shards 3", quoted},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			t.Parallel()
			b := newBuild(t, "git")
			b.run("cp -R . \"../it's two words\"")
			b.run("git init -q && git add . && git commit -q -m one")
			b.run("sed -i.old 's/: gateway-pro/: other/' gateway/by-edition/pro.yaml")
			b.run("tailor render -q -o whole " + tt.selection)
			jobs := b.arguments(b.run("tailor matrix " + tt.flags + " " + tt.selection))
			if len(jobs) < 3 {
				t.Errorf("only %d jobs", len(jobs))
			}
			slices.Reverse(jobs)
			for _, args := range jobs {
				b.run("tailor render -q -o parts " + args)
			}
			if diff := cmp.Diff(b.tree("whole"), b.tree("parts")); diff != "" {
				t.Errorf("the jobs give something else (-whole +jobs):\n%s", diff)
			}
		})
	}
}

// arguments returns what the jobs of a matrix call with, in any format.
func (b *build) arguments(matrix string) []string {
	b.t.Helper()
	var list []string
	for _, m := range regexp.MustCompile(`(?i)"(?:TAILOR_)?ARGS": ?("(?:[^"\\]|\\.)*")`).FindAllStringSubmatch(matrix, -1) {
		var args string
		if err := json.Unmarshal([]byte(m[1]), &args); err != nil {
			b.t.Fatal(err)
		}
		list = append(list, args)
	}
	return list
}

// TestAction builds tailor as the action does, and runs it in a directory below the top of a repository.
func TestAction(t *testing.T) {
	t.Parallel()
	b := newBuild(t, "bash")
	a := readAction(t)
	top := filepath.Dir(b.dir)
	b.setenv("RUNNER_TEMP", filepath.Join(top, "temp"))
	b.setenv("GITHUB_PATH", b.path("../path"))
	source := map[string]string{"github.action_path": repository(t)}
	for name, value := range a.Runs.Steps[0].Env {
		b.setenv(name, filled(t, value, source))
	}
	b.bash(a.Runs.Steps[0].Run)
	if got, want := b.read("../path"), filepath.Join(top, "temp", "tailor")+"\n"; got != want {
		t.Errorf("the path gets %q, want %q", got, want)
	}
	b.setenv("PATH", strings.TrimSpace(b.read("../path"))+string(filepath.ListSeparator)+os.Getenv("PATH"))
	if where := b.run("command -v tailor"); where != filepath.Join(top, "temp", "tailor", "tailor")+"\n" {
		t.Errorf("tailor is %s", where)
	}

	b.setenv("GITHUB_ACTIONS", "true")
	b.setenv("GITHUB_WORKSPACE", top)
	printed, ok := b.action(map[string]string{"args": "--strict  --cell recovery_usb_amd64_iso"}, nil)
	if want := "recovery  1 cell valid\n"; printed != want || !ok {
		t.Errorf("the action prints %q, want %q", printed, want)
	}
	b.edit("recovery/image.yaml", "gateway-recovery", "${hostname}")
	printed, ok = b.action(nil, nil)
	if want := "::error file=workspace/recovery/image.yaml,line=24,col=15,"; !strings.HasPrefix(printed, want) || ok {
		t.Errorf("the action does not fail with %s:\n%s", want, printed)
	}
}

// TestHooks runs the hooks for pre-commit where a commit only removes a fragment: pre-commit counts no removed files, so
// hooks that wait for some would not run.
func TestHooks(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(root + ".pre-commit-hooks.yaml")
	if err != nil {
		t.Fatal(err)
	}
	var hooks []struct {
		ID     string `yaml:"id"`
		Entry  string `yaml:"entry"`
		Always bool   `yaml:"always_run"`
		Files  *bool  `yaml:"pass_filenames"`
	}
	parseYAML(t, string(text), &hooks)
	b := newBuild(t)
	b.run("echo 'export: { outputDir: configs }' >>tailor.yaml && tailor export -q")
	for _, h := range hooks {
		if !h.Always || h.Files == nil || *h.Files {
			t.Errorf("%s waits for files, or gets their names", h.ID)
		}
		b.run(h.Entry)
	}
	b.remove("gateway/by-channel/edge.yaml")
	ok := map[string]bool{}
	for _, h := range hooks {
		_, ok[h.ID] = b.try("sh", "-c", h.Entry)
	}
	if diff := cmp.Diff(map[string]bool{"tailor-validate": true, "tailor-export": false}, ok); diff != "" {
		t.Errorf("other hooks accept it than expected (-want +got):\n%s", diff)
	}
}
