//go:build integration

package cluster

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// During a rolling restart every command is executed once and none has an unknown outcome.
func TestRollingRestartFailsNoCommand(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	created := 0
	for i := range f.nodes {
		asked := f.nodes[(i+1)%3]
		stop, clients, done := make(chan struct{}), sync.WaitGroup{}, atomic.Int64{}
		for range 8 {
			clients.Go(func() {
				for {
					select {
					case <-stop:
						return
					default:
					}
					ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
					_, err := asked.Execute(ctx, identity.Principal{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
					cancel()
					if err != nil {
						t.Errorf("command failed during the restart of node %d: %v", i, err)
						return
					}
					done.Add(1)
				}
			})
		}
		for done.Load() < 20 {
			<-time.After(time.Millisecond)
		}
		f.stop(i)
		f.start(i)
		close(stop)
		clients.Wait()
		created += int(done.Load())
	}
	f.expectInstances(created)
}
