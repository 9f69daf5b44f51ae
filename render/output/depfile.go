package output

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"unicode/utf8"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/bundle"
)

// CodeDepfile is a dependency file that would overwrite another file. docs/errors.md has an example.
const CodeDepfile diag.Code = "T0812"

// CheckDepfile returns an error if a dependency file and its stamp cannot be written: because another file would be
// lost, because one is not a regular file or in `.git`, or because make cannot read a name. name may be "".
func CheckDepfile(name, stamp string) *diag.Diagnostic {
	if d := cmp.Or(checkName("--depfile", name), checkName("--stamp", stamp)); d != nil {
		return d
	}
	old, err := os.ReadFile(name)
	switch {
	case !isMakeSafe(stamp):
		return depfileFault(stamp, "make and ninja cannot parse the file name `"+diag.Clean(stamp)+"`",
			"give `--stamp` a name of letters, digits, dots and dashes")
	case name == "":
	case filepath.Clean(name) == filepath.Clean(stamp):
		return depfileFault(name, "`--depfile` and `--stamp` are the same file, `"+name+"`", "give them different names")
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return writeFault(filepath.Dir(name), filepath.Base(name), err)
	case len(old) == 0 && filepath.Ext(name) != ".yaml":
	case err == nil && !strings.HasPrefix(string(old), escapeMake(stamp)+":"):
		return depfileFault(name, "`"+name+"` exists, and is not a dependency file for `"+stamp+"`",
			"give `--depfile` another name")
	}
	return nil
}

// checkName returns an error if name, the value of flag, is an existing file that is not regular, is reserved by
// tailor, or is in `.git`. An empty name is accepted.
func checkName(flag, name string) *diag.Diagnostic {
	help := "give `" + flag + "` another name"
	info, err := os.Stat(name)
	switch {
	case name == "":
	case err == nil && !info.Mode().IsRegular():
		return depfileFault(name, "`"+name+"` is not a regular file", help)
	case strings.HasPrefix(filepath.Base(name), bundle.Reserved):
		return depfileFault(name, "`"+name+"` is a name that tailor reserves", help)
	case render.InGit(render.WithoutLinks(name)):
		return depfileFault(name, "cannot write `"+name+"`: "+errIsGit.Error(), help)
	}
	return nil
}

// depfileFault returns an error that points at name, the path of a dependency file or a stamp.
func depfileFault(name, message, help string) *diag.Diagnostic {
	d := diag.New(CodeDepfile, source.NewOutputPath(name).Whole(), message, help)
	return &d
}

// Depfile writes the dependency file name for make and ninja: a rule with stamp as its target and inputs as
// prerequisites, and an empty rule for each input, so that make continues if an input was deleted. It returns the
// inputs whose names make or ninja cannot parse. For each of these the rule names a symbolic link to it, which both
// programs follow.
func Depfile(name, stamp string, inputs []string) (linked []string, err error) {
	rule := []byte(escapeMake(stamp) + ":")
	empty := []byte("\n")
	dir := filepath.Join(filepath.Dir(stamp), bundle.Reserved+"links-"+filepath.Base(stamp))
	links := map[string]string{}
	for _, in := range inputs {
		if !isMakeSafe(in) {
			link := bundle.Sum([]byte(in))[:linkNameLen]
			linked = append(linked, in)
			links[link] = in
			in = filepath.Join(dir, link)
		}
		in = escapeMake(in)
		rule = append(rule, " \\\n "+in...)
		empty = append(empty, in+":\n"...)
	}
	if err := writeLinks(dir, links); err != nil {
		return linked, writeFault(dir, ".", err)
	}
	return linked, Replace(name, append(rule, empty...))
}

// linkNameLen is the length of the name of a link to an input.
const linkNameLen = 32

// writeLinks replaces the symbolic links that [Depfile] keeps in dir. targets maps the name of each link to a path
// relative to the current directory. Without targets, dir is removed if it is empty.
func writeLinks(dir string, targets map[string]string) error {
	if info, err := os.Lstat(dir); err == nil && !info.IsDir() {
		return errIsFile
	}
	entries, _ := os.ReadDir(dir) // most stamps have none
	for _, e := range entries {
		if e.Type() == fs.ModeSymlink && len(e.Name()) == linkNameLen {
			_ = os.Remove(filepath.Join(dir, e.Name())) // Symlink fails if that matters
		}
	}
	if len(targets) == 0 {
		_ = os.Remove(dir) // fails if it is missing or not empty
		return nil
	}
	err := os.MkdirAll(dir, 0o777)
	from := render.WithoutLinks(dir)
	for name, target := range targets {
		target = filepath.Join(render.WithoutLinks(filepath.Dir(target)), filepath.Base(target))
		relative, relErr := filepath.Rel(from, target)
		if err = cmp.Or(err, relErr); err == nil {
			err = os.Symlink(relative, filepath.Join(dir, name))
		}
	}
	return err
}

// escapeMake escapes a path for make and ninja.
func escapeMake(name string) string {
	if !strings.ContainsAny(name, " #$:") {
		return name
	}
	return strings.NewReplacer(` `, `\ `, `#`, `\#`, `$`, `$$`, `:`, `\:`).Replace(name)
}

// isMakeSafe reports whether both make and ninja can parse the path name after escapeMake. Glob characters, rule
// separators and trailing spaces cannot be escaped in a way that suits both. Both read the `\x` of systemd's unit names
// literally.
func isMakeSafe(name string) bool {
	name = strings.ReplaceAll(name, `\x`, "x")
	return utf8.ValidString(name) && !strings.ContainsAny(name, "\\;|%*?[]()=&'\"`<>^\t\n\r") &&
		!strings.HasPrefix(name, "~") && !strings.HasSuffix(name, " ")
}
