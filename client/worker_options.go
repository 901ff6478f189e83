package client

import (
	"fmt"
	"os"
	"time"
)

// WorkerOption changes a worker.
type WorkerOption func(*workerOptions)

type workerOptions struct {
	name        string
	concurrency int
	timeout     time.Duration
	poll        time.Duration
	drain       time.Duration
	jitter      time.Duration
	fetch       []string
	tenants     []string
	assigned    bool
	backOff     func(*Job) time.Duration
	extend      bool
	onError     func(*Job, error)
	onStart     []func(*Worker)
	onEnd       []func(*Job)
	lease       bool
}

func defaultWorkerOptions() workerOptions {
	return workerOptions{
		name:        workerName(),
		concurrency: 32,
		timeout:     time.Minute,
		poll:        30 * time.Second,
		drain:       30 * time.Second,
		extend:      true,
		backOff:     func(*Job) time.Duration { return 0 },
	}
}

func workerName() string {
	host, err := os.Hostname()
	if err != nil {
		host = "worker"
	}
	return fmt.Sprintf("%s-%d", host, os.Getpid())
}

// Concurrency sets the maximum number of concurrent jobs. The default is 32.
func Concurrency(n int) WorkerOption {
	return func(o *workerOptions) { o.concurrency = max(n, 1) }
}

// JobTimeout sets how long an activated job is locked. The default is one minute. The lock is extended while the
// handler runs.
func JobTimeout(d time.Duration) WorkerOption {
	return func(o *workerOptions) { o.timeout = d }
}

// WithoutLockExtension lets job locks expire, which cancels the handler's context.
func WithoutLockExtension() WorkerOption {
	return func(o *workerOptions) { o.extend = false }
}

// WithLease activates jobs with a lease, so that the cluster rejects the outcome of a handler whose job was activated
// again in the meantime. The worker sends the lease token itself. A job that was leased once is never given to a worker
// without this option. It needs a cluster with API 8.10.
func WithLease() WorkerOption {
	return func(o *workerOptions) { o.lease = true }
}

// PollTimeout sets the long-polling timeout. The default is 30 s.
func PollTimeout(d time.Duration) WorkerOption {
	return func(o *workerOptions) { o.poll = d }
}

// DrainTimeout sets how long a closing worker waits for its handlers. The default is 30 s.
func DrainTimeout(d time.Duration) WorkerOption {
	return func(o *workerOptions) { o.drain = d }
}

// StartJitter sets the maximum random delay before the first poll, to stagger many workers.
func StartJitter(d time.Duration) WorkerOption {
	return func(o *workerOptions) { o.jitter = d }
}

// WorkerName sets the name recorded on activated jobs. The default is the host name and process ID.
func WorkerName(name string) WorkerOption {
	return func(o *workerOptions) { o.name = name }
}

// FetchVariables restricts the variables sent with each job. The default is all visible variables.
func FetchVariables(names ...string) WorkerOption {
	return func(o *workerOptions) { o.fetch = names }
}

// JobTenants sets the tenants to activate jobs for. The default is the client's tenant.
func JobTenants(ids ...string) WorkerOption {
	return func(o *workerOptions) { o.tenants = ids }
}

// AssignedTenants activates jobs for all tenants that the caller belongs to at the time of each poll.
func AssignedTenants() WorkerOption {
	return func(o *workerOptions) { o.assigned = true }
}

// RetryBackOff sets the delay before a failed job can be activated again. The default is zero.
func RetryBackOff(d func(*Job) time.Duration) WorkerOption {
	return func(o *workerOptions) { o.backOff = d }
}

// OnJobError sets a callback for handler errors, panics and failures to report an outcome. By default they are logged.
func OnJobError(f func(*Job, error)) WorkerOption {
	return func(o *workerOptions) { o.onError = f }
}

// OnStart adds a callback that runs before the worker's first poll.
func OnStart(f func(*Worker)) WorkerOption {
	return func(o *workerOptions) { o.onStart = append(o.onStart, f) }
}

// OnJobEnd adds a callback that runs after each job, regardless of its outcome.
func OnJobEnd(f func(*Job)) WorkerOption {
	return func(o *workerOptions) { o.onEnd = append(o.onEnd, f) }
}
