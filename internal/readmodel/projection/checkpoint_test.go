package projection

import (
	"testing"
	"testing/synctest"
	"time"
)

func TestFailedCheckpointIsRetriedWithoutAWrite(t *testing.T) {
	requireSQLite(t)
	synctest.Test(t, func(t *testing.T) {
		s := open(t, Options{Dir: t.TempDir()})
		created, _ := oneTaskInstance(firstKey + 20)
		feed(t, s, 1, 1, created...)
		wait(t, s, 1, 1)
		runCheckpoints := func(wal string) {
			s.mu.Lock()
			s.checkpoints.wal = wal
			s.mu.Unlock()
			time.Sleep(3 * checkpointInterval) // advances the fake clock
			synctest.Wait()
		}
		runCheckpoints(t.TempDir()) // a directory cannot be opened for writing
		if s.Err() == nil || s.Durable(1) != 0 {
			t.Fatalf("during the fault: error %v, durable position %d", s.Err(), s.Durable(1))
		}
		runCheckpoints(s.file + "-wal")
		if s.Err() != nil || s.Durable(1) != 1 {
			t.Errorf("after the fault: error %v, durable position %d", s.Err(), s.Durable(1))
		}
	})
}
