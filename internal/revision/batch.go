package revision

import (
	"bufio"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
)

// batch is a running `git cat-file --batch` process. It is started by the first request.
type batch struct {
	ctx    context.Context
	cmd    *exec.Cmd
	in     io.WriteCloser
	out    *bufio.Reader
	stderr strings.Builder
	// sentinel is a name that no object has. With `--filters`, git reports the size of an object before filtering, so
	// each request is followed by one for this name, whose "missing" response marks the end of the content.
	sentinel string
}

// newBatch returns a batch that runs git with args. It does not start the process.
func (g git) newBatch(ctx context.Context, args ...string) *batch {
	return &batch{ctx: ctx, cmd: g.command(ctx, args...), sentinel: "?" + rand.Text()}
}

// start starts the git process, and connects b.in, b.out and b.stderr to it.
func (b *batch) start() (err error) {
	if b.in, err = b.cmd.StdinPipe(); err != nil {
		return err
	}
	out, err := b.cmd.StdoutPipe()
	if err != nil {
		return err
	}
	b.out = bufio.NewReaderSize(out, 1<<16)
	b.cmd.Stderr = &b.stderr
	return b.cmd.Start()
}

// copy sends request, an input line of `git cat-file --batch`, and writes the content of the object and a line feed to
// the writer. Do not use the batch after an error.
func (b *batch) copy(to io.Writer, request string) error {
	if b.out == nil {
		if err := b.start(); err != nil {
			return b.fail(err)
		}
	}
	fmt.Fprintf(b.in, "%s\n%s\n", request, b.sentinel) // if git has ended, there is no answer
	header, err := b.out.ReadString('\n')
	if object, isMissing := strings.CutSuffix(header, " missing\n"); isMissing {
		err = errors.New("the repository lacks the object " + object)
	}
	for last := b.sentinel + " missing\n"; err == nil || errors.Is(err, bufio.ErrBufferFull); {
		var line []byte
		if line, err = b.out.ReadSlice('\n'); string(line) == last {
			return nil
		}
		if _, err := to.Write(line); err != nil {
			return err
		}
	}
	return b.fail(err)
}

// read returns the content of an object.
func (b *batch) read(request string) (string, error) {
	var content strings.Builder
	err := b.copy(&content, request)
	return strings.TrimSuffix(content.String(), "\n"), err
}

// fail stops git and returns err as an error of this package, with the error output of git.
func (b *batch) fail(err error) error {
	b.close()
	return classifyError(b.ctx, "cat-file", b.stderr.String(), err)
}

// close waits until git has ended.
func (b *batch) close() {
	if b.cmd.Process != nil && b.cmd.ProcessState == nil {
		_ = b.in.Close()
		_, _ = io.Copy(io.Discard, b.out)
		_ = b.cmd.Wait() // copy detects a failure when it reads the response
	}
}
