//go:build unix

package management

import (
	"io"
	"net"
	"net/http"
	"syscall"
	"testing"
)

func TestListenerLimitsTheConnectionsOfOneAddress(t *testing.T) {
	var original syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &original); err != nil {
		t.Fatal(err)
	}
	// A fifth of 200 files are connections, and one address gets half of them.
	const share = 20
	if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 200, Max: original.Max}); err != nil {
		t.Fatal(err)
	}
	listener, err := Listen("127.0.0.1:0", "listen")
	_ = syscall.Setrlimit(syscall.RLIMIT_NOFILE, &original)
	if err != nil {
		t.Fatal(err)
	}
	server := NewServer(http.NotFoundHandler())
	go server.Serve(listener)
	defer server.Close()
	for i := 1; i <= share+1; i++ {
		c, err := net.Dial("tcp", listener.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		io.WriteString(c, "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n")
		if _, err := c.Read(make([]byte, 1)); (err == nil) != (i <= share) {
			t.Errorf("connection %d: got the error %v", i, err)
		}
	}
}
