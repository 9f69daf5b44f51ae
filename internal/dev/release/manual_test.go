package main

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

const versionManual = `.TH TAILOR-VERSION 1 "2026-01-31" "tailor 1.2.0" "tailor manual"
.ad l
.nh
.SH NAME
tailor\-version \- print the version

.SH SYNOPSIS
tailor version [flags]

.SH DESCRIPTION
Prints the version, the commit and the Go version that it was built with.
For scripts, ` + "`tailor \\-\\-version`" + ` prints only the first line.

.nf
   tailor version
.fi
.nf
   tailor \-\-version
.fi

.SH OPTIONS
.TP
.B \-h, \-\-help
show help

.SH SEE ALSO
.TP
.B tailor help cli
read about this command in the manual
`

// macro is a line that a page may have for man itself.
var macro = regexp.MustCompile(`^\.(TH|ad l|nh|SH|TP|B|nf|fi)\b`)

// TestManual checks that there is a page for the program and for each command that it names, and that nothing in a text is
// taken for a macro.
func TestManual(t *testing.T) {
	t.Parallel()
	pages := manual("1.2.0", "2026-01-31")
	if diff := cmp.Diff(versionManual, pages["tailor-version"]); diff != "" {
		t.Errorf("tailor-version (-want +got):\n%s", diff)
	}
	for name, text := range map[string]string{
		"tailor":        ".TP\n.B completion\nprint a shell completion script\n",
		"tailor-export": ".TP\n.B \\-o, \\-\\-output\\-dir DIR\nwrite the files to DIR\n",
		"tailor-matrix": ".nf\n   echo \"matrix=$(tailor matrix \\-\\-format github)\" >>\"$GITHUB_OUTPUT\"\n.fi\n",
	} {
		if !strings.Contains(pages[name], text) {
			t.Errorf("%s has not\n%s", name, text)
		}
	}
	for name, text := range pages {
		for line := range strings.Lines(text) {
			if (line[0] == '.' || line[0] == '\'') && !macro.MatchString(line) {
				t.Errorf("%s: macro %q", name, line)
			}
		}
	}
}
