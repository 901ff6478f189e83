package testcase

import (
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// verbs are the steps of a test, by the word that each begins with.
var verbs []struct {
	name string
	read func(*object) func(*play)
}

func init() { // as reading a step looks into them
	verbs = []struct {
		name string
		read func(*object) func(*play)
	}{
		{"start", readStart}, {"expect", readExpect}, {"complete", readComplete}, {"assign", readAssign}, {"throw", readThrow}, {"fail", readFail},
		{"publish", readPublish}, {"signal", readSignal}, {"advance", readAdvance}, {"set", readSet}, {"resolve", readResolve}, {"cancel", readCancel},
		{"decide", readDecide},
	}
}

func readStart(o *object) func(*play) {
	how := client.ProcessInstanceCreationInstructionByID{ProcessDefinitionID: o.need("start"), BusinessID: o.text("businessId"), Tags: o.texts("tags")}
	variables := o.variables("variables")
	return func(p *play) {
		if variables != nil {
			how.Variables = client.Vars(variables)
		}
		p.current = p.StartWith(how)
	}
}

// readComplete is for user tasks and jobs alike: whatever waits at the element.
func readComplete(o *object) func(*play) {
	element, variables, process, denied := o.need("complete"), o.variables("variables"), o.text("process"), o.text("denied")
	return func(p *play) {
		i := p.instance(process)
		if denied != "" {
			i.Task(element).CannotComplete(given(variables), denied)
			return
		}
		if p.taskAt(i, element) {
			i.Task(element).Complete(given(variables))
			return
		}
		i.Job(element).Complete(given(variables))
	}
}

// given keeps variables that there are not from being an object that is empty.
func given(variables map[string]any) any {
	if variables == nil {
		return nil
	}
	return variables
}

func readAssign(o *object) func(*play) {
	element, user, process, denied := o.need("assign"), o.need("assignee"), o.text("process"), o.text("denied")
	return func(p *play) {
		task := p.instance(process).Task(element)
		if denied != "" {
			task.CannotAssign(user, denied)
			return
		}
		task.Assign(user)
	}
}

func readThrow(o *object) func(*play) {
	element, code, variables, process := o.need("throw"), o.need("errorCode"), o.variables("variables"), o.text("process")
	return func(p *play) { p.instance(process).Job(element).Throw(code, given(variables)) }
}

func readFail(o *object) func(*play) {
	element, message, process := o.need("fail"), o.text("errorMessage"), o.text("process")
	return func(p *play) { p.instance(process).Job(element).Fail(message) }
}

func readPublish(o *object) func(*play) {
	m := client.MessagePublicationRequest{Name: o.need("publish"), CorrelationKey: o.text("correlationKey"), MessageID: o.text("messageId")}
	variables := o.variables("variables")
	var keep func(time.Time) time.Time
	if o.has("timeToLive") {
		keep = o.later("timeToLive")
	} else {
		o.text("timeToLive")
	}
	return func(p *play) {
		if variables != nil {
			m.Variables = client.Vars(variables)
		}
		if keep != nil {
			m.TimeToLive = client.Duration(keep(p.Now()).Sub(p.Now()))
		}
		p.PublishWith(m)
	}
}

func readSignal(o *object) func(*play) {
	name, variables := o.need("signal"), o.variables("variables")
	return func(p *play) { p.Broadcast(name, given(variables)) }
}

func readAdvance(o *object) func(*play) {
	after := o.later("advance")
	return func(p *play) { p.later(after) }
}

func readSet(o *object) func(*play) {
	variables, process := o.variables("set"), o.text("process")
	return func(p *play) { p.instance(process).SetVariables(variables) }
}

func readResolve(o *object) func(*play) {
	element, process := o.need("resolve"), o.text("process")
	return func(p *play) { p.instance(process).HasIncidentAt(element).Resolve() }
}

func readCancel(o *object) func(*play) {
	process := o.need("cancel")
	return func(p *play) { p.instance(process).Cancel() }
}

func readDecide(o *object) func(*play) {
	id, variables := o.need("decide"), o.variables("variables")
	check := readDecision(o)
	return func(p *play) { check(p.Evaluate(id, given(variables))) }
}

// readDecision reads what is expected of an evaluation.
func readDecision(o *object) func(*tuttitest.Decision) {
	hasResult, result, rules := o.has("result"), o.value("result"), o.numbers("matchedRules")
	return func(d *tuttitest.Decision) {
		if hasResult {
			d.HasResult(result)
		}
		if rules != nil {
			d.MatchedRules(rules...)
		}
	}
}
