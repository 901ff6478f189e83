package management

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"
)

// TestABodyThatDoesNotComeEndsItsConnection sends one byte of a hundred, to handlers that want the body and to one that does not.
func TestABodyThatDoesNotComeEndsItsConnection(t *testing.T) {
	for name, handler := range map[string]http.HandlerFunc{
		"read":     func(_ http.ResponseWriter, r *http.Request) { _, _ = io.ReadAll(r.Body) },
		"not read": func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusUnauthorized) },
	} {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewUnstartedServer(nil)
			server.Config = newServer(handler, time.Millisecond)
			server.Start()
			defer server.Close()
			c, err := net.Dial("tcp", server.Listener.Addr().String())
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			_ = c.SetDeadline(time.Now().Add(time.Minute)) // for a test that fails
			if _, err := io.WriteString(c, "POST / HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nx"); err != nil {
				t.Fatal(err)
			}
			if _, err := io.ReadAll(c); err != nil {
				t.Errorf("the connection stays: %v", err)
			}
		})
	}
}

// deadlines notes those that a handler sets.
type deadlines struct {
	*httptest.ResponseRecorder
	set []time.Time
}

func (d *deadlines) SetReadDeadline(at time.Time) error {
	d.set = append(d.set, at)
	return nil
}

// TestWhoHasSentAllMayWait: a request that waits for work has no deadline once its body has come.
func TestWhoHasSentAllMayWait(t *testing.T) {
	w := &deadlines{ResponseRecorder: httptest.NewRecorder()}
	NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		if len(w.set) != 1 || w.set[0].IsZero() {
			t.Errorf("while the body comes the deadlines are %v", w.set)
		}
		_, _ = io.ReadAll(r.Body)
		if len(w.set) != 2 || !w.set[1].IsZero() {
			t.Errorf("after it the deadlines are %v", w.set)
		}
	})).Handler.ServeHTTP(w, httptest.NewRequest("POST", "/", strings.NewReader("{}")))
}

// TestConnectionsAreBounded opens two where there may be one: the second is taken when the first ends.
func TestConnectionsAreBounded(t *testing.T) {
	plain, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := bound(plain, 1)
	taken := make(chan net.Conn)
	go func() {
		defer close(taken)
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			taken <- c
		}
	}()
	for range 2 {
		c, err := net.Dial("tcp", l.Addr().String())
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
	}
	first := <-taken
	if len(l.slots) != 1 || cap(l.slots) != 1 {
		t.Errorf("%d of %d connections", len(l.slots), cap(l.slots))
	}
	select {
	case <-taken:
		t.Error("there are two connections")
	default:
	}
	_, _ = first.Close(), first.Close() // the second time counts for nothing
	second := <-taken
	if err := l.Close(); err != nil {
		t.Error(err)
	}
	if _, open := <-taken; open {
		t.Error("a closed listener takes a connection")
	}
	_ = second.Close()
}
