package consensus

import (
	"context"
	"fmt"
	"log/slog"
	"sync"

	"go.etcd.io/raft/v3/raftpb"
)

// applier leads the state along the log. The raft loop tells it what is committed; work is called by one goroutine.
type applier struct {
	machine Machine
	store   *store
	log     *slog.Logger
	bounds  bounds
	news    chan struct{} // there may be work

	mu        sync.Mutex
	committed uint64
	taken     uint64          // up to here the state has been given entries
	recent    []*raftpb.Entry // those right behind taken, as far as they fit
	bytes     int
	given     uint64                   // up to here the state has applied them
	durable   uint64                   // as far as is known
	look      bool                     // somebody wants to know durable
	copying   *raftpb.Message          // a snapshot that the state is being brought to
	copied    *raftpb.SnapshotMetadata // the last one that it was brought to
}

func (a *applier) wake() {
	select {
	case a.news <- struct{}{}:
	default:
	}
}

// commit hands over committed entries, in order.
func (a *applier) commit(entries []*raftpb.Entry) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, e := range entries {
		a.committed = e.GetIndex()
		if a.committed == a.taken+uint64(len(a.recent))+1 && a.bytes < a.bounds.recent {
			a.recent = append(a.recent, e)
			a.bytes += len(e.GetData()) + entryOverhead
		}
	}
	a.wake()
}

// position is up to where the state has applied the log.
func (a *applier) position() uint64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.given
}

// settled is what of the state would be left after a crash, as far as is known; asking makes it look again.
func (a *applier) settled() uint64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.look = true
	a.wake()
	return a.durable
}

// reach answers a leader that has no entries any more for this node. It returns the snapshot from which the log can go
// on, as the state is at least there; or nil, and the state is brought there meanwhile.
//
// While a copy is made the leader goes on, and the snapshot that it offers next is newer than the copy. So the one that
// the copy was made for is taken instead: the leader most probably has what followed it.
func (a *applier) reach(m *raftpb.Message, commit uint64) *raftpb.SnapshotMetadata {
	a.mu.Lock()
	defer a.mu.Unlock()
	at := m.GetSnapshot().GetMetadata()
	switch {
	case a.copying != nil:
		return nil
	case a.taken >= at.GetIndex():
		return at
	case a.copied.GetIndex() > commit:
		return a.copied
	}
	a.copying = m
	a.wake()
	return nil
}

// work does the next piece and tells whether there was one. An error is the state's last.
func (a *applier) work(ctx context.Context) (bool, error) {
	a.mu.Lock()
	m, entries, from, to, look := a.copying, a.recent, a.taken+1, a.committed, a.look
	a.look = false
	if m == nil && len(entries) > 0 {
		a.taken, a.recent, a.bytes = entries[len(entries)-1].GetIndex(), nil, 0
	}
	a.mu.Unlock()
	switch {
	case m != nil:
		return true, a.restore(ctx, m)
	case len(entries) > 0:
		return true, a.apply(entries)
	case from <= to:
		entries, err := a.store.entries(from, to+1, a.bounds.portion)
		if err != nil {
			return true, fmt.Errorf("read the cluster's log for the state: %w", err)
		}
		a.mu.Lock()
		a.taken = entries[len(entries)-1].GetIndex()
		a.mu.Unlock()
		return true, a.apply(entries)
	case look:
		a.note()
	}
	return false, nil
}

func (a *applier) apply(entries []*raftpb.Entry) error {
	given, err := entriesOf(a.store, entries)
	if err != nil {
		return err
	}
	if err := a.machine.Apply(given); err != nil {
		return fmt.Errorf("apply entries %d to %d: %w", given[0].Index, given[len(given)-1].Index, err)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.given = given[len(given)-1].Index
	return nil
}

// restore fetches a copy. When that fails the node stays where it was, and the leader offers a snapshot again. So it
// does when the copy is too old, as the other node may have crashed since it offered the snapshot, and come back with
// less.
func (a *applier) restore(ctx context.Context, m *raftpb.Message) error {
	at, before := m.GetSnapshot().GetMetadata(), a.note()
	err := a.machine.Restore(ctx, m.GetFrom(), at)
	reached := a.note()
	if err == nil && reached < at.GetIndex() {
		err = fmt.Errorf("the copy is at entry %d and should be at %d", reached, at.GetIndex())
	}
	if err != nil && ctx.Err() == nil {
		a.log.Warn("no copy of the state from another node: it is tried again", "node", m.GetFrom(), "error", err)
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.copying = nil
	if reached < before {
		return fmt.Errorf("the state was at entry %d, and is at %d after a copy from another node", before, reached)
	}
	if err == nil {
		a.copied = at
	}
	return nil
}

// note asks the state where it is.
func (a *applier) note() uint64 {
	applied, _, durable := a.machine.Applied()
	a.mu.Lock()
	defer a.mu.Unlock()
	a.durable = durable
	if applied > a.taken { // a copy
		a.taken, a.given, a.recent, a.bytes = applied, applied, nil, 0
	}
	return applied
}
