package partition

import (
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// pendingCommit is an executed batch that is not yet durable.
type commit struct {
	journal *journal.Batch // nil if the batch wrote nothing
	out     *engine.Outcome
	round   bool   // whether the batch was a scheduling round
	room    []room // limiter capacity held by the batch's commands
	answers []answer
}

// permit is a command's share of the limiter. It is released when the batch is durable, even if the response comes
// later.
type room struct {
	lane Lane
	size int
	of   *request
}

type answer struct {
	to    *request
	value any
	err   error
}

// commitLoop waits for each batch to become durable, in order, and then publishes its effects and responses.
func (p *Partition) commit() {
	var broken error
	for c := range p.commits {
		var doubt error // set if a read-only batch may have seen stale state
		switch {
		case broken != nil:
		case c.journal != nil:
			if broken = p.release(c); broken != nil {
				p.fail(broken)
				break
			}
			for _, r := range c.room {
				r.of.counts = true
			}
		case p.o.Confirm != nil && len(c.answers) > 0:
			doubt = p.o.Confirm()
		}
		p.under.Add(-1)
		select {
		case p.landed <- struct{}{}:
		default:
		}
		for _, r := range c.room {
			p.limiter.leave(r.lane, r.size)
		}
		for _, a := range c.answers {
			switch {
			case broken != nil && a.to.counts: // the command committed earlier; only its response is lost
				a.to.reply(nil, unknown(p.Err()))
			case broken != nil:
				a.to.reply(nil, p.fate(broken))
			case doubt != nil:
				a.to.reply(nil, doubt)
			default:
				a.to.reply(a.value, a.err)
			}
		}
	}
}

// publish waits until a batch is durable and passes its effects to the callbacks in Options.
func (p *Partition) release(c *commit) error {
	if err := c.journal.Wait(); err != nil {
		return err
	}
	if p.o.Feed != nil {
		if err := p.o.Feed(c.out.Position, c.out.Records); err != nil {
			return err
		}
	}
	if p.o.Traces != nil {
		p.o.Traces(c.out.Records)
	}
	p.stats.Records.Add(int64(len(c.out.Records)))
	p.position.Store(c.out.Position)
	if c.round {
		p.turned.Note(0, c.out.ServedBefore)
	} else {
		p.turned.Note(c.out.LastTicket, c.out.ServedBefore)
	}
	if c.out.Identity != nil && p.o.People != nil {
		p.o.People(c.out.Identity)
	}
	if len(c.out.Outgoing) > 0 && p.o.Deliver != nil {
		p.o.Deliver(c.out.Outgoing)
	}
	if len(c.out.AvailableJobs) > 0 && p.o.Work != nil {
		p.o.Work(c.out.AvailableJobs)
	}
	return nil
}
