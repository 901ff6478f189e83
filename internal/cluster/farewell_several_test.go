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

// startClients lets clients create instances at a node until the function that it returns is called, which says how many there are. None of them may be refused.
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
					f.t.Errorf("a client of a node that stays is told: %v", err)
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

// stopConcurrently stops nodes at the same time.
func (f *testCluster) stopConcurrently(nodes ...int) {
	f.t.Helper()
	var stopping sync.WaitGroup
	for _, i := range nodes {
		stopping.Go(func() { f.stop(i) })
	}
	stopping.Wait()
}

// TestTwoOfFiveStopTogether, the one that leads among them, and the three that stay take over from both.
func TestTwoOfFiveStopTogether(t *testing.T) {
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

// TestCommandsThatANodeHasTakenAreCarriedOut, also when it stops: those that it does not get to any more by who decides then.
func TestCommandsThatANodeHasTakenAreCarriedOut(t *testing.T) {
	f := newTestCluster(t, 3, 3)
	deploy(t, f.nodes[0], "testdata/one-task.bpmn")
	created := 0
	for i, c := range f.nodes {
		f.awaitLoad(func(load []int) bool { return load[i] == 1 }, "the partitions are not spread")
		stopping, clients, done := atomic.Bool{}, sync.WaitGroup{}, atomic.Int64{}
		for range 100 {
			clients.Go(func() {
				for !stopping.Load() { // as a server does that takes no more requests
					ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
					_, err := c.Execute(ctx, identity.Principal{}, &engine.CreateInstance{ProcessID: "one-task", Version: -1})
					cancel()
					if busy := (*engine.Rejection)(nil); errors.As(err, &busy) && busy.Code == engine.ResourceExhausted {
						continue // a slow machine has too many of them
					}
					if err != nil {
						t.Errorf("a client of node %d, which stops, is told: %v", i, err)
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

// TestAllStopTogether, while clients ask all of them: no node waits for another that does not stay, and what clients are told is true.
func TestAllStopTogether(t *testing.T) {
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
					t.Errorf("a client is told: %v", err)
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
	if strings.Contains(logged.String(), "others have not taken over") {
		t.Errorf("nodes waited for each other, and said:\n%s", logged)
	}
	f.startAll()
	if n, least, most := f.countInstances(0), int(done.Load()), int(done.Load()+perhaps.Load()); n < least || n > most {
		t.Errorf("there are %d instances; clients were told of %d, and that there may be up to %d", n, least, most)
	}
}
