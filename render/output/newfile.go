package output

import (
	"cmp"
	"errors"
	"io"
	"os"

	"golang.org/x/sys/unix"
)

// newFile is a file that is being filled. Most are only written and closed, for which package os would make seven more
// system calls. See BenchmarkCold.
type newFile struct {
	fd   int
	file *os.File // owns fd, if it is not nil
}

func (f *newFile) os() *os.File {
	if f.file == nil {
		f.file = os.NewFile(uintptr(f.fd), "")
	}
	return f.file
}

func (f *newFile) close() error {
	if f.file != nil {
		return f.file.Close()
	}
	return unix.Close(f.fd)
}

// Write writes all of p.
func (f *newFile) Write(p []byte) (done int, _ error) {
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
