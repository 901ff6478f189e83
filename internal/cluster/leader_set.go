package cluster

import (
	"context"
	"errors"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/database"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/service"
)

// leaderSet holds the partitions that a node leads or is acquiring, and starts to acquire those that the plan gives it.
type leaderSet struct {
	m               *member
	background      *service.Group
	reconciliations *service.Coalescer[none]

	mu       sync.Mutex
	leaders  map[int32]*leader
	failedAt time.Time // when acquiring or leading a partition last failed repeatedly
}

func newLeaderSet(m *member) *leaderSet {
	s := &leaderSet{m: m, background: service.NewGroup(), leaders: map[int32]*leader{}}
	s.reconciliations = service.NewCoalescer(s.background, func(context.Context) (none, error) {
		s.reconcile()
		return none{}, nil
	})
	return s
}

// reconcile applies the current membership. Partitions without a leader are acquired concurrently, and those of another
// node one at a time.
func (s *leaderSet) reconcile() {
	m, current := s.m, s.m.membership()
	if recovering := current.Control.Recovering; recovering != m.c.isRecovering.Load() {
		m.c.SetRecovering(recovering)
	}
	if m.isStopping.Load() || m.Err() != nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	isAcquiring := false
	for _, l := range s.leaders {
		isAcquiring = isAcquiring || !l.hasOpened.Load()
	}
	for i, planned := range planLeaders(current) {
		lease, handle := current.Leases[i], m.c.partitions()[i]
		isHandover := lease.Node != 0 && lease.Node != m.id
		if planned != m.id {
			handle.failure.set(nil)
		} else if s.leaders[lease.Partition] == nil && (!isHandover || !isAcquiring) {
			isAcquiring = true
			s.start(handle)
		}
	}
}

// start runs a leader in the background. The caller holds mu.
func (s *leaderSet) start(handle *partitionHandle) {
	l := &leader{m: s.m, handle: handle, handovers: make(chan chan []uint64), done: make(chan struct{})}
	s.leaders[handle.number] = l
	s.background.Go(func() {
		err := l.run(s.background.Context())
		close(l.done)
		if err != nil && !errors.Is(err, database.ErrLeaseChanged) && s.m.ended.Err() == nil {
			s.recordFailure(handle, err)
		}
		s.mu.Lock()
		delete(s.leaders, handle.number)
		s.mu.Unlock()
		s.m.heartbeat.renewals.Trigger()
	})
}

// recordFailure reports an error and delays the next attempt.
func (s *leaderSet) recordFailure(handle *partitionHandle, err error) {
	if isFirst := handle.failure.set(err); isFirst {
		s.m.c.opts.Logger.Error("Cannot lead a partition. Retrying.", "partition", handle.number, "error", err)
	} else if isLocalFailure(err) {
		s.mu.Lock()
		s.failedAt = time.Now()
		s.mu.Unlock()
	}
	service.Sleep(s.background.Context(), s.m.opts.Lease/3)
}

// isLocalFailure reports whether err comes from this node's disk or read model, so that another node may do better.
func isLocalFailure(err error) bool {
	return errors.As(err, new(*fs.PathError)) || errors.As(err, new(*state.StorageError)) ||
		errors.Is(err, errReadModelStalled)
}

// hasFailedRecently reports whether the node should leave the partitions to others for now.
func (s *leaderSet) hasFailedRecently() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return time.Since(s.failedAt) < 10*s.m.opts.Lease
}

// get returns the leader of a partition, or nil.
func (s *leaderSet) get(partition int32) *leader {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.leaders[partition]
}

func (s *leaderSet) all() []*leader {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Collect(maps.Values(s.leaders))
}

func (s *leaderSet) isEmpty() bool { return len(s.all()) == 0 }

// diskBytes returns the size of the partitions' replicas.
func (s *leaderSet) diskBytes() (total uint64) {
	for _, l := range s.all() {
		if l.hasOpened.Load() {
			total += l.replica.DiskBytes()
		}
	}
	return total
}

func (s *leaderSet) close() {
	s.background.Stop()
	s.background.Wait()
}
