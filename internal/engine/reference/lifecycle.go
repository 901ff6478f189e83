package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// The error types of incidents that several elements raise.
const (
	mappingError = "IO_MAPPING_ERROR"
	valueError   = "EXTRACT_VALUE_ERROR"
)

// enter creates an instance and activates it.
func (w *world) enter(s step) {
	i := &instance{el: s.el, parent: s.at, start: s.start, variables: s.locals, result: s.result, thrower: s.thrower,
		startKey: s.startKey}
	w.instances = append(w.instances, i)
	w.emit(i, false)
	if i.parent != nil && i.parent.el.Loop != nil {
		i.loop.index = i.parent.loop.created
	}
	if hasLocalEventVariables(i.el) {
		i.variables, i.result = i.result, nil
	}
	i.listeners = listenersOf(i.el, bpmn.ListenerStart, bpmn.ListenerBeforeAll)
	w.activate(i)
}

// activate applies the input mappings. Tutti: a retry does not repeat the start listeners.
func (w *world) activate(i *instance) {
	i.phase = activating
	if !w.applyInputs(i) {
		i.raise(mappingError, activate)
		return
	}
	w.runListeners(i)
}

func (i *instance) raise(errorType string, retry action) { i.incident, i.retry = errorType, retry }

func listenersOf(el *bpmn.Element, events ...bpmn.ListenerEvent) (types []string) {
	for _, l := range el.Listeners {
		if slices.Contains(events, l.Event) {
			types = append(types, l.Type.Source)
		}
	}
	return types
}

const defaultRetries = 3

// runListeners creates the job of the next execution or task listener. After the last one, the instance continues.
func (w *world) runListeners(i *instance) {
	switch {
	case len(i.listeners) > 0:
		i.job = Job{i.listeners[0], defaultRetries}
	case i.task.isInTransition():
		w.commitTransition(i)
	case i.phase == activating:
		w.begin(i)
	case i.phase == completing:
		w.leave(i)
	default:
		w.end(i, terminated)
	}
}

// begin subscribes to the events of an element and starts its work.
func (w *world) begin(i *instance) {
	el := i.el
	// Tutti: a scope with a start event subscribes when that event completes.
	if !i.isProcess() && el.Start == nil && !w.subscribe(i) {
		i.raise(valueError, activate)
		return
	}
	i.phase = active
	ok := true
	switch {
	case el.Loop != nil:
		ok = w.beginLoop(i)
	case el.AdHoc != nil:
		ok = w.beginAdHoc(i)
	case el.Type.IsScope():
		start := i.start
		if start == nil {
			start = el.Start
		}
		w.schedule(step{action: enter, at: i, el: start, result: i.result})
		i.result = nil
	case el.Called != nil:
		w.call(i)
	case el.Job != nil:
		i.job = Job{el.Job.Type.Source, defaultRetries}
	case el.UserTask != nil:
		w.createTask(i)
	case el.Script != nil:
		var value string
		value, ok = evaluateJSON(el.Script.Expr, i)
		i.result = Variables{el.Script.ResultVariable: value}
		if ok {
			w.finishSoon(i)
		}
	case el.Type == bpmn.EndEvent || el.Type == bpmn.IntermediateThrowEvent:
		w.throw(i)
	case len(ownEvents(el)) == 0:
		w.finishSoon(i)
	}
	if !ok {
		i.phase, i.subscriptions, i.result = activating, nil, nil
		i.raise(valueError, activate)
	}
}

// finishSoon finishes an element that does not wait. Its events and concurrent writes can come first.
func (w *world) finishSoon(i *instance) {
	if len(i.subscriptions) == 0 && !isDecision(i.el) {
		w.finish(i)
		return
	}
	w.schedule(step{action: finish, at: i})
}

// call starts the called process with a copy of the visible variables, or of the local ones.
func (w *world) call(i *instance) {
	variables := i.variables
	for scope := i.parent; scope != nil && i.el.Called.PropagateAllParent; scope = scope.scope() {
		variables = merge(scope.variables, variables)
	}
	p := w.processByID(i.el.Called.ProcessID.Source)
	w.enter(step{at: i, el: p.Root, start: p.NoneStart, locals: variables})
}

func (w *world) processByID(id string) *bpmn.Process {
	return w.processes[slices.IndexFunc(w.processes, func(p *bpmn.Process) bool { return p.ID == id })]
}

// isDone reports whether a scope, a call activity or a compensation throw event has nothing left to wait for.
func (w *world) isDone(i *instance) bool {
	if i.phase != active || !i.el.Type.IsScope() && i.el.Called == nil && !throwsCompensation(i.el) ||
		i.waitsForMore || len(i.joining) > 0 {
		return false
	}
	return !slices.ContainsFunc(w.instances, func(c *instance) bool { return c.parent == i || c.thrower == i }) &&
		!slices.ContainsFunc(w.steps, func(s step) bool {
			return s.thrower == i || s.at == i && s.action != trigger
		})
}

// finish ends the work of an instance. Its boundary events can interrupt it until it leaves (BPMN 2.0.2, 13.3.2),
// except the conditional ones.
func (w *world) finish(i *instance) {
	if isDecision(i.el) && !selectFlows(i) {
		return
	}
	i.phase, i.job, i.incident, i.listeners = completing, Job{}, "", nil
	i.subscriptions = slices.DeleteFunc(i.subscriptions, func(s subscription) bool {
		return s.event.Type != bpmn.BoundaryEvent || s.event.Condition != nil
	})
	w.schedule(step{action: complete, at: i})
}

func (w *world) dropSteps(i *instance) {
	w.steps = slices.DeleteFunc(w.steps, func(s step) bool { return s.at == i || s.thrower == i })
}

func (w *world) complete(i *instance) {
	if !w.applyOutputs(i) {
		i.raise(mappingError, complete)
		return
	}
	i.listeners = listenersOf(i.el, bpmn.ListenerEnd)
	w.runListeners(i)
}

// leave completes an instance and moves its token on.
func (w *world) leave(i *instance) {
	el, scope := i.el, i.parent
	ok := true
	switch {
	case scope == nil || i.thrower != nil:
	case i.isProcess():
		scope.result, scope.returned = i.written, i.variables // Tutti: it returns only what it wrote
	case el.Type == bpmn.StartEvent:
		if i.retry == leave && !w.applyInputs(scope) { // Tutti: the retry belongs to the activation of the scope
			i.raise(mappingError, leave)
			return
		}
		ok = w.subscribe(scope)
	case scope.el.Loop != nil:
		ok = w.leaveIteration(i)
	case scope.el.AdHoc != nil:
		ok = w.leaveAdHocPath(i)
	}
	if !ok {
		i.raise(valueError, leave)
		return
	}
	i.subscriptions = nil
	w.dropSteps(i)
	if name := outputCollection(el); name != "" {
		w.write(Variables{name: i.variables[name]}, scope.owner)
	}
	w.emit(i, true)
	recordCompletion(i)
	switch {
	case el.Event == bpmn.TerminateEvent:
		w.terminateOthers(i)
	case el.Link != nil && el.Link.Target != nil:
		w.schedule(step{action: enter, at: scope, el: el.Link.Target})
	case el.Handler != nil:
		w.schedule(step{action: enter, at: scope, el: el.Handler, locals: i.result, thrower: i.thrower})
	case el.Type == bpmn.EventBasedGateway:
		w.schedule(step{action: enter, at: scope, el: i.start, result: i.result})
	case isDecision(el):
		w.take(scope, i.flows)
	default:
		w.take(scope, el.Outgoing)
	}
	w.end(i, completed)
}

// terminate terminates an instance after its content. Listeners can delay the end.
func (w *world) terminate(i *instance) {
	i.interruption = nil
	if i.phase >= terminating {
		return
	}
	i.phase, i.subscriptions, i.job, i.incident, i.listeners = terminating, nil, Job{}, "", nil
	i.suspended, i.resuming = false, false
	w.dropSteps(i)
	for _, handler := range slices.Clone(w.instances) {
		if handler.thrower == i {
			w.terminate(handler)
		}
	}
	w.terminateContent(i)
}

// terminateOthers removes all other tokens from the scope of an instance. The scope then only completes.
func (w *world) terminateOthers(i *instance) {
	i.parent.closeEventSubProcesses()
	w.dropTokens(i.parent)
	for _, sibling := range w.children(i.parent) {
		if sibling != i {
			w.terminate(sibling)
		}
	}
}

// dropTokens removes the tokens of a scope that are not in an element.
func (w *world) dropTokens(scope *instance) {
	scope.joining = nil
	w.steps = slices.DeleteFunc(w.steps, func(s step) bool {
		return s.at == scope && (s.action == enter || s.action == iterate)
	})
}

// terminateContent removes all tokens from a scope.
func (w *world) terminateContent(scope *instance) {
	w.dropTokens(scope)
	children := w.children(scope)
	for _, child := range children {
		w.terminate(child)
	}
	if len(children) == 0 {
		w.continueEmptyScope(scope)
	}
}

// continueEmptyScope continues the termination or interruption of an instance that has no children left.
func (w *world) continueEmptyScope(i *instance) {
	switch {
	case i.phase == terminating && i.process().suspended:
		w.schedule(step{action: continueTermination, at: i})
	case i.phase == terminating && i.task.State != "" && i.task.State != "COMPLETED":
		w.beginTransition(i, bpmn.TaskCanceling, i.task.Task, nil)
	case i.phase == terminating:
		i.listeners = listenersOf(i.el, bpmn.ListenerCancel)
		w.runListeners(i)
	default:
		w.continueInterruption(i, i)
	}
}

func (w *world) continueInterruption(i, scope *instance) {
	if i.interruption != nil {
		s := *i.interruption
		s.at, i.interruption = scope, nil
		w.schedule(s)
	}
}

func (w *world) end(i *instance, outcome phase) {
	i.phase = outcome
	w.instances = slices.DeleteFunc(w.instances, func(other *instance) bool { return other == i })
	w.ended = append(w.ended, i)
	w.releaseStartKey(i)
	w.continueInterruption(i, i.parent)
	if i.parent != nil && len(w.children(i.parent)) == 0 {
		w.continueEmptyScope(i.parent)
	}
}
