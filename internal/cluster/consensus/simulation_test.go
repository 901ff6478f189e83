package consensus

import (
	"flag"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var (
	simulationSeed = flag.Uint64("seed", 0, "run one simulation with this seed and print what happens")
	simulationTime = flag.Duration("simulate", 0, "how long to simulate; also TUTTI_SIMULATE")
)

// TestSimulation drives nodes through faults, each simulation from one seed: messages lost, doubled, reordered and
// late, cuts between nodes, also one way, nodes that stand still, crashes between any write and any message, with and
// without what was not synced, elections at any moment, members that come and go, states that are slow, forget what was
// not durable, and have to be copied. All the while:
//
//   - a term has one leader at most;
//   - all states get the same entries, in the same order, without a gap;
//   - a read index is not below what was committed anywhere before the question;
//   - a node opens again with what a crash left of it.
//
// At the end the faults stop. Then all members must get everything, and take something new.
//
//	go test ./internal/cluster/consensus -run Simulation -seed 42      one seed again
//	go test ./internal/cluster/consensus -run Simulation -simulate 1h  many
func TestSimulation(t *testing.T) {
	if *simulationSeed != 0 {
		w := newWorld(*simulationSeed, t.Logf)
		w.run()
		for _, p := range w.problems {
			t.Error(p)
		}
		return
	}
	first, most, length := uint64(1), uint64(500), time.Hour // the same ones each time, so that a failure is the change's
	if d, err := time.ParseDuration(os.Getenv("TUTTI_SIMULATE")); err == nil {
		*simulationTime = d
	}
	if *simulationTime != 0 {
		first, most, length = uint64(time.Now().UnixNano()), 1<<62, *simulationTime
	}
	var next, failed atomic.Uint64
	var all counts
	var wait sync.WaitGroup
	for range 16 { // a node waits for its disk more than it works
		wait.Go(func() {
			for begin := time.Now(); time.Since(begin) < length && failed.Load() < 5; {
				n := next.Add(1)
				if n > most {
					return
				}
				w := newWorld(first+n-1, nil)
				w.run()
				all.add(&w.counts)
				if len(w.problems) > 0 {
					failed.Add(1)
					t.Errorf("seed %d: %s", w.seed, strings.Join(w.problems[:min(3, len(w.problems))], "\n  "))
				}
			}
		})
	}
	wait.Wait()
	t.Logf("%d simulations: %s", min(next.Load(), most), &all)
	all.complete(t)
}

// TestSimulationIsDeterministic runs seeds twice and wants the same to happen, step by step.
func TestSimulationIsDeterministic(t *testing.T) {
	for seed := uint64(1); seed <= 10; seed++ {
		var told [2][]string
		for i := range told {
			newWorld(seed, func(format string, args ...any) { told[i] = append(told[i], sprint(format, args...)) }).run()
		}
		for i, line := range told[0] {
			if i >= len(told[1]) || told[1][i] != line {
				t.Errorf("seed %d, line %d: %s", seed, i, line)
				break
			}
		}
	}
}
