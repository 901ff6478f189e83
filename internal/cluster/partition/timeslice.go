package partition

import "time"

// Time slices of commands and scheduling rounds. Steps that do not fit are stored for a later round.
const (
	commandTime        = 5 * time.Millisecond
	batchTime          = 30 * time.Millisecond  // all commands of a batch together
	minCommandTime     = 200 * time.Microsecond // minimum per command; enough for a short instance
	roundTime          = 5 * time.Millisecond
	contendedRoundTime = 2 * time.Millisecond   // round length while clients are active
	busyRoundTime      = time.Millisecond       // round length while a command is queued
	contentionWindow   = 16                     // rounds for which clients count as active after a command
	stallBackoff       = 100 * time.Millisecond // pause after a round that low disk space blocked
	maxPostponements   = 8                      // consecutive batches that may postpone a round
)

// timeSlice is a wall-clock time budget.
type timeSlice struct {
	begin  time.Time
	length time.Duration
}

func newTimeSlice(length time.Duration) timeSlice { return timeSlice{time.Now(), length} }

func (s timeSlice) remaining() time.Duration { return s.length - time.Since(s.begin) }

func (s timeSlice) hasTime() bool { return s.remaining() > 0 }

// A pause of the process, for garbage collection or because the machine is busy, can use up a time slice before much
// work is done. A short instance would then not appear to have run synchronously. Such a slice is extended until it
// reaches one of these limits.
const (
	extensionSteps  = 64
	extensionWrites = 256
	extensionTime   = 100 * time.Millisecond
)

// extended returns hasTime with that extension. writes returns the number of state writes so far.
func (s timeSlice) extended(writes func() int) func() bool {
	steps, writesBefore := 0, writes()
	return func() bool {
		steps++
		return s.hasTime() ||
			steps <= extensionSteps && writes()-writesBefore < extensionWrites && time.Since(s.begin) < extensionTime
	}
}

// hasQueuedCommands reports whether any priority queue is non-empty.
func (p *Partition) hasQueuedCommands() bool {
	for _, queue := range p.queues {
		if len(queue) > 0 {
			return true
		}
	}
	return false
}
