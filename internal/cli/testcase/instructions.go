package testcase

import (
	"context"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// testCases reads the form that Camunda Process Test has. What tools add to a file beside its tests is left to them.
func testCases(o *object) (cases []Case) {
	for _, node := range o.items("testCases", true) {
		one := o.r.object(node, "a test case")
		c := Case{Name: one.need("name"), Line: node.Line}
		for _, node := range one.items("instructions", true) {
			c.steps = append(c.steps, readInstruction(o.r, node))
		}
		cases = append(cases, c)
	}
	return cases
}

func readInstruction(r *reader, node *yaml.Node) step {
	o := r.object(node, "an instruction")
	kind := o.need("type")
	read := instructions[kind]
	if read == nil {
		r.problem(node, "there is no instruction %q here", kind)
		return step{}
	}
	o.what = kind
	s := step{node.Line, kind, read(o)}
	o.end()
	return s
}

// instructions are those of the schema for 8.9.
var instructions = map[string]func(*object) func(*play){
	"CREATE_PROCESS_INSTANCE": readCreate,
	"MOCK_JOB_WORKER_COMPLETE_JOB": func(o *object) func(*play) {
		jobType, variables := o.need("jobType"), o.variables("variables")
		if !o.flag("useExampleData") {
			return func(p *play) { p.OnJob(jobType).Completes(given(variables)) }
		}
		return func(p *play) {
			p.OnJob(jobType).Runs(func(_ context.Context, job *client.Job) (client.Object, error) {
				example, err := p.example(job.ProcessDefinitionID, job.ElementID)
				return client.Vars(example), err
			})
		}
	},
	"MOCK_JOB_WORKER_THROW_BPMN_ERROR": func(o *object) func(*play) {
		jobType, code, variables := o.need("jobType"), o.need("errorCode"), o.variables("variables")
		o.text("errorMessage")
		return func(p *play) { p.OnJob(jobType).Throws(code, given(variables)) }
	},
	"MOCK_CHILD_PROCESS": func(o *object) func(*play) {
		id, variables := o.need("processDefinitionId"), o.variables("variables")
		return func(p *play) { p.OnProcess(id).Completes(given(variables)) }
	},
	"MOCK_DMN_DECISION": func(o *object) func(*play) {
		id, variables := o.need("decisionDefinitionId"), o.variables("variables")
		return func(p *play) { p.OnDecision(id).Returns(variables) }
	},
	"COMPLETE_USER_TASK": func(o *object) func(*play) {
		task, variables, example := readTaskSelector(o), o.variables("variables"), o.flag("useExampleData")
		return func(p *play) {
			k := task(p)
			if example {
				variables = p.exampleOf(k.Result().ProcessDefinitionID, k.Result().ElementID)
			}
			k.Complete(given(variables))
		}
	},
	"COMPLETE_JOB": func(o *object) func(*play) {
		job, variables, example := readJobSelector(o), o.variables("variables"), o.flag("useExampleData")
		return func(p *play) {
			j := job(p)
			if example {
				variables = p.exampleOf(j.Result().ProcessDefinitionID, j.Result().ElementID.Or(""))
			}
			j.Complete(given(variables))
		}
	},
	"COMPLETE_JOB_USER_TASK_LISTENER": func(o *object) func(*play) {
		job, result := readJobSelector(o), client.JobResultUserTask{DeniedReason: o.text("deniedReason"), Corrections: readCorrections(o, "corrections")}
		if o.flag("denied") {
			result.Denied = client.NotNull(true)
		}
		return func(p *play) { job(p).CompleteWith(client.JobCompletionRequest{Result: result}) }
	},
	"COMPLETE_JOB_AD_HOC_SUB_PROCESS": readCompleteAdHoc,
	"THROW_BPMN_ERROR_FROM_JOB": func(o *object) func(*play) {
		job, code, variables := readJobSelector(o), o.need("errorCode"), o.variables("variables")
		o.text("errorMessage")
		return func(p *play) { job(p).Throw(code, given(variables)) }
	},
	"PUBLISH_MESSAGE": func(o *object) func(*play) {
		m := client.MessagePublicationRequest{Name: o.need("name"), CorrelationKey: o.text("correlationKey"), MessageID: o.text("messageId"),
			TimeToLive: client.Duration(time.Duration(o.number("timeToLive", 0)) * time.Millisecond)}
		variables := o.variables("variables")
		return func(p *play) {
			m.Variables = client.Vars(variables)
			p.PublishWith(m)
		}
	},
	"CORRELATE_MESSAGE": func(o *object) func(*play) {
		name, key, variables := o.need("name"), o.text("correlationKey"), o.variables("variables")
		return func(p *play) { p.Correlate(name, key, given(variables)) }
	},
	"BROADCAST_SIGNAL": func(o *object) func(*play) {
		name, variables := o.need("signalName"), o.variables("variables")
		return func(p *play) { p.Broadcast(name, given(variables)) }
	},
	"EVALUATE_CONDITIONAL_START_EVENT": func(o *object) func(*play) {
		variables := o.variables("variables")
		return func(p *play) { p.EvaluateConditions(given(variables)) }
	},
	"EVALUATE_DECISION": func(o *object) func(*play) {
		id, variables := o.within("decisionDefinitionSelector").need("decisionDefinitionId"), o.variables("variables")
		return func(p *play) { p.asked[id] = p.Evaluate(id, given(variables)) }
	},
	"INCREASE_TIME": func(o *object) func(*play) {
		after := o.later("duration")
		return func(p *play) { p.later(after) }
	},
	"SET_TIME": func(o *object) func(*play) {
		at := o.time("time")
		return func(p *play) { p.SetClock(at) }
	},
	"RESOLVE_INCIDENT": func(o *object) func(*play) {
		s := o.within("incidentSelector")
		element, process := s.need("elementId"), s.text("processDefinitionId")
		return func(p *play) { p.instance(process).HasIncidentAt(element).Resolve() }
	},
	"UPDATE_VARIABLES": func(o *object) func(*play) {
		i, variables := readInstanceSelector(o), o.variables("variables")
		if element := readElementSelector(o, "elementSelector"); element != nil {
			return func(p *play) {
				e := i(p).Element(element(p)).Result()
				err := p.Client().CreateElementInstanceVariables(p.t.ctx, e.ElementInstanceKey, client.SetVariableRequest{Variables: client.Vars(variables), Local: true})
				if err != nil {
					p.t.Fatalf("setting variables at %s: %v", e.ElementID, err)
				}
			}
		}
		return func(p *play) { i(p).SetVariables(variables) }
	},
	"ASSERT_PROCESS_INSTANCE":                      assertInstance,
	"ASSERT_ELEMENT_INSTANCE":                      assertElement,
	"ASSERT_ELEMENT_INSTANCES":                     assertElements,
	"ASSERT_PROCESS_INSTANCE_MESSAGE_SUBSCRIPTION": assertSubscription,
	"ASSERT_USER_TASK":                             assertTask,
	"ASSERT_VARIABLES":                             assertVariables,
	"ASSERT_DECISION":                              assertDecision,
}

func readCreate(o *object) func(*play) {
	how := client.ProcessInstanceCreationInstructionByID{ProcessDefinitionID: o.within("processDefinitionSelector").need("processDefinitionId")}
	variables := o.variables("variables")
	for _, node := range o.items("startInstructions", false) {
		at := o.r.object(node, "a start instruction")
		how.StartInstructions = append(how.StartInstructions, client.ProcessInstanceCreationStartInstruction{ElementID: at.need("elementId")})
		at.end()
	}
	for _, node := range o.items("runtimeInstructions", false) {
		at := o.r.object(node, "a runtime instruction")
		at.text("type") // there is one
		how.RuntimeInstructions = append(how.RuntimeInstructions, client.ProcessInstanceCreationTerminateInstruction{AfterElementID: at.need("afterElementId")})
		at.end()
	}
	return func(p *play) {
		if variables != nil {
			how.Variables = client.Vars(variables)
		}
		p.current = p.StartWith(how)
	}
}

func readCompleteAdHoc(o *object) func(*play) {
	job, variables := readJobSelector(o), o.variables("variables")
	result := client.JobResultAdHocSubProcess{IsCompletionConditionFulfilled: o.flag("completionConditionFulfilled"), IsCancelRemainingInstances: o.flag("cancelRemainingInstances")}
	for _, node := range o.items("activateElements", false) {
		at := o.r.object(node, "an element to activate")
		result.ActivateElements = append(result.ActivateElements, client.JobResultActivateElement{ElementID: at.need("elementId"), Variables: client.Vars(at.variables("variables"))})
		at.end()
	}
	return func(p *play) {
		job(p).CompleteWith(client.JobCompletionRequest{Variables: client.Vars(variables), Result: result})
	}
}

// within is a member that is a selector.
func (o *object) within(name string) *object {
	node := o.take(name)
	if node == nil {
		o.r.problem(o.node, "%s: expected a %s, found none", o.what, name)
		return &object{r: o.r, node: o.node, what: name}
	}
	return o.r.object(node, name)
}

func readInstanceSelector(o *object) func(*play) *tuttitest.Instance {
	process := o.within("processInstanceSelector").need("processDefinitionId")
	return func(p *play) *tuttitest.Instance { return p.instance(process) }
}

// readElementSelector reads an id, or a name; nil where there is neither.
func readElementSelector(o *object, name string) func(*play) string {
	node := o.take(name)
	if node == nil {
		return nil
	}
	return elementOf(o.r.object(node, name), "elementName")
}

func elementOf(s *object, byName string) func(*play) string {
	id, name := s.text("elementId"), s.text(byName)
	if id == "" && name == "" {
		s.r.problem(s.node, "expected an elementId or %s, found %s", byName, s.keys())
	}
	return func(p *play) string {
		if id != "" {
			return id
		}
		if p.elements[name] == "" {
			p.t.Fatalf("expected an element with the name %q, but no model has one", name)
		}
		return p.elements[name]
	}
}

func readTaskSelector(o *object) func(*play) *tuttitest.Task {
	s := o.within("userTaskSelector")
	element, process := elementOf(s, "taskName"), s.text("processDefinitionId")
	return func(p *play) *tuttitest.Task { return p.instance(process).Task(element(p)) }
}

func readJobSelector(o *object) func(*play) *tuttitest.Job {
	s := o.within("jobSelector")
	jobType, element, process := s.text("jobType"), s.text("elementId"), s.text("processDefinitionId")
	return func(p *play) *tuttitest.Job {
		i, at := p.instance(process), element
		if at == "" {
			filter := client.JobFilter{ProcessInstanceKey: client.Eq(i.Key()), Type: client.Eq(jobType), State: client.In(client.JobCreated, client.JobFailed, client.JobRetriesUpdated)}
			found, err := p.Client().SearchJobs(p.t.ctx, client.JobSearchQuery{Filter: filter, Page: client.Limit(1)})
			if err != nil || len(found.Items) == 0 {
				p.t.Fatalf("%s: expected an open job of type %q, but there is none", i, jobType)
			}
			at = found.Items[0].ElementID.Or("")
		}
		return i.Job(at)
	}
}
