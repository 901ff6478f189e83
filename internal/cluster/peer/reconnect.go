package peer

import (
	"context"
	"errors"
	"math/rand/v2"
	"time"
)

var (
	errUnused  = errors.New("nobody used it for a while")
	errUnknown = errors.New("its address is not known")
)

// run connects when there is something to send, and again when the connection breaks, after pauses that grow.
func (l *lane) run() {
	shortest, longest := l.p.o.Patience/10, l.p.o.Patience
	pause := shortest
	for reached := true; l.wanted(); {
		err := l.connect()
		if err == nil {
			l.tell(reached, true, nil)
			reached = true
			began := time.Now()
			l.line.write(l.next)
			if time.Since(began) > longest {
				pause = shortest
			}
			err = context.Cause(l.line.ctx)
		}
		if l.p.ctx.Err() != nil {
			return
		}
		if l.hangUp(!errors.Is(err, errUnused)) {
			l.tell(reached, false, err)
			reached = false
			l.rest(pause/2 + rand.N(pause))
			pause = min(2*pause, longest)
		}
	}
}

// wanted waits for something to send. false: there was nothing for a while, or the node closes, and the lane is over.
func (l *lane) wanted() bool {
	unused := time.NewTimer(idleTime)
	defer unused.Stop()
	for timeout := false; ; {
		l.p.mu.Lock()
		l.mu.Lock()
		some := len(l.queue) > 0
		if timeout && !some {
			l.over = true
			delete(l.p.lanes, l.laneKey)
		}
		l.mu.Unlock()
		l.p.mu.Unlock()
		if some || timeout {
			return some
		}
		select {
		case <-l.wake:
		case <-unused.C:
			timeout = true
		case <-l.p.ctx.Done():
			return false
		}
	}
}

func (l *lane) connect() error {
	select {
	case <-l.beckon: // it is being tried anyway
	default:
	}
	address := l.p.o.Address(l.node)
	if address == "" {
		return errUnknown
	}
	line, err := l.p.dial(l.p.ctx, address, protocolRaft, l.node)
	if err != nil {
		return err
	}
	line.unused = func() bool { return true } // a message that comes just now makes another one
	if err := l.p.keep(line); err != nil {
		return err
	}
	l.p.running.Go(func() {
		_, _, err := readFrame(line.in, 0, nil) // there are only beats in this direction
		line.end(err)
	})
	l.mu.Lock()
	defer l.mu.Unlock()
	l.line = line
	return nil
}

// hangUp forgets the connection. When it broke, what waits is old by the time of the next one: raft would rather begin
// anew.
func (l *lane) hangUp(away bool) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.line = nil
	if l.away = away; away {
		l.queue, l.bytes = nil, 0
	}
	return away
}

// rest waits before the next try, for less long when the node shows up by itself.
func (l *lane) rest(pause time.Duration) {
	select {
	case <-time.After(pause):
	case <-l.beckon:
	case <-l.p.ctx.Done():
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.away = false
}

// tell logs that a node has come or gone, once for both lanes.
func (l *lane) tell(before, now bool, err error) {
	switch {
	case before == now || l.weight != quick:
	case now:
		l.p.log.Info("a node is reached again", "node", name(l.node), "address", l.p.o.Address(l.node))
	default:
		l.p.log.Warn("a node is not reached", "node", name(l.node), "address", l.p.o.Address(l.node), "error", err)
	}
}
