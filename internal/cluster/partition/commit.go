package partition

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/service"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// pendingCommit is an executed batch that is not yet durable.
type pendingCommit struct {
	journal   *journal.Batch // nil if the batch wrote nothing
	out       *engine.Outcome
	time      int64    // execution time in Unix milliseconds
	isRound   bool     // whether the batch was a scheduling round
	permits   []permit // limiter capacity held by the batch's commands
	responses []response
}

// permit is a command's share of the limiter. It is released when the batch is durable, even if the response comes
// later.
type permit struct {
	priority Priority
	size     int
	request  *request
}

type response struct {
	request *request
	value   any
	err     error
}

// commitLoop waits for each batch to become durable, in order, and then publishes its effects and responses.
func (p *Partition) commitLoop() {
	for c := range p.commits {
		var leadershipErr error // set if a read-only batch may have seen stale state
		switch {
		case p.commitErr != nil:
		case c.journal != nil:
			if p.commitErr = p.publish(c); p.commitErr != nil {
				p.fail(p.commitErr)
				break
			}
			for _, r := range c.permits {
				r.request.committed = true
			}
		case p.opts.Takeover != nil && slices.ContainsFunc(c.responses, needsConfirmation):
			leadershipErr = p.confirmLeadership()
		}
		p.rounds.unsynced.Add(-1)
		service.Signal(p.rounds.synced)
		for _, r := range c.permits {
			p.limiter.release(r.priority, r.size)
		}
		for _, a := range c.responses {
			switch {
			case a.request.committed && (p.commitErr != nil || leadershipErr != nil): // only the response is lost
				a.request.reply(nil, UnknownOutcome(ErrStopped))
			case p.commitErr != nil:
				a.request.reply(nil, p.batchError(p.commitErr))
			case leadershipErr != nil:
				a.request.reply(nil, leadershipErr)
			default:
				a.request.reply(a.value, a.err)
			}
		}
	}
}

// publish waits until a batch is durable and passes its effects to the callbacks in Options.
func (p *Partition) publish(c *pendingCommit) error {
	if err := c.journal.Wait(); err != nil {
		return err
	}
	if p.opts.Feed != nil {
		if err := p.opts.Feed(c.out.Position, c.out.Records); err != nil {
			return err
		}
	}
	if p.opts.OnDurable != nil {
		p.opts.OnDurable(
			journal.Entry{Partition: p.opts.Number, Position: c.out.Position, Time: c.time, Records: c.out.Records})
	}
	if p.opts.Traces != nil {
		p.opts.Traces(c.out.Records)
	}
	if len(c.out.BatchSearches) > 0 && p.opts.OnBatchSearches != nil {
		p.opts.OnBatchSearches(c.out.BatchSearches)
	}
	p.stats.Records.Add(int64(len(c.out.Records)))
	p.position.Store(c.out.Position)
	if c.isRound {
		p.progress.Record(0, c.out.ServedBefore)
	} else {
		p.progress.Record(c.out.LastTicket, c.out.ServedBefore)
	}
	if c.out.Identity != nil && p.opts.OnIdentityChange != nil {
		p.opts.OnIdentityChange(c.out.Identity)
	}
	if len(c.out.Outgoing) > 0 && p.opts.Deliver != nil {
		p.opts.Deliver(c.out.Outgoing)
	}
	if len(c.out.AvailableJobs) > 0 && p.opts.OnJobsAvailable != nil {
		p.opts.OnJobsAvailable(c.out.AvailableJobs)
	}
	return nil
}
