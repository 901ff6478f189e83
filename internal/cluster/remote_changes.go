package cluster

import (
	"context"
	"maps"
	"time"

	"github.com/tutti-io/tutti/internal/readmodel/projection"
	"github.com/tutti-io/tutti/internal/service"
)

// changePollInterval is the delay with which a console learns of the changes on other nodes.
const changePollInterval = 200 * time.Millisecond

// followChanges copies the other nodes' change feeds while a console is connected to this one.
func (m *member) followChanges() {
	seen := projection.Positions{}
	m.changeImports = service.NewCoalescer(m.background, func(ctx context.Context) (none, error) {
		for _, p := range m.c.peers() {
			if changes, err := callChanges.sendWithinLease(ctx, p, seen); err == nil {
				m.c.store.ImportChanges(changes)
				maps.Copy(seen, changes.UpTo)
			}
		}
		return none{}, nil
	})
	m.background.Every(changePollInterval, func() {
		if m.c.store.IsWatched() {
			m.changeImports.Trigger()
		}
	})
}

// ImportChanges brings the change feed up to date with the reachable nodes. A new consumer calls it first, so that it
// does not take their earlier changes for new ones.
func (c *Cluster) ImportChanges(ctx context.Context) {
	if c.member != nil {
		_, _ = c.member.changeImports.Do(ctx) // fails only if the consumer or the node is stopping
	}
}

func (m *member) handleChanges(_ context.Context, _ int64, after projection.Positions) (projection.ChangeSet, error) {
	return m.c.store.ExportChanges(after), nil
}
