package rest

import (
	"context"
	"errors"

	"github.com/tutti-io/tutti/internal/engine"
)

// jobDelivery releases activated jobs whose response did not reach the worker.
type jobDelivery struct{ release func(delivered int) }

// deliveryKey is the context key of a request's jobDelivery.
type deliveryKey struct{}

// activatesJobs reports whether the operation's response carries activated jobs.
func activatesJobs(operation string) bool { return operation == "activateJobs" }

// releaseIfUndelivered arranges for jobs to become available again if the response cannot be written.
func (a *API) releaseIfUndelivered(ctx context.Context, jobs []engine.ActivatedJob) {
	if d, ok := ctx.Value(deliveryKey{}).(*jobDelivery); ok && len(jobs) > 0 {
		d.release = func(delivered int) { a.cluster.ReturnJobs(jobs[min(delivered, len(jobs)):]) }
	}
}

// finish releases the undelivered jobs if err is not nil. An error with a Delivered method reports a partial delivery.
func (d *jobDelivery) finish(err error) {
	if err == nil || d.release == nil {
		return
	}
	delivered := 0
	if partial, ok := errors.AsType[interface {
		error
		Delivered() int
	}](err); ok {
		delivered = partial.Delivered()
	}
	d.release(delivered)
}
