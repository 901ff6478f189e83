package clientcmd

import (
	"os/exec"
	"syscall"
)

// apart gives a command a process group of its own: a console sends Ctrl-C to all of a group.
func apart(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
}
