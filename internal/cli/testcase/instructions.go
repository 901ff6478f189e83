package testcase

import (
	"context"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// readCamundaCases parses the Camunda Process Test format. It ignores unknown fields outside instructions.
func readCamundaCases(o *object) (cases []Case) {
	for _, node := range o.items("testCases", true) {
		item := o.r.object(node, "a test case")
		c := Case{Name: item.requiredString("name"), Line: node.Line}
		for _, node := range item.items("instructions", true) {
			c.steps = append(c.steps, readInstruction(o.r, node))
		}
		cases = append(cases, c)
	}
	return cases
}

func readInstruction(r *reader, node *yaml.Node) step {
	o := r.object(node, "an instruction")
	kind := o.requiredString("type")
	read := instructions[kind]
	if read == nil {
		r.errorf(node, "unsupported instruction %q", kind)
		return step{}
	}
	o.description = kind
	s := step{node.Line, kind, read(o)}
	o.rejectUnknownFields()
	return s
}

// instructions maps the instruction types of Camunda Process Test 8.9 to their parsers.
var instructions = map[string]func(*object) func(*execution){
	"CREATE_PROCESS_INSTANCE": readCreateInstance,
	"MOCK_JOB_WORKER_COMPLETE_JOB": func(o *object) func(*execution) {
		jobType, variables := o.requiredString("jobType"), o.variables("variables")
		if !o.bool("useExampleData") {
			return func(p *execution) { p.OnJob(jobType).Completes(orNil(variables)) }
		}
		return func(p *execution) {
			p.OnJob(jobType).Runs(func(_ context.Context, job *client.Job) (client.Object, error) {
				example, err := p.example(job.ProcessDefinitionID, job.ElementID)
				return client.Vars(example), err
			})
		}
	},
	"MOCK_JOB_WORKER_THROW_BPMN_ERROR": func(o *object) func(*execution) {
		jobType, code, variables := o.requiredString("jobType"), o.requiredString("errorCode"), o.variables("variables")
		o.string("errorMessage")
		return func(p *execution) { p.OnJob(jobType).Throws(code, orNil(variables)) }
	},
	"MOCK_CHILD_PROCESS": func(o *object) func(*execution) {
		id, variables := o.requiredString("processDefinitionId"), o.variables("variables")
		return func(p *execution) { p.OnProcess(id).Completes(orNil(variables)) }
	},
	"MOCK_DMN_DECISION": func(o *object) func(*execution) {
		id, variables := o.requiredString("decisionDefinitionId"), o.variables("variables")
		return func(p *execution) { p.OnDecision(id).Returns(variables) }
	},
	"COMPLETE_USER_TASK": func(o *object) func(*execution) {
		task, variables, example := readTaskSelector(o), o.variables("variables"), o.bool("useExampleData")
		return func(p *execution) {
			k := task(p)
			if example {
				variables = p.mustExample(k.Result().ProcessDefinitionID, k.Result().ElementID)
			}
			k.Complete(orNil(variables))
		}
	},
	"COMPLETE_JOB": func(o *object) func(*execution) {
		job, variables, example := readJobSelector(o), o.variables("variables"), o.bool("useExampleData")
		return func(p *execution) {
			j := job(p)
			if example {
				variables = p.mustExample(j.Result().ProcessDefinitionID, j.Result().ElementID.Or(""))
			}
			j.Complete(orNil(variables))
		}
	},
	"COMPLETE_JOB_USER_TASK_LISTENER": func(o *object) func(*execution) {
		job, result := readJobSelector(o), client.JobResultUserTask{
			DeniedReason: o.string("deniedReason"),
			Corrections:  readCorrections(o, "corrections"),
		}
		if o.bool("denied") {
			result.Denied = client.NotNull(true)
		}
		return func(p *execution) { job(p).CompleteWith(client.JobCompletionRequest{Result: result}) }
	},
	"COMPLETE_JOB_AD_HOC_SUB_PROCESS": readCompleteAdHoc,
	"THROW_BPMN_ERROR_FROM_JOB": func(o *object) func(*execution) {
		job, code, variables := readJobSelector(o), o.requiredString("errorCode"), o.variables("variables")
		o.string("errorMessage")
		return func(p *execution) { job(p).Throw(code, orNil(variables)) }
	},
	"PUBLISH_MESSAGE": func(o *object) func(*execution) {
		m := client.MessagePublicationRequest{
			Name:           o.requiredString("name"),
			CorrelationKey: o.string("correlationKey"),
			MessageID:      o.string("messageId"),
			TimeToLive:     client.Duration(time.Duration(o.number("timeToLive", 0)) * time.Millisecond),
		}
		variables := o.variables("variables")
		return func(p *execution) {
			m.Variables = client.Vars(variables)
			p.PublishWith(m)
		}
	},
	"CORRELATE_MESSAGE": func(o *object) func(*execution) {
		name, key, variables := o.requiredString("name"), o.string("correlationKey"), o.variables("variables")
		return func(p *execution) { p.Correlate(name, key, orNil(variables)) }
	},
	"BROADCAST_SIGNAL": func(o *object) func(*execution) {
		name, variables := o.requiredString("signalName"), o.variables("variables")
		return func(p *execution) { p.Broadcast(name, orNil(variables)) }
	},
	"EVALUATE_CONDITIONAL_START_EVENT": func(o *object) func(*execution) {
		variables := o.variables("variables")
		return func(p *execution) { p.EvaluateConditions(orNil(variables)) }
	},
	"EVALUATE_DECISION": func(o *object) func(*execution) {
		id, variables := o.requiredObject("decisionDefinitionSelector").requiredString("decisionDefinitionId"),
			o.variables("variables")
		return func(p *execution) { p.evaluated[id] = p.Evaluate(id, orNil(variables)) }
	},
	"INCREASE_TIME": func(o *object) func(*execution) {
		after := o.timeOffset("duration")
		return func(p *execution) { p.advanceClock(after) }
	},
	"SET_TIME": func(o *object) func(*execution) {
		at := o.time("time")
		return func(p *execution) { p.SetClock(at) }
	},
	"RESOLVE_INCIDENT": func(o *object) func(*execution) {
		s := o.requiredObject("incidentSelector")
		element, process := s.requiredString("elementId"), s.string("processDefinitionId")
		return func(p *execution) { p.instance(process).HasIncidentAt(element).Resolve() }
	},
	"UPDATE_VARIABLES": func(o *object) func(*execution) {
		i, variables := readInstanceSelector(o), o.variables("variables")
		if element := readElementSelector(o, "elementSelector"); element != nil {
			return func(p *execution) {
				e := i(p).Element(element(p)).Result()
				err := p.Client().CreateElementInstanceVariables(p.t.ctx, e.ElementInstanceKey,
					client.SetVariableRequest{Variables: client.Vars(variables), Local: true})
				if err != nil {
					p.t.Fatalf("setting variables at %s: %v", e.ElementID, err)
				}
			}
		}
		return func(p *execution) { i(p).SetVariables(variables) }
	},
	"ASSERT_PROCESS_INSTANCE":                      readInstanceAssertion,
	"ASSERT_ELEMENT_INSTANCE":                      readElementCountAssertion,
	"ASSERT_ELEMENT_INSTANCES":                     readElementsAssertion,
	"ASSERT_PROCESS_INSTANCE_MESSAGE_SUBSCRIPTION": readSubscriptionAssertion,
	"ASSERT_USER_TASK":                             readTaskAssertion,
	"ASSERT_VARIABLES":                             readVariablesAssertion,
	"ASSERT_DECISION":                              readDecisionAssertion,
}

func readCreateInstance(o *object) func(*execution) {
	creation := client.ProcessInstanceCreationInstructionByID{
		ProcessDefinitionID: o.requiredObject("processDefinitionSelector").requiredString("processDefinitionId"),
	}
	variables := o.variables("variables")
	for _, node := range o.items("startInstructions", false) {
		at := o.r.object(node, "a start instruction")
		creation.StartInstructions = append(creation.StartInstructions,
			client.ProcessInstanceCreationStartInstruction{ElementID: at.requiredString("elementId")})
		at.rejectUnknownFields()
	}
	for _, node := range o.items("runtimeInstructions", false) {
		at := o.r.object(node, "a runtime instruction")
		at.string("type") // only one type exists
		creation.RuntimeInstructions = append(creation.RuntimeInstructions,
			client.ProcessInstanceCreationTerminateInstruction{AfterElementID: at.requiredString("afterElementId")})
		at.rejectUnknownFields()
	}
	return func(p *execution) {
		if variables != nil {
			creation.Variables = client.Vars(variables)
		}
		p.current = p.StartWith(creation)
	}
}

func readCompleteAdHoc(o *object) func(*execution) {
	job, variables := readJobSelector(o), o.variables("variables")
	result := client.JobResultAdHocSubProcess{
		IsCompletionConditionFulfilled: o.bool("completionConditionFulfilled"),
		IsCancelRemainingInstances:     o.bool("cancelRemainingInstances"),
	}
	for _, node := range o.items("activateElements", false) {
		at := o.r.object(node, "an element to activate")
		result.ActivateElements = append(result.ActivateElements, client.JobResultActivateElement{
			ElementID: at.requiredString("elementId"),
			Variables: client.Vars(at.variables("variables")),
		})
		at.rejectUnknownFields()
	}
	return func(p *execution) {
		job(p).CompleteWith(client.JobCompletionRequest{Variables: client.Vars(variables), Result: result})
	}
}

// requiredObject returns the named nested object and reports a problem if it is missing.
func (o *object) requiredObject(name string) *object {
	node := o.field(name)
	if node == nil {
		o.r.errorf(o.node, "%s: expected a %s, found none", o.description, name)
		return &object{r: o.r, node: o.node, description: name}
	}
	return o.r.object(node, name)
}

func readInstanceSelector(o *object) func(*execution) *tuttitest.Instance {
	process := o.requiredObject("processInstanceSelector").requiredString("processDefinitionId")
	return func(p *execution) *tuttitest.Instance { return p.instance(process) }
}

// readElementSelector parses an optional element selector. It returns nil if the field is absent.
func readElementSelector(o *object, name string) func(*execution) string {
	node := o.field(name)
	if node == nil {
		return nil
	}
	return readElementRef(o.r.object(node, name), "elementName")
}

// readElementRef parses an element ID or name and returns a function that resolves it to an ID.
func readElementRef(s *object, byName string) func(*execution) string {
	id, name := s.string("elementId"), s.string(byName)
	if id == "" && name == "" {
		s.r.errorf(s.node, "expected an elementId or %s, found %s", byName, s.describeKeys())
	}
	return func(p *execution) string {
		if id != "" {
			return id
		}
		if p.elements[name] == "" {
			p.t.Fatalf("expected an element with the name %q, but no model has one", name)
		}
		return p.elements[name]
	}
}

func readTaskSelector(o *object) func(*execution) *tuttitest.Task {
	s := o.requiredObject("userTaskSelector")
	element, process := readElementRef(s, "taskName"), s.string("processDefinitionId")
	return func(p *execution) *tuttitest.Task { return p.instance(process).Task(element(p)) }
}

func readJobSelector(o *object) func(*execution) *tuttitest.Job {
	s := o.requiredObject("jobSelector")
	jobType, element, process := s.string("jobType"), s.string("elementId"), s.string("processDefinitionId")
	return func(p *execution) *tuttitest.Job {
		i, at := p.instance(process), element
		if at == "" {
			filter := client.JobFilter{ProcessInstanceKey: client.Eq(i.Key()), Type: client.Eq(jobType)}.OnlyOpen()
			found, err := p.Client().SearchJobs(p.t.ctx, client.JobSearchQuery{Filter: filter, Page: client.Limit(1)})
			if err != nil || len(found.Items) == 0 {
				p.t.Fatalf("%s: expected an open job of type %q, but there is none", i, jobType)
			}
			at = found.Items[0].ElementID.Or("")
		}
		return i.Job(at)
	}
}
