package calls

import (
	"strings"
	"testing"
)

// TestProgramInputs lists what a command makes an image depend on: its files, then its variables and substitutions.
func TestProgramInputs(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"imagecustomizer":                                        "imagecustomizer",
		`sudo -E "$TOOLS/imagecustomizer"`:                       `"$TOOLS/imagecustomizer" $TOOLS`,
		"env PATH=$PATH:$HOME/bin imagecustomizer":               "imagecustomizer",
		"imagecustomizer --log-file logs/$JOB":                   "imagecustomizer",
		"cd . && ./wrapper --fast":                               "./wrapper",
		"sh -e ../ic-${VERSION:-1}":                              "../ic-${VERSION:-1} $VERSION",
		"bash -o pipefail wrapper":                               "",
		"qemu-aarch64 ./imagecustomizer":                         "./imagecustomizer",
		"timeout -s KILL 1h flock -w 9 ./lock ./imagecustomizer": "./imagecustomizer",
		"./wrapper -v $VERSION":                                  "./wrapper $VERSION",
		`sh -c 'ic-${VERSION} "$@"' sh`:                          "$VERSION",
		"nerdctl run ic":                                         "",
		"ssh $HOST imagecustomizer":                              "$HOST",
		`docker run -v "$WS:/ws" --name=$JOB ic:$TAG`:            "$TAG",
		"docker run -u $(id -u) -e A=`pwd` ic:$(cat tag)":        "$(cat tag)",
		`$(cat which)/wrapper`:                                   "$(cat which)",
		"RECIPE=$$ wrapper":                                      "wrapper",
		`f() { :; }; "`:                                          "",
	} {
		p := parseProgram(text)
		got := p.files
		for _, name := range p.variables {
			got = append(got, "$"+name)
		}
		if got := strings.Join(append(got, p.substitutions...), " "); got != want {
			t.Errorf("%s depends on %q, want %q", text, got, want)
		}
	}
}

func TestProgramWithoutNeutralFlags(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"sudo  imagecustomizer": "sudo  imagecustomizer",
		"ic --log-level debug --x --disable-telemetry --log-file='a b'": "ic --x",
		"ic --log-level":        "ic --log-level",
		"ic --log-level a 2>&1": "ic 2>&1",
	} {
		if got := parseProgram(text).effective; got != want {
			t.Errorf("%s counts as %q, want %q", text, got, want)
		}
	}
}

// TestProgramSeesFiles says which missing files are certain to fail a build: all, those at relative paths, or none.
func TestProgramSeesFiles(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][2]bool{
		"sudo nice imagecustomizer":                      {true, true},
		`docker run -v /dev:/dev -v "$PWD:/ws" ic:$TAG`:  {false, true},
		`docker run -v /bases:/ws/base -v "$PWD:/ws" ic`: {false, false},
		"cd /mnt && imagecustomizer":                     {false, false},
		"env -C /mnt imagecustomizer":                    {false, false},
		"ssh builder imagecustomizer":                    {false, false},
		"./wrapper":                                      {false, false},
	} {
		if p := parseProgram(text); [2]bool{p.isLocal, p.seesWorkDir} != want {
			t.Errorf("%s: isLocal is %t and seesWorkDir %t", text, p.isLocal, p.seesWorkDir)
		}
	}
}

// TestNeededProgram names the word that must be a program, if that is certain.
func TestNeededProgram(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"flock -x ic.lock imagecustomizer":              "imagecustomizer",
		"sudo timeout --signal TERM 1h imagecustomizer": "imagecustomizer",
		"env A=1 sh wrapper":                            "wrapper",
		"sudo -p prompt wrapper":                        "",
		"sudo wrapper":                                  "",
		"cd bin && ./wrapper":                           "",
	} {
		if got := parseProgram(text).needed; got != want {
			t.Errorf("%s needs %q, want %q", text, got, want)
		}
	}
}

// FuzzParseProgram checks that no text makes it panic.
func FuzzParseProgram(f *testing.F) {
	for _, text := range []string{"a", "A=1", "time", "sudo -u", "a | b --log-level x", "sh ''", "a <<E\nb\nE\n", "`a \\`b\\``"} {
		f.Add(text)
	}
	f.Fuzz(func(_ *testing.T, text string) { parseProgram(text) })
}
