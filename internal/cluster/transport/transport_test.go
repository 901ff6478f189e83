package transport

import (
	"context"
	"errors"
	"net"
	"testing"

	"google.golang.org/grpc/credentials"
)

func start(t *testing.T, secret string) *Transport {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	node := New(l, l.Addr().String())
	t.Cleanup(node.Close)
	err = node.Serve([]byte(secret), func(_ context.Context, method string, request []byte) ([]byte, error) {
		if method != "Echo" {
			return nil, errors.New("failed")
		}
		return request, nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return node
}

func TestCallReportsWhetherTheRequestWasSent(t *testing.T) {
	caller, member, stranger := start(t, "one"), start(t, "one"), start(t, "two")
	for name, c := range map[string]struct {
		address, method, response string
		wasSent                   bool
	}{
		"success":        {member.Address(), "Echo", "hello", true},
		"failed handler": {member.Address(), "Fail", "", true},
		"another secret": {stranger.Address(), "Echo", "", false},
		"no listener":    {"127.0.0.1:1", "Echo", "", false},
	} {
		response, wasSent, err := caller.Call(t.Context(), c.address, c.method, []byte("hello"))
		if string(response) != c.response || wasSent != c.wasSent || (err == nil) != (c.response != "") {
			t.Errorf("%s: got %q, %t, %v", name, response, wasSent, err)
		}
	}
}

func TestServerRequiresTheSecret(t *testing.T) {
	member, attacker := start(t, "one"), start(t, "two")
	config, err := tlsConfig([]byte("two"))
	if err != nil {
		t.Fatal(err)
	}
	config.InsecureSkipVerify = true
	attacker.credentials = credentials.NewTLS(config)
	if _, _, err := attacker.Call(t.Context(), member.Address(), "Echo", nil); err == nil {
		t.Error("the server accepted a certificate of another cluster")
	}
}
