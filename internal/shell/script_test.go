package shell_test

import (
	"path"
	"strings"
	"testing"

	"tailor/internal/shell"
)

func FuzzAssignments(f *testing.F) {
	for script, want := range map[string]string{
		"a=1; export b='x y' c": "a=1,b='x y'", "for a in 1; do read -r b; done": "a,b",
		`echo "(a=1)" b=2 # c=3`: "", "a=1&": "", "a=1\n)\nb=2": "a=1", ": $((1 << n))\na=${x:-1}": "a=${x:-1}",
		"cat <<E\na=1\nE\n": "", "cat <<E\n#!/bin/sh\na=1\nE\n": "a=1",
	} {
		var got []string
		for _, a := range shell.Assignments(script) {
			got = append(got, script[a.Start:a.End])
		}
		if strings.Join(got, ",") != want {
			f.Errorf("%q: got %q, want %s", script, got, want)
		}
		f.Add(script)
	}
	f.Fuzz(func(t *testing.T, script string) {
		for _, a := range shell.Assignments(script) {
			if a.Start < 0 || a.End < a.Start || a.End > len(script) {
				t.Errorf("%q: %v", script, a)
			}
		}
	})
}

func FuzzSweeps(f *testing.F) {
	for script, want := range map[string]string{
		`cat "$(dirname "$0")"/*`: "/s/[!.]*", `D=${0%/*}; cp -r "$D"/. /opt`: "/s/*",
		`D=$(cd "${X:-/a}" && pwd); find $D`: "/a/*", "cd /a; pushd /b; popd; cat *": "/a/[!.]*",
		"(cd /a); cat *": "", `cat "/a/*" $X/*`: "", "cd /a; case x in *) ;; esac": "", "cat <<E\n$0\nE\n": "",
		"sudo -E cp -r /a /b": "/a/*", "cp -rt $X /a": "/a/*", "tar -c --directory=/a": "/a/*", "ls /a": "/a/*",
		"cd /a; find -type f": "/a/*", "cd /a; cd /b; cd -; cat *": "/a/[!.]*", "f() { cat $D/*; }; D=/a; f": "/a/[!.]*",
	} {
		if got := shell.DirectoryGlobs(script, "/s/run.sh"); strings.Join(got, " ") != want {
			f.Errorf("%q: got %q, want %s", script, got, want)
		}
		f.Add(script)
	}
	f.Fuzz(func(t *testing.T, script string) {
		for _, glob := range shell.DirectoryGlobs(script, "/s/run.sh") {
			if !path.IsAbs(glob) {
				t.Errorf("%q: %q", script, glob)
			}
		}
	})
}
