package management

import (
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"syscall"
	"time"

	"github.com/tutti-io/tutti/internal/fairshare"
)

const (
	// fileLimitDivisor gives each of the four listeners a fifth of the open file limit; the remainder is for storage.
	fileLimitDivisor = 5
	// maxConnections caps the connections per listener when the file limit is very high.
	maxConnections = 1 << 20
)

// Listen opens a TCP listener with a connection limit below the open file limit. Each client address gets a share of
// it, except for those of proxies. Errors mention flag, the option that sets the address.
func Listen(address, flag string, proxies ...netip.Prefix) (net.Listener, error) {
	return ListenWithLimit(address, flag, maxConnections, proxies)
}

// ListenWithLimit is like Listen for a server that accepts at most limit connections.
func ListenWithLimit(address, flag string, limit int, proxies []netip.Prefix) (net.Listener, error) {
	listener, err := listenTCP(address)
	switch {
	case err == nil:
		capacity := int(max(1, min(openFileLimit()/fileLimitDivisor, uint64(limit))))
		return fairshare.LimitListener(listener, capacity, proxies), nil
	case errors.Is(err, syscall.EADDRINUSE):
		return nil, fmt.Errorf("another process listens on %s already: stop it, or choose another address with --%s",
			address, flag)
	case errors.Is(err, syscall.EACCES):
		return nil, fmt.Errorf("this user may not listen on %s: ports below 1024 need a privilege; choose another with --%s",
			address, flag)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return nil, fmt.Errorf(
			"this machine has no address %s: choose one that it has with --%s, such as 127.0.0.1 or 0.0.0.0", address, flag)
	}
	return nil, fmt.Errorf("listening on %s (--%s): %w", address, flag, err)
}

// NewServer returns an HTTP server with timeouts for slow clients. It has no write timeout, because of long polling;
// handlers set their own.
func NewServer(handler http.Handler) *http.Server { return newServer(handler, bodyTimeout) }

// newServer is NewServer with a custom timeout for request bodies.
func newServer(handler http.Handler, bodies time.Duration) *http.Server {
	return &http.Server{
		Handler:           withBodyTimeout(handler, bodies),
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       2 * time.Minute,
		MaxHeaderBytes:    64 << 10,
		ErrorLog:          slog.NewLogLogger(slog.Default().Handler(), slog.LevelDebug),
	}
}

// IsExposed reports whether an address is reachable from other machines.
func IsExposed(address net.Addr) bool {
	at, err := netip.ParseAddrPort(address.String())
	return err != nil || !at.Addr().Unmap().IsLoopback()
}

// URL returns the URL at which a local browser reaches address.
func URL(address net.Addr) string {
	at, err := netip.ParseAddrPort(address.String())
	if err != nil {
		return "http://" + address.String()
	}
	host := at.Addr().Unmap()
	if host.IsUnspecified() {
		return fmt.Sprintf("http://127.0.0.1:%d", at.Port())
	}
	return "http://" + netip.AddrPortFrom(host, at.Port()).String()
}
