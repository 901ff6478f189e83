package partition

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/watermark"
)

// stepProgress tracks the scheduler's progress through queued steps. A command that exhausts its time slice is
// acknowledged before its remaining steps run. Searches wait until those steps have had one more slice, so that a short
// process instance appears to have run synchronously.
type stepProgress struct {
	queued watermark.Mark[int64] // last scheduler ticket issued to a command
	served watermark.Mark[int64] // all tickets up to this one have had a time slice
}

// Record updates the progress from a committed batch.
func (s *stepProgress) Record(lastTicket, servedBefore int64) {
	s.served.Advance(servedBefore - 1)
	s.queued.Advance(lastTicket)
}

// Wait blocks until all steps queued before the call have had a time slice. It returns nil early if stop is closed.
func (s *stepProgress) Wait(ctx context.Context, stop <-chan struct{}) error {
	if err := s.served.Wait(ctx, s.queued.Load(), stop); !errors.Is(err, watermark.ErrStopped) {
		return err
	}
	return nil
}

// WaitScheduled blocks until the queued steps of all commands acknowledged before the call have had a time slice.
func (p *Partition) WaitScheduled(ctx context.Context) error {
	if p.pauseRequested.Load() { // no steps run
		return p.Err()
	}
	if err := p.progress.Wait(ctx, p.background.Stopping()); err != nil {
		return err
	}
	return p.Err()
}
