package cluster

import (
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// A partition fires at most 100 timers per command, so 600 instances leave a backlog on both partitions.
func TestPinClockWaitsForTimerBacklog(t *testing.T) {
	c := openIn(t, "", 2)
	defer c.Close()
	deploy(t, c, "testdata/paid.bpmn")
	const start = 1_900_000_000_000
	mustExecute(t, c, &engine.PinClock{At: start})
	startAndCorrelate(t, c, 0, 600)
	if got := countWhenIdle(t, c, "ACTIVE"); got != 600 {
		t.Fatalf("%d active instances, want 600", got)
	}
	mustExecute(t, c, &engine.PinClock{At: start + time.Hour.Milliseconds()})
	for partition := int32(1); partition <= 2; partition++ {
		err := c.journal.View(partition, func(tx *state.Tx) {
			tx.EachDue(0, func(due state.Due) bool {
				t.Errorf("partition %d has not processed %+v", partition, due)
				return false
			})
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
