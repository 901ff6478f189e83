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

// TestTheServiceManagerHearsOfIt listens where systemd would.
func TestTheServiceManagerHearsOfIt(t *testing.T) {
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
		said := make([]byte, 100)
		n, err := manager.Read(said)
		if err != nil || string(said[:n]) != want {
			t.Fatalf("the service manager was told %q, want %s: %v", said[:n], want, err)
		}
		cancel()
	}
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

func TestAProbeAsksForHealth(t *testing.T) {
	s, _ := served(t, nil)
	management := "http://" + s.manageAt.Addr().String()
	if out, err := run(t, t.Context(), "health", "--management-url", management); err != nil || !strings.Contains(out, "is well") {
		t.Errorf("%v %s", err, out)
	}
	s.phase.set(stopping, s.cluster)
	if _, err := run(t, t.Context(), "health", "--management-url", management); err == nil || !strings.Contains(err.Error(), "takes no requests now") {
		t.Errorf("a server that stops: %v", err)
	}
	if _, err := run(t, t.Context(), "health", "--management-url", "http://"+s.apiAt.Addr().String()); err == nil || !strings.Contains(err.Error(), "management address") {
		t.Errorf("another address: %v", err)
	}
	if _, err := run(t, t.Context(), "health", "--management-url", "http://127.0.0.1:1"); err == nil || !strings.Contains(err.Error(), config.Default().Management) && !strings.Contains(err.Error(), "--management-url") {
		t.Errorf("no server: %v", err)
	}
}
