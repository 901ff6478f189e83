package tutti

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/cluster"
	"github.com/tutti-io/tutti/internal/engine"
)

// Now returns the cluster time, by which timers fire.
func (c *Cluster) Now(ctx context.Context) (now time.Time, err error) {
	err = c.withNode(ctx, alwaysRetry, func(node *cluster.Cluster) error {
		err := node.WaitApplied(ctx)
		now = time.UnixMilli(node.Now())
		return err
	})
	return now, err
}

// AdvanceClock adds milliseconds, which may be negative, to the cluster time and waits until the due timers have fired.
// A running clock keeps running, and a pinned clock stays pinned. The change survives a restart.
func (c *Cluster) AdvanceClock(ctx context.Context, millis int64) error {
	return c.withNode(ctx, wasNotExecuted, func(node *cluster.Cluster) error { return node.AdvanceClock(ctx, millis) })
}

// PinClock stops the cluster's clock at a time and waits until the due timers have fired.
func (c *Cluster) PinClock(ctx context.Context, at time.Time) error {
	if at.After(time.UnixMilli(cluster.MaxTime)) {
		return engine.Reject(engine.InvalidArgument, "The clock cannot be pinned after 9999, but the year is %d.", at.Year())
	}
	return c.setClock(ctx, &engine.PinClock{At: at.UnixMilli()})
}

// ResetClock makes the cluster follow the system clock again and waits until the due timers have fired.
func (c *Cluster) ResetClock(ctx context.Context) error {
	return c.setClock(ctx, &engine.OffsetClock{})
}

func (c *Cluster) setClock(ctx context.Context, cmd engine.Command) error {
	return c.withNode(ctx, alwaysRetry, func(node *cluster.Cluster) error {
		_, err := node.Execute(ctx, identity.Principal{}, cmd)
		return err
	})
}

// withNode waits for a running purge or restore, as a request does, and then calls fn. A purge or restore on another
// node ends this node's session and can make fn fail. If canRetry accepts that error, fn runs on the next generation.
// If no attempt succeeds, an error with an unknown outcome takes precedence over "not executed".
func (c *Cluster) withNode(ctx context.Context, canRetry func(error) bool, fn func(*cluster.Cluster) error) error {
	var unknownOutcome error
	for previous := (*generation)(nil); ; {
		g, rejection := c.enter(ctx)
		if rejection != nil {
			return cmp.Or(unknownOutcome, error(rejection))
		}
		err := func() error {
			defer g.gate.inFlight.Done()
			return fn(g.inner)
		}()
		if err == nil {
			return nil
		}
		if !wasNotExecuted(err) {
			unknownOutcome = cmp.Or(unknownOutcome, err)
		}
		if g == previous || !g.inner.HasSessionEnded() || !canRetry(err) {
			return cmp.Or(unknownOutcome, err)
		}
		previous = g
	}
}

func alwaysRetry(error) bool { return true }

func wasNotExecuted(err error) bool {
	rejection, ok := errors.AsType[*engine.Rejection](err)
	return ok && rejection.Code == engine.Unavailable
}
