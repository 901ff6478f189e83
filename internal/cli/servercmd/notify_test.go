package servercmd

import (
	"context"
	"net"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/config"
)

func TestSystemdIsNotified(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("there is no such socket on Windows")
	}
	address := filepath.Join(t.TempDir(), "notify")
	manager, err := net.ListenUnixgram("unixgram", &net.UnixAddr{Name: address, Net: "unixgram"})
	if err != nil {
		t.Fatal(err)
	}
	defer manager.Close()
	t.Setenv("NOTIFY_SOCKET", address)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := run(t, ctx, "--data", "memory", "--listen", "127.0.0.1:0", "--management", "127.0.0.1:0", "--grpc", "off")
		ended <- err
	}()
	for _, want := range []string{"READY=1", "STOPPING=1"} {
		datagram := make([]byte, 100)
		n, err := manager.Read(datagram)
		if err != nil || string(datagram[:n]) != want {
			t.Fatalf("the service manager received %q, want %s: %v", datagram[:n], want, err)
		}
		cancel()
	}
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

func TestHealthCommand(t *testing.T) {
	s, _ := startTestServer(t, nil)
	management := "http://" + s.managementListener.Addr().String()
	if out, err := run(t, t.Context(), "health", "--management-url", management); err != nil ||
		!strings.Contains(out, "is healthy") {
		t.Errorf("%v %s", err, out)
	}
	s.lifecycle.set(stopping, s.cluster)
	if _, err := run(t, t.Context(), "health", "--management-url", management); err == nil ||
		!strings.Contains(err.Error(), "not ready") {
		t.Errorf("a server that stops: %v", err)
	}
	if _, err := run(t, t.Context(), "health", "--management-url", "http://"+s.apiListener.Addr().String()); err == nil ||
		!strings.Contains(err.Error(), "management address") {
		t.Errorf("another address: %v", err)
	}
	if _, err := run(t, t.Context(), "health", "--management-url", "http://127.0.0.1:1"); err == nil ||
		!strings.Contains(err.Error(), config.Default().Management) && !strings.Contains(err.Error(), "--management-url") {
		t.Errorf("no server: %v", err)
	}
}
