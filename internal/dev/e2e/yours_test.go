package e2e_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// TestYours has a user create files where a render wants to write, at random moments, while renders are killed or not.
// None of these files may be lost or changed, and the next render must refuse to overwrite them.
func TestYours(t *testing.T) {
	t.Parallel()
	const rounds = 500
	p := program(buildTailor(t))
	few := p.learn(t, recipe{version: "few", models: [2]int{3, 4}, regions: 20})
	many := p.learn(t, recipe{version: "many", models: [2]int{3, 11}, regions: 20})
	s := newSite(t, p, many, few)
	var wanted []string // the files that only the second version has
	for name := range many.files {
		if _, there := few.files[name]; !there && strings.HasSuffix(name, ".yaml") {
			wanted = append(wanted, name)
		}
	}
	slices.Sort(wanted)
	mine := filepath.Join(filepath.Dir(s.out), "mine")
	if err := os.WriteFile(mine, []byte("mine"), 0o600); err != nil {
		t.Fatal(err)
	}
	made, refused := 0, 0
	for range rounds {
		done := make(chan []string)
		ended := make(chan struct{})
		names := s.shuffled(wanted)
		wait := s.moment()
		go func() {
			time.Sleep(wait) // there is no event to wait for: any moment will do
			done <- create(mine, s.out, names, ended)
		}()
		e := s.strike(t, many, syscall.SIGKILL)
		close(ended)
		yours := <-done
		made += len(yours)
		demandYours(t, s.out, yours)
		again := s.end(t, many, s.out)
		if len(yours) > 0 {
			refused++
			if again.code == exitOK || !strings.Contains(again.stderr, "T0807") {
				t.Fatalf("after %v, a render over files of a user exits %d and prints %q", e.after, again.code, clip(again.stderr))
			}
		}
		demandYours(t, s.out, yours)
		for _, name := range yours {
			if err := os.Remove(filepath.Join(s.out, name)); err != nil {
				t.Fatal(err)
			}
		}
		s.restore(t, few, s.out)
	}
	t.Logf("%d files were created, and %d renders refused", made, refused)
	if made < rounds/10 {
		t.Error("too few files were created while tailor ran")
	}
}

// shuffled returns some texts in another order.
func (s *site) shuffled(texts []string) []string {
	out := slices.Clone(texts)
	s.rng.Shuffle(len(out), func(i, j int) { out[i], out[j] = out[j], out[i] })
	return out
}

// create gives a file more names below a directory until a render has ended, and returns those that were free.
func create(file, dir string, names []string, ended <-chan struct{}) (made []string) {
	for _, name := range names {
		select {
		case <-ended:
			return made
		default:
		}
		if os.Link(file, filepath.Join(dir, name)) == nil {
			made = append(made, name)
		}
		if len(made) == 2 {
			return made
		}
	}
	return made
}

// demandYours fails unless files still hold what their user wrote.
func demandYours(t *testing.T, dir string, names []string) {
	t.Helper()
	for _, name := range names {
		if text, err := os.ReadFile(filepath.Join(dir, name)); string(text) != "mine" {
			t.Fatalf("%s holds %q now (%v)", name, clip(string(text)), err)
		}
	}
}
