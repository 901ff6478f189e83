//go:build integration

package crash

import (
	"errors"
	"math/rand/v2"
	"net/http"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
)

var nodeFaults = []fault{
	{"a node is killed and its lease expires", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.kill(t, i)
		f.awaitRemoval(i)
		holdFault(random, 0, 1500)
	}},
	{"a node is paused", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		f.signal(t, i, syscall.SIGSTOP)
		holdFault(random, 500, 4500)
		f.signal(t, i, syscall.SIGCONT)
	}},
	{"a node is frozen until its last rows are trimmed", freezePastTrim},
	{"all nodes are killed", func(t *testing.T, f *testCluster, _ *rand.Rand) { f.kill(t, 0, 1, 2) }},
}

// sendCreation adds work outside the ledger, for faults that may block all regular clients.
func sendCreation(s *server) {
	_, _, _ = s.call(http.MethodPost, "/v2/process-instances", map[string]any{"processDefinitionId": "timer"})
}

func freezePastTrim(t *testing.T, f *testCluster, random *rand.Rand) {
	i, front := random.IntN(len(f.nodes)), f.loadBalancer()
	f.nodes[i].isBalanced.Store(false)
	f.signal(t, i, syscall.SIGSTOP)
	f.awaitRemoval(i)
	f.sql.Exec("CREATE TEMPORARY TABLE frozen AS SELECT partition, last FROM tutti.heads() WHERE partition > 1")
	retry(t, func() error {
		sendCreation(front)
		if f.sql.IsTrue("EXISTS (SELECT FROM tutti.log JOIN frozen USING (partition) WHERE first <= frozen.last + 1)") {
			return errors.New("the logs are not trimmed")
		}
		return nil
	})
	f.sql.Exec("DROP TABLE frozen")
	f.nodes[i].isBalanced.Store(true)
	holdFault(random, 200, 500) // requests queue up at the frozen node
	f.signal(t, i, syscall.SIGCONT)
}

func TestClusterNodeFaults(t *testing.T) {
	setUp(t)
	startCampaign(t, newTestCluster(t, pgtest.URL(t), 3)).run(nodeFaults)
}

// killAllAt returns a fault that kills all nodes while a statement of one of them is at an event.
func killAllAt(name, event string) fault {
	return fault{"all nodes are killed during " + name, func(t *testing.T, f *testCluster, _ *rand.Rand) {
		breakpoint := f.sql.SetBreakpoint(event, "TRUE")
		breakpoint.AwaitHit()
		f.kill(t, 0, 1, 2)
		breakpoint.Release()
	}}
}

var targetedKills = []fault{
	killAllAt("the upload of a snapshot", "INSERT ON tutti.blob"),
	killAllAt("the publication of a snapshot", "INSERT ON tutti.snapshot"),
	killAllAt("trimming", "DELETE ON tutti.log"),
	{"the old or the new leader is killed during a handover", func(t *testing.T, f *testCluster, random *rand.Rand) {
		target := random.IntN(len(f.nodes))
		f.kill(t, target)
		f.awaitRemoval(target)
		f.sql.Await("NOT EXISTS (SELECT FROM tutti.lease WHERE node NOT IN (SELECT id FROM tutti.node))")
		claim := f.sql.SetBreakpoint("UPDATE OF epoch ON tutti.lease", "TRUE")
		f.launch(t, target)
		claim.AwaitHit()
		claim.Release()
		if holdFault(random, 0, 10); random.IntN(2) == 0 {
			f.kill(t, target)
		} else {
			f.kill(t, target+1, target+2)
		}
	}},
}

// killRapidly kills and restarts one to three nodes at a time, often while they take over partitions.
func killRapidly(t *testing.T, f *testCluster, random *rand.Rand) {
	for goal := f.kills + min(*kills, 50); f.kills < goal; {
		f.kill(t, random.Perm(len(f.nodes))[:1+random.IntN(len(f.nodes))]...)
		f.startMissing(t)
		holdFault(random, 0, 600)
	}
}

// TestClusterKills kills nodes and wipes their disks, at first while an open transaction blocks vacuum.
func TestClusterKills(t *testing.T) {
	setUp(t)
	url := pgtest.URL(t)
	c, reporting := startCampaign(t, newTestCluster(t, url, 3)), pgtest.Connect(t, url)
	reporting.Exec("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT pg_current_xact_id(), count(*) FROM tutti.log")
	openedAt, isOpen := time.Now(), true
	for i := 0; i < len(targetedKills) || c.cluster.kills < *kills || isOpen; i++ {
		if c.cluster.kills < *kills {
			c.runRound(fault{"rapid kills", killRapidly})
		}
		c.runRound(targetedKills[i%len(targetedKills)])
		if isOpen && time.Since(openedAt) > *transaction {
			reporting.Exec("COMMIT")
			isOpen = false
			t.Logf("a transaction was open for %v", time.Since(openedAt).Round(time.Second))
		}
	}
	c.finish()
}
