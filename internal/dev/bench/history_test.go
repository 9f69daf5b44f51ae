package bench_test

import (
	"fmt"
	"os"
	"testing"

	"tailor/render/bundle"
)

// BenchmarkExportNewValue exports 256 cells in a fresh clone, after a squash that brought a new value without its
// export. To know that the value is new, tailor must search 110 earlier commits. The floor is the same export after a
// commit that changed only sources, which needs no search, and prints the configs instead of editing them in place.
func BenchmarkExportNewValue(b *testing.B) {
	b.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	l := newLab(b, program(b), workspace(256))
	const image = "gizmo/image.yaml"
	write(b, l.workspace, map[string]string{".gitignore": bundle.ManifestName + "\n"})
	l.run("git", "init")
	for i := range 110 {
		l.addPackage(image, fmt.Sprint("added-", i))
		l.run(l.tailor, "export")
		l.commit()
	}
	l.addPackage(image, "exported")
	l.run(l.tailor, "export")
	l.commit()
	l.addPackage(image, "new")
	l.commit()
	l.run("git", "tag", "plain")
	l.run("git", "reset", "--soft", "HEAD~2")
	l.commit()
	l.run("git", "tag", "squashed")

	exportAt := func(tag string) usage {
		l.run("git", "reset", "--hard", tag)
		l.run("git", "clean", "-fdx")
		return l.run(l.tailor, "export", "--strict") // a question would be a warning here
	}
	var ours, floor runs
	for b.Loop() {
		ours = append(ours, exportAt("squashed"))
		floor = append(floor, exportAt("plain"))
	}
	l.report(ours, floor)
}

// commit commits all files of the workspace.
func (l *lab) commit() {
	l.run("git", "add", ".")
	l.run("git", "-c", "user.name=bench", "-c", "user.email=bench@example.com", "commit", "-m", "work")
}
