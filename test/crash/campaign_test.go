//go:build integration

package crash

import (
	"math/rand/v2"
	"net/http"
	"testing"
	"time"
)

// fault is a failure that is injected in one round.
type fault struct {
	name   string
	inject func(t *testing.T, f *testCluster, random *rand.Rand)
}

// campaign is a series of faults in a cluster under load.
type campaign struct {
	t         *testing.T
	cluster   *testCluster
	front     *server
	ledger    *ledger
	registers *history
	random    *rand.Rand
	round     int
}

// startCampaign starts the nodes and deploys the models.
func startCampaign(t *testing.T, f *testCluster) *campaign {
	c := &campaign{
		t: t, cluster: f, front: f.loadBalancer(), ledger: newLedger(), registers: &history{began: time.Now()},
		random: rand.New(rand.NewPCG(*seed, 3)),
	}
	f.startMissing(t)
	deployAll(t, c.front)
	return c
}

// run injects each fault at least once and finishes the campaign.
func (c *campaign) run(faults []fault) {
	for round := range max(len(faults), *rounds/8) {
		c.runRound(faults[round%len(faults)])
	}
	c.finish()
}

func (c *campaign) startLoad(l *ledger) *workload {
	w := newWorkload(c.t, c.front, l)
	w.pause, w.ignoreConnectionErrors = *pause, true
	w.startClients(c.random)
	return w
}

// runRound injects a fault under load, repairs the cluster and verifies the ledger.
func (c *campaign) runRound(fault fault) {
	t, f := c.t, c.cluster
	c.round++
	t.Logf("round %d, after %v and %d kills: %s",
		c.round, time.Since(c.registers.began).Round(time.Second), f.kills, fault.name)
	c.registers.createRegisters(t, c.front, c.round)
	w := c.startLoad(c.ledger)
	for client := range 3 {
		w.clients.Go(func() { c.registers.runClient(w, c.round, client) })
	}
	w.awaitProgress(t)
	fault.inject(t, f, c.random)
	f.repair(t)
	w.awaitProgress(t)
	check(t, w.finish())
	c.ledger.verify(t, c.front)
}

// finish completes all instances and checks the whole history, on every node.
func (c *campaign) finish() {
	c.ledger.drain(c.t, c.front)
	c.registers.checkLinearizable(c.t)
	for _, n := range c.cluster.nodes {
		c.ledger.verify(c.t, n.process)
		n.process.mustCall(c.t, http.MethodGet, "/v2/topology", nil, http.StatusOK)
	}
	c.t.Logf("%d rounds, %d kills", c.round, c.cluster.kills)
}
