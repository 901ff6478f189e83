package rest

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/cluster"
)

func TestClientThatSendsEverythingFirstSees413(t *testing.T) {
	api := NewAPI(open(t, cluster.Options{}, APIOptions{}).cluster, APIOptions{})
	server := httptest.NewServer(Protect(nil, New(Options{Handlers: api.Handlers(), MaxBody: 1000})))
	defer server.Close()
	body := strings.Repeat(" ", 32<<20) // more than the socket buffers hold
	for name, request := range map[string]string{
		"known length": fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(body), body),
		"chunked":      fmt.Sprintf("Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n", len(body), body),
		"expect":       "Content-Length: 1000000\r\nExpect: 100-continue\r\n\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			conn, err := net.Dial("tcp", server.Listener.Addr().String())
			if err != nil {
				t.Fatal(err)
			}
			defer conn.Close()
			_, err = io.WriteString(conn, "POST /v2/process-instances HTTP/1.1\r\nHost: localhost\r\n"+request)
			if err != nil {
				t.Fatal(err)
			}
			response, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil || response.StatusCode != http.StatusRequestEntityTooLarge {
				t.Errorf("got %v, error %v; want 413", response, err)
			}
		})
	}
}
