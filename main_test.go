package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"tailor/internal/dev/isolate"
	"tailor/internal/dev/long"
	"tailor/internal/dev/terminal"
)

// update rewrites the expected output in scripts with what tailor prints now.
var update = flag.Bool("update", false, "rewrite the expected output in scripts")

// TestMain lets scripts run this very program as `tailor`.
func TestMain(m *testing.M) {
	testscript.Main(isolate.Tests{M: m}, map[string]func(){"tailor": main})
}

// TestScript runs tailor as a user types it: testdata/script has a file for each command and topic.
func TestScript(t *testing.T) {
	t.Parallel()
	testscript.Run(t, scripts("2"))
}

// TestScriptWorkers runs the scripts on merging, rendering and lints with one worker and with many: nobody can tell how
// many there are.
func TestScriptWorkers(t *testing.T) {
	long.Test(t)
	t.Parallel()
	var files []string
	for _, feature := range []string{"merge", "directives", "fragments", "include", "params", "render", "lint"} {
		names, _ := filepath.Glob("testdata/script/" + feature + "*.txtar") // the pattern is valid
		if names == nil {
			t.Fatalf("no script is named after %s", feature)
		}
		files = append(files, names...)
	}
	for _, workers := range []string{"1", "8"} {
		t.Run(workers, func(t *testing.T) {
			t.Parallel()
			params := scripts(workers)
			params.Dir = ""
			params.Files = files
			params.UpdateScripts = false
			testscript.Run(t, params)
		})
	}
}

// scripts are the scripts of testdata, for programs with a number of workers.
func scripts(workers string) testscript.Params {
	return testscript.Params{
		Dir:                 "testdata/script",
		UpdateScripts:       *update,
		RequireExplicitExec: true,
		RequireUniqueNames:  true,
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"exits": exits, "gitinit": gitinit, "begin": begin, "soon": soon, "end": end, "onscreen": onscreen,
		},
		Condition: condition,
		Setup: func(env *testscript.Env) error {
			env.Values[backgroundKey{}] = &background{}
			env.Setenv("EXAMPLES", mustAbs("testdata/examples"))
			env.Setenv("SCHEMAS", mustAbs("docs/schema"))
			env.Setenv("GOMAXPROCS", workers)
			env.Setenv("GORACE", os.Getenv("GORACE"))
			isolateGit(env)
			return nil
		},
	}
}

// condition knows `[long]`, which is true in the long tests.
func condition(name string) (bool, error) {
	if name != "long" {
		return false, fmt.Errorf("unknown condition %q", name)
	}
	return long.Rounds(0, 1) == 1, nil
}

// exits is the script command `exits CODE PROGRAM ARGS...`: it runs a program, keeps what it prints for
// stdout, stderr and cmp, and fails unless the program exits with the code.
func exits(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: exits CODE PROGRAM ARGS...")
	}
	got := "0"
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		exit, ok := errors.AsType[*exec.ExitError](err)
		if !ok {
			ts.Fatalf("cannot run %s: %v", args[1], err)
		}
		got = strconv.Itoa(exit.ExitCode())
	}
	if got != args[0] {
		ts.Fatalf("%s exits %s, want %s\n%s", args[1], got, args[0], ts.ReadFile("stderr"))
	}
}

// gitinit is the script command `gitinit [-no-commit] [DIR]`: it makes a repository on the branch main in a directory,
// by default the current one, and commits all files that git does not ignore. With -no-commit they stay untracked.
func gitinit(ts *testscript.TestScript, neg bool, args []string) {
	steps := [][]string{{"init", "-q", "-b", "main"}, {"add", "--all"}, {"commit", "-q", "-m", "first"}}
	if len(args) > 0 && args[0] == "-no-commit" {
		steps, args = steps[:1], args[1:]
	}
	if neg || len(args) > 1 {
		ts.Fatalf("usage: gitinit [-no-commit] [DIR]")
	}
	dir := "."
	if len(args) == 1 {
		dir = args[0]
	}
	for _, step := range steps {
		if err := ts.Exec("git", append([]string{"-C", dir}, step...)...); err != nil {
			ts.Fatalf("git %s: %v", step[0], err)
		}
	}
}

// isolateGit gives git an identity, and hides the config of the machine and any repository around the script.
func isolateGit(env *testscript.Env) {
	env.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	env.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	env.Setenv("GIT_CEILING_DIRECTORIES", filepath.Dir(env.WorkDir)) // $WORK itself may be a repository
	for _, role := range []string{"AUTHOR", "COMMITTER"} {
		env.Setenv("GIT_"+role+"_NAME", "test")
		env.Setenv("GIT_"+role+"_EMAIL", "test@example.com")
	}
}

func mustAbs(name string) string {
	dir, err := os.Getwd()
	if err != nil {
		panic(err)
	}
	return dir + "/" + name
}

// patience is how long scripts wait for what must come.
const patience = time.Minute

// background is the program that a script has started with `begin`.
type background struct {
	cmd   *exec.Cmd
	ended chan error
}

// backgroundKey is where scripts keep it.
type backgroundKey struct{}

// begin is the script command `begin LOG PROGRAM ARGS...`: it starts a program that goes on, with what it prints in
// a file. It is killed at the end of the script, if `end` has not ended it.
func begin(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) < 2 {
		ts.Fatalf("usage: begin LOG PROGRAM ARGS...")
	}
	log, err := os.Create(ts.MkAbs(args[0]))
	ts.Check(err)
	defer log.Close()
	cmd := command(ts, args[1:])
	cmd.Stdout, cmd.Stderr = log, log
	ts.Check(cmd.Start())
	b := ts.Value(backgroundKey{}).(*background)
	*b = background{cmd, make(chan error, 1)}
	go func(b background) { b.ended <- b.cmd.Wait() }(*b)
	ts.Defer(func() { _ = cmd.Process.Kill() }) // it may have ended
}

// end is the script command `end SIGNAL CODE`: it sends a signal, or with `-` none, and waits for the end of what was
// started last, which must exit with the code.
func end(ts *testscript.TestScript, neg bool, args []string) {
	b := ts.Value(backgroundKey{}).(*background)
	if neg || len(args) != 2 || b.cmd == nil {
		ts.Fatalf("usage, behind begin: end SIGNAL CODE")
	}
	signals := map[string]os.Signal{"INT": os.Interrupt, "TERM": syscall.SIGTERM}
	if sig, ok := signals[args[0]]; ok {
		ts.Check(b.cmd.Process.Signal(sig))
	}
	select {
	case <-b.ended:
	case <-time.After(patience):
		ts.Fatalf("%s does not end", b.cmd.Args[0])
	}
	if got := strconv.Itoa(b.cmd.ProcessState.ExitCode()); got != args[1] {
		ts.Fatalf("%s exits %s, want %s", b.cmd.Args[0], got, args[1])
	}
}

// soon is the script command `soon FILE PATTERN`: it waits until some text of a file matches a regular expression.
func soon(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: soon FILE PATTERN")
	}
	pattern, err := regexp.Compile("(?m)" + args[1])
	ts.Check(err)
	name := ts.MkAbs(args[0])
	for last := time.Now().Add(patience); time.Now().Before(last); time.Sleep(5 * time.Millisecond) {
		if text, err := os.ReadFile(name); err == nil && pattern.Match(text) {
			return
		}
	}
	text, _ := os.ReadFile(name) // whatever is there
	ts.Fatalf("%s has no text like %s:\n%s", args[0], args[1], text)
}

// onscreen is the script command `onscreen [-wide] CODE PROGRAM ARGS...`: it runs a program on a terminal of 80
// columns. It fails if the program exits with another code, if the screen is garbled or, without -wide, if a row does
// not fit. The screen becomes stdout, and the screen with its colors becomes stderr.
func onscreen(ts *testscript.TestScript, neg bool, args []string) {
	wide := len(args) > 0 && args[0] == "-wide"
	if wide {
		args = args[1:]
	}
	if neg || len(args) < 2 {
		ts.Fatalf("usage: onscreen [-wide] CODE PROGRAM ARGS...")
	}
	cmd := command(ts, args[1:])
	cmd.Env = append(cmd.Env, "TERM=xterm", "NO_COLOR="+ts.Getenv("NO_COLOR"), "GITHUB_ACTIONS=")
	screen, err := terminal.Run(cmd)
	fmt.Fprint(ts.Stdout(), screen.Text)
	fmt.Fprint(ts.Stderr(), screen.Colored)
	ts.Check(err)
	if !wide && len(screen.TooWide) > 0 {
		ts.Fatalf("these rows do not fit:\n%s", strings.Join(screen.TooWide, "\n"))
	}
	if got := strconv.Itoa(cmd.ProcessState.ExitCode()); got != args[0] {
		ts.Fatalf("%s exits %s, want %s\n%s", args[1], got, args[0], screen.Text)
	}
}

// TestEveryCommandOnScreen holds that the script for the terminal runs every command.
func TestEveryCommandOnScreen(t *testing.T) {
	t.Parallel()
	script, err := os.ReadFile("testdata/script/terminal.txtar")
	helps, _ := filepath.Glob("internal/cli/help/*.txt")
	if err != nil || len(helps) == 0 {
		t.Fatal("the script or the help texts are missing: ", err)
	}
	for _, help := range helps {
		name := strings.TrimSuffix(filepath.Base(help), ".txt")
		if !regexp.MustCompile(`(?m)^onscreen .* ` + name + `\b`).Match(script) {
			t.Errorf("no line runs `%s` on a terminal", name)
		}
	}
}

// command returns the command for a program and its arguments, in the directory and the environment of a script.
func command(ts *testscript.TestScript, args []string) *exec.Cmd {
	cmd := exec.Command(inPath(ts, args[0]), args[1:]...)
	cmd.Dir = ts.MkAbs(".")
	cmd.Env = os.Environ()
	for _, name := range []string{"PATH", "TMPDIR", "GIT_CONFIG_GLOBAL", "GIT_CONFIG_NOSYSTEM"} {
		cmd.Env = append(cmd.Env, name+"="+ts.Getenv(name))
	}
	return cmd
}

// inPath finds a program as scripts do.
func inPath(ts *testscript.TestScript, name string) string {
	for _, dir := range filepath.SplitList(ts.Getenv("PATH")) {
		if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil {
			return path
		}
	}
	ts.Fatalf("there is no %s", name)
	return ""
}
