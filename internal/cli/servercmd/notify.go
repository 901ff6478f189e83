package servercmd

import (
	"log/slog"
	"net"
	"os"
	"strings"
)

// notify tells systemd where the server is between its start and its end, if it was systemd that started it (Type=notify): who waits for this
// unit then waits for a server that answers, and not for a process. The protocol is one datagram to the socket that the environment names.
func notify(state string) {
	address := os.Getenv("NOTIFY_SOCKET")
	if address == "" {
		return
	}
	if strings.HasPrefix(address, "@") { // a name without a file, which Linux writes with a zero
		address = "\x00" + address[1:]
	}
	c, err := net.DialUnix("unixgram", nil, &net.UnixAddr{Name: address, Net: "unixgram"})
	if err == nil {
		_, err = c.Write([]byte(state))
		_ = c.Close()
	}
	if err != nil {
		slog.Warn("The service manager was not told how the server is, and may end it.", "state", state, "error", err)
	}
}
