package tutti

import (
	"context"
	"log/slog"
	"time"

	"github.com/tutti-io/tutti/internal/gateway/console"
)

// simulation is an in-memory cluster in which the console runs an undeployed model.
type simulation struct{ *Cluster }

// WaitIdle implements console.SimulationCluster.
func (r simulation) WaitIdle(ctx context.Context) (time.Time, error) {
	idle, err := r.Cluster.WaitIdle(ctx)
	return idle.NextDue, err
}

// Size returns the amount of history recorded so far, which determines the simulation's memory use.
func (r simulation) Size() int64 { return r.node().Store().BytesFed() }

// openSimulation opens a simulation with the limits of o. Its log is discarded, since errors in a draft do not concern
// operators.
func (o Options) openSimulation() (console.SimulationCluster, error) {
	c, err := Open(Options{
		Logger: slog.New(slog.DiscardHandler), Version: o.Version, Hosts: o.Hosts,
		RequestTimeout: o.RequestTimeout, ExpressionTimeout: o.ExpressionTimeout, BodyLimit: o.BodyLimit,
		DeploymentLimit: o.DeploymentLimit, DocumentsLimit: console.MaxSimulationSize,
	})
	if err != nil {
		return nil, err
	}
	return simulation{c}, nil
}
