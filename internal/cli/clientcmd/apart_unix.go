//go:build unix

package clientcmd

import (
	"os/exec"
	"syscall"
)

// apart gives a command a process group of its own: a terminal sends Ctrl-C to all of a group, and what is to be ended is ended with all that it has started.
func apart(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
}
