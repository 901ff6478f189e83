package bpmn

import "strings"

// resolveStartEvents finds and validates the start events of every scope.
func (pb *processBuilder) resolveStartEvents() {
	for i, e := range pb.p.Elements {
		if !e.Type.IsScope() || e.Type == MultiInstanceBody || e.Type == AdHocSubProcess {
			continue
		}
		var found []*Element
		for _, c := range e.Children {
			if c.Type == StartEvent {
				found = append(found, c)
			}
		}
		switch e.Type {
		case ProcessType:
			pb.resolveProcessStarts(found)
		case AdHocInnerInstance:
			for _, c := range found {
				pb.addf(pb.nodes[c.Index], "an ad-hoc sub-process may not contain start events")
			}
		default:
			if len(found) != 1 {
				pb.addf(pb.nodes[i], "a sub-process must have exactly one start event, found %d", len(found))
			}
			if len(found) > 0 {
				e.Start = found[0]
			}
		}
	}
}

func (pb *processBuilder) resolveProcessStarts(found []*Element) {
	if len(found) == 0 {
		pb.addf(pb.root, "the process must have at least one start event")
	}
	messages, signals, conditions := map[string]*Element{}, map[string]*Element{}, map[string]*Element{}
	unique := func(seen map[string]*Element, e *Element, what, key string) {
		if key == "" {
			return
		}
		if other := seen[key]; other != nil {
			pb.addf(pb.nodes[e.Index], "the start events '%s' and '%s' have the same %s '%s'; one start event only may have it",
				other.ID, e.ID, what, clip(key))
			return
		}
		seen[key] = e
	}
	for _, e := range found {
		n := pb.nodes[e.Index]
		switch e.Event {
		case NoEvent:
			if pb.p.NoneStart != nil {
				pb.addf(n, "the process has more than one none start event; '%s' is one already", pb.p.NoneStart.ID)
				continue
			}
			pb.p.NoneStart = e
		case MessageEvent:
			pb.p.MessageStarts = append(pb.p.MessageStarts, e)
			if e.Message != nil {
				pb.foldConstant(n, "the message's name", &e.Message.NameExpr)
				unique(messages, e, "message", e.Message.NameExpr.Source)
			}
		case TimerEvent:
			pb.p.TimerStarts = append(pb.p.TimerStarts, e)
			if e.Timer != nil {
				pb.requireNoVariables(n, "the timer's "+e.Timer.Kind.String(), e.Timer.Expr)
			}
		case SignalEvent:
			pb.p.SignalStarts = append(pb.p.SignalStarts, e)
			if e.Signal != nil {
				pb.foldConstant(n, "the signal's name", &e.Signal.Name)
				unique(signals, e, "signal", e.Signal.Name.Source)
			}
		case ConditionalEvent:
			pb.p.ConditionalStarts = append(pb.p.ConditionalStarts, e)
			if e.Condition != nil {
				unique(conditions, e, "condition", e.Condition.Expr.Source)
			}
		}
	}
}

// foldConstant replaces x with its constant value or reports a problem. Start events subscribe at deployment, when no
// variables exist.
func (pb *processBuilder) foldConstant(n *node, what string, x *Expression) {
	if x.Static || x.Parsed == nil {
		return
	}
	text, reason := constantString(x.Parsed)
	if reason != "" {
		pb.addf(n, "%s is the expression '%s', which %s; at a start event of a process it must be a constant string",
			what, clip(x.Source), reason)
		return
	}
	*x = Expression{Source: text, Static: true}
}

// requireNoVariables reports a problem if x reads a process variable. Start timers are scheduled at deployment.
func (pb *processBuilder) requireNoVariables(n *node, what string, x Expression) {
	if x.Parsed == nil {
		return
	}
	for _, name := range missingVariables(x.Parsed) {
		pb.addf(n,
			"%s is the expression '%s', which reads the variable '%s'; at a start event of a process there are no variables",
			what, clip(x.Source), clip(name))
	}
}

// resolveLinks connects each link throw event to the catch event of the same name and scope.
func (pb *processBuilder) resolveLinks() {
	type key struct {
		scope *Element
		name  string
	}
	catches := map[key]*Element{}
	for _, e := range pb.p.Elements {
		if e.Event != LinkEvent || e.Type != IntermediateCatchEvent || e.Link == nil || e.Link.Name == "" {
			continue
		}
		k := key{e.Scope, e.Link.Name}
		if other := catches[k]; other != nil {
			pb.addf(pb.nodes[e.Index],
				"the link '%s' is caught twice in this scope, first by '%s'; only one catch event may have the name",
				clip(e.Link.Name), other.ID)
			continue
		}
		catches[k] = e
	}
	for _, e := range pb.p.Elements {
		if e.Event != LinkEvent || e.Type != IntermediateThrowEvent || e.Link == nil || e.Link.Name == "" {
			continue
		}
		e.Link.Target = catches[key{e.Scope, e.Link.Name}]
		if e.Link.Target == nil {
			pb.addf(pb.nodes[e.Index], "no catch event of the link '%s' is in this scope", clip(e.Link.Name))
		}
	}
}

// resolveCompensation connects compensation boundary events to handlers, and throw events to activities.
func (pb *processBuilder) resolveCompensation() {
	for n := pb.root.first; n != nil; n = n.nextInPreorder(pb.root) {
		if !n.is("association") {
			continue
		}
		from, to := pb.refElement(n.attr("sourceRef")), pb.refElement(n.attr("targetRef"))
		if from != nil && to != nil && from.Type == BoundaryEvent && from.Event == CompensationEvent {
			from.Handler = to
		}
	}
	for i, e := range pb.p.Elements {
		if e.Event != CompensationEvent || e.Type != EndEvent && e.Type != IntermediateThrowEvent {
			continue
		}
		def := pb.nodes[i].child("compensateEventDefinition")
		if ref := strings.TrimSpace(def.attr("activityRef")); ref != "" {
			e.Compensate = pb.refElement(ref)
			pb.checkCompensationTarget(e, def, ref)
		}
	}
}

// checkCompensationTarget validates a compensation event's activityRef.
func (pb *processBuilder) checkCompensationTarget(e *Element, def *node, ref string) {
	a := e.Compensate
	if a == nil || !a.Type.IsActivity() {
		pb.addf(def, "activityRef is '%s', which is not an activity of this process", clip(ref))
		return
	}
	handled := a.Type == SubProcess || a.Type == AdHocSubProcess || a.Inner != nil && a.Inner.Type == SubProcess
	for _, b := range a.Boundaries {
		handled = handled || b.Event == CompensationEvent
	}
	if !handled {
		pb.addf(def,
			"the activity '%s' cannot be compensated: it is not a sub-process and has no compensation boundary event", a.ID)
	}
	scope := e.Scope
	if scope.Type == EventSubProcess && a.Scope != scope {
		scope = scope.Scope
	}
	if a.Scope != scope {
		pb.addf(def, "the activity '%s' is in another scope than the event", a.ID)
	}
}
