package bpmn

import (
	"fmt"
	"strings"
)

// Dump returns an indented description of the process for tests and debugging. The format is not stable.
func (p *Process) Dump() string {
	d := &dumper{}
	d.writeLine(0, "process %s%s%s", p.ID, quoted(p.Name), optional("version tag", p.VersionTag))
	if p.StartForm != nil {
		d.writeLine(1, "start form %s", formText(p.StartForm))
	}
	d.writeExtensions(1, p.Root)
	for _, e := range p.Elements[1:] {
		if e.Type != AdHocInnerInstance {
			d.element(e)
		}
	}
	return d.b.String()
}

// dumper builds the output of Dump.
type dumper struct{ b strings.Builder }

func (d *dumper) writeLine(depth int, format string, args ...any) {
	d.b.WriteString(strings.Repeat("  ", depth))
	fmt.Fprintf(&d.b, format, args...)
	d.b.WriteByte('\n')
}

// quoted returns s in quotes after a space, or "" if s is empty.
func quoted(s string) string {
	if s == "" {
		return ""
	}
	return fmt.Sprintf(" %q", s)
}

// optional formats a labeled value as ", what s", or returns "" if s is empty.
func optional(what, s string) string {
	if s == "" {
		return ""
	}
	return ", " + what + " " + s
}

// optionalExpression formats x as ", what source", or returns "" if x is empty.
func optionalExpression(what string, x Expression) string { return optional(what, x.Source) }

func bindingText(b Binding, tag string) string {
	switch b {
	case BindingDeployment:
		return ", bound to its deployment"
	case BindingVersionTag:
		return ", bound to version tag " + tag
	}
	return ""
}

// element writes an element with its flows and configuration.
func (d *dumper) element(e *Element) {
	var b strings.Builder
	b.WriteString(e.Type.String())
	if e.Event != NoEvent {
		b.WriteString(" " + e.Event.String())
	}
	b.WriteString(" " + e.ID + quoted(e.Name))
	if e.AttachedTo != nil {
		b.WriteString(" at " + e.AttachedTo.ID)
	}
	if !e.Interrupting {
		b.WriteString(", not interrupting")
	}
	if e.ForCompensation {
		b.WriteString(", for compensation")
	}
	if e.AfterEventGateway {
		b.WriteString(", waited for by a gateway")
	}
	depth := e.Depth
	d.writeLine(depth, "%s", b.String())
	depth++
	d.writeEventDefinition(depth, e)
	d.writeImplementation(depth, e)
	d.writeExtensions(depth, e)
	for _, f := range e.Outgoing {
		text := "-> " + f.Target.ID + " by " + f.ID
		if f.Condition != nil {
			text += " when " + f.Condition.Source
		}
		if f == e.Default {
			text += " by default"
		}
		d.writeLine(depth, "%s", text)
	}
}

func (d *dumper) writeEventDefinition(depth int, e *Element) {
	switch {
	case e.Message != nil:
		d.writeLine(depth, "message %s%s", e.Message.NameExpr.Source, optionalExpression("key", e.Message.CorrelationKey))
		if p := e.Message.Publish; p != nil {
			d.writeLine(depth, "publish%s%s%s",
				optionalExpression("key", p.CorrelationKey), optionalExpression("id", p.MessageID),
				optionalExpression("time to live", p.TimeToLive))
		}
	case e.Signal != nil:
		d.writeLine(depth, "signal %s", e.Signal.Name.Source)
	case e.Error != nil && e.Error.CatchesAll():
		d.writeLine(depth, "any error")
	case e.Error != nil:
		d.writeLine(depth, "error %s", e.Error.Code.Source)
	case e.Escalation != nil && e.Escalation.CatchesAll():
		d.writeLine(depth, "any escalation")
	case e.Escalation != nil:
		d.writeLine(depth, "escalation %s", e.Escalation.Code.Source)
	case e.Timer != nil:
		d.writeLine(depth, "%s %s", e.Timer.Kind, e.Timer.Expr.Source)
	case e.Condition != nil:
		d.writeLine(depth, "when %s, on create %t, on update %t",
			e.Condition.Expr.Source, e.Condition.OnCreate, e.Condition.OnUpdate)
	case e.Link != nil:
		d.writeLine(depth, "link %s", e.Link.Name)
	}
	if e.Compensate != nil {
		d.writeLine(depth, "compensate %s", e.Compensate.ID)
	}
	if e.Handler != nil {
		d.writeLine(depth, "handler %s", e.Handler.ID)
	}
}

func (d *dumper) writeImplementation(depth int, e *Element) {
	if j := e.Job; j != nil {
		d.writeLine(depth, "job %s%s%s", j.Type.Source, optionalExpression("retries", j.Retries),
			optionalExpression("priority", j.Priority))
		for _, h := range j.Headers {
			d.writeLine(depth, "header %s = %q", h.Key, h.Value)
		}
	}
	if u := e.UserTask; u != nil {
		d.writeLine(depth, "user task, native %t%s%s%s%s%s%s", u.Native, optionalExpression("assignee", u.Assignee),
			optionalExpression("groups", u.CandidateGroups),
			optionalExpression("users", u.CandidateUsers), optionalExpression("due", u.DueDate),
			optionalExpression("follow-up", u.FollowUpDate), optionalExpression("priority", u.Priority))
		if u.Form != nil {
			d.writeLine(depth, "form %s", formText(u.Form))
		}
		if u.Native {
			for _, h := range u.Headers {
				d.writeLine(depth, "header %s = %q", h.Key, h.Value)
			}
		}
	}
	if s := e.Script; s != nil {
		d.writeLine(depth, "script %s into %s", s.Expr.Source, s.ResultVariable)
	}
	if c := e.Decision; c != nil {
		d.writeLine(depth, "decision %s into %s%s", c.ID.Source, c.ResultVariable,
			bindingText(c.Binding, c.VersionTag.Source))
	}
	if c := e.Called; c != nil {
		d.writeLine(depth, "call %s, all variables in %t, out %t%s",
			c.ProcessID.Source, c.PropagateAllParent, c.PropagateAllChild,
			bindingText(c.Binding, c.VersionTag))
		if c.BusinessID != nil {
			d.writeLine(depth, "business id %q", c.BusinessID.Source)
		}
	}
	if a := e.AdHoc; a != nil {
		var ids []string
		for _, x := range a.Activities {
			ids = append(ids, x.ID)
		}
		d.writeLine(depth, "ad-hoc [%s]%s%s, cancel remaining %t%s%s",
			strings.Join(ids, " "), optionalExpression("active", a.ActiveElements),
			optionalExpression("until", a.CompletionCondition), a.CancelRemaining,
			optional("output collection", a.OutputCollection), optionalExpression("output element", a.OutputElement))
	}
	if l := e.Loop; l != nil {
		how := "parallel"
		if l.Sequential {
			how = "sequential"
		}
		d.writeLine(depth, "%s over %s%s%s%s%s", how, l.InputCollection.Source, optional("input element", l.InputElement),
			optional("output collection", l.OutputCollection), optionalExpression("output element", l.OutputElement),
			optionalExpression("until", l.CompletionCondition))
	}
}

func (d *dumper) writeExtensions(depth int, e *Element) {
	for _, m := range e.Inputs {
		d.writeLine(depth, "input %s = %s", strings.Join(m.Target, "."), m.Source.Source)
	}
	for _, m := range e.Outputs {
		d.writeLine(depth, "output %s = %s", strings.Join(m.Target, "."), m.Source.Source)
	}
	for _, l := range e.Listeners {
		d.writeLine(depth, "listener %s %s%s", l.Event, l.Type.Source, optionalExpression("retries", l.Retries))
	}
	for _, l := range e.TaskListeners {
		d.writeLine(depth, "task listener %s %s%s", l.Event, l.Type.Source, optionalExpression("retries", l.Retries))
	}
	for _, r := range e.Resources {
		d.writeLine(depth, "resource %s of type %s as %s%s",
			r.ResourceID.Source, r.ResourceType, r.LinkName, bindingText(r.Binding, r.VersionTag))
	}
	for _, p := range e.Properties {
		d.writeLine(depth, "property %s = %q", p.Name, p.Value)
	}
}

func formText(f *Form) string {
	switch {
	case !f.ID.IsZero():
		return "id " + f.ID.Source + bindingText(f.Binding, f.VersionTag)
	case f.Key != "":
		return "key " + f.Key
	}
	return "at " + f.ExternalReference.Source
}
