package pgtest

import (
	"bytes"
	"context"
	"net"
	"net/url"
	"sync/atomic"
	"testing"
)

// Loss is the part of an exchange that a Proxy drops.
type Loss string

// The possible losses. Without its Sync message a statement is executed and keeps its locks, but does not commit.
const (
	LoseRequest Loss = "request"
	LoseSync    Loss = "sync"
	LoseReply   Loss = "reply"
)

// The protocol messages that end a request.
const (
	executeMessage = "E\x00\x00\x00\x09\x00\x00\x00\x00\x00"
	syncMessage    = "S\x00\x00\x00\x04"
)

// Proxy forwards connections to a database, and can make one of them go silent in the middle of an exchange.
type Proxy struct {
	URL  string
	next atomic.Pointer[plannedLoss]
}

type plannedLoss struct {
	loss      Loss
	statement []byte
	happened  chan struct{}
}

// StartProxy starts a proxy that runs until the test ends.
func StartProxy(t testing.TB, database string) *Proxy {
	t.Helper()
	address, err := url.Parse(database)
	check(t, err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	target := address.Host
	address.Host, address.RawQuery = listener.Addr().String(), "sslmode=disable"
	p := &Proxy{URL: address.String()}
	go func() {
		for client, err := listener.Accept(); err == nil; client, err = listener.Accept() {
			go p.serve(t.Context(), client, target)
		}
	}()
	return p
}

// Lose applies a loss to the next small request that contains statement, and then closes the returned channel. That
// connection forwards nothing afterwards, and stays open on the server's side.
func (p *Proxy) Lose(loss Loss, statement string) <-chan struct{} {
	planned := &plannedLoss{loss, []byte(statement), make(chan struct{})}
	p.next.Store(planned)
	return planned.happened
}

func (p *Proxy) serve(ctx context.Context, client net.Conn, target string) {
	defer client.Close()
	server, err := net.Dial("tcp", target)
	if err != nil {
		return
	}
	defer server.Close()
	var isSilent atomic.Bool
	go func() {
		buffer := make([]byte, 1<<16)
		for n, err := server.Read(buffer); !isSilent.Load(); n, err = server.Read(buffer) {
			if _, _ = client.Write(buffer[:n]); err != nil {
				_ = client.Close()
				return
			}
		}
	}()
	buffer := make([]byte, 1<<16)
	for n, err := client.Read(buffer); err == nil; n, err = client.Read(buffer) {
		request, planned := buffer[:n], p.next.Load()
		if planned == nil || !bytes.Contains(request, planned.statement) ||
			!bytes.HasSuffix(request, []byte(executeMessage+syncMessage)) || !p.next.CompareAndSwap(planned, nil) {
			_, _ = server.Write(request) // the other direction reports a failure
			continue
		}
		isSilent.Store(true)
		delivered := map[Loss]int{LoseRequest: 0, LoseSync: n - len(syncMessage), LoseReply: n}[planned.loss]
		_, _ = server.Write(request[:delivered])
		close(planned.happened)
		<-ctx.Done()
		return
	}
}
