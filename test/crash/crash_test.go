//go:build integration

package crash

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/tutti-io/tutti"
)

// The defaults give the short version for CI; `make crash` sets the full one.
var (
	rounds       = flag.Int("crash.rounds", 4, "kills of a single node; each cluster gets an eighth as many faults")
	kills        = flag.Int("crash.kills", 10, "least number of nodes that TestClusterKills kills")
	hold         = flag.Float64("crash.hold", 0.3, "factor for the random duration of faults")
	stall        = flag.Duration("crash.stall", 0, "how long the database stays stalled after all nodes have noticed")
	transaction  = flag.Duration("crash.transaction", time.Second, "how long TestClusterKills keeps a transaction open")
	pause        = flag.Duration("crash.pause", 50*time.Millisecond, "pause between a client's requests to a cluster")
	seed         = flag.Uint64("crash.seed", 1, "seed of the campaign; 0 takes a new one")
	serverBinary = flag.String("crash.binary", "", "server binary; built if empty")
)

// TestSingleNodeCrashes runs half of its rounds with one partition and half with three.
func TestSingleNodeCrashes(t *testing.T) {
	setUp(t)
	for _, partitions := range []int{1, 3} {
		t.Run(fmt.Sprint(partitions, " partitions"), func(t *testing.T) {
			data, l, random := t.TempDir(), newLedger(), rand.New(rand.NewPCG(*seed, uint64(partitions)))
			s := start(t, data, partitions)
			deployAll(t, s)
			for round := range max(1, *rounds/2) {
				w := newWorkload(t, s, l)
				w.startClients(random)
				<-time.After(time.Duration(50+random.IntN(900)) * time.Millisecond)
				s.kill(t)
				check(t, w.finish())
				if found, err := tutti.CheckDataDir(t.Context(), data); err != nil { // before recovery repairs anything
					t.Errorf("round %d: %+v, %v", round, found, err)
				}
				s = start(t, data, partitions)
				l.verify(t, s)
			}
			l.drain(t, s)
		})
	}
}
