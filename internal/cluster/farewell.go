package cluster

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/tutti-io/tutti/internal/cluster/consensus"
)

// farewell bounds how long a node that stops waits for others to take over what it leads and decides.
const farewell = 5 * time.Second

// leave gives away what this node decides and leads, and ends its part in the log.
func (n *nodes) leave() error {
	log := n.log.Load()
	if log == nil {
		return n.peer.Close()
	}
	if s := log.Status(); len(s.Members.GetVoters())+len(s.Members.GetLearners()) > 1 && log.Err() == nil && !n.removed.Load() {
		ctx, cancel := context.WithTimeout(context.Background(), farewell)
		defer cancel()
		others := n.sayGoodbye(ctx)
		if ctx.Err() != nil && n.decides() {
			n.c.o.Logger.Warn("This node stops although others have not taken over all that it decides for: they do so once it is silent.", "waited", farewell)
		}
		n.endPartitions(log)
		n.ended.Store(true)
		if !others { // the last batches of those that stop too need this node, as most have to have them
			n.await(ctx, func() bool {
				return !slices.ContainsFunc(n.members(ctx), func(h hello) bool { return h.Stopping && !h.Ended })
			})
		}
		for others && n.finding.Load() > 0 && ctx.Err() == nil { // what was refused here goes to who decides now
			n.await(ctx, func() bool { return n.finding.Load() == 0 })
		}
	}
	n.left()
	n.c.journal.Leave()
	return errors.Join(log.Close(), n.peer.Close())
}

// sayGoodbye lets others take over before this node falls silent, and tells whether they do. Where none of them stays there is nobody to wait for.
func (n *nodes) sayGoodbye(ctx context.Context) bool {
	for first := true; first || n.decides() && ctx.Err() == nil; first = false {
		leader := n.stayingLeader(ctx)
		if leader == 0 {
			return false
		}
		if _, err := n.peer.Call(ctx, n.address(leader), callLeave, nil); err != nil {
			<-time.After(20 * time.Millisecond) // it leads no longer, or does not know yet that it does
			continue
		}
		n.await(ctx, func() bool { return !n.decides() }) // else once more: the leader may be another by now, or have heard a greeting that this node sent before
	}
	return !n.decides()
}

// stayingLeader waits until a node leads that is not about to stop itself, as such a one gives nothing to others any more; 0: none will.
func (n *nodes) stayingLeader(ctx context.Context) uint64 {
	log := n.log.Load()
	for ctx.Err() == nil {
		staying := n.staying(ctx)
		s := log.Status()
		switch {
		case len(staying) == 0 || s.Lost:
			return 0
		case slices.Contains(staying, s.Leader):
			return s.Leader
		case s.Leader == n.id:
			next := n.successor(s, staying)
			if next == 0 {
				return 0
			}
			log.TransferLeadership(next) // which may come to nothing: then once more
		}
		n.await(ctx, func() bool { now := log.Status().Leader; return now != 0 && now != s.Leader })
	}
	return 0
}

// staying are the other voters that answer and are not about to stop. They are asked each time: one that has said goodbye may be back.
func (n *nodes) staying(ctx context.Context) (all []uint64) {
	voters := n.log.Load().Status().Members.GetVoters()
	for _, h := range n.members(ctx) {
		if !h.Stopping && slices.Contains(voters, h.Node) {
			all = append(all, h.Node)
		}
	}
	return all
}

// members are the others that answer.
func (n *nodes) members(ctx context.Context) (all []hello) {
	ctx, cancel := context.WithTimeout(ctx, n.o.Patience)
	defer cancel()
	others := slices.DeleteFunc(n.all(), func(o Node) bool { return o.ID == n.id })
	answers, failed := make([]hello, len(others)), make([]error, len(others))
	var asking sync.WaitGroup
	for i, o := range others {
		asking.Go(func() { answers[i], failed[i] = n.greet(ctx, n.address(o.ID)) })
	}
	asking.Wait()
	for i, o := range others {
		if failed[i] == nil && answers[i].Node == o.ID {
			all = append(all, answers[i])
		}
	}
	return all
}

// successor is the one of some voters that has most of the log.
func (n *nodes) successor(s consensus.Status, among []uint64) (next uint64) {
	var most uint64
	for _, o := range s.Others {
		if slices.Contains(among, o.Node) && o.Silent < n.o.Patience && o.Match >= most {
			next, most = o.Node, o.Match
		}
	}
	return next
}

// await waits for something, but not for longer than others have patience.
func (n *nodes) await(ctx context.Context, so func() bool) {
	ctx, cancel := context.WithTimeout(ctx, n.o.Patience)
	defer cancel()
	for !so() {
		select {
		case <-time.After(10 * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// decides tells whether this node still decides for a partition.
func (n *nodes) decides() bool {
	return slices.ContainsFunc(n.c.partitions, func(s *seat) bool { return s.here.Load() != nil && n.c.journal.Owner(s.number).Node == n.id })
}

// endPartitions ends those that are here, while this node still hears from the log what counts of the last batches: so everybody who asked is told what
// became of his command, or that it was not executed, and asks the new owner. Without a leader nothing is heard any more.
func (n *nodes) endPartitions(log *consensus.Consensus) {
	var ending sync.WaitGroup
	for _, s := range n.c.partitions {
		if p := s.here.Load(); p != nil {
			ending.Go(func() { _ = p.Close() }) // close asks each once more, and hears of a failure then
		}
	}
	done := make(chan struct{})
	go func() { ending.Wait(); close(done) }()
	led, over := time.Now(), time.After(farewell)
	for time.Since(led) < n.o.Patience {
		select {
		case <-done:
			return
		case <-over:
			return
		case <-time.After(10 * time.Millisecond):
			if log.Status().Leader != 0 {
				led = time.Now()
			}
		}
	}
}
