package peer

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
)

const (
	maxName = 100 // characters of a call's name
	// maxAsked bounds what the requests on a line take together until they are answered, in bytes, and maxAnswers the
	// answers that have not left yet. A call counts for callCost at least, so that their number has a bound too.
	maxAsked   = 2 * MaxBody
	maxAnswers = 2 * MaxBody
	callCost   = 16 << 10
)

func cost(body int) int64 { return int64(max(body, callCost)) }

// Call asks the node at an address and waits for its answer until ctx ends; then the other's handler is told so. It may
// be called by many at once. The body must not be changed before it returns.
func (p *Peer) Call(ctx context.Context, address, name string, body []byte) ([]byte, error) {
	if len(body) > MaxBody || len(name) > maxName {
		return nil, &Refusal{fmt.Sprintf("the request %.100s has %d bytes, and a node takes %d", name, len(body), MaxBody)}
	}
	if ctx.Err() != nil {
		return nil, unreachable(address, context.Cause(ctx))
	}
	for range 3 { // a connection may turn out to be over before it has carried anything
		line, err := p.caller(address).connect(ctx)
		if err != nil {
			return nil, unreachable(address, err)
		}
		if answer, err := line.call(ctx, name, body); !errors.Is(err, errEnded) {
			return answer, err
		}
	}
	return nil, unreachable(address, errEnded)
}

// calls are those that this node makes over one line.
type calls struct {
	address string
	line    *line
	out     outbox
	room    *semaphore.Weighted

	mu     sync.Mutex
	open   map[uint64]*call // until the answer comes, also when nobody waits for it any more
	last   uint64
	closed bool // no further calls
}

// A call that was sent.
type call struct {
	request *parcel
	answer  body
	kind    kind
	done    chan struct{} // the answer is there
}

// errEnded means that a request did not leave before its line was over.
var errEnded = errors.New("the connection has ended")

func (c *calls) call(ctx context.Context, name string, body []byte) ([]byte, error) {
	if err := c.enter(ctx, cost(len(body))); err != nil {
		return nil, err
	}
	o := &call{request: &parcel{kind: request, head: appendHead(nil, ctx, name), body: body}, done: make(chan struct{})}
	c.mu.Lock()
	if c.closed {
		c.mu.Unlock()
		c.room.Release(cost(len(body)))
		return nil, errEnded
	}
	c.last++
	o.request.id = c.last
	c.open[c.last] = o
	c.mu.Unlock()
	c.out.post(o.request)
	select {
	case <-o.done:
		if o.kind == lost && isOver(ctx) {
			return nil, unanswered(c.address, context.Cause(ctx))
		}
		return c.result(o)
	case <-ctx.Done():
		return c.giveUp(o, context.Cause(ctx))
	case <-c.line.ctx.Done():
		return c.ended(o)
	}
}

// isOver tells whether the time of a call is over. The other side may notice it before the timer here goes off.
func isOver(ctx context.Context) bool {
	if end, ok := ctx.Deadline(); ok && !time.Now().Before(end) {
		<-ctx.Done()
	}
	return ctx.Err() != nil
}

// enter waits until there is room for a request.
func (c *calls) enter(ctx context.Context, cost int64) error {
	if c.room.TryAcquire(cost) {
		return nil
	}
	either, stop := context.WithCancel(ctx)
	defer stop()
	defer context.AfterFunc(c.line.ctx, stop)()
	switch err := c.room.Acquire(either, cost); {
	case err == nil:
		return nil
	case ctx.Err() != nil:
		return unreachable(c.address, context.Cause(ctx))
	default:
		return errEnded
	}
}

// appendHead writes what stands before a request's body: how many microseconds it has left (0: no end), and its name.
func appendHead(buf []byte, ctx context.Context, name string) []byte {
	left := time.Duration(0)
	if end, ok := ctx.Deadline(); ok {
		left = max(time.Until(end), time.Microsecond)
	}
	buf = binary.AppendUvarint(buf, uint64(left.Microseconds()))
	return append(binary.AppendUvarint(buf, uint64(len(name))), name...)
}

func (c *calls) result(o *call) ([]byte, error) {
	if o.kind == answer {
		return o.answer.bytes, nil
	}
	text := string(o.answer.bytes)
	switch o.kind {
	case refusal:
		return nil, &Refusal{text}
	case unserved:
		return nil, unreachable(c.address, errors.New(text))
	default:
		return nil, unanswered(c.address, errors.New(text))
	}
}

// giveUp ends a call whose caller does not wait any longer.
func (c *calls) giveUp(o *call, cause error) ([]byte, error) {
	begun, gone := c.out.withdraw(o.request)
	if !begun {
		c.close(o.request.id)
		return nil, unreachable(c.address, cause)
	}
	select {
	case <-o.done: // just in time
		if o.kind != lost {
			return c.result(o)
		}
	default:
		c.out.post(&parcel{kind: cancel, id: o.request.id})
	}
	if !gone { // the other has only a part of it, and hands on nothing but the whole
		return nil, unreachable(c.address, cause)
	}
	return nil, unanswered(c.address, cause)
}

// ended tells what became of a call whose line is over.
func (c *calls) ended(o *call) ([]byte, error) {
	if _, gone := c.out.withdraw(o.request); !gone {
		return nil, errEnded
	}
	select {
	case <-o.done:
		return c.result(o)
	default:
		return nil, unanswered(c.address, context.Cause(c.line.ctx))
	}
}

// close forgets a call.
func (c *calls) close(id uint64) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if o := c.open[id]; o != nil {
		delete(c.open, id)
		c.room.Release(cost(len(o.request.body)))
	}
	if c.closed && len(c.open) == 0 {
		c.line.end(errUnused)
	}
}

// unused is asked by the watch: a line without calls may be given up.
func (c *calls) unused() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.open) > 0 {
		return false
	}
	c.closed = true
	return true
}

// next is what the line writes.
func (c *calls) next(buf []byte) []byte {
	c.mu.Lock()
	open := len(c.open)
	c.mu.Unlock()
	return c.out.write(buf, open)
}

// read takes the answers.
func (c *calls) read() error {
	var scratch []byte
	for {
		k, payload, err := readFrame(c.line.in, longestFrame, scratch)
		if err == nil {
			err = c.take(k, payload)
		}
		if err != nil {
			return err
		}
		scratch = payload
	}
}

func (c *calls) take(k kind, payload []byte) error {
	if k == goodbye {
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.closed = true; len(c.open) == 0 {
			return errUnused
		}
		return nil
	}
	f := fields{rest: payload, ok: true}
	id := f.number()
	c.mu.Lock()
	o := c.open[id]
	c.mu.Unlock()
	switch {
	case o == nil:
		return errMangled
	case k == more && o.kind != 0:
		f.ok = f.ok && o.answer.add(f.rest)
	case (k == answer || k == refusal || k == unserved || k == lost) && o.kind == 0:
		o.kind, o.answer = k, f.body()
	default:
		return errMangled
	}
	if !f.ok {
		return errMangled
	}
	if o.answer.whole() {
		close(o.done)
		c.close(id)
	}
	return nil
}
