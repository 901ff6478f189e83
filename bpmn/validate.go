package bpmn

// validate applies the validation rules to the built process.
func (pb *processBuilder) validate() {
	for i, e := range pb.p.Elements {
		n := pb.nodes[i]
		if n.outer == e {
			pb.checkFlows(e, n)
		}
		switch {
		case e.Type == StartEvent:
			pb.checkStartEvent(e, n)
		case e.Type == EndEvent:
			pb.checkEndEvent(e, n)
		case e.Type == IntermediateCatchEvent:
			pb.checkCatchEvent(e, n)
		case e.Type == IntermediateThrowEvent:
			pb.checkThrowEvent(e, n)
		case e.Type == BoundaryEvent:
			pb.checkBoundary(e, n)
		case e.Type == EventBasedGateway:
			pb.checkEventGateway(e, n)
		case e.Type == EventSubProcess:
			pb.checkEventSubProcess(e, n)
		case e.Type == AdHocSubProcess:
			pb.checkAdHoc(e, n)
		}
		if e.Type.IsActivity() && n.outer == e {
			pb.checkActivity(e, n)
		}
		if e.Type.IsScope() {
			pb.checkDuplicateCatches(e)
		}
	}
	for i, f := range pb.p.Flows {
		pb.checkCondition(f, pb.flows[i])
	}
	pb.checkInfiniteLoops()
	pb.checkSupported()
}

// checkFlows validates an element's outgoing flows.
func (pb *processBuilder) checkFlows(e *Element, n *node) {
	for c := n.first; c != nil; c = c.next {
		if c.is("outgoing") && e.Type != ProcessType {
			if f := pb.refNode(c.content()); f == nil || f.name != "sequenceFlow" {
				pb.addf(n, "<outgoing> names '%s', which is not a sequence flow of the file", clip(c.content()))
			}
		}
	}
	if e.Type != ExclusiveGateway && e.Type != InclusiveGateway {
		return
	}
	if len(e.Outgoing) < 2 {
		return
	}
	for _, f := range e.Outgoing {
		if f.Condition == nil && f != e.Default && pb.flows[f.Index].child("conditionExpression") == nil {
			pb.addf(pb.flows[f.Index],
				"the flow leaves the gateway '%s' with others, so it must have a condition or be the default flow", e.ID)
		}
	}
}

func (pb *processBuilder) checkCondition(f *Flow, n *node) {
	if f.Condition == nil || f.Source == nil {
		return
	}
	if t := f.Source.Type; t != ExclusiveGateway && t != InclusiveGateway {
		pb.addf(n, "conditions are supported on flows that leave an exclusive or inclusive gateway only; '%s' is neither",
			f.Source.ID)
	}
}

// checkListeners rejects execution listeners that would never run.
func (pb *processBuilder) checkListeners(e *Element, n *node) {
	for _, l := range e.Listeners {
		bad := ""
		switch {
		case l.Event == ListenerCancel && e.Type != ProcessType:
			bad = "work on the process only"
		case l.Event == ListenerBeforeAll:
			bad = "work on multi-instance activities only"
		case e.Type == BoundaryEvent && n.child("compensateEventDefinition") != nil:
			bad = "are not supported by compensation boundary events"
		case l.Event == ListenerStart && (e.Type == StartEvent || e.Type == BoundaryEvent):
			bad = "are not supported by start and boundary events; use the event type end"
		case l.Event == ListenerEnd && e.Type.IsGateway():
			bad = "are not supported by gateways; use the event type start"
		case l.Event == ListenerEnd && e.Type == EndEvent && n.child("errorEventDefinition") != nil:
			bad = "are not supported by error end events; use the event type start"
		}
		if bad != "" {
			pb.addf(n, "execution listeners of the event type %s %s", l.Event, bad)
		}
	}
}

func (pb *processBuilder) checkStartEvent(e *Element, n *node) {
	if len(e.Incoming) > 0 {
		pb.addf(n, "a start event may not have incoming sequence flows")
	}
	switch e.Scope.Type {
	case ProcessType:
		switch e.Event {
		case NoEvent, MessageEvent, TimerEvent, SignalEvent, ConditionalEvent:
		default:
			pb.addf(n, "a start event of a process must be of type none, message, timer, signal or conditional")
		}
	case SubProcess:
		if e.Event != NoEvent {
			pb.addf(n, "a start event of a sub-process must be of type none")
		}
	case EventSubProcess:
		switch e.Event {
		case MessageEvent, TimerEvent, ErrorEvent, SignalEvent, EscalationEvent, ConditionalEvent:
		default:
			pb.addf(n, "the start event of an event sub-process must be of type message, timer, error, signal, escalation or "+
				"conditional")
		}
		if e.Event == ErrorEvent && !e.Interrupting {
			pb.addf(n, "an error start event interrupts its scope, so isInterrupting may not be false")
		}
	}
}

func (pb *processBuilder) checkEndEvent(e *Element, n *node) {
	if len(e.Outgoing) > 0 {
		pb.addf(n, "an end event may not have outgoing sequence flows")
	}
	switch e.Event {
	case NoEvent, ErrorEvent, MessageEvent, TerminateEvent, SignalEvent, EscalationEvent, CompensationEvent:
	default:
		pb.addf(n, "an end event must be of type none, error, message, terminate, signal, escalation or compensation")
	}
}

func (pb *processBuilder) checkCatchEvent(e *Element, n *node) {
	switch e.Event {
	case MessageEvent, TimerEvent, SignalEvent, ConditionalEvent:
	case LinkEvent:
		if len(e.Incoming) > 0 {
			pb.addf(n, "a link catch event is reached from its throw events only; it may not have incoming sequence flows")
		}
	default:
		pb.addf(n, "an intermediate catch event must be of type message, timer, signal, conditional or link")
	}
}

func (pb *processBuilder) checkThrowEvent(e *Element, n *node) {
	switch e.Event {
	case NoEvent, MessageEvent, SignalEvent, EscalationEvent, CompensationEvent:
	case LinkEvent:
		if len(e.Outgoing) > 0 {
			pb.addf(n, "a link throw event continues at its catch event; it may not have outgoing sequence flows")
		}
	default:
		pb.addf(n, "an intermediate throw event must be of type none, message, signal, escalation, link or compensation")
	}
}

func (pb *processBuilder) checkBoundary(e *Element, n *node) {
	if len(e.Incoming) > 0 {
		pb.addf(n, "a boundary event may not have incoming sequence flows")
	}
	switch e.Event {
	case TimerEvent, MessageEvent, ErrorEvent, SignalEvent, EscalationEvent, ConditionalEvent:
	case CompensationEvent:
		if e.Handler == nil {
			pb.addf(n, "a compensation boundary event must be joined to its handler by an association")
		}
		if len(e.Outgoing) > 0 {
			pb.addf(n,
				"a compensation boundary event may not have outgoing sequence flows; its handler is joined by an association")
		}
	default:
		pb.addf(n, "a boundary event must be of type timer, message, error, signal, escalation, conditional or compensation")
	}
	if e.Event == ErrorEvent && !e.Interrupting {
		pb.addf(n, "an error boundary event interrupts its activity, so cancelActivity may not be false")
	}
	if host := e.AttachedTo; host != nil && e.Event == EscalationEvent && !canEscalate(host) {
		pb.addf(n, "an escalation boundary event must be attached to a sub-process or call activity; '%s' cannot escalate",
			host.ID)
	}
}

// canEscalate reports whether e is a sub-process or call activity, from which an escalation can propagate.
func canEscalate(e *Element) bool {
	if e.Type == MultiInstanceBody {
		e = e.Inner
	}
	return e.Type == SubProcess || e.Type == AdHocSubProcess || e.Type == CallActivity
}

func (pb *processBuilder) checkEventGateway(e *Element, n *node) {
	if len(e.Outgoing) < 2 {
		pb.addf(n, "an event-based gateway must have at least two outgoing sequence flows, found %d", len(e.Outgoing))
	}
	var targets []*Element
	for _, f := range e.Outgoing {
		t := f.Target
		if t == nil {
			continue
		}
		targets = append(targets, t)
		ok := t.Type == IntermediateCatchEvent
		switch t.Event {
		case MessageEvent, TimerEvent, SignalEvent, ConditionalEvent:
		default:
			ok = false
		}
		if !ok {
			pb.addf(n, "the flow '%s' leads to '%s'; after an event-based gateway only intermediate catch events of type "+
				"message, timer, signal or conditional may follow", f.ID, t.ID)
			continue
		}
		t.AfterEventGateway = true
		if len(t.Incoming) > 1 {
			pb.addf(pb.nodes[t.Index],
				"the event follows the event-based gateway '%s', so no other sequence flow may lead to it", e.ID)
		}
	}
	pb.checkDistinctTriggers(targets)
}

func (pb *processBuilder) checkEventSubProcess(e *Element, n *node) {
	if len(e.Incoming) > 0 || len(e.Outgoing) > 0 {
		pb.addf(n, "an event sub-process is started by its event; it may not have sequence flows")
	}
	if n.child("multiInstanceLoopCharacteristics") != nil {
		pb.addf(n, "an event sub-process may not be a multi-instance activity")
	}
}

func (pb *processBuilder) checkAdHoc(e *Element, n *node) {
	if e.AdHoc == nil {
		return
	}
	if len(e.AdHoc.Activities) == 0 {
		pb.addf(n, "an ad-hoc sub-process must contain at least one activity")
	}
	for _, c := range e.Inner.Children {
		if c.Type == EndEvent {
			pb.addf(pb.nodes[c.Index],
				"an ad-hoc sub-process may not contain end events; a path ends at an element without outgoing flows")
		}
	}
}

// checkActivity validates compensation handlers. Standard loop markers are ignored: the activity runs once.
func (pb *processBuilder) checkActivity(e *Element, n *node) {
	for _, b := range e.Boundaries {
		if h := b.Handler; h != nil && !h.ForCompensation {
			pb.addf(pb.nodes[b.Index], "the association leads to '%s', which is not a compensation handler; it must be an "+
				"activity with isForCompensation=\"true\"", h.ID)
		}
	}
	if !e.ForCompensation {
		return
	}
	if len(e.Incoming) > 0 || len(e.Outgoing) > 0 {
		pb.addf(n, "a compensation handler may not have sequence flows")
	}
	if len(e.Boundaries) > 0 {
		pb.addf(n, "a compensation handler may not have boundary events")
	}
}

// checkDuplicateCatches rejects two events of one scope or activity with the same trigger.
func (pb *processBuilder) checkDuplicateCatches(scope *Element) {
	var starts []*Element
	for _, s := range scope.EventSubProcesses {
		if s.Start != nil {
			starts = append(starts, s.Start)
		}
	}
	pb.checkDistinctTriggers(starts)
	for _, c := range scope.Children {
		pb.checkDistinctTriggers(c.Boundaries)
	}
}

func (pb *processBuilder) checkDistinctTriggers(catches []*Element) {
	type key struct {
		event EventType
		what  string
	}
	seen := map[key]*Element{}
	for _, e := range catches {
		k := key{event: e.Event}
		switch {
		case e.Error != nil:
			k.what = e.Error.Code.Source
		case e.Escalation != nil:
			k.what = e.Escalation.Code.Source
		case e.Message != nil && e.Message.Name != "":
			k.what = e.Message.Name
		case e.Signal != nil && !e.Signal.Name.IsZero():
			k.what = e.Signal.Name.Source
		default:
			continue
		}
		if other := seen[k]; other != nil {
			what := "without code"
			if k.what != "" {
				what = "'" + clip(k.what) + "'"
			}
			pb.addf(pb.nodes[e.Index],
				"it catches the same %s (%s) as '%s'; only one event of a scope, activity or event-based gateway may",
				lowerEventName(e.Event), what, other.ID)
			continue
		}
		seen[k] = e
	}
}

func lowerEventName(t EventType) string {
	b := []byte(t.String())
	for i := range b {
		b[i] |= 0x20
	}
	return string(b)
}

// checkSupported rejects elements that Options.Supported does not accept.
func (pb *processBuilder) checkSupported() {
	if pb.opts.Supported == nil {
		return
	}
	for i, e := range pb.p.Elements {
		if e.Type == AdHocInnerInstance {
			continue // synthetic element
		}
		ok, reason := pb.opts.Supported(e)
		if ok {
			continue
		}
		if reason != "" {
			reason = ": " + reason
		}
		what := e.Type.String()
		if e.Event != NoEvent {
			what += " (" + lowerEventName(e.Event) + ")"
		}
		pb.addf(pb.nodes[i], "%s cannot be executed yet%s", what, reason)
	}
}
