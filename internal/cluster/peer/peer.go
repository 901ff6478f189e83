package peer

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// The greatest sizes, in bytes.
const (
	MaxMessage = 256 << 20 // of a raft message, and so of an entry of the log
	MaxBody    = 64 << 20  // of a call's request or answer
)

const defaultPatience = 500 * time.Millisecond

// Options of a Peer. Listener and Node are needed; what a node does not offer to others may be nil.
type Options struct {
	Listener net.Listener // Close closes it
	// of the cluster, 32 characters at least. Further lines are secrets that are taken too. Empty: only nodes on this
	// machine
	Secret   []byte
	Node     uint64                   // this node's id, told to the others in each greeting
	Address  func(node uint64) string // where a node is, as host:port; empty: unknown. Asked before each connection
	Raft     func(m *raftpb.Message)  // a message came in; the next one of the same stream waits until it returns
	Copy     func(ctx context.Context, w io.Writer) error
	Patience time.Duration // how long a node may be silent before it counts as gone; 500 ms for 0
	Logger   *slog.Logger  // nil: the default one
}

// A Handler answers a call of a node. ctx ends when the caller does not wait any longer. An error reaches the caller as
// a *Refusal.
type Handler = func(ctx context.Context, from uint64, body []byte) ([]byte, error)

// Peer is this node's side of all that nodes say to each other.
type Peer struct {
	o     Options
	trust *trust
	log   *slog.Logger

	ctx     context.Context // ends when everything does
	stop    context.CancelFunc
	running sync.WaitGroup

	handling context.Context // of all handlers
	hurry    context.CancelFunc
	busy     sync.WaitGroup // handlers
	alone    chan struct{}  // closed when the node closes and no line of calls is left

	door    door
	lending atomic.Int32 // copies under way

	mu       sync.Mutex
	closing  bool
	handlers map[string]Handler
	lines    map[*line]struct{}
	served   map[*served]struct{}
	lanes    map[laneKey]*lane
	callers  map[string]*caller
}

// Open begins to listen.
func Open(o Options) (*Peer, error) {
	if o.Patience <= 0 {
		o.Patience = defaultPatience
	}
	if o.Address == nil {
		o.Address = func(uint64) string { return "" }
	}
	if o.Logger == nil {
		o.Logger = slog.Default()
	}
	t, err := newTrust(o.Secret)
	if err != nil {
		return nil, err
	}
	if t.open && !isLoopback(o.Listener.Addr()) {
		return nil, fmt.Errorf("nodes on several machines need a secret: %v can be reached from others, and without a "+
			"secret everybody there could join; make one with: openssl rand -hex 32", o.Listener.Addr())
	}
	p := &Peer{
		o:        o,
		trust:    t,
		log:      o.Logger,
		alone:    make(chan struct{}),
		handlers: map[string]Handler{},
		lines:    map[*line]struct{}{},
		served:   map[*served]struct{}{},
		lanes:    map[laneKey]*lane{},
		callers:  map[string]*caller{},
	}
	p.ctx, p.stop = context.WithCancel(context.Background())
	p.handling, p.hurry = context.WithCancel(p.ctx)
	p.running.Go(p.watch)
	p.running.Go(p.accept)
	return p, nil
}

// Close takes no more calls, ends the contexts of those that are being handled, waits for their handlers, gives the
// callers a moment to take the answers, and ends everything else.
func (p *Peer) Close() error {
	p.mu.Lock()
	before := p.closing
	p.closing = true
	p.mu.Unlock()
	if before {
		p.running.Wait()
		return nil
	}
	err := p.o.Listener.Close()
	p.takeLeave()
	p.mu.Lock()
	p.stop() // under the lock, as nobody starts anything after it
	p.mu.Unlock()
	p.running.Wait()
	if errors.Is(err, net.ErrClosed) {
		err = nil
	}
	return err
}

// start runs something that Close waits for, unless it is too late.
func (p *Peer) start(run func()) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.ctx.Err() != nil {
		return false
	}
	p.running.Go(run)
	return true
}

func isLoopback(a net.Addr) bool {
	tcp, ok := a.(*net.TCPAddr)
	return ok && tcp.IP.IsLoopback()
}
