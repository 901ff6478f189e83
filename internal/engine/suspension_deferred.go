package engine

import (
	"slices"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Everything that a suspended process instance must do on resumption is stored as a deferred step, ordered by
// state.ResumePhase. The root's queue cannot hold these steps, because other instances of the root keep running.

const (
	maxReleasedSteps = 4096 // deferred steps that one opReleaseDeferred schedules
	maxInspectedRows = 4    // rows of queued steps that it reads to decide whether to yield
	// maxOrderedReleases bounds how often a resumption yields to the steps and messages that follow from those that it
	// has released. Without it, an endless loop or stream of messages would keep the instance's timers and jobs deferred.
	maxOrderedReleases = 10_000
)

func (su *Suspensions) store(id state.DeferredID, s Step) {
	if s.Payload != nil {
		s.Data = encodePayload(s.Payload)
	}
	su.tx.State.Suspensions.PutStep(id, EncodeSteps([]Step{s}))
}

// defersSteps reports whether the steps of a process instance must be stored instead of run.
func (su *Suspensions) defersSteps(process int64) bool {
	s := su.get(process)
	return s != nil && s.DefersSteps
}

// deferStep stores s if it must wait for the resumption of its process instance, and reports whether it did.
func (su *Suspensions) deferStep(s Step) bool {
	process := su.processAdvancedBy(&s)
	if !su.defersSteps(process) {
		return false
	}
	if s.Op == OpTimer {
		t := PayloadOf[state.Timer](&s)
		su.store(state.DeferredID{Process: process, Phase: state.ResumeEvents, Order: timerOrder(t.DueAt), Key: t.Key}, s)
	} else {
		su.store(state.DeferredID{Process: process, Phase: state.ResumeSteps, Key: su.tx.NewKey()}, s)
	}
	if s.Op == OpEvent && s.At != 0 { // only the parent's continuation waits, not the end of the child that threw
		if child := su.tx.Instances.Node(s.At); child != nil {
			su.tx.Lifecycle.terminate(child)
		}
	}
	return true
}

// processAdvancedBy returns the process instance whose suspension defers s, or 0.
func (su *Suspensions) processAdvancedBy(s *Step) int64 {
	switch s.Op {
	case opMessage, opSignal, OpBatchOperation, OpMigrate, opDropItems, opSuspendScope, opReleaseDeferred:
		return 0
	case OpCondition: // deferCondition defers each affected event
		return 0
	}
	i := su.tx.Instances.Get(s.Key)
	if i == nil {
		return 0
	}
	if s.Op == OpTerminate && i.Scope == 0 {
		caller := su.tx.Instances.Get(su.tx.Instances.Process(i.Key).ParentElement)
		if caller != nil && caller.Stage == state.Terminate {
			return 0 // termination by the parent lifts the suspension
		}
	}
	return i.Process
}

// deferCondition postpones the evaluation of a conditional event of n while its process instance defers steps, and
// reports whether it did. Any number of changes lead to one evaluation, and older element instances come first.
func (su *Suspensions) deferCondition(n *Node, element int32) bool {
	if !su.defersSteps(n.Instance.Process) {
		return false
	}
	su.store(state.DeferredID{Process: n.Instance.Process, Phase: state.ResumeConditions, Order: n.Instance.Key,
		Key: int64(element)}, Step{Op: OpCondition, Key: n.Instance.Key, Element: element})
	return true
}

// deferJob withdraws j from the activatable jobs if its process instance is suspended, and reports whether it did.
func (su *Suspensions) deferJob(j *record.Job) bool {
	if !su.IsSuspended(j.ProcessInstance) {
		return false
	}
	su.tx.State.RemoveActivatable(j)
	su.store(state.DeferredID{Process: j.ProcessInstance, Phase: state.ResumeJobs, Key: j.Key},
		Step{Op: opRestoreJob, Key: j.ElementInstance})
	return true
}

// restoreJob reverses deferJob.
func (su *Suspensions) restoreJob(n *Node) {
	if j := su.tx.State.Job(n.Instance.Job); j != nil && !j.Activated && !j.Withheld {
		su.tx.Jobs.makeActivatable(j)
	}
}

// deferSubscription closes s on the message's partition if its process instance is suspended. It reports whether s
// waits to be reopened.
func (su *Suspensions) deferSubscription(n *Node, s *state.ProcessSub) bool {
	if s.State != StateDeleted && su.IsSuspended(n.Instance.Process) {
		su.tx.Subscriptions.closeMessage(s)
		s.State, s.UpdatedAt = StateDeleted, su.tx.now
		su.tx.State.Subscriptions.PutProcessSub(s)
		su.store(state.DeferredID{Process: n.Instance.Process, Phase: state.ResumeSubscriptions, Key: s.Key},
			Step{Op: opReopenMessage, Key: s.Instance, Element: s.Element})
	}
	return s.State == StateDeleted
}

// reopenSubscription reverses deferSubscription. The subscription gets a new key, so that inter-partition messages that
// are still in flight for the old one cannot affect it.
func (su *Suspensions) reopenSubscription(n *Node, element int32) {
	if s := su.tx.State.Subscriptions.ProcessSub(n.Instance.Key, element); s != nil && s.State == StateDeleted {
		s.Backlog = n.Instance.Process
		su.tx.Subscriptions.openWithNewKey(n, s)
	}
}

// releaseDeferred schedules the next deferred steps of a resumed process instance, which may have ended since, and then
// s again. Each phase and each event starts after the steps that follow from the previous one.
func (su *Suspensions) releaseDeferred(s Step) {
	if !su.IsResuming(s.Key) {
		return
	}
	su.tx.Scheduler.hops = 0 // a suspension is a wait state
	isOrdered := s.At < maxOrderedReleases
	if !isOrdered {
		su.tx.State.Subscriptions.DeleteBacklog(s.Key)
	}
	if su.defersSteps(s.Key) {
		su.put(s.Key, state.Suspension{})
	} else if isOrdered && s.Loop != flagContinuePhase && su.hasOtherSteps(s.Root) {
		su.repeatRelease(s)
		return
	}
	switch count, hasMore := su.releaseChunk(s, isOrdered); {
	case hasMore: // the rest must be scheduled before a released step runs, or the chunk size would affect the order
		s.Loop = flagContinuePhase
		su.tx.Scheduler.steps += count // ends the time slice early, to bound the steps in memory
		su.tx.Scheduler.continueUrgently(s)
	case count > 0:
		su.repeatRelease(s)
	case su.tx.backlogs.isAwaiting(s.Key):
		su.tx.backlogs.continueAfterReplies(s)
	default:
		su.tx.State.Subscriptions.DeleteBacklog(s.Key)
		su.remove(s.Key)
	}
}

// repeatRelease schedules the opReleaseDeferred s again, behind the other steps of its root.
func (su *Suspensions) repeatRelease(s Step) {
	s.At, s.Loop = s.At+1, 0
	su.tx.Schedule(s.Root, s)
}

// hasOtherSteps reports whether root has steps to run. Resumptions do not count, or they would wait for each other.
func (su *Suspensions) hasOtherSteps(root int64) bool {
	sc := &su.tx.Scheduler
	isOther := func(s Step) bool { return (s.Root == root || s.Root == -root) && s.Op != opReleaseDeferred }
	queue := sc.queueOf(root)
	if slices.ContainsFunc(sc.pending[sc.started:], isOther) || slices.ContainsFunc(queue.unflushed, isOther) {
		return true
	}
	last := min(queue.header.Last, queue.header.First+maxInspectedRows-1)
	for row := queue.header.First; row != 0 && row <= last; row++ {
		if slices.ContainsFunc(DecodeSteps(su.tx.State.Queues.Steps(root, row)), isOther) {
			return true
		}
	}
	return false
}

// releaseChunk schedules deferred steps of the earliest phase that has any. It returns their number, and whether the
// phase has more steps than fit into a chunk. Events and later phases wait until the oldest buffered message of each
// subscription is known.
func (su *Suspensions) releaseChunk(s Step, isOrdered bool) (count int, hasMore bool) {
	var phase state.ResumePhase
	bytes, isAwaiting := 0, su.tx.backlogs.isAwaiting(s.Key)
	su.tx.State.Suspensions.EachStep(s.Key, func(id state.DeferredID, step []byte) bool {
		if isAwaiting && id.Phase >= state.ResumeEvents ||
			count > 0 && (id.Phase != phase || isOrdered && phase == state.ResumeEvents) {
			return false
		}
		if hasMore = count >= su.tx.engine.tuning.ReleasedSteps || bytes >= maxChunkBytes; hasMore {
			return false
		}
		su.tx.State.Suspensions.DeleteStep(id)
		if next := DecodeSteps(step)[0]; next.Op == opMessage {
			su.tx.backlogs.release(s.Key, next)
		} else {
			su.tx.Schedule(s.Root, next)
		}
		phase, count, bytes = id.Phase, count+1, bytes+len(step)
		return true
	})
	return count, hasMore
}
