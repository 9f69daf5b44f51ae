package diag

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"tailor/internal/screen"
	"tailor/internal/source"
)

// Format is a value of --error-format. The zero value is [Text].
type Format string

const (
	// Text is for people: it shows the lines of the source, with marks.
	Text Format = "text"
	// Short is one line for each diagnostic, for editors: `file:line:col: error[T0401]: message`.
	Short Format = "short"
	// JSON is an array of objects. Lists are never null. Lines and columns start at 1, columns count characters, and
	// the end is exclusive. A place in the name of a file or on the command line has columns and no line. Characters
	// that are not printable are escaped.
	JSON Format = "json"
	// GitHub is the workflow commands of GitHub Actions, which appear as annotations on the lines of a pull request.
	GitHub Format = "github"
)

// Printer prints diagnostics. The zero value prints plain [Text], with paths from the root of the workspace. Control
// characters in texts of the user are escaped, see [Clean].
type Printer struct {
	Format Format
	// Color adds ANSI colors to the text format.
	Color bool
	// Prefix is the path from the current directory to the root of the workspace.
	Prefix string
	// Dir is the path from the root of the workspace to the current directory, if that is inside the workspace. Paths
	// are then relative to Dir, and Prefix is ignored.
	Dir string
	// Revision is the git revision of the workspace, such as `HEAD~1`. Paths are then printed as
	// `HEAD~1:gizmo/image.yaml`, and Prefix is the path from the top of the repository to the root.
	Revision string
	// Checkout is the path from the directory of a GitHub workflow to the current one. Annotations need it.
	Checkout string
	// All disables grouping and truncation. Without it, [Text] groups the diagnostics that have the same cause, and all
	// formats except [JSON] stop after 100 diagnostics.
	All bool
	// StartDir and Manifest are the values of the user's `-C` and `--manifest`, quoted for a shell. The commands that a
	// help or a note suggests repeat them.
	StartDir, Manifest string
	// Completer, if set, adds other flags of the user to those commands.
	Completer Completer
}

// Part is a list of diagnostics with their printer.
type Part struct {
	Printer Printer
	List    []Diagnostic
}

// maxPrinted is how many diagnostics are printed without All.
const maxPrinted = 100

// Print writes the diagnostics of one or several workspaces in the given order, which should be that of [Report.All].
// If the output is truncated, errors come before warnings. The first part that has diagnostics selects the format. If
// there are no diagnostics, Print writes nothing. The text format is fitted to the terminal of w, if it has one.
func Print(w io.Writer, parts ...Part) error {
	var all []entry
	for _, part := range parts {
		for i := range part.List {
			all = append(all, entry{part.Printer, keepLocationIn(part.Printer, part.List[i])})
		}
	}
	if len(all) == 0 {
		return nil
	}
	first := all[0].Printer
	all = first.condense(all)
	shown := len(all)
	if first.Format != JSON && !first.All && shown > maxPrinted {
		shown = maxPrinted
		slices.SortStableFunc(all, func(a, b entry) int { return cmp.Compare(a.Severity, b.Severity) }) // errors first
	}
	printed := make([]string, 0, shown+1)
	for _, d := range all[:shown] {
		printed = append(printed, d.print(first.Format, &d.Diagnostic, screen.Of(w)))
	}
	if more := len(all) - shown; more > 0 {
		printed = append(printed, "and "+formatThousands(more)+" more; `--all-errors` prints them\n")
	}
	text := strings.Join(printed, "")
	switch first.Format {
	case JSON:
		text = "[\n" + strings.Join(printed, ",\n") + "\n]\n"
	case Short, GitHub:
	default:
		text = strings.Join(printed, "\n")
	}
	if _, err := io.WriteString(w, text); err != nil {
		return fmt.Errorf("print diagnostics: %w", err)
	}
	return nil
}

// condense merges duplicate diagnostics, except for JSON. It also groups them by cause, but only for the text format
// without All, because editors and GitHub need every place.
func (p Printer) condense(all []entry) []entry {
	switch {
	case p.Format == JSON:
		return all
	case p.Format == Short: // its lines have no labels, which may be all that two diagnostics differ in
		return slices.CompactFunc(mergeDuplicates(all), func(a, b entry) bool {
			return a.Message == b.Message && !a.Primary().Span.IsZero() &&
				a.formatShort(&a.Diagnostic) == b.formatShort(&b.Diagnostic)
		})
	case p.All || p.Format == GitHub:
		return mergeDuplicates(all)
	}
	return groupByCause(mergeDuplicates(all))
}

// print returns the text of d in the given format.
func (p Printer) print(format Format, d *Diagnostic, t screen.Terminal) string {
	switch format {
	case Short:
		return p.formatShort(d)
	case GitHub:
		return p.formatGitHub(d)
	case JSON:
		return p.formatJSON(d)
	default:
		return p.formatText(d, t)
	}
}

// formatShort returns d on one line, in the [Short] format.
func (p Printer) formatShort(d *Diagnostic) string {
	line := title(d) + ": " + Clean(d.Message) + "\n"
	if at := d.Primary().Span; !at.IsZero() {
		line = p.Place(at) + ": " + line
	}
	return line
}

// title returns the severity and the code of d, as in `error[T0401]`.
func title(d *Diagnostic) string {
	return d.Severity.String() + "[" + string(d.Code) + "]"
}

// formatGitHub returns d as a workflow command. Secondary places, notes and help become lines of its message.
func (p Printer) formatGitHub(d *Diagnostic) string {
	lines := []string{Clean(d.Message)}
	for i, l := range d.locatedLabels() {
		if i > 0 {
			lines = append(lines, strings.TrimSuffix(p.Place(l.Span)+": "+Clean(l.Text), ": "))
		} else if l.Text != "" {
			lines = append(lines, Clean(l.Text))
		}
		for _, site := range l.Via {
			lines = append(lines, "included at "+p.Place(site))
		}
	}
	for _, remark := range d.footers() {
		for line := range strings.SplitSeq(remark, "\n") {
			lines = append(lines, Clean(line))
		}
	}
	escape := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A")
	return "::" + d.Severity.String() + p.githubProperties(d) + "::" + escape.Replace(strings.Join(lines, "\n")) + "\n"
}

// githubProperties returns the properties of the workflow command for d: the file, the position, and the code as title.
// It omits the columns of a span of several lines, because GitHub does not accept them.
func (p Printer) githubProperties(d *Diagnostic) string {
	var list []string
	escape := strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C")
	at := d.Primary().Span
	if !at.IsZero() && at.File.Kind != source.CommandLine {
		name := p.path(at.File)
		if p.Checkout != "" && p.Revision == "" && !path.IsAbs(name) {
			name = path.Join(p.Checkout, name)
		}
		list = append(list, "file="+escape.Replace(Clean(name)))
	}
	if !at.IsZero() && at.File.Kind == source.Content {
		line, col := at.Position()
		endLine, endCol := at.File.Position(max(at.Start, at.End))
		if line == endLine {
			list = append(list, fmt.Sprintf("line=%d,col=%d,endLine=%d,endColumn=%d", line, col, endLine, endCol))
		} else {
			list = append(list, fmt.Sprintf("line=%d,endLine=%d", line, endLine))
		}
	}
	return " " + strings.Join(append(list, "title="+string(d.Code)), ",")
}

// Place returns the place of a span as `path:line:col`, from the current directory. Names of files and command lines
// have no line.
func (p Printer) Place(s source.Span) string {
	if s.IsZero() {
		return "an unknown place"
	}
	if s.File.Kind != source.Content {
		return p.Path(s.File)
	}
	line, col := s.Position()
	return p.Path(s.File) + ":" + strconv.Itoa(line) + ":" + strconv.Itoa(col)
}

// Path returns the path of a file from the current directory.
func (p Printer) Path(f *source.File) string { return Clean(p.path(f)) }

// path is [Printer.Path] without the escaping of unprintable characters.
func (p Printer) path(f *source.File) string {
	switch {
	case f.Kind == source.CommandLine || f.Kind == source.OutputPath:
		return f.Path
	case p.Revision != "":
		return p.Revision + ":" + path.Join(p.Prefix, f.Path)
	case p.Dir != "" && p.Dir != ".":
		if rel, err := filepath.Rel(p.Dir, f.Path); err == nil {
			return filepath.ToSlash(rel)
		}
	}
	return path.Join(p.Prefix, f.Path)
}
