package cluster

import (
	"log/slog"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/storage/journal"
)

func TestOpenRejectsNewerFeatureLevel(t *testing.T) {
	f := newTestCluster(t, 1, 1)
	for f.nodes[0].Level() < level {
		if err := f.nodes[0].WaitVisible(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	newer := journal.Proposal{Kind: journal.KindRow, Name: levelRow, Payload: []byte("2")}
	for f.nodes[0].Level() != 2 {
		_ = f.nodes[0].raft.Propose(newer.Encode())
		if err := f.nodes[0].WaitVisible(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	f.stop(0)
	c, err := Open(Options{
		Dir:        f.dirs[0],
		Partitions: 1,
		Logger:     slog.New(slog.DiscardHandler),
		Replication: &ReplicationOptions{Nodes: f.addresses, Self: f.addresses[0],
			FailureTimeout: 300 * time.Millisecond, Listen: func() (net.Listener, error) {
				return net.Listen("tcp", f.addresses[0])
			}},
	})
	if err == nil {
		_ = c.Close()
	}
	if err == nil || !strings.Contains(err.Error(), "upgrade this node") {
		t.Errorf("got %v, want a feature level error", err)
	}
}
