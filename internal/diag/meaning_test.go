package diag_test

import (
	"testing"

	"tailor/internal/diag"
)

func TestNearestKeepsTheMeaning(t *testing.T) {
	t.Parallel()
	for word, other := range map[string]string{
		"!dev": "dev", "<1.32": "1.32", "k8s>": "k8s", "1.33": "1.30", "azl4-amd64": "azl3-amd64", "audit=0": "audit=1",
		"agent-arm64.sh": "agent-amd64.sh", "nofips": "fips", "g_fips_cosi": "g_nofips_cosi", "noneOf": "oneOf",
		"uninstall": "install", "$exclude": "$include", "preproduction": "production", "minSize": "maxSize",
		"ge1.32": "1.32", "1.32plus": "1.32",
		"kernel-devel": "kernel", "raw.zst": "raw", "$setIfMissing": "$set", "disable-ssh.sh": "enable-ssh.sh",
	} {
		if got := diag.Nearest(word, []string{other}); got != "" {
			t.Errorf("%s is corrected to %s", word, got)
		}
	}
	for word, meant := range map[string]string{"qcow": "qcow2", "1_32": "1.32", "v1.32": "1.32", "production": "prod"} {
		if got := diag.Nearest(word, []string{meant}); got != meant {
			t.Errorf("%s is not corrected to %s", word, meant)
		}
	}
}
