package build

import (
	"context"
	"os"
	"runtime"
	"slices"

	"tailor/internal/work"
	"tailor/render/internal/calls"
)

// The reasons of the builds that run whatever their records say.
const (
	forcedReason = "it was forced"
	cloneReason  = "clones are always built"
)

// predict asks the script about each image, and sets its state to Current, Restorable or Outdated, the last with a
// reason. A dry run ends with these states, and a real run starts from them.
func (b *builder) predict(ctx context.Context) {
	how := calls.Invocation{Mode: calls.ModeCheck, IsStale: b.IsStale}
	if b.DryRun {
		scratch, remove := makeScratchDir()
		defer remove()
		how.Scratch = scratch
	}
	statuses := make([]calls.Status, len(b.list.Calls))
	_ = work.Each(ctx, "checking images", len(b.list.Calls), runtime.GOMAXPROCS(0), func(_, i int) { // Run checks ctx.Err
		if calls.CloneOf(b.list.Calls[i]) == "" {
			statuses[i] = b.status(ctx, b.list.Calls[i], how)
		}
	})
	for i, c := range b.list.Calls { // parents come first
		if calls.CloneOf(c) != "" {
			continue
		}
		if b.parentIn(c, Restorable) != "" {
			statuses[i] = b.status(ctx, c, how)
		}
		b.setPrediction(i, statuses[i])
		if b.results[i].State == Restorable {
			how.Restored = append(how.Restored, c.Output)
		}
	}
}

// makeScratchDir returns a directory for the checksums of a dry run, and a function that removes it.
func makeScratchDir() (dir string, remove func()) {
	dir, err := os.MkdirTemp("", "tailor-")
	if err != nil {
		return os.DevNull, func() {} // then a shared base is read for each image
	}
	return dir, func() { _ = os.RemoveAll(dir) }
}

// status returns the answer of the script for c. An image that an installed Image Customizer has built remains current
// on a machine where tailor would have to use a container instead, unless the workspace has named another one since.
func (b *builder) status(ctx context.Context, c calls.Call, how calls.Invocation) calls.Status {
	status := b.askScript(ctx, c, how)
	installed, isFallback := calls.Installed(c)
	if !isFallback || status.Keyword == calls.StatusCurrent || !exists(c.Output) ||
		b.askScript(ctx, installed, how).Keyword != calls.StatusCurrent {
		return status
	}
	cell, name := calls.RecordsOf(c)
	then, isKnown := cell.Parts(name)
	if named := calls.InputsOf(c).Container.Image; named != "" && (!isKnown || named != then.Container) {
		return calls.Status{Reason: "the container changed"}
	}
	return calls.Status{Keyword: calls.StatusCurrent}
}

func (b *builder) askScript(ctx context.Context, c calls.Call, how calls.Invocation) calls.Status {
	out, _ := b.scriptCommand(ctx, c, how).Output() // a build shows the error
	return calls.ParseStatus(string(out))
}

// setPrediction sets the state of the call with index i from status, the answer of the script. An image is only current
// if its parents stay as they are, because no two builds give the same bytes.
func (b *builder) setPrediction(i int, status calls.Status) {
	c := b.list.Calls[i]
	r := &b.results[i]
	isUsable := status.Keyword == calls.StatusCurrent || status.Keyword == calls.StatusRestore
	switch parent := b.parentIn(c, Outdated); {
	case isUsable && parent != "":
		r.Reason = parentReason(parent)
	case status.Keyword == calls.StatusRestore:
		r.State = Restorable
	case status.Keyword == calls.StatusCurrent:
		r.State = Current
		r.Size, _ = imageSize(c.Output)
	default:
		r.Reason = b.explain(c, status)
	}
}

// parentIn returns the slug of an image that c is made from and that is in one of states, or "". It ignores parents
// that have no call.
func (b *builder) parentIn(c calls.Call, states ...State) string {
	for _, slug := range calls.MadeFrom(c) {
		if at := b.indexesBySlug[slug]; len(at) > 0 && slices.Contains(states, b.results[at[0]].State) {
			return slug
		}
	}
	return ""
}
