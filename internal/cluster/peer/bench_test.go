package peer_test

import (
	"syscall"
	"testing"

	"go.etcd.io/raft/v3/raftpb"
)

// processor is the time that this process has spent computing, in nanoseconds.
func processor(b *testing.B) float64 {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		b.Fatal(err)
	}
	return float64(u.Utime.Nano() + u.Stime.Nano())
}

// BenchmarkCalls measures what a call of 300 bytes costs on both sides together, with 64 callers at once.
func BenchmarkCalls(b *testing.B) {
	w := newWorld(b)
	from, to := w.open(1), w.open(2)
	body := make([]byte, 300)
	b.SetParallelism(32)
	before := processor(b)
	b.ResetTimer()
	b.RunParallel(func(each *testing.PB) {
		for each.Next() {
			if _, err := from.Call(b.Context(), to.address, "same", body); err != nil {
				b.Error(err)
			}
		}
	})
	b.ReportMetric((processor(b)-before)/float64(b.N), "cpu-ns/op")
}

// BenchmarkLargeCalls measures a body of 8 MiB there and back.
func BenchmarkLargeCalls(b *testing.B) {
	w := newWorld(b)
	from, to := w.open(1), w.open(2)
	body := make([]byte, 8<<20)
	b.SetBytes(2 * int64(len(body)))
	for b.Loop() {
		if _, err := from.Call(b.Context(), to.address, "same", body); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkEntries measures entries of 8 KB on their way to another node, 64 at a time as raft lets them.
func BenchmarkEntries(b *testing.B) {
	w := newWorld(b)
	from, to := w.open(1), w.open(2)
	entry := message(1, 2, raftpb.MsgApp, string(make([]byte, 8<<10)))
	before := processor(b)
	b.SetBytes(8 << 10)
	b.ResetTimer()
	for under := 0; b.Loop(); {
		from.Send([]*raftpb.Message{entry})
		if under++; under == 64 {
			<-to.messages
			under--
		}
	}
	b.ReportMetric((processor(b)-before)/float64(b.N), "cpu-ns/op")
}
