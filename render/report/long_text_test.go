package report_test

import (
	"fmt"
	"strings"
	"testing"

	"tailor/internal/dev/long"
)

// clipped returns the texts in the grid that are wider or higher than their boxes, one on each line.
func (p *tab) clipped() string {
	p.t.Helper()
	return p.eval(`[...document.querySelectorAll(".grid :is(th, td, th div, th b, th span)")]
		.filter((box) => box.scrollWidth > box.clientWidth || box.scrollHeight > box.clientHeight)
		.map((box) => box.textContent).join("\n")`)
}

// TestLongTexts holds that the grid shows the part in which long names and values differ, and cuts nothing off.
func TestLongTexts(t *testing.T) {
	long.Test(t)
	t.Parallel()
	const (
		stem     = "kernel_modules_for_the_network_adapters_of_the_second_hardware_generation_"
		before   = "console=ttyS0,115200n8 rd.auto=1 net.ifnames=0 lockdown=integrity selinux="
		after    = " crashkernel=256M systemd.unified_cgroup_hierarchy=1 audit=1"
		fragment = "-- by-edition/%s.yaml --\nconfig: { packages: [%s], commandLine: '%s' }\n"
	)
	editions := []struct{ name, ending, middle string }{{"home", "basic", "permissive"}, {"pro", "extra", "enforcing"}}
	archive := "-- image.yaml --\nname: gizmo\nmatrix: { edition: [home, pro] }\nconfig: { packages: [vim] }\n"
	var fragments strings.Builder
	for _, e := range editions {
		fmt.Fprintf(&fragments, fragment, e.name, stem+e.ending, before+e.middle+after)
	}
	p := openPage(t, gather(t, write(t, archive+fragments.String())))

	for _, e := range editions {
		name := stem + e.ending
		head := p.eval(`document.querySelector("tr[data-path='packages[%s]'] th b").innerText`, name)
		if head != name {
			t.Errorf("the row of the package is named %q, want %q", head, name)
		}
		label := p.value("commandLine", e.name)
		part := strings.Trim(label, "…")
		if label != "…"+part+"…" || !strings.Contains(before+e.middle+after, part) ||
			!strings.Contains(part, "selinux="+e.middle) {
			t.Errorf("under %s stands %q, want the part around %q between ellipses", e.name, label, e.middle)
		}
	}
	if clipped := p.clipped(); clipped != "" {
		t.Errorf("the grid cuts off:\n%s", clipped)
	}
}
