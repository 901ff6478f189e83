//go:build integration

package crash

import (
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/postgres/pgtest"
	"github.com/tutti-io/tutti/test/crash/faultnet"
)

var networkFaults = []fault{
	{"each node in turn is cut off, the leader among them", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for i := range f.nodes {
			f.network.Split(fmt.Sprint(i))
			holdFault(random, 800, 3000)
			f.network.Heal()
			holdFault(random, 0, 1500)
		}
	}},
	{"all links are cut", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		f.setLinks(func(int, int) faultnet.Link { return faultnet.Link{Cut: true} })
		holdFault(random, 500, 4000)
	}},
	{"each node in turn cannot send", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for mute := range f.nodes {
			f.setLinks(func(from, _ int) faultnet.Link { return faultnet.Link{Cut: from == mute} })
			holdFault(random, 800, 2500)
		}
	}},
	{"each node in turn cannot receive", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for deaf := range f.nodes {
			f.setLinks(func(_, to int) faultnet.Link { return faultnet.Link{Cut: to == deaf} })
			holdFault(random, 800, 2500)
		}
	}},
	{"two nodes reach each other through the third only", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for middle := range f.nodes {
			f.setLinks(func(from, to int) faultnet.Link { return faultnet.Link{Cut: from != middle && to != middle} })
			holdFault(random, 800, 2500)
		}
	}},
	{"everything takes 100 ms", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		f.setLinks(func(int, int) faultnet.Link { return faultnet.Link{Delay: 100 * time.Millisecond} })
		holdFault(random, 2000, 5000)
	}},
	{"5 % packet loss", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		f.setLinks(func(int, int) faultnet.Link { return faultnet.Link{Delay: 5 * time.Millisecond, Loss: 0.05} })
		holdFault(random, 2000, 5000)
	}},
	{"connections are dropped again and again", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		for range 30 {
			f.network.Break(fmt.Sprint(random.IntN(len(f.nodes))), fmt.Sprint(random.IntN(len(f.nodes))))
			holdFault(random, 0, 200)
		}
	}},
	{"a node with a slow line", func(_ *testing.T, f *testCluster, random *rand.Rand) {
		slow := random.IntN(len(f.nodes))
		f.setLinks(func(from, to int) faultnet.Link {
			if from == slow || to == slow {
				return faultnet.Link{Rate: 100 << 10}
			}
			return faultnet.Link{}
		})
		holdFault(random, 2000, 5000)
	}},
	{"a node that gets a tenth of its processor", func(t *testing.T, f *testCluster, random *rand.Rand) {
		slow := random.IntN(len(f.nodes))
		for range 30 {
			f.signal(t, slow, syscall.SIGSTOP)
			holdFault(random, 90, 91)
			f.signal(t, slow, syscall.SIGCONT)
			holdFault(random, 10, 11)
		}
	}},
	{"one is cut off and another killed, then they change places", func(t *testing.T, f *testCluster, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		next := (i + 1) % len(f.nodes)
		f.network.Split(fmt.Sprint(i))
		holdFault(random, 300, 1500)
		f.kill(t, next)
		holdFault(random, 0, 1000)
		f.network.Heal()
		holdFault(random, 0, 1000)
		f.startMissing(t)
		f.network.Split(fmt.Sprint(next))
		f.kill(t, i)
		holdFault(random, 300, 1500)
	}},
}

// holdFault keeps the current fault in place for a random number of milliseconds, scaled by -crash.hold.
func holdFault(random *rand.Rand, least, most int) {
	<-time.After(time.Duration(*hold*float64(least+random.IntN(most-least))) * time.Millisecond)
}

// setLinks sets the faults between all pairs of nodes.
func (f *testCluster) setLinks(link func(from, to int) faultnet.Link) {
	for from := range f.nodes {
		for to := range f.nodes {
			if from != to {
				f.network.Set(fmt.Sprint(from), fmt.Sprint(to), link(from, to))
			}
		}
	}
}

func TestClusterNetworkFaults(t *testing.T) {
	setUp(t)
	f := newTestCluster(t, pgtest.URL(t), 3)
	f.proxyPeers(t)
	startCampaign(t, f).run(networkFaults)
}
