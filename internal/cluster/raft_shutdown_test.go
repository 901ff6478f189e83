//go:build integration

package cluster

import (
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

// startClients creates instances concurrently on c; any error fails the test. The returned function stops the clients
// and returns the number created.
func (f *testCluster) startClients(c *Cluster, clients int) (end func() int) {
	stop, requests, done := make(chan struct{}), sync.WaitGroup{}, atomic.Int64{}
	for range clients {
		requests.Go(func() {
			for {
				select {
				case <-stop:
					return
				default:
				}
				ctx, cancel := context.WithTimeout(f.t.Context(), 30*time.Second)
				_, err := c.Execute(ctx, identity.Principal{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
				cancel()
				if err != nil {
					f.t.Errorf("command on a running node failed: %v", err)
					return
				}
				done.Add(1)
			}
		})
	}
	for done.Load() < 20 && !f.t.Failed() {
		<-time.After(time.Millisecond)
	}
	return func() int {
		close(stop)
		requests.Wait()
		return int(done.Load())
	}
}

// stopConcurrently stops the given nodes at the same time.
func (f *testCluster) stopConcurrently(nodes ...int) {
	f.t.Helper()
	var stopping sync.WaitGroup
	for _, i := range nodes {
		stopping.Go(func() { f.stop(i) })
	}
	stopping.Wait()
}

// One of the two stopped nodes is the Raft leader.
func TestStoppingTwoOfFiveNodesFailsNoCommand(t *testing.T) {
	f := newTestCluster(t, 5, 5)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	created := 0
	for range 3 {
		for len(f.nodes[0].raft.log.Load().Status().Members.GetVoters()) < 5 {
			<-time.After(10 * time.Millisecond)
		}
		leader := f.nodes[0].raft.log.Load().Status().Leader
		first := 0
		for i, c := range f.nodes {
			if c.raft.id == leader {
				first = i
			}
		}
		end := f.startClients(f.nodes[(first+2)%5], 8)
		f.stopConcurrently(first, (first+1)%5)
		created += end()
		f.start(first)
		f.start((first + 1) % 5)
	}
	f.expectInstances(created)
}

// A stopping node executes accepted commands or forwards them to the new leader.
func TestShutdownCompletesAcceptedCommands(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	created := 0
	for i, c := range f.nodes {
		f.awaitLoad(func(load []int) bool { return load[i] == 1 }, "the partitions are not spread")
		stopping, clients, done := atomic.Bool{}, sync.WaitGroup{}, atomic.Int64{}
		for range 100 {
			clients.Go(func() {
				for !stopping.Load() { // like the request gate
					ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
					_, err := c.Execute(ctx, identity.Principal{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
					cancel()
					if busy := (*engine.Rejection)(nil); errors.As(err, &busy) && busy.Code == engine.ResourceExhausted {
						continue // backpressure on a slow machine
					}
					if err != nil {
						t.Errorf("command on stopping node %d failed: %v", i, err)
						return
					}
					done.Add(1)
				}
			})
		}
		for done.Load() < 200 && !t.Failed() {
			<-time.After(time.Millisecond)
		}
		stopping.Store(true)
		f.stop(i)
		clients.Wait()
		created += int(done.Load())
		f.start(i)
	}
	f.expectInstances(created)
}

// When all nodes stop under load, none waits for a transfer, and every response is accurate.
func TestAllNodesShutDownConcurrently(t *testing.T) {
	f := newTestCluster(t, 0, 3)
	logged := &logBuffer{}
	f.log = slog.NewTextHandler(logged, nil)
	f.add(3)
	f.startAll()
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	var clients sync.WaitGroup
	var done, perhaps atomic.Int64
	for i := range 24 {
		c := f.nodes[i%3]
		clients.Go(func() {
			for {
				ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
				_, err := c.Execute(ctx, identity.Principal{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
				cancel()
				rejection := (*engine.Rejection)(nil)
				switch {
				case err == nil:
					done.Add(1)
				case errors.As(err, &rejection) && rejection.Code == engine.DeadlineExceeded:
					perhaps.Add(1)
				case errors.Is(err, ErrStopped):
					return
				case rejection == nil:
					t.Errorf("command failed: %v", err)
					return
				}
			}
		})
	}
	for done.Load() < 50 {
		<-time.After(time.Millisecond)
	}
	f.stopConcurrently(0, 1, 2)
	clients.Wait()
	if strings.Contains(logged.String(), "before all partitions were transferred") {
		t.Errorf("nodes waited for each other; log:\n%s", logged)
	}
	f.startAll()
	if n, least, most := f.countInstances(0), int(done.Load()), int(done.Load()+perhaps.Load()); n < least || n > most {
		t.Errorf("got %d instances, want %d to %d", n, least, most)
	}
}
