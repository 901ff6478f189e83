package bpmn

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn/schedule"
)

// eventTypeOf maps the XML names of event definitions to their types.
var eventTypeOf = map[string]EventType{
	"messageEventDefinition":     MessageEvent,
	"timerEventDefinition":       TimerEvent,
	"signalEventDefinition":      SignalEvent,
	"errorEventDefinition":       ErrorEvent,
	"escalationEventDefinition":  EscalationEvent,
	"terminateEventDefinition":   TerminateEvent,
	"linkEventDefinition":        LinkEvent,
	"compensateEventDefinition":  CompensationEvent,
	"conditionalEventDefinition": ConditionalEvent,
}

// readEvent reads an event's definition, or the message of a receive or send task.
func (pb *processBuilder) readEvent(e *Element, n *node) {
	switch e.Type {
	case ReceiveTask:
		e.Event = MessageEvent
		e.Message = pb.message(e, n, n)
		return
	case SendTask:
		pb.throwMessage(e, n, n)
		return
	}
	def := pb.eventDefinition(e, n)
	if e.Type == StartEvent {
		e.Interrupting = boolAttr(n, "isInterrupting", true)
		pb.readStartForm(e, n)
	}
	if def == nil {
		return
	}
	throws := e.Type == EndEvent || e.Type == IntermediateThrowEvent
	switch e.Event {
	case MessageEvent:
		if throws {
			pb.throwMessage(e, n, def)
		} else {
			e.Message = pb.message(e, n, def)
		}
	case TimerEvent:
		e.Timer = pb.timer(e, def)
	case SignalEvent:
		e.Signal = pb.readSignal(e, def)
	case ErrorEvent:
		e.Error = pb.errorRef(def, throws)
	case EscalationEvent:
		e.Escalation = pb.escalation(def, throws)
	case LinkEvent:
		e.Link = &Link{Name: strings.TrimSpace(def.attr("name"))}
		if e.Link.Name == "" {
			pb.addf(def, "the link's name must be present and not empty")
		}
	case CompensationEvent:
		if isFalse := !boolAttr(def, "waitForCompletion", true); isFalse && throws {
			pb.addf(def, "waitForCompletion is false, which is not supported; the event always waits")
		}
	case ConditionalEvent:
		e.Condition = pb.readConditionalEvent(def)
	}
}

// eventDefinition returns an event's definition, or nil if it has none or an invalid one. eventDefinitionRef is
// ignored.
func (pb *processBuilder) eventDefinition(e *Element, n *node) *node {
	var def *node
	for c := n.first; c != nil; c = c.next {
		if c.space != spaceBPMN || !strings.HasSuffix(c.name, "EventDefinition") {
			continue
		}
		if def != nil {
			pb.addf(n, "the event has more than one event definition; only one is supported")
			return nil
		}
		def = c
	}
	if def == nil {
		return nil
	}
	t, ok := eventTypeOf[def.name]
	if !ok {
		pb.addf(n, "events with <%s> are not supported", def.name)
		return nil
	}
	e.Event = t
	pb.checkExtensions(def)
	return def
}

func (pb *processBuilder) readStartForm(e *Element, n *node) {
	if d := extension(n, "formDefinition"); d != nil && e.Scope == pb.p.Root && e.Event == NoEvent {
		pb.p.StartForm = pb.form(n, false)
	}
}

// requiredRef resolves attr to a root element of the given kind, or reports a problem.
func (pb *processBuilder) requiredRef(at *node, attr, kind string) *node {
	r := pb.refNode(at.attr(attr))
	if r == nil || !r.is(kind) {
		article := "a"
		if kind == "error" || kind == "escalation" {
			article = "an"
		}
		if at.attr(attr) == "" {
			pb.addf(at, "it must refer to %s %s: %s is missing", article, kind, attr)
		} else {
			pb.addf(at, "it must refer to %s %s: %s is '%s', which the file does not define",
				article, kind, attr, clip(at.attr(attr)))
		}
		return nil
	}
	return r
}

// message reads the message that a catching event or task waits for; at holds messageRef.
func (pb *processBuilder) message(e *Element, n, at *node) *Message {
	r := pb.requiredRef(at, "messageRef", "message")
	if r == nil {
		return nil
	}
	m := &Message{ID: r.attr("id"), Name: r.attr("name")}
	m.NameExpr = pb.requiredExpression(r, "the message's name", m.Name, staticOrFEEL)
	pb.checkLength(r, "the message's name", m.NameExpr)
	pb.checkExtensions(r)
	if e.Type == StartEvent && e.Scope == pb.p.Root {
		return m
	}
	sub := extension(r, "subscription")
	if sub == nil {
		pb.addf(r, "the message is waited for by '%s', so it needs zeebe:subscription with a correlationKey in its "+
			"extension elements", e.ID)
		return m
	}
	m.CorrelationKey = pb.requiredExpression(sub, "correlationKey", sub.attr("correlationKey"), feelOnly)
	return m
}

// throwMessage reads a message throw or end event or a send task: a job, or a message to publish.
func (pb *processBuilder) throwMessage(e *Element, n, at *node) {
	e.Job = pb.job(n)
	pub := extension(at, "publishMessage")
	if (pub == nil) == (e.Job == nil) {
		pb.addf(n, "it needs exactly one of zeebe:taskDefinition (a job) and zeebe:publishMessage, which for an event "+
			"belongs in the messageEventDefinition")
	}
	if pub == nil {
		if r := pb.refNode(at.attr("messageRef")); r != nil && r.is("message") {
			pb.requiredExpression(r, "the message's name", r.attr("name"), staticOrFEEL)
		}
		return
	}
	e.Event = MessageEvent
	m := &Message{}
	if r := pb.requiredRef(at, "messageRef", "message"); r != nil {
		m.ID, m.Name = r.attr("id"), r.attr("name")
		m.NameExpr = pb.requiredExpression(r, "the message's name", m.Name, staticOrFEEL)
	}
	m.Publish = &Publish{
		CorrelationKey: pb.requiredExpression(pub, "correlationKey", pub.attr("correlationKey"), staticOrFEEL),
		MessageID:      pb.expression(pub, "messageId", pub.attr("messageId"), staticOrFEEL),
		TimeToLive:     pb.expression(pub, "timeToLive", pub.attr("timeToLive"), staticOrFEEL),
	}
	if ttl := m.Publish.TimeToLive; ttl.Static {
		if _, err := schedule.ParseDuration(ttl.Source); err != nil {
			pb.addf(pub, "timeToLive: %v", err)
		}
	}
	e.Message = m
}

func (pb *processBuilder) readSignal(e *Element, def *node) *Signal {
	r := pb.requiredRef(def, "signalRef", "signal")
	if r == nil {
		return nil
	}
	s := &Signal{ID: r.attr("id"), Name: pb.requiredExpression(r, "the signal's name", r.attr("name"), staticOrFEEL)}
	pb.checkLength(r, "the signal's name", s.Name)
	return s
}

// errorRef reads an error event definition. A catch event without a reference catches all errors.
func (pb *processBuilder) errorRef(def *node, throws bool) *ErrorRef {
	if !throws && pb.refNode(def.attr("errorRef")) == nil {
		return &ErrorRef{}
	}
	r := pb.requiredRef(def, "errorRef", "error")
	if r == nil {
		return nil
	}
	out := &ErrorRef{ID: r.attr("id"), Name: r.attr("name")}
	out.Code = pb.code(r, "the error's errorCode", r.attr("errorCode"), throws)
	if !throws && !out.Code.Static && !out.Code.IsZero() {
		pb.addf(def, "the event catches an error, so its errorCode may not be an expression, but it is '%s'",
			clip(out.Code.Source))
	}
	return out
}

// escalation reads an escalation event definition. A catch event without a reference catches all escalations.
func (pb *processBuilder) escalation(def *node, throws bool) *Escalation {
	if !throws && pb.refNode(def.attr("escalationRef")) == nil {
		return &Escalation{}
	}
	r := pb.requiredRef(def, "escalationRef", "escalation")
	if r == nil {
		return nil
	}
	out := &Escalation{ID: r.attr("id"), Name: r.attr("name")}
	out.Code = pb.code(r, "the escalation's escalationCode", r.attr("escalationCode"), throws)
	if !throws && !out.Code.Static && !out.Code.IsZero() {
		pb.addf(def, "the event catches an escalation, so its escalationCode may not be an expression, but it is '%s'",
			clip(out.Code.Source))
	}
	return out
}

// code reads an error or escalation code, which a throwing event must have.
func (pb *processBuilder) code(n *node, what, src string, throws bool) Expression {
	if throws {
		return pb.requiredExpression(n, what, src, staticOrFEEL)
	}
	return pb.expression(n, what, src, staticOrFEEL)
}

func (pb *processBuilder) readConditionalEvent(def *node) *Condition {
	out := &Condition{OnCreate: true, OnUpdate: true}
	c := def.child("condition")
	if c == nil || c.content() == "" {
		pb.addf(def, "the event needs a condition: an expression, which begins with '='")
	} else {
		out.Expr = pb.expression(def, "the condition", c.content(), feelOnly)
		if out.Expr.Parsed != nil {
			out.Variables = out.Expr.Parsed.Variables()
		}
	}
	f := extension(def, "conditionalFilter")
	if f == nil {
		return out
	}
	events := splitCommaList(f.attr("variableEvents"))
	if len(events) == 0 {
		return out
	}
	out.OnCreate, out.OnUpdate = false, false
	for _, ev := range events {
		switch ev {
		case "create":
			out.OnCreate = true
		case "update":
			out.OnUpdate = true
		default:
			pb.addf(f, "variableEvents contains '%s'; expected create, update or both", clip(ev))
		}
	}
	return out
}

func splitCommaList(text string) []string {
	var out []string
	for _, s := range strings.Split(text, ",") {
		if s = strings.TrimSpace(s); s != "" {
			out = append(out, s)
		}
	}
	return out
}
