package partition

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestPausedTimeSliceIsExtendedForLittleWork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) { // the fake clock does not advance
		for _, c := range []struct {
			pause                    time.Duration
			writesPerStep, wantSteps int
		}{{20 * time.Millisecond, 1, 64}, {20 * time.Millisecond, 100, 3}, {time.Second, 1, 0}} {
			steps, slice := 0, timeSlice{time.Now().Add(-c.pause), commandTime}
			for hasTime := slice.extended(func() int { return steps * c.writesPerStep }); hasTime(); {
				steps++
			}
			if steps != c.wantSteps {
				t.Errorf("%+v: ran %d steps", c, steps)
			}
		}
	})
}
