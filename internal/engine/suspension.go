package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Suspensions suspends and resumes process instances.
//
// Suspending writes one row, whatever the size of the instance. From then on commands are rejected, and the steps of
// the instance are stored instead of run (suspension_deferred.go). Steps of type opSuspendScope then withdraw its jobs
// from the activatable jobs and close its message subscriptions. A worker or message that arrives earlier does the same
// for the job or subscription that it finds.
type Suspensions struct {
	tx    *Tx
	cache map[int64]*state.Suspension // by process instance
}

// StateSuspended is the state of a suspended process instance.
const StateSuspended = "SUSPENDED"

// get returns the suspension of a process instance, or nil. It reads nothing on a partition without suspensions.
func (su *Suspensions) get(process int64) *state.Suspension {
	if su.tx.meta.Suspensions == 0 {
		return nil
	}
	s, ok := su.cache[process]
	if !ok {
		if su.cache == nil {
			su.cache = map[int64]*state.Suspension{}
		}
		s = su.tx.State.Suspensions.Get(process)
		su.cache[process] = s
	}
	return s
}

func (su *Suspensions) put(process int64, s state.Suspension) {
	if su.get(process) == nil {
		su.tx.meta.Suspensions++
	}
	su.tx.State.Suspensions.Put(process, &s)
	delete(su.cache, process)
}

func (su *Suspensions) remove(process int64) {
	su.tx.meta.Suspensions--
	su.tx.State.Suspensions.Delete(process)
	delete(su.cache, process)
}

// IsSuspended reports whether a process instance itself is suspended. Its parent does not matter.
func (su *Suspensions) IsSuspended(process int64) bool {
	s := su.get(process)
	return s != nil && s.IsSuspended
}

// IsResuming reports whether a resumed process instance may still have deferred steps.
func (su *Suspensions) IsResuming(process int64) bool {
	s := su.get(process)
	return s != nil && !s.IsSuspended
}

// RejectIfSuspended rejects a command for a suspended process instance. Instances.ForCommand includes this check.
func (su *Suspensions) RejectIfSuspended(process int64) *Rejection {
	if su.IsSuspended(process) { // the Go client recognizes the first sentence
		return Reject(InvalidState, "Process instance %d is suspended. Resume it and try again.", process)
	}
	return nil
}

// SuspendInstance suspends one process instance. Its parent and children keep running.
type SuspendInstance struct{ Key int64 }

// Execute implements Command.
func (c *SuspendInstance) Execute(tx *Tx, _ Call) (any, *Rejection) {
	switch i := tx.Instances.Get(c.Key); {
	case i == nil || i.Scope != 0:
		return nil, rejectNoInstance(c.Key)
	case i.Stage == state.Terminate || tx.Instances.isTerminationPending(i):
		return nil, Reject(NotFound, "Process instance %d cannot be suspended: it is being terminated.", c.Key)
	case tx.Suspensions.IsSuspended(c.Key):
		return nil, Reject(InvalidState, "Process instance %d is already suspended.", c.Key)
	}
	n, r := tx.Instances.ForCommand(c.Key)
	if r != nil {
		return nil, r
	}
	tx.Suspensions.put(c.Key, state.Suspension{IsSuspended: true, Since: tx.now, DefersSteps: true})
	tx.Records.EmitInstance(n, StateActive)
	tx.Records.AddEvent(record.Suspended)
	tx.Schedule(n.Instance.Root, Step{Op: opSuspendScope, Key: c.Key})
	return nil, nil
}

// ResumeInstance continues a suspended process instance.
type ResumeInstance struct{ Key int64 }

// Execute implements Command.
func (c *ResumeInstance) Execute(tx *Tx, _ Call) (any, *Rejection) {
	if i := tx.Instances.Get(c.Key); i == nil || i.Scope != 0 {
		return nil, rejectNoInstance(c.Key)
	}
	if !tx.Suspensions.IsSuspended(c.Key) {
		return nil, Reject(InvalidState, "Process instance %d cannot be resumed: it is not suspended.", c.Key)
	}
	n, r := tx.Instances.forCommandDuringMigration(c.Key)
	if r != nil {
		return nil, r
	}
	tx.Suspensions.lift(n)
	return nil, nil
}

// lift ends the suspension, if any, of the process instance n. A terminating instance needs its deferred steps too,
// because they hold tokens.
func (su *Suspensions) lift(n *Node) {
	if su.get(n.Instance.Key) == nil {
		return
	}
	wasSuspended := su.IsSuspended(n.Instance.Key)
	su.put(n.Instance.Key, state.Suspension{DefersSteps: n.Instance.Stage != state.Terminate})
	su.tx.Records.EmitInstance(n, StateActive)
	if wasSuspended && n.Instance.Stage != state.Terminate {
		su.tx.Records.AddEvent(record.Resumed)
	} else if wasSuspended {
		su.tx.Records.AddEvent(record.Updated)
	}
	su.tx.Schedule(n.Instance.Root, Step{Op: opReleaseDeferred, Key: n.Instance.Key})
}

// suspendScope withdraws the jobs and closes the message subscriptions of n and of one chunk of its children with keys
// above after. Later steps handle the other descendants.
func (su *Suspensions) suspendScope(n *Node, after int64) {
	tx := su.tx
	if !su.IsSuspended(n.Instance.Process) {
		return
	}
	if after == 0 {
		su.suspendElement(n)
	}
	tx.Instances.Flush()
	children := tx.State.ChildrenAfter(n.Instance.Key, after, tx.engine.tuning.ScanChunk)
	for _, key := range children {
		if child := tx.Instances.Node(key); child.Instance.Tokens > 0 {
			tx.Schedule(n.Instance.Root, Step{Op: opSuspendScope, Key: key})
		} else {
			su.suspendElement(child)
		}
	}
	if len(children) == tx.engine.tuning.ScanChunk {
		tx.Schedule(n.Instance.Root, Step{Op: opSuspendScope, Key: n.Instance.Key, At: children[len(children)-1]})
	}
}

// suspendElement withdraws the job and closes the message subscriptions of n. It can be repeated.
func (su *Suspensions) suspendElement(n *Node) {
	if n.Instance.Job != 0 {
		if j := su.tx.State.Job(n.Instance.Job); !j.Activated && !j.Withheld {
			su.deferJob(j)
		}
	}
	for _, el := range CatchEvents(n.Element) {
		if el.Event != bpmn.MessageEvent {
			continue
		}
		if s := su.tx.State.Subscriptions.ProcessSub(n.Instance.Key, int32(el.Index)); s != nil {
			su.deferSubscription(n, s)
		}
	}
}
