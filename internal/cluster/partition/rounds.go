package partition

import (
	"sync/atomic"
	"time"
)

// throttleLag is the read model lag above which rounds are throttled. It is below the lag at which commands are
// rejected.
const throttleLag = lagTarget / 4

// throttleInterval is the pause between throttled rounds.
const throttleInterval = 50 * time.Millisecond

// roundScheduler decides when scheduling rounds run between command batches. The processing loop owns it, except that
// the commit loop updates unsynced and synced.
type roundScheduler struct {
	hasQueuedSteps  bool          // whether stored steps await a scheduling round
	roundStalled    bool          // whether the last round made no progress
	awaitedTicket   int64         // last ticket of a command, until it has had a time slice; otherwise 0
	postponements   int           // consecutive batches that postponed a round
	contendedRounds int           // remaining rounds for which clients count as active
	throttledUntil  time.Time     // earliest start of the next round
	unsynced        atomic.Int32  // number of batches that are applied but not yet durable
	synced          chan struct{} // signaled when that number decreases
}

// roundWouldDelayCommands reports whether clients are active and several batches already await a sync. The next command
// would have to wait for all of them and the round.
func (s *roundScheduler) roundWouldDelayCommands() bool {
	return s.contendedRounds > 0 && s.unsynced.Load() > 1
}

// shouldRunRound reports whether a scheduling round runs next, and updates the fairness counters. Commands can postpone
// a round at most maxPostponements times.
func (s *roundScheduler) shouldRunRound(busy bool) bool {
	if !s.hasQueuedSteps {
		return false
	}
	if busy {
		s.contendedRounds = contentionWindow
	}
	if s.isThrottled() {
		return false
	}
	if s.roundWouldDelayCommands() && s.postponements < maxPostponements {
		if busy {
			s.postponements++
		}
		return false
	}
	s.postponements = 0
	s.contendedRounds = max(0, s.contendedRounds-1)
	return true
}

// throttleRounds pauses rounds while the read model lags, so that a looping process cannot delay searches or cause
// backpressure.
func (s *roundScheduler) throttleRounds(lag time.Duration) {
	if lag > throttleLag {
		s.throttledUntil = time.Now().Add(throttleInterval)
	}
}

func (s *roundScheduler) isThrottled() bool {
	return !s.throttledUntil.IsZero() && time.Now().Before(s.throttledUntil)
}
