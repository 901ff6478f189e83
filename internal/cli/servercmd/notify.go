package servercmd

import (
	"log/slog"
	"net"
	"os"
	"strings"
)

// notifySystemd sends a state such as READY=1 to NOTIFY_SOCKET, if set (see sd_notify).
func notifySystemd(state string) {
	address := os.Getenv("NOTIFY_SOCKET")
	if address == "" {
		return
	}
	if strings.HasPrefix(address, "@") { // Linux abstract socket
		address = "\x00" + address[1:]
	}
	c, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: address, Net: "unixgram"})
	if err == nil {
		_, err = c.Write([]byte(state))
		_ = c.Close()
	}
	if err != nil {
		slog.Warn("Notifying systemd failed; it may terminate the server.", "state", state, "error", err)
	}
}
