package consensus

import (
	"slices"
	"strings"
)

// settle ends all faults and gives the nodes time. All members must then have everything, and something new.
func (w *world) settle() {
	w.say("the faults end")
	w.loss, w.twice = 0, 0
	clear(w.cuts)
	for _, n := range w.nodes {
		n.crashIn, n.still = 0, 0
	}
	for round := range 600 {
		there := slices.DeleteFunc(slices.Clone(w.nodes), func(n *node) bool { return n.gone })
		for _, n := range there {
			if n.core == nil {
				n.open(nil)
			}
			if len(w.problems) > 0 {
				return
			}
		}
		switch l := slices.IndexFunc(there, func(n *node) bool { return n.core.leads() }); {
		case l < 0 && round%3 == 0:
			w.elect(there[w.rng.IntN(len(there))], 100)
		// it may wait for one that it gives way to, until raft's timer ends that, which is off here
		case l >= 0 && round%100 == 99:
			there[l].crash(true)
			continue
		}
		for range len(w.wire) {
			w.deliver()
		}
		for _, n := range there {
			n.do("ticks", func() { n.fatal(n.core.tick()) })
			for n.work() {
			}
			n.durable = n.applied
		}
		if w.settled(there, round%10 == 0) || len(w.problems) > 0 {
			return
		}
	}
	w.problem("the faults are over, and not all members have everything: %s", strings.Join(w.positions(), "; "))
}

// positions tells how far each node is, and who it thinks is with it.
func (w *world) positions() (told []string) {
	for _, n := range w.nodes {
		switch {
		case n.gone:
			told = append(told, sprint("%d is gone", n.id))
		case n.core != nil:
			told = append(told, sprint("%d leads %v, its state is at %d, its members are %v",
				n.id, n.core.leads(), n.applied, n.core.members))
		}
	}
	return told
}

// settled looks whether all have the same, and the last thing that was asked for after the faults.
func (w *world) settled(there []*node, ask bool) bool {
	const last = "after the faults"
	for _, leader := range there {
		if !leader.core.leads() || w.leaders[leader.core.status(1).Term] != leader.id {
			continue
		}
		if w.entries[leader.applied] != last {
			if ask {
				leader.do("writes the last entry", func() { leader.core.propose([][]byte{[]byte(last)}) })
			}
			return false
		}
		for _, n := range w.nodes {
			if leader.core.role(n.id) != Removed && n.applied != leader.applied {
				return false
			}
		}
		if len(leader.core.members.VotersOutgoing) > 0 || leader.applied < w.commit {
			return false
		}
		return slices.Contains(leader.core.members.Voters, leader.id)
	}
	return false
}
