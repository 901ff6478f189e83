package peer

import (
	"context"
	"fmt"
	"runtime/debug"
	"sync"
	"time"

	"golang.org/x/sync/semaphore"
)

// Serve has a handler answer the calls of a name. Until then, callers get ErrUnreachable, as nothing was done and it
// may be about to come.
func (p *Peer) Serve(name string, handle Handler) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handlers[name] = handle
}

// served are the calls of another node over one line. Each gets exactly one answer, whatever happens to it.
type served struct {
	p    *Peer
	line *line
	out  outbox
	room *semaphore.Weighted // of answers on their way
	ctx  context.Context     // of the handlers

	mu    sync.Mutex
	open  map[uint64]*asked // until there is an answer
	taken int64             // what they cost
	came  int               // since the line was written to last
}

// asked is a call that came in, or is coming in.
type asked struct {
	time time.Duration // that the caller waits; 0: no end
	name string
	body body
	stop context.CancelFunc // nil: it has not come in whole
}

func (p *Peer) serve(l *line) error {
	s := &served{p: p, line: l, out: outbox{line: l}, room: semaphore.NewWeighted(maxAnswers), open: map[uint64]*asked{}}
	ctx, stop := context.WithCancel(p.handling)
	defer stop()
	s.ctx = ctx
	p.enter(s)
	defer p.leave(s)
	p.running.Go(func() { l.write(s.next) })
	var scratch []byte
	for {
		k, payload, err := readFrame(l.in, longestFrame, scratch)
		if err == nil {
			err = s.take(k, payload)
		}
		if err != nil {
			return err
		}
		scratch = payload
	}
}

// next is what the line writes.
func (s *served) next(buf []byte) []byte {
	s.mu.Lock()
	open := len(s.open) + s.came
	s.came = 0
	s.mu.Unlock()
	return s.out.write(buf, open)
}

func (s *served) take(k kind, payload []byte) error {
	f := fields{rest: payload, ok: true}
	id := f.number()
	s.mu.Lock()
	defer s.mu.Unlock()
	a := s.open[id]
	switch {
	case k == cancel:
		if a != nil && a.stop != nil {
			a.stop()
		} else if a != nil {
			s.reply(a, &parcel{kind: lost, id: id})
		}
		return nil
	case k == request && a == nil:
		a = &asked{time: time.Duration(f.number()) * time.Microsecond, name: f.text(maxName), body: f.body()}
		s.open[id] = a
		s.came++
		if s.taken += cost(a.body.size); s.taken > maxAsked {
			return fmt.Errorf("it asks for %d bytes at once, and may for %d", s.taken, maxAsked)
		}
	case k == more && a != nil && a.stop == nil:
		f.ok = f.ok && a.body.add(f.rest)
	default:
		return errMangled
	}
	if !f.ok {
		return errMangled
	}
	if a.body.whole() {
		s.begin(id, a)
	}
	return nil
}

// begin has a call handled that came in whole.
func (s *served) begin(id uint64, a *asked) {
	handle := s.p.admit(a.name)
	if handle == nil {
		s.reply(a, &parcel{kind: unserved, id: id, body: fmt.Appendf(nil, "calls of %q are not answered there now", a.name)})
		return
	}
	ctx := s.ctx
	if a.time > 0 {
		ctx, a.stop = context.WithTimeout(ctx, a.time)
	} else {
		ctx, a.stop = context.WithCancel(ctx)
	}
	s.p.running.Go(func() {
		defer a.stop()
		out := &parcel{id: id}
		out.kind, out.body = s.p.handle(ctx, handle, s.line.node, a)
		size := cost(len(out.body))
		if s.room.Acquire(s.line.ctx, size) != nil {
			return // nobody is there any more
		}
		out.left = func() { s.room.Release(size) }
		s.mu.Lock()
		defer s.mu.Unlock()
		s.reply(a, out)
	})
}

// reply sends the one answer of a call.
func (s *served) reply(a *asked, out *parcel) {
	delete(s.open, out.id)
	s.taken -= cost(a.body.size)
	s.out.post(out)
}

// admit finds the handler of a call, which handle runs then. nil: there is none, or no time for it.
func (p *Peer) admit(name string) Handler {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closing || p.handlers[name] == nil {
		return nil
	}
	p.busy.Add(1)
	return p.handlers[name]
}

// handle runs a handler. One that panics takes nobody with it; what it has done nobody knows.
func (p *Peer) handle(ctx context.Context, handle Handler, from uint64, a *asked) (k kind, out []byte) {
	defer p.busy.Done()
	defer func() {
		if r := recover(); r != nil {
			p.log.Error("a call of another node ended in a panic", "name", a.name, "panic", r, "stack", string(debug.Stack()))
			k, out = lost, fmt.Appendf(nil, "its handler of %q panicked", a.name)
		}
	}()
	out, err := handle(ctx, from, a.body.bytes)
	switch {
	case err != nil && ctx.Err() != nil: // it was stopped in the middle
		return lost, []byte("its handler was stopped")
	case err != nil:
		text := err.Error()
		return refusal, []byte(text[:min(len(text), MaxBody)])
	case len(out) > MaxBody:
		return lost, fmt.Appendf(nil, "the answer has %d bytes, and %d can be sent", len(out), MaxBody)
	}
	return answer, out
}

// enter notes a line of calls, for the farewell.
func (p *Peer) enter(s *served) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.served[s] = struct{}{}
	if p.closing {
		s.out.post(&parcel{kind: goodbye})
	}
}

func (p *Peer) leave(s *served) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.served, s)
	p.checkAlone()
}

func (p *Peer) checkAlone() {
	if p.closing && len(p.served) == 0 {
		select {
		case <-p.alone:
		default:
			close(p.alone)
		}
	}
}

// takeLeave stops the handlers, waits for them, and lets the callers have the answers. They close their lines then.
func (p *Peer) takeLeave() {
	p.hurry()
	p.busy.Wait()
	p.mu.Lock()
	for s := range p.served {
		s.out.post(&parcel{kind: goodbye})
	}
	p.checkAlone()
	p.mu.Unlock()
	select {
	case <-p.alone:
	case <-time.After(p.o.Patience):
	}
}
