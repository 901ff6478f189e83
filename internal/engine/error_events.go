package engine

import (
	"fmt"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// ThrowError ends a job with a BPMN error, which triggers the nearest matching error event.
type ThrowError struct {
	Key       int64
	Code      string
	Message   string
	Variables []byte

	LeaseToken string // required if the job is leased
}

// Execute implements Command.
func (c *ThrowError) Execute(tx *Tx, _ Call) (any, *Rejection) {
	n, j, r := tx.Jobs.forCommand(c.Key, c.LeaseToken, "ended with an error")
	if r != nil {
		return nil, r
	}
	if j.JobKind != kindElementJob && j.JobKind != kindAdHocJob {
		return nil, Reject(InvalidState, "Job %d cannot be ended with an error: it is of kind '%s', and listener jobs "+
			"cannot throw BPMN errors. Fail the job instead.", c.Key, j.JobKind)
	}
	j.ErrorCode, j.ErrorMessage = c.Code, TruncateMessage(c.Message)
	catcher, host, known := findCatchEvent(tx, n, bpmn.ErrorEvent, c.Code)
	if catcher == nil {
		tx.metrics.countJob(j, jobErrorThrown)
		tx.Jobs.unindex(j)
		j.State, j.Activated, j.Withheld, j.UpdatedAt = jobErrorThrown, false, true, tx.now
		tx.State.PutJob(j)
		tx.Emit(j)
		tx.Incidents.Raise(n, unhandledErrorFailure(c.Code, c.Message, known, j.Key))
		return nil, nil
	}
	tx.Jobs.finish(n, j, jobErrorThrown)
	scheduleCatch(tx, n, host, catcher, c.Variables)
	return nil, nil
}

// throwEndEventError throws the error of an error end event.
func throwEndEventError(tx *Tx, n *Node) (bool, *Failure) {
	code, f := tx.Expressions.evaluateString(n.Element.Error.Code, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return false, f
	}
	catcher, host, known := findCatchEvent(tx, n, bpmn.ErrorEvent, code)
	if catcher == nil {
		return false, unhandledErrorFailure(code, "", known, 0)
	}
	scheduleCatch(tx, n, host, catcher, nil)
	return true, nil
}

// scheduleCatch schedules the trigger of the event catcher of host, for an error or escalation that thrower has thrown.
// If the event interrupts a call activity, the step names the called process instance, so that it can be terminated
// while the process instance of host is suspended.
func scheduleCatch(tx *Tx, thrower, host *Node, catcher *bpmn.Element, vars []byte) {
	s := Step{Op: OpEvent, Key: host.Instance.Key, Element: int32(catcher.Index), Data: vars}
	for p := thrower.Instance.Process; catcher.Interrupting && p != host.Instance.Process; {
		s.At, p = p, tx.Instances.Process(p).Parent
	}
	tx.Schedule(host.Instance.Root, s)
}

// findCatchEvent searches from n upwards, across call activities, for the event that catches an error or escalation.
// Within a scope an exact code wins over a catch-all. If there is no match, known lists the codes found.
func findCatchEvent(
	tx *Tx, n *Node, kind bpmn.EventType, code string,
) (catcher *bpmn.Element, host *Node, known []string) {
	for n != nil {
		var catchAll *bpmn.Element
		for _, el := range candidateCatchEvents(n) {
			if el.Event != kind {
				continue
			}
			caught, all := caughtCode(el)
			switch {
			case all:
				if catchAll == nil { // event sub-processes are listed before boundary events
					catchAll = el
				}
				known = append(known, "*")
			case caught == code:
				return el, n, nil
			default:
				known = append(known, caught)
			}
		}
		if catchAll != nil {
			return catchAll, n, nil
		}
		up := n.Instance.Scope
		if up == 0 {
			up = tx.Instances.Process(n.Instance.Key).ParentElement
		}
		n = tx.Instances.Node(up)
	}
	return nil, nil, known
}

// candidateCatchEvents returns the events that may catch an error or escalation thrown in or by n.
func candidateCatchEvents(n *Node) []*bpmn.Element {
	if len(n.Element.EventSubProcesses) == 0 || !canStartEventSubProcess(n) {
		return n.Element.Boundaries
	}
	var out []*bpmn.Element
	for _, sub := range n.Element.EventSubProcesses {
		out = append(out, sub.Start)
	}
	return append(out, n.Element.Boundaries...)
}

// caughtCode returns the code that an error or escalation event catches, and whether it catches all codes.
func caughtCode(el *bpmn.Element) (code string, all bool) {
	if el.Event == bpmn.EscalationEvent {
		return el.Escalation.Code.Source, el.Escalation.CatchesAll()
	}
	return el.Error.Code.Source, el.Error.CatchesAll()
}

func unhandledErrorFailure(code, message string, known []string, job int64) *Failure {
	text := fmt.Sprintf("An error with code '%s'", code)
	if message != "" {
		text += fmt.Sprintf(" and message '%s'", message)
	}
	text += " was thrown, but no event catches it."
	if len(known) == 0 {
		text += " No enclosing scope has an error event."
	} else {
		text += " The enclosing error events catch: " + strings.Join(known, ", ") + "."
	}
	return &Failure{Type: "UNHANDLED_ERROR_EVENT", Message: text, Job: job}
}

// throwEscalation triggers the nearest matching escalation event, if any. It reports whether that event interrupts n.
func throwEscalation(tx *Tx, n *Node) (ends bool, f *Failure) {
	code, f := tx.Expressions.evaluateString(n.Element.Escalation.Code, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return false, f
	}
	catcher, host, _ := findCatchEvent(tx, n, n.Element.Event, code)
	if catcher == nil {
		return false, nil
	}
	scheduleCatch(tx, n, host, catcher, nil)
	return catcher.Interrupting, nil
}
