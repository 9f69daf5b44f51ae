package report_test

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"

	"tailor/internal/diag"
	"tailor/internal/source"
	"tailor/render"
	"tailor/render/report"
)

const example = "../../testdata/examples/appliance"

// renderings renders all cells of a workspace.
func renderings(t *testing.T, dir string) (*render.Plan, []render.Rendering) {
	t.Helper()
	var faults diag.Report
	place, err := render.Find(dir)
	if err != nil {
		t.Fatal(err)
	}
	w, err := render.Open(place, &faults)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(w.Close)
	plan := w.Plan(render.Selection{})
	out := plan.Render()
	if faults.HasErrors() {
		t.Fatal(faults.All())
	}
	return plan, out
}

func gather(t *testing.T, dir string) *report.Data {
	t.Helper()
	plan, all := renderings(t, dir)
	data := report.Gather(plan, all, nil, func(f *source.File) string { return f.Path })
	data.Title = filepath.Base(dir)
	return data
}

// tab is a page in a browser.
type tab struct {
	t   *testing.T
	ctx context.Context //nolint:containedctx // it is the tab
	url string
}

// openPage writes a report and opens it in a window as wide as that of a laptop.
func openPage(t *testing.T, data *report.Data) *tab {
	t.Helper()
	if _, err := exec.LookPath("chromium"); err != nil {
		t.Skip("needs chromium")
	}
	name := filepath.Join(t.TempDir(), "report.html")
	text, err := data.Page()
	if err == nil {
		err = os.WriteFile(name, text, 0o644)
	}
	if err != nil {
		t.Fatal(err)
	}
	p := &tab{t: t, url: "file://" + name}
	ctx, stop := context.WithTimeout(t.Context(), 2*time.Minute)
	t.Cleanup(stop)
	ctx, stop = chromedp.NewContext(ctx, chromedp.WithListener(p.listen),
		chromedp.WithAllocatorOptions(chromedp.NoSandbox, chromedp.WindowSize(1400, 900)))
	t.Cleanup(stop)
	p.ctx = ctx
	if _, err := chromedp.Call(ctx, network.Enable, network.EnableParams{}); err != nil {
		t.Fatal(err)
	}
	p.do(chromedp.Navigate(p.url))
	return p
}

// listen fails the test when the page complains or asks for anything.
func (p *tab) listen(event any) {
	switch e := event.(type) {
	case *runtime.EventExceptionThrown:
		p.t.Errorf("the script failed: %s", e.ExceptionDetails.Exception.Description)
	case *runtime.EventConsoleAPICalled:
		p.t.Errorf("the page prints to the console: %s", e.Type)
	case *log.EventEntryAdded:
		p.t.Errorf("the browser complains: %s", e.Entry.Text)
	case *network.EventRequestWillBeSent:
		if u := e.Request.URL; u != p.url && !strings.HasPrefix(u, "data:") {
			p.t.Errorf("the page asks for %s", u)
		}
	}
}

// do runs steps, and then waits for the events that they have queued: the page redraws itself only on `hashchange`.
func (p *tab) do(steps ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	if err := chromedp.Do(p.ctx, steps...); err != nil {
		p.t.Fatal(err)
	}
	const nextTask = `new Promise((done) => setTimeout(() => setTimeout(done, 0, true)))`
	if _, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool](nextTask, chromedp.EvalAwaitPromise)); err != nil {
		p.t.Fatal(err)
	}
}

// visit follows a link into the page, of pairs of names and values.
func (p *tab) visit(pairs ...string) {
	p.t.Helper()
	values := url.Values{}
	for i := 0; i < len(pairs); i += 2 {
		values.Set(pairs[i], pairs[i+1])
	}
	p.do(chromedp.Navigate(p.url + "#" + values.Encode()))
}

// eval returns what an expression of JavaScript gives, as a text.
func (p *tab) eval(expression string, args ...any) string {
	p.t.Helper()
	out, err := chromedp.Run(p.ctx, chromedp.Evaluate[string]("String("+fmt.Sprintf(expression, args...)+")"))
	if err != nil {
		p.t.Fatal(err)
	}
	return out
}

// prefer makes the user like a light or a dark page.
func (p *tab) prefer(scheme string) {
	p.t.Helper()
	feature := &emulation.MediaFeature{Name: "prefers-color-scheme", Value: scheme}
	params := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{feature}}
	if _, err := chromedp.Call(p.ctx, emulation.SetEmulatedMedia, params); err != nil {
		p.t.Fatal(err)
	}
}

// picture returns what the window shows, as PNG.
func (p *tab) picture() []byte {
	p.t.Helper()
	image, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
	if err != nil {
		p.t.Fatal(err)
	}
	return image
}
