package tutti

import (
	"context"
	"log/slog"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/console"
)

// A rehearsal is a cluster in memory in which the console plays a draft.
type rehearsal struct{ *Cluster }

// WaitIdle implements console.SimulationCluster.
func (r rehearsal) WaitIdle(ctx context.Context) (time.Time, error) {
	rest, err := r.Settle(ctx)
	return rest.NextDue, err
}

// Size implements console.SimulationCluster. Memory grows with all that has happened, as nothing is forgotten.
func (r rehearsal) Size() int64 { return r.inner.Store().Told() }

// stage opens one with the limits of this cluster. It says nothing in the log: what goes wrong in it is the draft's own matter.
func (o Options) stage() (console.SimulationCluster, error) {
	c, err := Open(Options{
		Logger: slog.New(slog.DiscardHandler), Version: o.Version,
		RequestTimeout: o.RequestTimeout, ExpressionTimeout: o.ExpressionTimeout, BodyLimit: o.BodyLimit,
		DeploymentLimit: o.DeploymentLimit, DocumentsLimit: console.MaxSimulationSize,
	})
	if err != nil {
		return nil, err
	}
	return rehearsal{c}, nil
}
