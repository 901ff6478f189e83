package testcase

import (
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// stepReaders lists the step keywords of the YAML format, with their parsers.
var stepReaders []struct {
	name string
	read func(*object) func(*execution)
}

// init fills stepReaders.
func init() {
	stepReaders = []struct {
		name string
		read func(*object) func(*execution)
	}{
		{"start", readStartStep},
		{"expect", readExpect},
		{"complete", readComplete},
		{"assign", readAssignStep},
		{"throw", readThrowErrorStep},
		{"fail", readFailJobStep},
		{"publish", readPublishStep},
		{"signal", readSignalStep},
		{"advance", readAdvanceClockStep},
		{"set", readSetVariablesStep},
		{"resolve", readResolveIncidentStep},
		{"cancel", readCancelStep},
		{"decide", readDecideStep},
		{"secret", readSecretStep},
	}
}

func readStartStep(o *object) func(*execution) {
	creation := client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: o.requiredString("start"),
		BusinessID:          o.string("businessId"),
		Tags:                o.strings("tags"),
	}
	variables := o.variables("variables")
	return func(p *execution) {
		if variables != nil {
			creation.Variables = client.Vars(variables)
		}
		p.current = p.StartWith(creation)
	}
}

// readComplete parses a step that completes the user task or job at an element.
func readComplete(o *object) func(*execution) {
	element, variables, process, denied := o.requiredString("complete"), o.variables("variables"), o.string("process"),
		o.string("denied")
	return func(p *execution) {
		i := p.instance(process)
		if denied != "" {
			i.Task(element).CannotComplete(orNil(variables), denied)
			return
		}
		if p.hasOpenTask(i, element) {
			i.Task(element).Complete(orNil(variables))
			return
		}
		i.Job(element).Complete(orNil(variables))
	}
}

// orNil converts a nil map to an untyped nil, which tuttitest treats as no variables.
func orNil(variables map[string]any) any {
	if variables == nil {
		return nil
	}
	return variables
}

func readAssignStep(o *object) func(*execution) {
	element, user, process, denied := o.requiredString("assign"), o.requiredString("assignee"), o.string("process"),
		o.string("denied")
	return func(p *execution) {
		task := p.instance(process).Task(element)
		if denied != "" {
			task.CannotAssign(user, denied)
			return
		}
		task.Assign(user)
	}
}

func readThrowErrorStep(o *object) func(*execution) {
	element, code, variables, process := o.requiredString("throw"), o.requiredString("errorCode"),
		o.variables("variables"), o.string("process")
	return func(p *execution) { p.instance(process).Job(element).Throw(code, orNil(variables)) }
}

func readFailJobStep(o *object) func(*execution) {
	element, message, process := o.requiredString("fail"), o.string("errorMessage"), o.string("process")
	return func(p *execution) { p.instance(process).Job(element).Fail(message) }
}

func readPublishStep(o *object) func(*execution) {
	m := client.MessagePublicationRequest{
		Name:           o.requiredString("publish"),
		CorrelationKey: o.string("correlationKey"),
		MessageID:      o.string("messageId"),
	}
	variables := o.variables("variables")
	var expiry func(time.Time) time.Time
	if o.has("timeToLive") {
		expiry = o.timeOffset("timeToLive")
	} else {
		o.string("timeToLive")
	}
	return func(p *execution) {
		if variables != nil {
			m.Variables = client.Vars(variables)
		}
		if expiry != nil {
			m.TimeToLive = client.Duration(expiry(p.Now()).Sub(p.Now()))
		}
		p.PublishWith(m)
	}
}

func readSignalStep(o *object) func(*execution) {
	name, variables := o.requiredString("signal"), o.variables("variables")
	return func(p *execution) { p.Broadcast(name, orNil(variables)) }
}

func readSecretStep(o *object) func(*execution) {
	name, value := o.requiredString("secret"), o.requiredString("value")
	return func(p *execution) { p.SetSecret(name, value) }
}

func readAdvanceClockStep(o *object) func(*execution) {
	after := o.timeOffset("advance")
	return func(p *execution) { p.advanceClock(after) }
}

func readSetVariablesStep(o *object) func(*execution) {
	variables, process := o.variables("set"), o.string("process")
	return func(p *execution) { p.instance(process).SetVariables(variables) }
}

func readResolveIncidentStep(o *object) func(*execution) {
	element, process := o.requiredString("resolve"), o.string("process")
	return func(p *execution) { p.instance(process).HasIncidentAt(element).Resolve() }
}

func readCancelStep(o *object) func(*execution) {
	process := o.requiredString("cancel")
	return func(p *execution) { p.instance(process).Cancel() }
}

func readDecideStep(o *object) func(*execution) {
	id, variables := o.requiredString("decide"), o.variables("variables")
	check := readDecisionChecks(o)
	return func(p *execution) { check(p.Evaluate(id, orNil(variables))) }
}

// readDecisionChecks parses the expected result and matched rules of an evaluation.
func readDecisionChecks(o *object) func(*tuttitest.Decision) {
	hasResult, result, rules := o.has("result"), o.value("result"), o.ruleNumbers("matchedRules")
	return func(d *tuttitest.Decision) {
		if hasResult {
			d.HasResult(result)
		}
		if rules != nil {
			d.MatchedRules(rules...)
		}
	}
}
