package cluster

import (
	"context"
	"log/slog"
	"os"
	"runtime"
	"sync"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/fairshare"
)

// A worker disconnects just as a job arrives. The next worker must get the job although the clock is pinned.
func TestCanceledPollReleasesJobs(t *testing.T) {
	c := openIn(t, "", 2)
	defer c.Close()
	deploy(t, c, "testdata/one-task.bpmn")
	mustExecute(t, c, &engine.PinClock{At: 1_900_000_000_000})
	lost := 0
	for round := range 200 {
		ctx, leave := context.WithCancel(t.Context())
		got := make(chan int)
		go func() {
			response, err := c.Execute(ctx, identity.Principal{}, &engine.ActivateJobs{
				Type:    "work",
				Worker:  "gone",
				Timeout: 60_000,
				Max:     1,
				Tenants: []string{engine.DefaultTenant},
				Wait:    60_000,
			})
			if err != nil { // canceled before activation
				got <- 0
				return
			}
			got <- len(response.(*engine.Activated).Jobs)
		}()
		if round%2 == 0 { // alternate between canceling during and after creation
			go leave()
		}
		create(t, c, "one-task")
		leave()
		if <-got > 0 { // the response won the race; releasing is up to the transport
			lost++
			continue
		}
		if n := completeJobs(t, c, 1, 10*time.Second); n != 1 {
			t.Fatalf("the job of a canceled poll is locked: the next one got %d", n)
		}
	}
	if lost == 200 {
		t.Error("no poll was canceled in time")
	}
}

// Polls without permission, including one that lost it while parked, are queued ahead of the authorized poll.
func TestJobReachesAuthorizedPoll(t *testing.T) {
	c, err := Open(Options{
		Partitions: 2,
		Logger:     slog.New(slog.DiscardHandler),
		Checks:     identity.Checks{Authorizations: true},
	})
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	as := func(name string) identity.Principal {
		return identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: name}}
	}
	must := func(principal string, cmd engine.Command) any {
		t.Helper()
		v, err := c.Execute(t.Context(), as(principal), cmd)
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
	must("", &globaltables.CreateAdmin{User: identity.User{Username: "ada", Password: []byte("hash")}})
	may := func(name, process string) int64 {
		v := must("ada", &globaltables.ChangeAuthorization{
			Change: globaltables.Create,
			Authorization: identity.Authorization{Owner: as(name).Ref, Resource: "PROCESS_DEFINITION", ID: process,
				Permissions: []identity.Permission{"UPDATE_PROCESS_INSTANCE"}},
		})
		return v.(*identity.Authorization).Key
	}
	for _, name := range []string{"other", "former", "worker"} {
		must("ada", &globaltables.ChangeUser{
			Change: globaltables.Create,
			User:   identity.User{Username: name, Password: []byte("hash")},
		})
	}
	content, err := os.ReadFile("testdata/one-task.bpmn")
	if err != nil {
		t.Fatal(err)
	}
	deployment, rejection := deployment.Prepare("", []*deployment.File{{Name: "one-task.bpmn", Content: content}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	must("ada", deployment)
	may("other", "another-process")
	right := may("former", "one-task")
	may("worker", "one-task")

	ctx, end := context.WithCancel(t.Context())
	defer end()
	got := make(chan string, 100)
	waits := func(name string) {
		before := parkedPolls(c)
		go func() {
			v, err := c.Execute(ctx, as(name), &engine.ActivateJobs{
				Type:    "work",
				Worker:  name,
				Timeout: 60_000,
				Max:     1,
				Tenants: []string{engine.DefaultTenant},
				Wait:    600_000,
			})
			if err == nil && len(v.(*engine.Activated).Jobs) > 0 {
				got <- name
			}
		}()
		for parkedPolls(c) == before { // until parked, a poll uses its initial permissions
			runtime.Gosched()
		}
	}
	for range 30 {
		waits("other")
	}
	waits("former")
	must("ada", &globaltables.ChangeAuthorization{
		Change:        globaltables.Delete,
		Authorization: identity.Authorization{Key: right},
	})
	waits("worker")
	must("ada", &engine.CreateInstance{ProcessID: "one-task", Version: -1})
	if principal := <-got; principal != "worker" {
		t.Errorf("%s got a job without permission", principal)
	}
}

func TestParkedPollIsServedInCreatingBatch(t *testing.T) {
	c := openIn(t, "", 1)
	defer c.Close()
	deploy(t, c, "testdata/one-task.bpmn")
	got := make(chan int)
	for _, most := range []int{1, 5} {
		go func() {
			v, err := c.Execute(t.Context(), identity.Principal{}, &engine.ActivateJobs{
				Type:    "work",
				Worker:  "w",
				Timeout: 60_000,
				Max:     most,
				Tenants: []string{engine.DefaultTenant},
				Wait:    600_000,
			})
			if err != nil {
				t.Error(err)
			}
			got <- len(v.(*engine.Activated).Jobs)
		}()
	}
	for parkedPolls(c) < 2 {
		runtime.Gosched()
	}
	before := c.partitions()[0].local.Load().Position()
	for i := range 2 {
		create(t, c, "one-task")
		if n := <-got; n != 1 {
			t.Errorf("%d jobs came", n)
		}
		if now := c.partitions()[0].local.Load().Position(); now != before+int64(i)+1 {
			t.Errorf("after %d instances there are %d batches", i+1, now-before)
		}
	}
}

// parkedPolls returns the number of parked long polls.
func parkedPolls(c *Cluster) (n int) {
	c.jobs.polls.mu.Lock()
	defer c.jobs.polls.mu.Unlock()
	for _, q := range c.jobs.polls.waiting {
		for _, it := range q.polls {
			if it.cmd != nil {
				n++
			}
		}
	}
	return n
}

func TestEmptyQueueIsCachedUntilAnnouncement(t *testing.T) {
	var jp jobPoller
	p, source := &jp.polls, jobSource{partition: 1}
	queues := []engine.JobQueue{{Tenant: "a", Type: "work"}, {Tenant: "b", Type: "work"}}
	first, second, earlier := p.register(queues), p.register(queues), jp.empty.marksOf(source, queues)
	if earlier.areEmpty() {
		t.Error("queues are known empty before any poll")
	}
	earlier.setEmpty()
	if !jp.empty.marksOf(source, queues).areEmpty() || jp.empty.marksOf(jobSource{partition: 2}, queues).areEmpty() {
		t.Error("the queues must be known empty on partition 1 only")
	}
	jp.announce(1, queues[1:])
	earlier.setEmpty()
	if jp.empty.marksOf(source, queues).areEmpty() {
		t.Error("a poll from before the announcement marked the queues empty")
	}
	<-first.woken
	p.unregister(first)
	<-second.woken // forwarded by the first poll
	p.unregister(second)
	if len(p.waiting) > 0 {
		t.Errorf("after unregistering, %d queues are left", len(p.waiting))
	}
}

// An older poll without leases must neither get a leased job nor absorb its announcement.
func TestLeasedJobReachesLeasingPoll(t *testing.T) {
	c := openIn(t, "", 1)
	defer c.Close()
	deploy(t, c, "testdata/one-task.bpmn")
	create(t, c, "one-task")
	poll := func(withLease bool) <-chan []engine.ActivatedJob {
		jobs := make(chan []engine.ActivatedJob, 1)
		go func() {
			defer close(jobs)
			v, err := c.Execute(t.Context(), identity.Principal{}, &engine.ActivateJobs{Type: "work", Timeout: 600_000, Max: 1,
				Tenants: []string{engine.DefaultTenant}, Wait: 20_000, WithLease: withLease})
			if err == nil {
				jobs <- v.(*engine.Activated).Jobs
			}
		}()
		return jobs
	}
	awaitParked := func(n int) {
		for parked := false; !parked; runtime.Gosched() {
			c.jobs.polls.mu.Lock()
			q := c.jobs.polls.waiting[engine.JobQueue{Tenant: engine.DefaultTenant, Type: "work"}]
			parked = q != nil && len(q.polls) == n && q.polls[n-1].cmd != nil
			c.jobs.polls.mu.Unlock()
		}
	}
	first := (<-poll(true))[0]
	plain := poll(false)
	awaitParked(1)
	leasing := poll(true)
	awaitParked(2)
	mustExecute(t, c, &engine.FailJob{Key: first.Key, Retries: 1, LeaseToken: first.LeaseToken})
	if got := <-leasing; len(got) != 1 || got[0].Key != first.Key || got[0].LeaseToken == first.LeaseToken {
		t.Errorf("the poll with leases got %v", got)
	}
	create(t, c, "one-task")
	if got := <-plain; len(got) != 1 || got[0].LeaseToken != "" {
		t.Errorf("the poll without leases got %v", got)
	}
}

func TestOneCallerCannotTakeAllPolls(t *testing.T) {
	c := openIn(t, "", 1)
	defer c.Close()
	c.jobs.slots = fairshare.NewSlots[identity.Ref](2)
	ctx, end := context.WithCancel(t.Context())
	var polls sync.WaitGroup
	defer polls.Wait()
	defer end()
	poll := func(name string) {
		_, _ = c.Execute(ctx, identity.Principal{Ref: identity.Ref{Type: identity.TypeUser, ID: name}},
			&engine.ActivateJobs{Type: "work", Timeout: 1, Max: 1, Tenants: []string{engine.DefaultTenant}, Wait: 3_600_000})
	}
	for i, name := range []string{"bo", "ada"} {
		polls.Go(func() { poll(name) })
		for parkedPolls(c) <= i {
			runtime.Gosched()
		}
		poll(name) // hangs if the second poll waits too
	}
}
