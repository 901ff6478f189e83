//go:build integration

package cluster

import (
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
)

func TestDatabaseActivationThatCannotCommitTimesOutAndReleasesItsJob(t *testing.T) {
	f := newSinglePartition(t, nil)
	f.leader.jobs.timeoutOverride = 200 * time.Millisecond
	create(t, f.leader, "one-task")
	breakpoint := f.sql.SetBreakpoint("INSERT ON tutti.log", "TRUE")
	if _, err := activateWork(t, f.leader, -1); !hasUnknownOutcome(err) {
		t.Errorf("got %v, want DeadlineExceeded", err)
	}
	breakpoint.Release()
	awaitWork(t, f.leader)
}

func TestDatabaseLongPollEndsWhileItsActivationCannotCommit(t *testing.T) {
	f := newSinglePartition(t, func(o *Options) { o.skipSweeps = true })
	poller := &f.leader.jobs
	poller.timeoutOverride = 200 * time.Millisecond
	cmd := workActivation(60_000)
	waiter := poller.polls.register(cmd.Queues())
	poller.polls.park(waiter, identity.Principal{}, cmd)
	breakpoint, created := f.stallCreation() // the creation's batch activates the job for the poll
	if jobs := poller.endWait(waiter).Jobs; len(jobs) > 0 {
		t.Errorf("got %v before the commit", jobs)
	}
	breakpoint.Release()
	check(t, <-created)
	awaitWork(t, f.leader)
}

func workActivation(waitMillis int64) *engine.ActivateJobs {
	return &engine.ActivateJobs{
		Type: "work", Timeout: 600_000, Max: 1, Tenants: []string{engine.DefaultTenant}, Wait: waitMillis,
	}
}

func activateWork(t *testing.T, c *Cluster, waitMillis int64) (any, error) {
	return c.Execute(t.Context(), identity.Principal{}, workActivation(waitMillis))
}

func awaitWork(t *testing.T, c *Cluster) {
	eventually(t, "the job can be activated", func() bool {
		got, err := activateWork(t, c, -1)
		return err == nil && len(got.(*engine.Activated).Jobs) == 1
	})
}
