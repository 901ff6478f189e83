package clientcmd

import (
	"os/exec"
	"syscall"
)

// setProcessGroup runs c in its own process group, so that Ctrl-C at the console does not reach it.
func setProcessGroup(c *exec.Cmd) {
	c.SysProcAttr = &syscall.SysProcAttr{CreationFlags: syscall.CREATE_NEW_PROCESS_GROUP}
}
