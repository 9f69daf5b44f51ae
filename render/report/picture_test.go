package report_test

import (
	"bytes"
	"flag"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/chromedp/chromedp"

	"tailor/internal/dev/long"
)

// update makes the picture that README.md and docs/how-to/report.md show.
var update = flag.Bool("update", false, "make docs/report.png")

// TestPicture makes the picture of the example with -update, and holds that it is small.
func TestPicture(t *testing.T) {
	long.Test(t)
	t.Parallel()
	const name, most = "../../docs/report.png", 200_000
	if *update {
		p := openPage(t, gather(t, example))
		p.do(chromedp.EmulateViewport(1400, 850, chromedp.EmulateScale(1.5)))
		p.visit("path", "storage.disks[0].maxSize", "at", "edition=pro")
		if err := os.WriteFile(name, smaller(t, p.picture()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	info, err := os.Stat(name)
	if err != nil || info.Size() > most {
		t.Errorf("the picture is missing or larger than %d bytes: %v", most, err)
	}
}

// smaller keeps the 256 colors of a PNG that most of it has.
func smaller(t *testing.T, picture []byte) []byte {
	t.Helper()
	decoded, err := png.Decode(bytes.NewReader(picture))
	if err != nil {
		t.Fatal(err)
	}
	size := decoded.Bounds()
	counts := map[color.Color]int{}
	for y := range size.Dy() {
		for x := range size.Dx() {
			counts[decoded.At(x, y)]++
		}
	}
	colors := slices.SortedFunc(maps.Keys(counts), func(a, b color.Color) int { return counts[b] - counts[a] })
	few := image.NewPaletted(size, colors[:min(len(colors), 256)])
	draw.Draw(few, size, decoded, size.Min, draw.Src)
	var out bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.BestCompression}
	if err := encoder.Encode(&out, few); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}
