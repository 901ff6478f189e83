package engine

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Subscriptions opens, triggers and closes the message, signal, timer and conditional events that element instances
// wait for. All events of an instance are evaluated before any is opened, so a failing expression opens none.
type Subscriptions struct{ tx *Tx }

// EventSpec is a catch event with its expressions evaluated, ready to be subscribed to.
type EventSpec struct {
	el    *bpmn.Element
	name  string // message or signal name
	key   string // correlation key
	timer timerSpec
}

// CatchEvents returns the events that an instance of el waits for: its own, the start events of its event
// sub-processes, and its boundary events.
func CatchEvents(el *bpmn.Element) []*bpmn.Element {
	own := kindOf(el).ownEvents(el)
	for _, sub := range el.EventSubProcesses {
		own = append(own, sub.Start)
	}
	if own == nil {
		return el.Boundaries
	}
	return append(own, el.Boundaries...)
}

// evaluateAll evaluates the catch events of n.
func (ss *Subscriptions) evaluateAll(n *Node) ([]EventSpec, *Failure) {
	events := CatchEvents(n.Element)
	if len(events) == 0 {
		return nil, nil
	}
	return ss.evaluateEach(events, ss.tx.Variables.InScope(n.Instance.Key), ss.tx.Variables.InScope(n.Instance.Scope))
}

// EvaluateAllWith evaluates the catch events of host, given its own variables and those of its parent scope.
func (ss *Subscriptions) EvaluateAllWith(host *bpmn.Element, own, outer feel.Variables) ([]EventSpec, *Failure) {
	return ss.evaluateEach(CatchEvents(host), own, outer)
}

func (ss *Subscriptions) evaluateEach(events []*bpmn.Element, own, outer feel.Variables) ([]EventSpec, *Failure) {
	var out []EventSpec
	for _, el := range slices.Backward(events) {
		vars := own
		if el.Type == bpmn.BoundaryEvent && el.Event == bpmn.MessageEvent { // its correlation key ignores the host's inputs
			vars = outer
		}
		c, waits, f := ss.Evaluate(el, own, vars)
		if f != nil {
			return nil, f
		}
		if waits {
			out = append(out, c)
		}
	}
	return out, nil
}

// Evaluate evaluates one catch event. waits is false for event types that need no subscription.
func (ss *Subscriptions) Evaluate(el *bpmn.Element, own, keyVars feel.Variables) (c EventSpec, waits bool, f *Failure) {
	c.el = el
	switch el.Event {
	case bpmn.MessageEvent:
		if c.name, f = ss.tx.Expressions.evaluateString(el.Message.NameExpr, own); f != nil {
			return c, false, f
		}
		c.key, f = ss.tx.Expressions.evaluateCorrelationKey(el.Message.CorrelationKey, keyVars)
	case bpmn.SignalEvent:
		c.name, f = ss.tx.Expressions.evaluateString(el.Signal.Name, own)
	case bpmn.TimerEvent:
		c.timer, f = ss.tx.Expressions.evaluateTimer(el.Timer, own)
	case bpmn.ConditionalEvent:
	default:
		return c, false, nil
	}
	return c, true, f
}

// Open subscribes n to evaluated events.
func (ss *Subscriptions) Open(n *Node, catches []EventSpec) {
	backlog := ss.newBacklogKey(catches)
	for i := range catches {
		c := &catches[i]
		n.Instance.HasSubscriptions = true
		switch c.el.Event {
		case bpmn.MessageEvent:
			ss.openMessage(n, c, ss.tx.Instances.Process(n.Instance.Process).BusinessID, backlog)
		case bpmn.ConditionalEvent:
			ss.tx.conditions.subscribe(n, c.el)
		case bpmn.SignalEvent:
			ss.tx.State.Subscriptions.PutSignal(&state.SignalSub{
				Name:       c.name,
				Tenant:     n.Model.Definition.TenantID,
				Instance:   n.Instance.Key,
				Definition: n.Model.Definition.Key,
				Element:    int32(c.el.Index),
			})
		case bpmn.TimerEvent:
			startTimer(ss.tx, &state.Timer{Key: ss.tx.NewKey(), DueAt: c.timer.due, Instance: n.Instance.Key,
				Element: int32(c.el.Index), Process: n.Instance.Process, Definition: n.Model.Definition.Key,
				Repeats: c.timer.repeats, Cycle: c.timer.cycle})
		}
	}
	if len(catches) > 0 {
		ss.tx.Instances.MarkDirty(n.Instance)
	}
}

// newBacklogKey returns the key of a new backlog if several of the events are messages, and otherwise 0.
func (ss *Subscriptions) newBacklogKey(catches []EventSpec) int64 {
	messages := 0
	for i := range catches {
		if catches[i].el.Event == bpmn.MessageEvent {
			messages++
		}
	}
	if messages < 2 {
		return 0
	}
	return ss.tx.NewKey()
}

// closeAll closes all subscriptions and timers of n.
func (ss *Subscriptions) closeAll(n *Node) {
	if !n.Instance.HasSubscriptions {
		return
	}
	n.Instance.HasSubscriptions = false
	ss.tx.Instances.MarkDirty(n.Instance)
	ss.CloseMatching(n, func(*bpmn.Element) bool { return true })
}

// CloseMatching closes the subscriptions and timers of n whose event satisfies the predicate.
func (ss *Subscriptions) CloseMatching(n *Node, matches func(*bpmn.Element) bool) {
	// Scanning an index is expensive even if it has no entries. A placeholder model does not know its events.
	isPlaceholder := n.Model.parseErr != nil
	hasTimers, hasSignals := isPlaceholder, isPlaceholder
	for _, el := range CatchEvents(n.Element) {
		hasTimers = hasTimers || el.Event == bpmn.TimerEvent
		hasSignals = hasSignals || el.Event == bpmn.SignalEvent
		if el.Event == bpmn.MessageEvent && matches(el) {
			if s := ss.tx.State.Subscriptions.ProcessSub(n.Instance.Key, int32(el.Index)); s != nil {
				ss.closeMessage(s)
			}
		}
	}
	if hasTimers {
		for _, t := range ss.tx.State.TimersOf(n.Instance.Key) {
			if matches(n.Model.Process.Elements[t.Element]) {
				ss.tx.State.DeleteTimer(t)
			}
		}
	}
	if p := ss.tx.Instances.Process(n.Instance.Process); p != nil && p.Conditions > 0 {
		for _, s := range ss.tx.State.Subscriptions.ConditionsOf(n.Instance.Process, n.Instance.Key) {
			if matches(n.Model.Process.Elements[s.Element]) {
				ss.tx.State.Subscriptions.DeleteCondition(s)
				ss.tx.conditions.adjustCount(n, -1)
			}
		}
	}
	if hasSignals {
		for _, s := range ss.tx.State.Subscriptions.SignalsOf(n.Instance.Key, 0) {
			if matches(n.Model.Process.Elements[s.Element]) {
				ss.tx.State.Subscriptions.DeleteSignal(s)
			}
		}
	}
}

// canTrigger reports whether n is still in a state in which it accepts one of its catch events.
func (ss *Subscriptions) canTrigger(n *Node, element int32) bool {
	el := n.Model.Process.Elements[element]
	switch {
	case ss.tx.Instances.isTerminationPending(n.Instance): // large scopes terminate their children in chunks
		return false
	case el == n.Element || el.AfterEventGateway:
		return n.Instance.Stage == state.Work
	case startsEventSubProcess(el):
		return canStartEventSubProcess(n)
	}
	return n.Instance.Stage >= state.Work && n.Instance.Stage < state.Terminate
}

// trigger triggers a catch event of n with the payload vars. It reports whether n accepted the event.
func (ss *Subscriptions) trigger(n *Node, element int32, vars []byte) bool {
	if !ss.canTrigger(n, element) {
		return false
	}
	el := n.Model.Process.Elements[element]
	switch {
	case el == n.Element:
		n.Instance.Payload = vars
		ss.tx.Instances.MarkDirty(n.Instance)
		ss.tx.Lifecycle.complete(n)
	case el.AfterEventGateway: // the event takes over the gateway's token
		ss.closeAll(n)
		ss.tx.Lifecycle.remove(n, stateCompleted, el.Incoming[0])
		ss.tx.Schedule(n.Instance.Root, Step{
			Op:      OpActivate,
			Key:     n.Instance.Scope,
			Element: element,
			Flow:    int32(el.Incoming[0].Index) + 1,
			Data:    vars,
		})
	case startsEventSubProcess(el):
		startEventSubProcess(ss.tx, n, el, vars)
	case el.Interrupting:
		ss.interrupt(n, element, vars)
	default:
		scope := ss.tx.Instances.Parent(n)
		scope.Instance.Tokens++
		ss.tx.Instances.MarkDirty(scope.Instance)
		ss.tx.Schedule(n.Instance.Root, Step{Op: OpActivate, Key: scope.Instance.Key, Element: element, Data: vars})
	}
	return true
}

// interrupt terminates an activity for an interrupting boundary event. Termination starts immediately, so that no
// pending step can complete the activity first.
func (ss *Subscriptions) interrupt(n *Node, element int32, vars []byte) {
	if n.Instance.Stage == state.Terminate {
		return
	}
	n.Instance.Triggered, n.Instance.Payload, n.Instance.Draining = element+1, vars, false
	ss.tx.Instances.MarkDirty(n.Instance)
	ss.tx.Lifecycle.terminate(n)
}

// Emit sends a message subscription of n to the read model.
func (ss *Subscriptions) Emit(n *Node, s *state.ProcessSub, st string) {
	ss.emitWithProperties(n.Model.Process.Elements[s.Element], &record.MessageSubscription{
		Key:             s.Key,
		DefinitionKey:   n.Model.Definition.Key,
		DefinitionID:    n.Model.Definition.ID,
		ProcessInstance: n.Instance.Process,
		RootInstance:    n.Instance.Root,
		ElementInstance: n.Instance.Key,
		ElementID:       n.Model.Process.Elements[s.Element].ID,
		State:           st,
		MessageName:     s.Name,
		CorrelationKey:  s.CorrelationKey,
		BusinessID:      s.BusinessID,
		UpdatedAt:       ss.tx.now,
		TenantID:        n.Model.Definition.TenantID,

		IsCorrelatedAndOpen: st == "CORRELATED" && !s.Interrupting,
	})
}

// emitWithProperties adds the tool and connector properties of the event el to its subscription, and emits it.
func (ss *Subscriptions) emitWithProperties(el *bpmn.Element, r *record.MessageSubscription) {
	for _, p := range el.Properties {
		switch p.Name {
		case "io.camunda.tool:name":
			r.ToolName = p.Value
		case "inbound.type":
			r.ConnectorType = p.Value
		}
		if strings.HasPrefix(p.Name, "io.camunda.tool:") {
			r.ToolProperties = append(r.ToolProperties, record.Header(p))
		}
	}
	ss.tx.Emit(r)
}
