package partition

import "time"

// The slices of time that commands and turns get. What finds no time is stored and takes turns, so that nobody waits long for anybody.
const (
	commandTime      = 5 * time.Millisecond
	batchTime        = 30 * time.Millisecond  // of all commands of a batch
	leastTime        = 200 * time.Microsecond // of a command, even then: a short instance needs no more
	roundTime        = 5 * time.Millisecond
	companyRoundTime = 2 * time.Millisecond   // while others send commands
	busyRoundTime    = time.Millisecond       // while a command waits
	companyStays     = 16                     // rounds
	idleTime         = 100 * time.Millisecond // after a round in which nobody could go on, as the disk is nearly full
	maxPutOff        = 8                      // times in a row that turns wait for commands
)

// slice is a stretch of time that is bounded.
type slice struct {
	begin  time.Time
	length time.Duration
}

func newSlice(length time.Duration) slice { return slice{time.Now(), length} }

func (s slice) rest() time.Duration { return s.length - time.Since(s.begin) }

func (s slice) left() bool { return s.rest() > 0 }

// inside tells whether a command waits in a lane.
func (p *Partition) inside() bool {
	for _, lane := range p.lanes {
		if len(lane) > 0 {
			return true
		}
	}
	return false
}
