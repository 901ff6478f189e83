package peer

import (
	"fmt"
	"sync"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"
)

// What waits for a connection, or for a slow one. More is dropped: raft sends again what matters.
const (
	maxWaiting      = 4096
	maxWaitingBytes = 64 << 20
)

// quick is the stream for what decides whether a leader is alive; heavy is for what may be large, and for what must not
// overtake it: an append that comes before the one it builds on is refused, and costs a round.
const (
	quick = iota
	heavy
)

type laneKey struct {
	node   uint64
	weight int
}

// A lane is a stream of raft messages to one node. It lives while there is something to say.
type lane struct {
	laneKey
	p      *Peer
	wake   chan struct{} // the queue is not empty any more
	beckon chan struct{} // the node has shown up

	mu    sync.Mutex
	queue []*raftpb.Message
	bytes int
	line  *line // nil: none yet
	away  bool  // the node was not reached; until the next try nothing is kept for it
	over  bool  // the lane takes nothing any more; the next message makes another one
}

// Send gives messages on their way and returns at once. What cannot be sent is lost, and so is what was on a connection
// that breaks. The messages must not be changed any more.
func (p *Peer) Send(messages []*raftpb.Message) {
	for _, m := range messages {
		key := laneKey{m.GetTo(), quick}
		switch m.GetType() {
		case raftpb.MsgApp, raftpb.MsgSnap, raftpb.MsgProp:
			key.weight = heavy
		}
		for {
			l := p.lane(key)
			if l == nil || l.push(m) {
				break
			}
		}
	}
}

// lane is nil when the node closes.
func (p *Peer) lane(key laneKey) *lane {
	p.mu.Lock()
	defer p.mu.Unlock()
	l := p.lanes[key]
	if l == nil && p.ctx.Err() == nil {
		l = &lane{laneKey: key, p: p, wake: make(chan struct{}, 1), beckon: make(chan struct{}, 1)}
		p.lanes[key] = l
		p.running.Go(l.run)
	}
	return l
}

// push is false when the lane is over.
func (l *lane) push(m *raftpb.Message) bool {
	size := weigh(m)
	l.mu.Lock()
	defer l.mu.Unlock()
	full := len(l.queue) >= maxWaiting || l.bytes+size > maxWaitingBytes && len(l.queue) > 0
	if l.over || l.away || full {
		return !l.over
	}
	l.queue = append(l.queue, m)
	l.bytes += size
	signal(l.wake)
	if l.line != nil {
		signal(l.line.wake)
	}
	return true
}

// weigh is about what a message takes, without counting every byte.
func weigh(m *raftpb.Message) int {
	n := 64 + len(m.GetContext()) + len(m.GetSnapshot().GetData())
	for _, e := range m.GetEntries() {
		n += 16 + len(e.GetData())
	}
	return n
}

// take removes about a piece from the front of the queue.
func (l *lane) take() []*raftpb.Message {
	l.mu.Lock()
	defer l.mu.Unlock()
	n := 0
	for size := 0; n < len(l.queue) && size < pieceSize; n++ {
		size += weigh(l.queue[n])
		l.bytes -= weigh(l.queue[n])
	}
	taken := l.queue[:n:n]
	if l.queue = l.queue[n:]; len(l.queue) == 0 {
		l.queue = nil
	}
	return taken
}

// next takes messages for the writer of the line.
func (l *lane) next(buf []byte) []byte {
	for _, m := range l.take() {
		start := len(buf)
		out, err := proto.MarshalOptions{}.MarshalAppend(begin(buf), m)
		if size := len(out) - start - headSize; err == nil && size > MaxMessage {
			err = fmt.Errorf("it has %d bytes and may have %d", size, MaxMessage)
		}
		if err != nil {
			l.p.log.Error("a raft message cannot be sent", "to", name(l.node), "type", m.GetType().String(), "error", err)
			continue
		}
		buf = closeFrame(out, start, message)
	}
	return buf
}

// receive takes the raft messages of a node.
func (p *Peer) receive(l *line) error {
	p.running.Go(func() { l.write(nothing) })
	var scratch []byte
	for {
		k, payload, err := readFrame(l.in, MaxMessage, scratch)
		if err != nil {
			return err
		}
		m, err := readMessage(k, payload)
		if err != nil {
			return err
		}
		if scratch = payload; cap(scratch) > 4<<20 { // the ordinary large message is 1 MiB
			scratch = nil
		}
		if m.GetTo() == p.o.Node && p.o.Raft != nil {
			p.o.Raft(m)
		}
	}
}

func readMessage(k kind, payload []byte) (*raftpb.Message, error) {
	if k != message {
		return nil, fmt.Errorf("a frame of kind %d among raft messages", k)
	}
	m := new(raftpb.Message)
	return m, proto.Unmarshal(payload, m)
}

// beckon tells the lanes to a node that has connected that it is worth a try.
func (p *Peer) beckon(node uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, weight := range []int{quick, heavy} {
		if l := p.lanes[laneKey{node, weight}]; l != nil {
			signal(l.beckon)
		}
	}
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}

// name is a node's id as people meet it.
func name(node uint64) string { return fmt.Sprintf("%x", node) }
