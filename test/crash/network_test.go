package crash

import (
	"fmt"
	"math/rand/v2"
	"syscall"
	"testing"
	"time"

	"github.com/tutti-io/tutti/test/crash/cable"
)

// disturbances happen between the nodes, and leave all of them alive.
var disturbances = []misfortune{
	{"each node in turn is cut off, the leader among them", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for i := range f.nodes {
			f.network.Split(fmt.Sprint(i))
			lasts(random, 800, 3000)
			f.network.Heal()
			lasts(random, 0, 1500)
		}
	}},
	{"nobody reaches anybody", func(_ *testing.T, f *fleet, random *rand.Rand) {
		f.between(func(int, int) cable.Link { return cable.Link{Cut: true} })
		lasts(random, 500, 4000)
	}},
	{"each node in turn hears the others, and they do not hear it", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for mute := range f.nodes {
			f.between(func(from, _ int) cable.Link { return cable.Link{Cut: from == mute} })
			lasts(random, 800, 2500)
		}
	}},
	{"each node in turn is heard, and does not hear the others", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for deaf := range f.nodes {
			f.between(func(_, to int) cable.Link { return cable.Link{Cut: to == deaf} })
			lasts(random, 800, 2500)
		}
	}},
	{"two nodes reach each other through the third only", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for middle := range f.nodes {
			f.between(func(from, to int) cable.Link { return cable.Link{Cut: from != middle && to != middle} })
			lasts(random, 800, 2500)
		}
	}},
	{"everything takes 100 ms", func(_ *testing.T, f *fleet, random *rand.Rand) {
		f.between(func(int, int) cable.Link { return cable.Link{Delay: 100 * time.Millisecond} })
		lasts(random, 2000, 5000)
	}},
	{"a network that loses one piece of twenty", func(_ *testing.T, f *fleet, random *rand.Rand) {
		f.between(func(int, int) cable.Link { return cable.Link{Delay: 5 * time.Millisecond, Loss: 0.05} })
		lasts(random, 2000, 5000)
	}},
	{"connections are dropped again and again", func(_ *testing.T, f *fleet, random *rand.Rand) {
		for range 30 {
			f.network.Break(fmt.Sprint(random.IntN(len(f.nodes))), fmt.Sprint(random.IntN(len(f.nodes))))
			lasts(random, 0, 200)
		}
	}},
	{"a node with a slow line", func(_ *testing.T, f *fleet, random *rand.Rand) {
		slow := random.IntN(len(f.nodes))
		f.between(func(from, to int) cable.Link {
			if from == slow || to == slow {
				return cable.Link{Rate: 100 << 10}
			}
			return cable.Link{}
		})
		lasts(random, 2000, 5000)
	}},
	{"a node that gets a tenth of its processor", func(t *testing.T, f *fleet, random *rand.Rand) {
		slow := random.IntN(len(f.nodes))
		for range 30 {
			f.signal(t, slow, syscall.SIGSTOP)
			lasts(random, 90, 91)
			f.signal(t, slow, syscall.SIGCONT)
			lasts(random, 10, 11)
		}
	}},
	{"one is cut off and another killed, then they change places", func(t *testing.T, f *fleet, random *rand.Rand) {
		i := random.IntN(len(f.nodes))
		next := (i + 1) % len(f.nodes)
		f.network.Split(fmt.Sprint(i))
		lasts(random, 300, 1500)
		f.kill(t, next)
		lasts(random, 0, 1000)
		f.network.Heal()
		lasts(random, 0, 1000)
		f.startMissing(t)
		f.network.Split(fmt.Sprint(next))
		f.kill(t, i)
		lasts(random, 300, 1500)
	}},
}

// lasts lets the load meet the misfortune for a while, in milliseconds.
func lasts(random *rand.Rand, least, most int) {
	<-time.After(time.Duration(least+random.IntN(most-least)) * time.Millisecond)
}

// between sets how everything travels from node to node.
func (f *fleet) between(link func(from, to int) cable.Link) {
	for from := range f.nodes {
		for to := range f.nodes {
			if from != to {
				f.network.Set(fmt.Sprint(from), fmt.Sprint(to), link(from, to))
			}
		}
	}
}

// TestNothingAcknowledgedIsLostOnABadNetwork cuts, delays and breaks what nodes say to each other, under load from clients on all of them.
func TestNothingAcknowledgedIsLostOnABadNetwork(t *testing.T) { endure(t, disturbances) }
