package partition

import "time"

// Time slices of commands and scheduling rounds. Steps that do not fit are stored for a later round.
const (
	commandTime      = 5 * time.Millisecond
	batchTime        = 30 * time.Millisecond  // all commands of a batch together
	leastTime        = 200 * time.Microsecond // minimum per command; enough for a short instance
	roundTime        = 5 * time.Millisecond
	companyRoundTime = 2 * time.Millisecond   // round length while clients are active
	busyRoundTime    = time.Millisecond       // round length while a command is queued
	companyStays     = 16                     // rounds for which clients count as active after a command
	idleTime         = 100 * time.Millisecond // pause after a round that low disk space blocked
	maxPutOff        = 8                      // consecutive batches that may postpone a round
)

// timeSlice is a wall-clock time budget.
type slice struct {
	begin  time.Time
	length time.Duration
}

func newSlice(length time.Duration) slice { return slice{time.Now(), length} }

func (s slice) rest() time.Duration { return s.length - time.Since(s.begin) }

func (s slice) left() bool { return s.rest() > 0 }

// hasQueuedCommands reports whether any priority queue is non-empty.
func (p *Partition) inside() bool {
	for _, lane := range p.lanes {
		if len(lane) > 0 {
			return true
		}
	}
	return false
}
