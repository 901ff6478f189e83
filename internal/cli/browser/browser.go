// Package browser shows an address in the browser of whoever sits at this machine. It does not wait for it.
package browser

import (
	"fmt"
	"os/exec"
	"runtime"
)

// Open shows an address. The error says that this machine has no browser that can be found.
func Open(address string) error {
	name, args := "xdg-open", []string{address}
	switch runtime.GOOS {
	case "darwin":
		name = "open"
	case "windows":
		name, args = "rundll32", []string{"url.dll,FileProtocolHandler", address}
	}
	command := exec.Command(name, args...)
	if err := command.Start(); err != nil {
		return fmt.Errorf("no browser could be opened, go to %s yourself: %w", address, err)
	}
	go func() { _ = command.Wait() }()
	return nil
}
