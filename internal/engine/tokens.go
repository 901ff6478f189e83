package engine

import (
	"fmt"
	"math"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// A scope counts its tokens: its child element instances, tokens on sequence flows and tokens waiting at joins. It
// completes when the count reaches zero.

// maxHops is the number of consecutive steps without a wait state after which an incident is raised.
const maxHops = 1_000_000

func endlessLoopFailure(n *Node, limit int32) *Failure {
	return &Failure{
		Type: "UNKNOWN",
		Message: fmt.Sprintf("Element '%s' was reached after more than %d consecutive steps without a wait state. "+
			"Check the process for an endless loop. "+
			"Resolve the incident to continue, or cancel the process instance.", n.Element.ID, limit),
	}
}

// activate creates and runs an element instance in scope. Its token must already be counted there.
func (lc *Lifecycle) activate(scope *Node, s Step) {
	isOrphanedHandler := s.At != 0 && lc.tx.Instances.Get(s.At) == nil
	if lc.isInClosingScope(scope) || isOrphanedHandler {
		if s.At != 0 { // the throw event waits for this compensation handler
			finishCompensationHandler(lc.tx, s.At)
		}
		lc.consumeToken(scope)
		return
	}
	inst := &state.Instance{Key: lc.tx.NewKey(), Process: scope.Instance.Process, Root: scope.Instance.Root,
		Definition: scope.Instance.Definition, Element: s.Element, Scope: scope.Instance.Key, Stage: state.Inputs,
		StartedAt: lc.tx.now, FlowIn: s.Flow, Loop: max(s.Loop, 0), Payload: s.Data}
	lc.tx.Instances.add(inst)
	n := &Node{inst, scope.Model.Process.Elements[s.Element], scope.Model}
	lc.tx.metrics.countElement(n.Element, elementActivated)
	lc.tx.Records.EmitInstance(n, StateActive)
	lc.tx.Records.AddEvent(record.Created)
	switch {
	case s.Loop > 0:
		inst.Payload = nil
		initLoopVariables(lc.tx, scope, n, s.Data)
	case s.Loop == FlagLocalVariables:
		inst.Payload = nil
		lc.tx.Variables.SetLocals(n, s.Data)
	case s.At != 0: // a compensation handler gets the snapshot of the variables
		inst.Payload, inst.Compensates = nil, s.At
		lc.tx.Variables.SetLocals(n, s.Data)
	}
	if s.Hops > lc.tx.engine.tuning.MaxHops {
		lc.tx.Incidents.Raise(n, endlessLoopFailure(n, lc.tx.engine.tuning.MaxHops))
	} else {
		lc.run(n)
	}
	scheduleJoinCheck(lc.tx, scope)
}

// takeFlow moves the token on a sequence flow into the flow's target.
func (lc *Lifecycle) takeFlow(scope *Node, s Step) {
	if lc.isInClosingScope(scope) {
		lc.consumeToken(scope)
		return
	}
	f := scope.Model.Process.Flows[s.Flow]
	joins := len(f.Target.Incoming) > 1
	switch {
	case joins && f.Target.Type == bpmn.ParallelGateway && scope.Element.Type == bpmn.AdHocInnerInstance &&
		joinsSeparateActivities(f.Target):
		joinAcrossInnerInstances(lc.tx, scope, f)
	case joins && f.Target.Type == bpmn.ParallelGateway && !joinParallel(lc.tx, scope, f):
		scheduleJoinCheck(lc.tx, scope)
	case joins && f.Target.Type == bpmn.InclusiveGateway:
		waitAtInclusiveJoin(lc.tx, scope, f)
	default:
		s.Element, s.Flow = int32(f.Target.Index), s.Flow+1
		lc.activate(scope, s)
	}
}

// passTokens replaces the token of a completed element by one token on each flow. As in Camunda 8, the last flow in the
// file is taken first.
func (lc *Lifecycle) passTokens(n *Node, flows []*bpmn.Flow) {
	scope := lc.tx.Instances.Parent(n)
	ends := lc.terminatesAfter(n)
	if ends && len(flows) > 0 { // terminate before any of the tokens arrives
		lc.tx.Schedule(n.Instance.Root, Step{Op: OpTerminate, Key: n.Instance.Process})
	}
	for _, f := range slices.Backward(flows) {
		lc.tx.Schedule(n.Instance.Root, Step{Op: OpTakeFlow, Key: scope.Instance.Key, Flow: int32(f.Index)})
	}
	scope.Instance.Tokens += int32(len(flows))
	scope.Instance.ModificationsAtProgress = lc.tx.Instances.Process(n.Instance.Process).Modifications
	lc.tx.Instances.MarkDirty(scope.Instance)
	lc.consumeToken(scope)
	if ends && len(flows) == 0 { // a scope that this element completes does so first
		lc.tx.Schedule(n.Instance.Root, Step{Op: OpTerminate, Key: n.Instance.Process})
	}
}

// consumeToken removes one token from a scope. After the last one the scope completes, terminates or starts its
// interrupting event sub-process.
func (lc *Lifecycle) consumeToken(scope *Node) {
	scope.Instance.Tokens--
	lc.tx.Instances.MarkDirty(scope.Instance)
	switch {
	case scope.Instance.Tokens > 0:
		scheduleJoinCheck(lc.tx, scope)
	case scope.Instance.Stage == state.Terminate:
		lc.finishTermination(scope)
	case scope.Instance.Triggered > 0:
		lc.startInterruption(scope)
	default:
		lc.tx.Schedule(scope.Instance.Root, Step{Op: opComplete, Key: scope.Instance.Key})
	}
}

// startInterruption activates the interrupting event sub-process of a scope whose children have all terminated.
func (lc *Lifecycle) startInterruption(scope *Node) {
	element, vars := scope.Instance.Triggered-1, scope.Instance.Payload
	scope.Instance.Triggered, scope.Instance.Payload, scope.Instance.Draining = 0, nil, false
	scope.Instance.Tokens = 1
	lc.tx.Instances.MarkDirty(scope.Instance)
	lc.tx.Schedule(scope.Instance.Root, Step{Op: OpActivate, Key: scope.Instance.Key, Element: element, Data: vars})
}

// drainScope terminates all children of a scope but except, which may be 0. The scope then completes or starts its
// interrupting event sub-process.
func (lc *Lifecycle) drainScope(scope *Node, except int64) {
	scope.Instance.Draining, scope.Instance.Joining = true, 0
	closeEventSubProcesses(lc.tx, scope)
	lc.dropJoins(scope)
	lc.tx.Instances.MarkDirty(scope.Instance)
	lc.terminateChildren(scope, 0, except)
}

// dropJoins removes the tokens that wait at the joins of a scope.
func (lc *Lifecycle) dropJoins(scope *Node) {
	dropped := lc.tx.State.Joins.Clear(scope.Instance.Key)
	scope.Instance.Tokens -= dropped
	lc.tx.Instances.addResting(scope.Instance, -dropped)
}

// terminateChildren terminates the children with keys above after: one chunk now and the rest in later steps.
func (lc *Lifecycle) terminateChildren(scope *Node, after, except int64) {
	if last := lc.terminateChunk(scope, after, math.MaxInt64, except); last != 0 {
		lc.scheduleTermination(scope, Step{Op: opTerminateChildren, Key: scope.Instance.Key, At: last})
	}
}

// scheduleTermination schedules a step that terminates content of n. The step is urgent, because nested scopes and
// called processes would otherwise continue until it reaches them. In a terminating root, nothing continues anyway.
func (lc *Lifecycle) scheduleTermination(n *Node, s Step) {
	if root := n.Instance.Root; lc.tx.Instances.Get(root).Stage == state.Terminate {
		lc.tx.Schedule(root, s)
	} else {
		lc.tx.Scheduler.scheduleUrgent(root, s)
	}
}

// terminateChunk schedules the termination of one chunk of children with keys in (after, newest]. It returns the last
// key if more may follow, and otherwise 0.
func (lc *Lifecycle) terminateChunk(scope *Node, after, newest, except int64) (last int64) {
	lc.tx.Instances.Flush()
	chunk := lc.tx.engine.tuning.ScanChunk
	children := lc.tx.State.ChildrenAfter(scope.Instance.Key, after, chunk)
	for _, child := range children {
		if child > newest {
			return 0
		}
		if child != except {
			lc.scheduleTermination(scope, Step{Op: OpTerminate, Key: child, Loop: scope.terminationFlag()})
		}
	}
	if len(children) < chunk {
		return 0
	}
	return children[chunk-1]
}

// terminationBound is the payload of opTerminateExisting: the highest key to terminate.
type terminationBound struct{ Newest int64 }

func (r *terminationBound) Fields(c *codec.Codec) { c.Int64(&r.Newest) }

// terminateExisting terminates the children that existed at its first step. Children created later stay active.
func (lc *Lifecycle) terminateExisting(scope *Node, s *Step) {
	if s.Payload == nil && s.Data == nil {
		s.Payload = &terminationBound{lc.tx.LastKey()}
	}
	r := PayloadOf[terminationBound](s)
	if last := lc.terminateChunk(scope, s.At, r.Newest, 0); last != 0 {
		lc.scheduleTermination(scope, Step{Op: opTerminateExisting, Key: scope.Instance.Key, At: last, Payload: r})
	}
}

// AcceptsTokens reports whether a command can activate elements in a scope.
func AcceptsTokens(scope *Node) bool {
	return scope.Instance.Stage == state.Work && !scope.Instance.Draining
}

// IsClosing reports whether a scope is terminating, or is terminating its children.
func IsClosing(scope *Node) bool {
	return scope.Instance.Stage == state.Terminate || scope.Instance.Draining
}

// isInClosingScope reports whether n or a scope around it is closing. A termination reaches nested element instances
// only in later steps, and no token may advance meanwhile.
func (lc *Lifecycle) isInClosingScope(n *Node) bool {
	return IsClosing(n) || lc.tx.Instances.isTerminationPending(n.Instance)
}
