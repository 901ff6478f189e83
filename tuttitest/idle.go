package tuttitest

import (
	"context"
	"fmt"
	"time"
)

// idleTimeout bounds the wait for the cluster to become idle.
const idleTimeout = 30 * time.Second

// WaitIdle runs the cluster, mocks and workers until no work remains. The other methods call it automatically; call it
// after using the API directly.
func (c *Cluster) WaitIdle() {
	c.t.Helper()
	ctx, cancel := context.WithTimeout(c.ctx, idleTimeout)
	defer cancel()
	for done := 0; ; {
		c.dirty.Store(false)
		c.adoptExternalClock()
		rest, err := c.cluster.WaitIdle(ctx)
		if err != nil {
			if ctx.Err() != nil {
				c.t.Fatalf("the cluster did not become idle within %v: check for a loop through a zero-length timer or a message",
					idleTimeout)
			}
			c.t.Fatalf("waiting for the cluster to become idle: %v", err)
		}
		if !c.workers.waitIdle(ctx) {
			c.t.Fatalf("a handler of a worker did not end within %v: does it wait for something that the test does later?",
				idleTimeout)
		}
		n := 0
		if rest.NewJobs || c.pollMocks {
			var last string
			if n, last = c.runMocks(ctx); done+n > c.maxJobs {
				c.t.Fatalf("one action of the test made more than %d jobs, the last of type %q: is there a way out of the loop?",
					c.maxJobs, last)
			}
			done += n
			c.pollMocks = n > 0
		}
		if n == 0 && !c.dirty.Load() {
			c.nextDue = rest.NextDue
			clear(c.views)
			return
		}
	}
}

// initialPollDelay is how long sendAndPoll waits before its first poll.
const initialPollDelay = 500 * time.Microsecond

// sendAndPoll runs send in the background and calls meanwhile until it returns, so that mocks can handle jobs that
// block the response. An error from meanwhile cancels the request.
func (c *Cluster) sendAndPoll(send func(context.Context) error, meanwhile func() error) error {
	ctx, cancel := context.WithTimeout(c.ctx, idleTimeout)
	resp := make(chan error, 1)
	ended := make(chan struct{})
	defer func() { cancel(); <-ended }()
	go func() {
		defer close(ended)
		resp <- send(ctx)
	}()
	for pause := initialPollDelay; ; pause = min(2*pause, shortPollTimeout) {
		select {
		case err := <-resp:
			return err
		case <-time.After(pause):
		}
		if err := meanwhile(); err != nil {
			return err
		}
	}
}

// runMocks lets each mock handle one job. It returns the number of jobs and the last job type.
func (c *Cluster) runMocks(ctx context.Context) (done int, last string) {
	c.t.Helper()
	for _, s := range c.mocks {
		n, err := s.worker.RunOnce(ctx)
		if ctx.Err() != nil {
			c.t.Fatalf("the cluster did not become idle within %v, with jobs of type %q: is there a way out of the loop?",
				idleTimeout, s.jobType)
		}
		if err != nil {
			c.t.Fatalf("activating jobs of type %q: %v", s.jobType, err)
		}
		if s.reportErr != nil {
			c.t.Fatalf("reporting the outcome of a job of type %q: %v", s.jobType, s.reportErr)
		}
		if done += n; n > 0 {
			last = s.jobType
		}
	}
	return done, last
}

// waitIfDirty calls WaitIdle if a request may have changed the state.
func (c *Cluster) waitIfDirty() {
	c.t.Helper()
	if c.dirty.Load() {
		c.WaitIdle()
	}
}

func plural(n int, one, many string) string {
	if n == 1 {
		return fmt.Sprintf("%d %s", n, one)
	}
	return fmt.Sprintf("%d %s", n, many)
}
