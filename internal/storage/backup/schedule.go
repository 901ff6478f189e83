package backup

import (
	"time"

	"github.com/tutti-io/tutti/internal/service"
)

// Schedule takes backups in the background until Close. next returns the due time after the previous backup, or false
// to stop. The first backup, and one missed during downtime, starts immediately.
func (s *Repository) Schedule(next func(after time.Time) (time.Time, bool)) {
	s.background.Go(func() {
		ctx := s.background.Context()
		for last := s.Newest(); ctx.Err() == nil; {
			if !last.IsZero() {
				if at, ok := next(last); !ok || !service.Sleep(ctx, time.Until(at)) {
					return
				}
			}
			if s.opts.RunsSchedule != nil && !s.opts.RunsSchedule() {
				service.Sleep(ctx, time.Second)
			} else if other := s.lastScheduled(); other.After(last) { // another node ran the schedule until now
				last = other
			} else {
				if _, err := s.begin(Runtime, 0, true); err != nil && ctx.Err() == nil {
					s.opts.Logger.Error("Cannot start a scheduled backup.", "error", err)
				}
				last = time.Now()
			}
		}
	})
}

// lastScheduled returns the start of the newest scheduled backup that is running or completed, or the zero time.
func (s *Repository) lastScheduled() time.Time {
	for _, i := range s.List(Runtime) {
		if i.Scheduled && (i.State == InProgress || i.State == Completed) {
			return i.CreatedAt
		}
	}
	return time.Time{}
}
