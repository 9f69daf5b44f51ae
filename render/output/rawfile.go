package output

import (
	"cmp"
	"errors"
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// rawFile is a new file that is written through its descriptor. Most files are only written and closed, for which
// package os would make seven more system calls. See BenchmarkCold.
type rawFile struct {
	fd   int
	file *os.File // owns fd, if it is not nil
}

// osFile returns f as an [os.File], which it creates on first use.
func (f *rawFile) osFile() *os.File {
	if f.file == nil {
		f.file = os.NewFile(uintptr(f.fd), "")
	}
	return f.file
}

func (f *rawFile) close() error {
	if f.file != nil {
		return f.file.Close()
	}
	return unix.Close(f.fd)
}

// Write writes all of p.
func (f *rawFile) Write(p []byte) (done int, _ error) {
	for done < len(p) {
		switch n, err := unix.Write(f.fd, p[done:]); {
		case n > 0:
			done += n
		case !errors.Is(err, unix.EINTR):
			return done, cmp.Or(err, io.ErrShortWrite)
		}
	}
	return done, nil
}
