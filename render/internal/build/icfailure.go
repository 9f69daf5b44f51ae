package build

import (
	"regexp"
	"slices"
	"strings"

	"tailor/internal/diag"
	"tailor/internal/ic"
	"tailor/internal/subprocess"
	"tailor/render/internal/calls"
)

// This file explains a build that Image Customizer has ended with an error of its own.

// explainICFailure returns the failure of the call with index i. debugLog is the path of that log, or "".
func (b *builder) explainICFailure(i int, f *ic.Failure, debugLog string) *failure {
	c := b.list.Calls[i]
	config := calls.ConfigOf(c)
	d := diag.Diagnostic{Code: codeFailed, Message: subprocess.WithoutColors(f.Cause())}
	d.Labels = b.Locate(config, f)
	cause := d.Message
	switch full := f.FullDisk(); {
	case full != nil && full.InImage:
		cause = "a partition of the image is full"
		d.Message = cause + ": " + full.Message
		d.Help = "make the partition larger in `storage`"
		if ic.FieldDisks.In(config.Config) == nil {
			d.Help = "the image inherits its partitions; to make them larger with `storage`, see `tailor help disk-layouts`"
		}
	case full != nil:
		cause = "a disk of this machine is full"
		d.Message = cause + ": " + full.Message
		d.Labels = nil
		d.Help = b.fullMachineHelp(c)
	default:
		d.Help = setupHelp(strings.Join(f.Chain, "\n"))
		if f.Script() != "" && len(d.Labels) > 0 { // its index differs between cells, and so may its words
			last := f.LastWords(2) // the very last line is often only "giving up"
			slices.Sort(last)      // the two streams of a program reach the log in any order
			cause = f.Exit + " " + withoutWordsOf(c.Slug, strings.Join(last, "\n"))
		}
	}
	// If no program has failed, a value may be wrong only together with that of another file.
	if (len(d.Labels) == 0 || f.Exit == "") && d.Help == "" && !config.Cell.Image.Converts() {
		d.Help = "`tailor explain " + c.Slug + " --blame` prints the config with the source of every line"
	}
	d.Message = subprocess.Shorten(d.Message)
	d.Notes = b.notesOn(i, f, debugLog, len(d.Labels) > 0)
	return &failure{d, cause}
}

// fullMachineHelp names the disks that c writes to, because an error does not always say which of them is full.
func (b *builder) fullMachineHelp(c calls.Call) string {
	if dir := calls.UserFlag(c, ic.FlagBuildDir); dir != "" {
		return "free some space on the disks of `" + dir + "` and `" + b.Images + "`"
	}
	if calls.Engine(b.list) != "" {
		return b.freeSpaceHelp() + "; the disk of `" + b.Images + "` needs room too"
	}
	return freeSpace
}

// notesOn returns what the logs say about f, and where they are. The whole error is only needed without a source line.
func (b *builder) notesOn(i int, f *ic.Failure, debugLog string, hasLine bool) (notes []string) {
	if !hasLine {
		notes = append(notes, strings.TrimSpace("Image Customizer said:\n"+lastLines(f.Chain)+"\n"+f.Exit))
	}
	program := "`" + f.Program + "`"
	if f.Script() != "" {
		program = "the script"
	}
	switch {
	case f.Output != nil:
		notes = append(notes, program+" ended with "+f.Exit+" and printed:\n"+lastLines(f.Output))
	case f.Program != "":
		notes = append(notes, program+" ended with "+f.Exit+", and the log has no output of it")
	case f.Script() != "" && f.Exit != "" && hasLine:
		notes = append(notes, program+" ended with "+f.Exit)
	}
	isShown := func(line string) bool { return slices.Contains(f.Output, line) }
	if warnings := slices.DeleteFunc(slices.Clone(f.Warnings), isShown); len(warnings) > 0 {
		notes = append(notes, "Image Customizer warned:\n"+lastLines(warnings))
	}
	if f.Exit != "" && f.Program == "" && calls.IsWrapped(b.list) && !calls.HasLogFlag(b.list, b.list.Calls[i]) {
		notes = append(notes, "to see the output of scripts and package managers, pass `"+ic.FlagLogFile+" FILE` after `--`")
	}
	if debugLog == "" {
		return append(notes, "the log is "+b.logOf(i))
	}
	return append(notes, "the whole log is "+debugLog)
}

// lastLines returns the end of lines as the text of a note.
func lastLines(lines []string) string {
	const most = 15
	if len(lines) > most {
		lines = append([]string{"..."}, lines[len(lines)-most:]...)
	}
	return subprocess.Shorten(subprocess.WithoutColors(strings.Join(lines, "\n")))
}

// withoutWordsOf returns text without the words that slug has too, such as the values of its axes.
func withoutWordsOf(slug, text string) string {
	word := regexp.MustCompile(`[[:alnum:]]+`)
	values := word.FindAllString(slug, -1)
	return word.ReplaceAllStringFunc(text, func(one string) string {
		if slices.Contains(values, one) {
			return ""
		}
		return one
	})
}
