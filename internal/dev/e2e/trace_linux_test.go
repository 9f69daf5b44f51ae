package e2e_test

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"syscall"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

// killAtWrite runs a command and kills it just before write number n, counted from 1 over all its threads. It returns
// false if the command ends before that.
func killAtWrite(t *testing.T, cmd *exec.Cmd, n int) bool {
	t.Helper()
	runtime.LockOSThread() // only the thread that starts a process may trace it
	defer runtime.UnlockOSThread()
	cmd.SysProcAttr = &syscall.SysProcAttr{Ptrace: true, Setpgid: true}
	if err := cmd.Start(); errors.Is(err, unix.EPERM) {
		t.Skip("ptrace is not allowed:", err)
	} else if err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Release()
	for pid := cmd.Process.Pid; ; {
		var status unix.WaitStatus
		thread, err := unix.Wait4(-pid, &status, unix.WALL, nil)
		if err != nil {
			t.Fatal(err)
		}
		var pass syscall.Signal
		switch signal := status.StopSignal(); {
		case !status.Stopped() && thread == pid:
			return n <= 0
		case !status.Stopped(), signal == unix.SIGSTOP: // a thread ends or starts
		case signal == unix.SIGTRAP:
			unix.PtraceSetOptions(thread, unix.PTRACE_O_TRACECLONE|unix.PTRACE_O_TRACESYSGOOD|unix.PTRACE_O_EXITKILL)
		case signal != unix.SIGTRAP|0x80: // not a system call
			pass = signal
		case entersWrite(thread):
			n--
			if n == 0 {
				cmd.Process.Kill()
			}
		}
		unix.PtraceSyscall(thread, int(pass)) // fails if the thread is gone
	}
}

// entersWrite reports whether a stopped thread is about to change a file or a directory.
func entersWrite(thread int) bool {
	var call struct { // ptrace_syscall_info
		op     uint8
		_      [23]byte
		number uint64
		args   [6]uint64
	}
	unix.Syscall6(unix.SYS_PTRACE, unix.PTRACE_GET_SYSCALL_INFO, uintptr(thread),
		unsafe.Sizeof(call), uintptr(unsafe.Pointer(&call)), 0, 0)
	if call.op != unix.PTRACE_SYSCALL_INFO_ENTRY {
		return false
	}
	switch call.number {
	case unix.SYS_OPENAT:
		return call.args[2]&(unix.O_CREAT|unix.O_TRUNC) != 0
	case unix.SYS_WRITE, unix.SYS_PWRITE64:
		target, _ := os.Readlink(fmt.Sprintf("/proc/%d/fd/%d", thread, call.args[0]))
		return strings.HasPrefix(target, "/") && target != os.DevNull
	case unix.SYS_MKDIRAT, unix.SYS_UNLINKAT, unix.SYS_RENAMEAT, unix.SYS_RENAMEAT2, unix.SYS_LINKAT,
		unix.SYS_SYMLINKAT, unix.SYS_FCHMOD, unix.SYS_FCHMODAT, unix.SYS_FCHMODAT2, unix.SYS_FTRUNCATE:
		return true
	}
	return false
}
