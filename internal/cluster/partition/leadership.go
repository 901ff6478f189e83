package partition

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// Takeover describes how a node became the leader of a partition in a database.
type Takeover struct {
	Time         int64    // by the database's clock, in Unix milliseconds
	PreviousTime int64    // time of the previous leader's last batch, or 0
	Requests     []uint64 // result of the previous leader's HandOver
	// Confirm checks that no other node has written to the log since. If one has, it returns journal.ErrFenced.
	Confirm func() error
}

func (p *Partition) applyTakeover(t *Takeover) {
	p.lastID, p.prevLeaderTime, p.adopted = firstRequestID(t.Time), t.PreviousTime, map[uint64]chan result{}
	for _, id := range t.Requests {
		ch := make(chan result, 1)
		p.adopted[id] = ch
		p.waiting[id] = &request{id: id, committed: true, reply: func(v any, err error) { ch <- result{v, err} }}
	}
}

// needsConfirmation reports whether a response that wrote nothing could be wrong if another node has taken over. An
// activation without jobs is harmless, because the worker polls again.
func needsConfirmation(r response) bool {
	_, isActivation := r.value.(*engine.Activated)
	return !isActivation
}

// confirmLeadership returns ErrStopped unless this node certainly still leads the partition.
func (p *Partition) confirmLeadership() error {
	err := p.opts.Takeover.Confirm()
	if err == nil {
		return nil
	}
	if errors.Is(err, journal.ErrFenced) {
		p.fail(err)
	}
	return ErrStopped
}

// Moved is the error for a command that was executed but whose response, such as the result of an instance, is due only
// after the partition's handover. The caller continues with Await on the next leader.
type Moved struct {
	Request uint64
	Held    any // the response to use if Await returns nil
}

func (*Moved) Error() string { return "the partition has moved to another node" }

// HandOver stops the partition after committing its executed batches, and returns the ids of the requests to which it
// has responded with Moved.
func (p *Partition) HandOver() (requests []uint64) {
	p.isHandingOver.Store(true)
	err := p.Close()
	p.mu.Lock()
	defer p.mu.Unlock()
	for id, r := range p.waiting {
		if err != nil || p.commitErr != nil {
			r.reply(nil, UnknownOutcome(ErrStopped))
			continue
		}
		requests = append(requests, id)
		r.reply(nil, &Moved{Request: id, Held: r.heldResponse})
	}
	clear(p.waiting)
	return requests
}

// Await waits for the response to a request that the previous leader has executed.
func (p *Partition) Await(ctx context.Context, request uint64) (any, error) {
	if err := p.Err(); err != nil {
		return nil, ErrStopped
	}
	ch := p.adopted[request]
	if ch == nil {
		return nil, UnknownOutcome(&Moved{})
	}
	select {
	case r := <-ch:
		return r.value, r.err
	case <-ctx.Done():
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.waiting, request)
		return nil, errTimeout
	}
}
