//go:build integration

package cluster

import (
	"bytes"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/storage/disk"
)

// logBuffer collects log output and is safe for concurrent use.
type logBuffer struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (h *logBuffer) Write(p []byte) (int, error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.text.Write(p)
}

func (h *logBuffer) String() string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.text.String()
}

// A move fails if the target is low on disk space or unreachable, or if there is no quorum. The log names the
// unreachable nodes.
func TestMovePartitionRejectsIneligibleNode(t *testing.T) {
	f, logged, full := newTestCluster(t, 0, 3), &logBuffer{}, atomic.Bool{}
	f.log = slog.NewTextHandler(logged, nil)
	f.add(3)
	for i := range f.nodes {
		f.space = append(f.space, func() (disk.Space, error) {
			if i == 1 && full.Load() {
				return disk.Space{Free: 50 << 20, Total: diskSize}, nil
			}
			return disk.Space{Free: diskSize, Total: diskSize}, nil
		})
	}
	f.startAll()
	f.awaitLoad(func(load []int) bool { return load[0] == 1 && load[1] == 1 && load[2] == 1 },
		"the partitions are not spread")
	full.Store(true)
	f.awaitLoad(func(load []int) bool { return load[1] == 0 }, "a node whose disk is nearly full still leads partitions")
	expectFailure := func(node int32, reason string) {
		t.Helper()
		if err := f.nodes[0].MovePartition(t.Context(), 1, node); err == nil || !strings.Contains(err.Error(), reason) {
			t.Errorf("moving a partition to node %d says %v, expected %q", node, err, reason)
		}
	}
	expectFailure(1, "disk is nearly full")
	f.stop(1)
	expectFailure(1, "unreachable")
	f.stop(2)
	for !strings.Contains(logged.String(), "quorum lost") {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-t.Context().Done():
			t.Fatal("the log does not say that there is no majority")
		}
	}
	expectFailure(1, "too few nodes")
	if err := f.nodes[0].RemoveNode(t.Context(), 2); !errors.Is(err, errNoQuorum) {
		t.Errorf("removing a node without a majority says %v", err)
	}
	if missed := f.addresses[1] + ", " + f.addresses[2]; !strings.Contains(logged.String(), missed) {
		t.Errorf("the log does not name %s:\n%s", missed, logged)
	}
}
