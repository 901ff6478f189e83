package consensus

import (
	"context"
	"encoding/binary"
	"fmt"
	"sync"
	"testing"

	"go.etcd.io/raft/v3/raftpb"
)

// counter is a state that only tells who waits for an entry that it came.
type counter struct {
	applied uint64
	arrived sync.Map // number in the entry → chan struct{}
}

func (s *counter) Apply(entries []Entry) error {
	for _, e := range entries {
		s.applied = e.Index
		if len(e.Data) >= 8 {
			if c, ok := s.arrived.LoadAndDelete(binary.BigEndian.Uint64(e.Data)); ok {
				close(c.(chan struct{}))
			}
		}
	}
	return nil
}

func (s *counter) Restore(context.Context, uint64, *raftpb.SnapshotMetadata) error {
	s.applied = 1 << 20 // what it was is nobody's business
	return nil
}

func (s *counter) Applied() (uint64, *raftpb.ConfState, uint64) { return s.applied, nil, s.applied }

// BenchmarkPropose measures the log alone, on this machine's disk, with all nodes in this process: entries of 8 KB, ten
// under way.
//
//	go test ./internal/cluster/consensus -run '^$' -bench Propose
func BenchmarkPropose(b *testing.B) {
	for _, nodes := range []uint64{1, 3} {
		b.Run(fmt.Sprint(nodes, " nodes"), func(b *testing.B) {
			n, state := &network{nodes: map[uint64]*member{}}, &counter{}
			voters := &raftpb.ConfState{}
			for id := range nodes {
				voters.Voters = append(voters.Voters, id+1)
			}
			for id := nodes; id > 0; id-- {
				state = &counter{}
				c, err := Open(Options{Node: id, Dir: b.TempDir(), Transport: n, Begin: founding(voters), Machine: state})
				if err != nil {
					b.Fatal(err)
				}
				defer c.Close()
				n.mu.Lock()
				n.nodes[id] = &member{Consensus: c}
				n.mu.Unlock()
			}
			first := n.nodes[1]
			if _, err := first.ReadIndex(b.Context()); err != nil {
				b.Fatal(err)
			}
			b.SetParallelism(5) // of GOMAXPROCS
			b.ResetTimer()
			var number sync.Mutex
			next := uint64(0)
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					number.Lock()
					next++
					data, here := binary.BigEndian.AppendUint64(make([]byte, 0, 8<<10), next), make(chan struct{})
					state.arrived.Store(next, here)
					number.Unlock()
					if err := first.Propose(data[:8<<10]); err != nil {
						b.Error(err)
						return
					}
					<-here
				}
			})
		})
	}
}
