package cli

import (
	"cmp"
	"context"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
)

// page prints text, which may have colors. On a terminal it uses the pager, if there is one that works.
func (inv *invocation) page(ctx context.Context, text string) error {
	if pager := findPager(); pager != "" && isTerminal(inv.streams.Out) && inv.runPager(ctx, pager, text) {
		return nil
	}
	_, err := io.WriteString(inv.colorOut(), text)
	return err
}

// findPager returns the shell command of the user's pager, or "" for none.
func findPager() string {
	for _, name := range []string{"TAILOR_PAGER", "PAGER"} {
		if pager, isSet := os.LookupEnv(name); isSet {
			return strings.TrimSpace(pager)
		}
	}
	for _, pager := range []string{"less", "more"} {
		if _, err := exec.LookPath(pager); err == nil {
			return pager
		}
	}
	return ""
}

// runPager shows text in the pager and waits for it. It returns false if the pager has failed.
func (inv *invocation) runPager(ctx context.Context, pager, text string) bool {
	// Ctrl-C is for the pager. If it ended tailor, the pager and the user's shell would both read from the terminal.
	interrupts := make(chan os.Signal, 1)
	signal.Notify(interrupts, os.Interrupt)
	defer signal.Stop(interrupts)
	inv.restoreSignals()

	cmd := exec.CommandContext(context.WithoutCancel(ctx), "/bin/sh", "-c", "trap : INT; "+pager)
	cmd.Stdin = strings.NewReader(text)
	cmd.Stdout = inv.streams.Out
	cmd.Stderr = inv.streams.Err
	// less shows colors with -R, ends at once if the text fits with -F, and leaves the text on the screen with -X.
	cmd.Env = append(os.Environ(), "LESS=-R "+cmp.Or(os.Getenv("LESS"), "-F -X"))
	return cmd.Run() == nil || len(interrupts) > 0
}
