package peer

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net"
	"testing"
	"time"

	"go.etcd.io/raft/v3/raftpb"
	"golang.org/x/sync/semaphore"
	"google.golang.org/protobuf/proto"
)

// said is a connection on which certain bytes come in, and then nothing more.
type said struct {
	net.Conn
	in io.Reader
}

func (s *said) Read(b []byte) (int, error)       { return s.in.Read(b) }
func (s *said) Write(b []byte) (int, error)      { return len(b), nil }
func (s *said) Close() error                     { return nil }
func (s *said) SetWriteDeadline(time.Time) error { return nil }

// FuzzLines has another node say anything on each protocol: it may be refused, and must neither bring this one down nor
// take more memory than it sends.
func FuzzLines(f *testing.F) {
	ask := &parcel{
		kind: request,
		id:   1,
		head: appendHead(nil, context.Background(), "echo"),
		body: bytes.Repeat([]byte("x"), 100),
	}
	heartbeat, err := proto.Marshal(&raftpb.Message{To: new(uint64(1)), Type: new(raftpb.MsgHeartbeat)})
	if err != nil {
		f.Fatal(err)
	}
	one := func(k kind, payload string) []byte { return closeFrame(append(begin(nil), payload...), 0, k) }
	f.Add(byte(0), appendGreeting(nil, 2, 1))
	f.Add(byte(1), append(one(message, string(heartbeat)), one(beat, "")...))
	f.Add(byte(2), append(ask.appendPiece(nil), one(cancel, "\x01")...))
	f.Add(byte(2), append(one(request, "\x01\x00\x04echo\x05he"), one(more, "\x01llo")...))
	f.Add(byte(3), append(one(answer, "\x01\x05he"), one(more, "\x01llo")...))
	f.Add(byte(3), append(one(refusal, "\x02\x02no"), one(goodbye, "")...))
	f.Add(byte(4), append(one(data, "hello"), one(whole, "")...))
	f.Add(byte(4), append(one(data, "hello"), one(broken, "the disk is full")...))
	f.Fuzz(func(t *testing.T, protocol byte, bytesIn []byte) {
		p := closed(t)
		raw := &pulse{Conn: &said{in: bytes.NewReader(bytesIn)}}
		l := newLine(p.ctx, raw, raw)
		defer p.running.Wait()
		defer l.end(nil)
		var err error
		switch protocol % 5 {
		case 0:
			_, _, err = l.readGreeting()
		case 1:
			err = p.receive(l)
		case 2:
			err = p.serve(l)
		case 3:
			c := &calls{line: l, out: outbox{line: l}, room: semaphore.NewWeighted(maxAsked), open: map[uint64]*call{}}
			for id := range uint64(3) {
				c.room.TryAcquire(callCost)
				c.open[id] = &call{request: &parcel{}, done: make(chan struct{})}
			}
			err = c.read()
		case 4:
			_, err = io.Copy(io.Discard, &fetched{line: l})
		}
		if err == nil && protocol%5 > 0 && protocol%5 < 4 {
			t.Error("it ended without a reason")
		}
	})
}

// closed is a peer without a listener.
func closed(t *testing.T) *Peer {
	p := &Peer{
		o:      Options{Node: 1, Patience: time.Minute, Raft: func(*raftpb.Message) {}},
		log:    slog.New(slog.DiscardHandler),
		alone:  make(chan struct{}),
		served: map[*served]struct{}{},
	}
	p.ctx, p.stop = context.WithCancel(t.Context())
	p.handling, p.hurry = context.WithCancel(p.ctx)
	p.handlers = map[string]Handler{
		"echo": func(_ context.Context, _ uint64, body []byte) ([]byte, error) { return body, nil },
	}
	return p
}
