package peer

import (
	"context"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"net"
	"time"
)

// The protocols that share the port. Who changes what is said on one gives it another name, and serves the old one for
// a version.
const (
	protocolRaft  = "tutti-raft/2"
	protocolCalls = "tutti-calls/2"
	protocolCopy  = "tutti-copy/2"
)

var protocols = []string{protocolRaft, protocolCalls, protocolCopy}

// A greeting is the id of the node that speaks and of the one it wants to speak to (0: whoever is there), 8 bytes each.
// More may follow in a later version.
const greetingSize, longestGreeting = 16, 1 << 10

func appendGreeting(buf []byte, from, to uint64) []byte {
	start := len(buf)
	buf = binary.BigEndian.AppendUint64(begin(buf), from)
	return closeFrame(binary.BigEndian.AppendUint64(buf, to), start, greeting)
}

func (l *line) readGreeting() (from, to uint64, err error) {
	k, payload, err := readFrame(l.in, longestGreeting, nil)
	if err != nil {
		return 0, 0, err
	}
	if k != greeting || len(payload) < greetingSize {
		return 0, 0, fmt.Errorf("it greets with %d bytes of kind %d", len(payload), k)
	}
	return binary.BigEndian.Uint64(payload), binary.BigEndian.Uint64(payload[8:]), nil
}

// greetingTime is how long it may take to connect, and to greet each other. Busy machines need a while for the first
// and are not gone.
func (p *Peer) greetingTime() time.Duration { return 4 * p.o.Patience }

// dial connects to a node for one of the protocols. to is who is expected there, or 0. Whoever gets the line gives it
// to keep.
func (p *Peer) dial(ctx context.Context, address, protocol string, to uint64) (*line, error) {
	ctx, cancel := context.WithTimeout(ctx, p.greetingTime())
	defer cancel()
	defer context.AfterFunc(p.ctx, cancel)()
	// A machine that is there answers at once, however busy it is. One that comes back should not be missed by a try that
	// began before.
	conn, err := (&net.Dialer{Timeout: 2 * p.o.Patience}).DialContext(ctx, "tcp", address)
	if err != nil {
		return nil, err
	}
	if p.trust.open && !isLoopback(conn.RemoteAddr()) {
		_ = conn.Close()
		return nil, errors.New("nodes on other machines are spoken to only with a cluster secret")
	}
	raw := &pulse{Conn: conn}
	secure := tls.Client(raw, p.trust.client(protocol))
	l := newLine(p.ctx, secure, raw)
	unhang := context.AfterFunc(ctx, func() { l.end(context.Cause(ctx)) })
	err = secure.HandshakeContext(ctx)
	if err == nil {
		_, err = secure.Write(appendGreeting(nil, p.o.Node, to))
	}
	if err == nil {
		l.node, _, err = l.readGreeting()
	}
	if !unhang() && err == nil {
		err = context.Cause(ctx)
	}
	if err == nil && to != 0 && l.node != to {
		err = fmt.Errorf("node %x is there now", l.node)
	}
	if err != nil {
		l.end(err)
		return nil, explain(err)
	}
	return l, nil
}
