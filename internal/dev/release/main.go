// Command release writes the files of a release besides the program: completions, manual pages, and the licenses of all
// linked modules. .goreleaser.yaml runs it from the top of the repository:
//
//	go run ./internal/dev/release DIR VERSION DATE
//
// It replaces `completions`, `man` and `licenses` in DIR. The same commit gives the same bytes. DATE is the date of the
// commit, of which the first ten characters are printed.
package main

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"

	"tailor/internal/cli"
	"tailor/internal/shell"
)

func main() {
	if len(os.Args) != 4 {
		fmt.Fprintln(os.Stderr, "usage: go run ./internal/dev/release DIR VERSION DATE")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2], os.Args[3]); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

func run(dir, version, date string) error {
	files, err := licenses(context.Background())
	if err != nil {
		return err
	}
	for _, name := range shell.Names {
		files["completions/"+completionFile(name)] = []byte(shell.Script(name))
	}
	for name, page := range manual(version, date[:min(len(date), len("2026-01-31"))]) {
		var b bytes.Buffer // as man reads it from a system directory, without a time in it
		w, _ := gzip.NewWriterLevel(&b, gzip.BestCompression)
		if _, err := io.WriteString(w, page); err != nil {
			return err
		}
		if err := w.Close(); err != nil {
			return err
		}
		files["man/"+name+".1.gz"] = b.Bytes()
	}
	return write(dir, files)
}

// completionFile returns the file name that a shell expects for the completion of tailor.
func completionFile(name string) string {
	if name == "zsh" {
		return "_tailor"
	}
	return "tailor." + name
}

// write writes files into dir, in place of those of an earlier run.
func write(dir string, files map[string][]byte) error {
	if err := os.MkdirAll(dir, 0o750); err != nil { //nolint:gosec // who runs it says where
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for _, part := range []string{"completions", "man", "licenses"} {
		if err := root.RemoveAll(part); err != nil {
			return err
		}
	}
	for name, text := range files {
		if err := root.MkdirAll(path.Dir(name), 0o755); err != nil {
			return err
		}
		if err := root.WriteFile(name, text, 0o644); err != nil {
			return err
		}
	}
	return nil
}

// more is what the manual has besides the help, in the same form.
const more = `
EXIT STATUS:
   0    success
   1    a file could not be read or written
   2    bad usage, or something wrong in the workspace
   3    --check or diff --exit-code found differences
   130  interrupted

ENVIRONMENT:
   NO_COLOR        set, it switches colours off
   GITHUB_ACTIONS  "true" makes --error-format github the default
   TAILOR_PAGER    the pager for tailor help TOPIC; the default is PAGER, or else less

FILES:
   tailor.yaml               marks the workspace, and holds what its images share
   IMAGE/image.yaml          an image: its axes, and what all its cells have in common
   IMAGE/by-AXIS/VALUE.yaml  what its cells with this value have besides
`

// manual returns the manual pages by name: one for the program, and one for each command.
func manual(version, date string) map[string]string {
	pages := map[string]string{}
	add := func(name, help string) {
		pages[name] = fmt.Sprintf(".TH %s 1 %q %q \"tailor manual\"\n.ad l\n.nh\n%s",
			strings.ToUpper(name), date, "tailor "+version, roff(help))
	}
	program := help()
	add("tailor", program+more)
	_, commands, _ := strings.Cut(program, "\nCOMMANDS:\n")
	commands, _, _ = strings.Cut(commands, "\n\n")
	for line := range strings.Lines(commands) {
		if strings.HasSuffix(line, ":\n") { // the title of a group
			continue
		}
		command := strings.Fields(line)[0]
		add("tailor-"+command, strings.Replace(help(command), "tailor "+command, "tailor-"+command, 1))
	}
	return pages
}

// help returns the output of `tailor COMMAND --help`.
func help(command ...string) string {
	var out strings.Builder
	args := append([]string{"tailor", "--help"}, command...)
	cli.Main(args, cli.Streams{Out: &out, Err: &out}, "")
	return out.String()
}

// entry matches a flag or a command in a help, and its description.
var entry = regexp.MustCompile(`^(\S.*?)  +(\S.*)$`)

// headings replaces headings of the help by those of manual pages.
var headings = strings.NewReplacer("USAGE", "SYNOPSIS", "FLAGS", "OPTIONS")

// roff turns a help into the source of a manual page. Indented examples keep their form.
func roff(help string) string {
	var b strings.Builder
	isEntry := false
	for line := range strings.Lines(help) {
		line = strings.NewReplacer(`\`, `\e`, "-", `\-`).Replace(strings.TrimSuffix(line, "\n"))
		text, below := strings.CutPrefix(line, "   ")
		m := entry.FindStringSubmatch(text)
		isEntry = m != nil || isEntry && strings.HasPrefix(text, " ")
		switch {
		case !below && line != "":
			fmt.Fprintf(&b, ".SH %s\n", headings.Replace(strings.TrimSuffix(line, ":")))
		case m != nil:
			fmt.Fprintf(&b, ".TP\n.B %s\n%s\n", m[1], m[2])
		case isEntry:
			b.WriteString(strings.TrimSpace(text) + "\n")
		case strings.HasPrefix(text, " "):
			fmt.Fprintf(&b, ".nf\n%s\n.fi\n", text)
		default:
			b.WriteString(text + "\n")
		}
	}
	return b.String()
}

// targets are the systems of a release, as GOOS/GOARCH.
var targets = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64"}

// tags are the build tags of a release, see .goreleaser.yaml.
const tags = "urfave_cli_no_docs"

// linked is a template for `go list`. It prints each linked package and its module with their directories, except those
// of Go and tailor.
const linked = `{{with .Module}}{{if not .Main}}{{$.ImportPath}}	{{$.Dir}}	{{.Path}}	{{.Dir}}{{end}}{{end}}`

// licenses returns the licenses and notices of Go and of all modules that are linked for any target, by
// `licenses/MODULE/FILE`. A module without a license is an error.
func licenses(ctx context.Context) (map[string][]byte, error) {
	files := map[string][]byte{}
	for _, target := range targets {
		system, arch, _ := strings.Cut(target, "/")
		env := []string{"CGO_ENABLED=0", "GOOS=" + system, "GOARCH=" + arch}
		packages, err := goCommand(ctx, env, "list", "-deps", "-tags="+tags, "-f", linked, ".")
		if err != nil {
			return nil, err
		}
		for line := range strings.Lines(packages) {
			p := strings.Split(strings.TrimSpace(line), "\t")
			if err := addFrom(files, p[1], "licenses/"+p[0], false); err != nil {
				return nil, err
			}
			if err := addFrom(files, p[3], "licenses/"+p[2], true); err != nil {
				return nil, err
			}
		}
	}
	root, err := goCommand(ctx, nil, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	return files, addFrom(files, strings.TrimSpace(root), "licenses/go", true)
}

// goCommand runs the go command and returns what it prints.
func goCommand(ctx context.Context, env []string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Env = append(os.Environ(), env...)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w", args[0], err)
	}
	return string(out), nil
}

var (
	licenseName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|unlicense)([-._].*)?$`)
	noticeName  = regexp.MustCompile(`(?i)^(notice|patents|copyright|authors)([-._].*)?$`)
)

// addFrom adds the licenses and notices in a directory under a name. If must is true, a missing license is an error.
func addFrom(files map[string][]byte, dir, name string, must bool) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range entries {
		isLicense := licenseName.MatchString(e.Name())
		if !e.Type().IsRegular() || filepath.Ext(e.Name()) == ".go" || !isLicense && !noticeName.MatchString(e.Name()) {
			continue
		}
		must = must && !isLicense
		if files[path.Join(name, e.Name())], err = os.ReadFile(filepath.Join(dir, e.Name())); err != nil {
			return err
		}
	}
	if must {
		return fmt.Errorf("%s has no licence in %s", strings.TrimPrefix(name, "licenses/"), dir)
	}
	return nil
}
