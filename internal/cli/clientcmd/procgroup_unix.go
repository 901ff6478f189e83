//go:build unix

package clientcmd

import (
	"os/exec"
	"syscall"
)

// setProcessGroup runs c in its own process group, so that Ctrl-C at the terminal does not reach it and canceling it
// also kills its children.
func setProcessGroup(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	c.Cancel = func() error { return syscall.Kill(-c.Process.Pid, syscall.SIGKILL) }
}
