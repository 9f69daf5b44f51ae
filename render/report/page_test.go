package report_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"tailor/internal/dev/long"
	"tailor/internal/source"
	"tailor/internal/yamltree"
	"tailor/render"
	"tailor/render/bundle"
	"tailor/render/diff"
	"tailor/render/explain"
	"tailor/render/report"
)

// value returns what stands in a row of the grid, in the column with a head.
func (p *tab) value(path, head string) string {
	p.t.Helper()
	return p.eval(`(() => {
		const row = [...document.querySelectorAll("tr[data-path]")].find((tr) => tr.dataset.path === %q);
		const heads = [...document.querySelectorAll("thead tr:last-child th")].map((th) => th.textContent);
		return row ? row.cells[heads.indexOf(%q) + 1].textContent : "no row";
	})()`, path, head)
}

// click clicks on the first element that a selector names.
func (p *tab) click(selector string) {
	p.t.Helper()
	p.do(chromedp.Click(chromedp.CSS(selector)))
}

// follow clicks on a link to a line of a config, and returns the line.
func (p *tab) follow(selector string) string {
	p.t.Helper()
	p.click(selector)
	p.do(chromedp.WaitVisible(chromedp.CSS(".config [aria-selected]")))
	return p.eval(`document.querySelector("[aria-selected]").innerText.trim()`)
}

// TestGrid holds what stands where in the grid of the example, also after filters and a search.
func TestGrid(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	check := func(when, path string, want map[string]string) {
		t.Helper()
		for head, text := range want {
			if got := p.value(path, head); got != text {
				t.Errorf("%s, %s has %q under %s, want %q", when, path, got, head, text)
			}
		}
	}
	const dpdk, frr, disk = "os.packages.install[dpdk]", "os.packages.install[frr]", "storage.disks[0].maxSize"
	check("at first", frr, map[string]string{"home": "–", "pro": "✓", "amd64": "", "stable": ""})
	check("at first", disk, map[string]string{"home": "8G", "pro": "16G", "edge": ""})
	check("at first", dpdk, map[string]string{"home": "–", "pro": "3/6", "amd64": "–", "arm64": "3/5", "beta": ""})

	p.click("#tools input[value='edition=pro'] + span")
	check("with edition=pro", dpdk, map[string]string{"amd64": "–", "arm64": "✓"})
	const same = `document.querySelector("tbody.closed button").innerText`
	if text := p.eval(same); text != "the same in all 6 configs 10" {
		t.Errorf("with edition=pro, the folded section is %q", text)
	}
	if hash := p.eval("location.hash"); hash != "#select=edition%3Dpro" {
		t.Errorf("the address of the filter is %s", hash)
	}

	p.visit("find", "packages curl", "image", "recovery")
	if rows := p.eval(`document.querySelectorAll("tr[data-path]").length`); rows != "1" {
		t.Errorf("the search finds %s rows, want 1", rows)
	}
	p.visit("find", "chrony")
	const want = "Nothing that differs fits the search, but a line in 10 configs does, first in "
	if text := p.eval(`document.querySelector(".empty").innerText`); text != want+"gateway_home_amd64_stable_cosi" {
		t.Errorf("a search for what all have says %q, want %q", text, want)
	}
	if line := p.follow(".empty a"); line != "- chrony" {
		t.Errorf("the search leads to %q", line)
	}
	const filled = "-- image.yaml --\nname: gizmo\nmatrix: { a: [x, y] }\nconfig: { b: '${a}' }\n"
	only := openPage(t, gather(t, write(t, filled)))
	if closed := only.eval(`document.querySelectorAll(".closed").length`); closed != "0" {
		t.Error("the only section is folded")
	}
	p.visit("columns", "cells")
	if heads := p.eval(`document.querySelectorAll("thead tr:last-child th").length`); heads != "10" {
		t.Errorf("there are columns for %s configs, want 10", heads)
	}
}

// TestWhy holds that a click on a value, and a link to it, show the story that `tailor explain --path` prints.
func TestWhy(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	_, all := renderings(t, example)
	printer := explain.Printer{Path: func(f *source.File) string { return f.Path }, JSON: true}
	for _, path := range []string{"os.hostname", "storage.disks[0].maxSize"} {
		p.click(fmt.Sprintf(`tr[data-path="%s"] td:nth-of-type(2)`, path))
		clicked := p.eval(`document.getElementById("why").innerText`)
		p.visit("path", path, "at", "edition=pro")
		if linked := p.eval(`document.getElementById("why").innerText`); linked != clicked {
			t.Errorf("%s: the link shows another story than the click:\n%s\n%s", path, linked, clicked)
		}
		steps, _ := yamltree.ParsePath(path)
		var text bytes.Buffer
		if _, err := printer.Paths(&text, all[4:5], steps); err != nil { // the first pro
			t.Fatal(err)
		}
		var stories []struct {
			Events []struct {
				File   string `json:"file"`
				Line   int    `json:"line"`
				Col    int    `json:"col"`
				Reason string `json:"reason"`
				Did    string `json:"did"`
			} `json:"events"`
		}
		if err := json.Unmarshal(text.Bytes(), &stories); err != nil {
			t.Fatal(err)
		}
		for _, e := range stories[0].Events {
			did := strings.ReplaceAll(e.Did, "`", "")
			for _, want := range []string{e.Reason + " " + did, fmt.Sprintf("%s:%d:%d", e.File, e.Line, e.Col)} {
				if !strings.Contains(clicked, want) {
					t.Errorf("%s: the page does not say %q:\n%s", path, want, clicked)
				}
			}
		}
	}
}

// TestWhyFirst holds that an explanation begins with the line that decides, and that those of many values are folded.
func TestWhyFirst(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	for path, want := range map[string]string{
		"storage.disks[0].maxSize": "edition=pro ${diskSize} is 16G at gateway/by-edition/pro.yaml:4:11",
		"os.hostname":              "edition=pro $set gateway-pro, overriding gateway at gateway/by-edition/pro.yaml:12:13",
	} {
		p.visit("path", path, "at", "edition=pro")
		got := p.eval(`[...document.querySelectorAll("#why li p")].slice(0, 2).map((p) => p.innerText).join(" at ")`)
		if got != want {
			t.Errorf("%s: the explanation begins with %q, want %q", path, got, want)
		}
	}
	p.visit("path", "os.additionalFiles[/etc/gateway-release].content", "at", "edition=pro")
	if folded := p.eval(`document.querySelectorAll("#why details:not([open])").length`); folded != "6" {
		t.Errorf("of 6 values, %s explanations are folded", folded)
	}
}

// TestKeys holds that arrow keys go from value to value.
func TestKeys(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	p.click(`tr[data-path="os.hostname"] td:nth-of-type(2)`)
	for _, step := range [][2]string{
		{kb.ArrowLeft, "os.hostname edition=home"}, {kb.ArrowDown, "os.packages.install[frr] edition=home"},
		{kb.ArrowRight, "os.packages.install[frr] edition=pro"}, {kb.ArrowUp, "os.hostname edition=pro"},
	} {
		p.do(chromedp.KeyEvent(step[0]))
		if got := p.eval(`place().path + " " + place().at`); got != step[1] {
			t.Errorf("the key leads to %s, want %s", got, step[1])
		}
	}
}

// TestConfigs holds that two configs are shown beside each other with their differences, and a line with its place.
func TestConfigs(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	p.visit("cell", "recovery_usb_amd64_iso", "path", "os.hostname")
	line := p.eval(`document.querySelector("[aria-selected]").parentElement.innerText`)
	if strings.Join(strings.Fields(line), " ") != "hostname: gateway-recovery recovery/image.yaml:24" {
		t.Errorf("the link leads to %q", line)
	}
	lone := openPage(t, gather(t, write(t, "-- image.yaml --\nname: gizmo\nconfig: { size: 1 }\n")))
	if line := lone.eval(`document.querySelector(".config tbody td").innerText`); line != "size: 1" {
		t.Errorf("the page of a lone config begins with %q", line)
	}
	p.visit("cell", "gateway_home_amd64_stable_cosi", "with", "gateway_home_amd64_beta_cosi")
	differs := p.eval(`[...document.querySelectorAll(".differs")].map((td) => td.innerText.trim()).join("\n")`)
	for _, want := range []string{"mode: enforcing", "mode: permissive", "- quiet", "CHANNEL=beta"} {
		if !strings.Contains(differs, want) {
			t.Errorf("%q is not marked as a difference:\n%s", want, differs)
		}
	}
	if strings.Contains(differs, "hostname") {
		t.Errorf("what both have is marked:\n%s", differs)
	}
}

// TestFragments holds that the page says which files apply where, and how many lines they bring.
func TestFragments(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	p.visit("view", "fragments")
	for head, want := range map[string]string{"home": "–", "pro": "5 in 3/6", "stable": ""} {
		if got := p.value("by-edition+arch/pro+arm64.yaml", head); got != want {
			t.Errorf("the fragment has %q under %s, want %q", got, head, want)
		}
	}
	const idle = "-- by-channel/stable.yaml --\nconfig: { os: { hostname: { $default: gizmo } } }\n"
	p = openPage(t, gather(t, write(t, workspace+idle)))
	p.visit("view", "fragments")
	note := p.eval(`document.querySelector("[data-path='by-channel/stable.yaml'] th span").innerText`)
	if note != "changes nothing · channel=stable" {
		t.Errorf("beside a fragment that changes nothing stands %q", note)
	}
}

// TestChanges holds that what changed is marked, and that the rest can be left out.
func TestChanges(t *testing.T) {
	long.Test(t)
	t.Parallel()
	_, before := renderings(t, write(t, strings.NewReplacer("16G", "12G", "hello", "hi").Replace(workspace)))
	plan, after := renderings(t, write(t, workspace))
	data := report.Gather(plan, after, before, func(f *source.File) string { return f.Path })
	if err := data.Compare(diff.Compare(sideOf("main", before), sideOf(diff.WorkingTree, after)), after); err != nil {
		t.Fatal(err)
	}
	p := openPage(t, data)
	const marked = `[...document.querySelectorAll(".changed")]
		.map((td) => td.closest("tr").dataset.path + " " + td.title).join()`
	const greeting = "os.files[/etc/motd].content hello "
	if got := p.eval(marked); got != "disks[0].size 16G,"+greeting+"home,"+greeting+"pro" {
		t.Errorf("marked is %q", got)
	}
	if folded := p.eval(`document.querySelectorAll(".closed").length`); folded != "0" {
		t.Errorf("%s sections with changes are folded", folded)
	}
	p.visit("changed", "only")
	if rows := p.eval(`document.querySelectorAll("tr[data-path]").length`); rows != "2" {
		t.Errorf("%s rows are left, want 2", rows)
	}
	p.visit("view", "changes")
	const first = "Changes from main to the files as they are now"
	if text := p.eval(`document.getElementById("view").innerText`); !strings.HasPrefix(text, first+"\n") {
		t.Errorf("the changes begin with %q", text)
	}
	if text := p.eval(`document.querySelector(".color32").innerText`); text != `→ "hello home"` {
		t.Errorf("the first change is %q", text)
	}
	if line := p.follow(".changes a[href]"); line != `content: "hello home"` {
		t.Errorf("the change leads to %q", line)
	}
}

// sideOf returns configs for a comparison.
func sideOf(name string, all []render.Rendering) diff.Side {
	side := diff.Side{
		Name: name, Path: func(f *source.File) string { return f.Path }, Source: func(string) *source.File { return nil },
	}
	for _, r := range all {
		side.Cells = append(side.Cells, diff.Cell{Config: bundle.Config{Rendering: r, Digest: name}})
	}
	return side
}

// contrast finds the text with the least contrast to what is behind it.
const contrast = `(() => {
	const context = document.createElement("canvas").getContext("2d", { willReadFrequently: true });
	const light = (color) => {
		context.fillStyle = color;
		context.fillRect(0, 0, 1, 1);
		const [r, g, b] = [...context.getImageData(0, 0, 1, 1).data].map((c) => {
			c /= 255;
			return c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4;
		});
		return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
	};
	const behind = (e) => {
		const color = getComputedStyle(e).backgroundColor;
		return color === "rgba(0, 0, 0, 0)" && e.parentElement ? behind(e.parentElement) : color;
	};
	const hasText = (e) => [...e.childNodes].some((n) => n.nodeType === 3 && n.data.trim()) && e.offsetParent;
	const all = [...document.body.querySelectorAll("*")].filter(hasText).map((e) => {
		const [a, b] = [light(getComputedStyle(e).color), light(behind(e))];
		return { ratio: Math.max(a, b) / Math.min(a, b), text: e.outerHTML.slice(0, 100) };
	});
	const least = all.sort((a, b) => a.ratio - b.ratio)[0];
	return least.ratio < 4.5 ? least.ratio + " " + least.text : "";
})()`

// TestContrast holds that all texts can be read, in light and dark.
func TestContrast(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openPage(t, gather(t, example))
	for _, scheme := range []string{"light", "dark"} {
		p.prefer(scheme)
		for _, view := range []string{"differences", "config", "fragments"} {
			p.visit("view", view, "path", "os.hostname", "at", "edition=pro", "with", "gateway_pro_arm64_beta_cosi")
			if found := p.eval(contrast); found != "" {
				t.Errorf("in the %s %s there is little contrast: %s", scheme, view, found)
			}
		}
	}
}

// sized returns a workspace of so many cells on four axes, with configs of more than a hundred lines.
func sized(variants, channels, regions int) string {
	names := func(word string, n int) string {
		out := make([]string, n)
		for i := range out {
			out[i] = word + strconv.Itoa(i)
		}
		return strings.Join(out, ", ")
	}
	files := []string{fmt.Sprintf(`
-- image.yaml --
name: hub
matrix: { variant: [%s], arch: [amd64, arm64], channel: [%s], region: [%s] }
config:
  os:
    hostname: hub-${variant}
    packages: { install: [%s] }
    services: { enable: [%s] }
    files: [{ destination: /etc/hub, content: "${slug}" }, { destination: /etc/update, content: "${region}.example" }]
`, names("variant", variants), names("channel", channels), names("region", regions),
		names("app", 60), names("svc", 40))}
	for axis, n := range map[string]int{"variant": variants, "channel": channels, "region": regions} {
		for i := range n {
			const fragment = "-- by-%s/%[1]s%[2]d.yaml --\n" +
				"config: { os: { packages: { install: [%[1]s-tool%[2]d, %[1]s-more%[2]d] } } }\n"
			files = append(files, fmt.Sprintf(fragment, axis, i))
		}
	}
	return strings.Join(files, "")
}

// TestSizes holds that many configs fit the window, are drawn at once, and that the page does not grow with each. It is
// not parallel, because it measures time.
func TestSizes(t *testing.T) {
	long.Test(t)
	for _, test := range []struct {
		variants, channels, regions  int
		cells, bytes, opens, columns int
	}{
		{5, 3, 2, 60, 500_000, 1000, 12},
		{5, 5, 4, 200, 2_000_000, 1000, 16},
		{16, 16, 8, 4096, 10_000_000, 3000, 42},
	} {
		data := gather(t, write(t, sized(test.variants, test.channels, test.regions)))
		text, err := data.Page()
		if err != nil || len(text) > test.bytes || len(data.Images[0].Cells) != test.cells {
			t.Errorf("the page of %d cells has %d bytes (%v)", len(data.Images[0].Cells), len(text), err)
		}
		p := openPage(t, data)
		took := func() int {
			p.do(chromedp.Reload())
			ms, _ := strconv.Atoi(p.eval(`Math.round(performance.getEntriesByType("navigation")[0].domComplete)`))
			return ms
		}
		least := took()
		for range 20 { // other programs may take the processor
			if least > test.opens {
				least = min(least, took())
			}
		}
		if least > test.opens {
			t.Errorf("the page of %d cells opens in %d ms", test.cells, least)
		}
		visible := p.eval(`[...document.querySelectorAll("thead tr:last-child th")]
			.filter((th) => th.getBoundingClientRect().right <= innerWidth).length`)
		if visible != strconv.Itoa(test.columns) {
			t.Errorf("of %d cells, %s columns are visible, want %d", test.cells, visible, test.columns)
		}
		p.visit("columns", "cells")
		if width := p.eval(`document.querySelector("tbody th[scope=row]").offsetWidth >= 250`); width != "true" {
			t.Errorf("with a column for each of %d cells there is no room for the paths", test.cells)
		}
		t.Logf("%d cells: %d bytes, opens in %d ms", test.cells, len(text), least)
	}
}
