package bench_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"tailor/render/bundle"
)

// BenchmarkAbsorb absorbs an edit that is 20 commits old, and compares that with `export --check` when all agree.
// BENCH_CONFIGS may name a directory of configs, of which a copy is imported.
func BenchmarkAbsorb(b *testing.B) {
	tailor := program(b)
	b.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	b.Run("generated", func(b *testing.B) { newLab(b, tailor, workspace(8)).absorbOldEdit() })
	b.Run("imported", func(b *testing.B) {
		dir := os.Getenv("BENCH_CONFIGS")
		if dir == "" {
			b.Skip("BENCH_CONFIGS is not set")
		}
		l := newLab(b, tailor, nil)
		if err := os.CopyFS(l.workspace, os.DirFS(dir)); err != nil {
			b.Fatal(err)
		}
		l.remove("ws/.git")
		l.run(l.tailor, "import", ".")
		l.absorbOldEdit()
	})
}

// absorbOldEdit edits a config of the largest image. Each later commit changes the definition of that image, and none
// exports, so all its configs are followed through all commits.
func (l *lab) absorbOldEdit() {
	write(l.b, l.workspace, map[string]string{".gitignore": bundle.ManifestName + "\n"})
	l.run("git", "init")
	l.run(l.tailor, "export")
	l.commit()
	config := l.configOfLargestImage()
	l.addPackage(config, "edited")
	l.commit()
	for i := range 20 {
		l.addPackage(filepath.Join(filepath.Dir(config), "image.yaml"), fmt.Sprint("added-", i))
		l.commit()
	}
	var ours, base runs
	for l.b.Loop() {
		l.run("git", "reset", "--hard")
		l.run("git", "clean", "-fdx")
		ours = append(ours, l.run(l.tailor, "absorb"))
		l.run(l.tailor, "export")
		l.run("git", "grep", "--all-match", "-e", "- edited", "-e", "- added-19", "--", config)
		base = append(base, l.run(l.tailor, "export", "--check"))
	}
	l.b.ReportMetric(float64(ours.wall())/float64(base.wall()), "x-check")
	l.b.ReportMetric(float64(ours.wall().Microseconds())/1000, "ms")
	l.b.ReportMetric(float64(ours.cpu().Microseconds())/1000, "cpu-ms")
	l.b.ReportMetric(0, "ns/op")
}

func (l *lab) configOfLargestImage() string {
	text, _ := os.ReadFile(filepath.Join(l.workspace, bundle.ManifestName))
	manifest, err := bundle.ParseManifest(text)
	if err != nil {
		l.b.Fatal(err)
	}
	cells := map[string]int{}
	for _, e := range manifest.Files {
		cells[e.Image]++
	}
	return slices.MaxFunc(manifest.Files, func(a, b bundle.Entry) int { return cells[a.Image] - cells[b.Image] }).Path
}

// addPackage puts a package first in the list of a file.
func (l *lab) addPackage(file, name string) {
	first := regexp.MustCompile(`( install:\n(?: *#.*\n)*)( *- )`)
	text, _ := os.ReadFile(filepath.Join(l.workspace, file))
	if !first.Match(text) {
		l.b.Fatal(file, "installs no packages")
	}
	write(l.b, l.workspace, map[string]string{file: first.ReplaceAllString(string(text), "${0}"+name+"\n$2")})
}
