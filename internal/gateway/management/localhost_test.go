package management

import (
	"errors"
	"net"
	"strings"
	"testing"
)

func TestLocalhostBindsBothLoopbacks(t *testing.T) {
	other, err := net.Listen("tcp", "[::1]:0")
	if err != nil {
		t.Skip("IPv6 is unavailable:", err)
	}
	defer other.Close()
	_, port, _ := net.SplitHostPort(other.Addr().String())
	if _, err := Listen("localhost:"+port, "listen"); err == nil || !strings.Contains(err.Error(), "another process") {
		t.Errorf("with the IPv6 port in use: got %v", err)
	}

	listener, err := Listen("localhost:0", "listen")
	if err != nil {
		t.Fatal(err)
	}
	_, port, _ = net.SplitHostPort(listener.Addr().String())
	for _, host := range []string{"127.0.0.1", "::1"} {
		client, err := net.Dial("tcp", net.JoinHostPort(host, port))
		if err != nil {
			t.Fatal(err)
		}
		defer client.Close()
		server, err := listener.Accept()
		if err != nil || server.RemoteAddr().String() != client.LocalAddr().String() {
			t.Fatalf("%s: accepted %v, %v", host, server, err)
		}
		server.Close()
	}
	listener.Close()
	if _, err := listener.Accept(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("Accept after Close: got %v", err)
	}
}
