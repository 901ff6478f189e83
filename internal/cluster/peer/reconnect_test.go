package peer

import (
	"testing"
	"testing/synctest"
	"time"

	"go.etcd.io/raft/v3/raftpb"
)

// TestANodeThatIsAwayIsTriedNowAndThen goes through minutes in no time: nobody dials in it, as the address is not
// known.
func TestANodeThatIsAwayIsTriedNowAndThen(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := closed(t)
		p.o.Patience, p.lanes = 500*time.Millisecond, map[laneKey]*lane{}
		tries := 0
		p.o.Address = func(uint64) string { tries++; return "" }
		heartbeat := []*raftpb.Message{{To: new(uint64(2)), Type: new(raftpb.MsgHeartbeat)}}
		for range 20 * 60 { // a minute of raft
			p.Send(heartbeat)
			time.Sleep(50 * time.Millisecond)
		}
		synctest.Wait()
		if tries < 60 || tries > 250 {
			t.Errorf("%d tries in a minute, want one or some a second", tries)
		}
		p.beckon(2)
		before := tries
		p.Send(heartbeat)
		synctest.Wait()
		p.Send(heartbeat)
		synctest.Wait()
		if tries == before {
			t.Error("the node has shown up, and is not tried at once")
		}
		time.Sleep(3 * idleTime) // nobody has anything to say to it any more
		synctest.Wait()
		if len(p.lanes) > 0 {
			t.Error("a lane that nobody uses is kept")
		}
		p.stop()
		p.running.Wait()
	})
}
