package clients

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// everybody does all the work of one model, whatever it is: jobs, user tasks, messages, signals, conditions, and time.
type everybody struct {
	t      testing.TB
	c      *tuttitest.Cluster
	defs   *bpmn.Definitions
	begun  map[client.ElementInstanceKey]bool // the ad-hoc sub-processes in which everything was started
	idle   int                                // how often there was nothing to do
	amount int                                // how much was done
}

// enough is how much work is done for a model: those that lead back to where they were go on for ever.
const enough = 200

// answer is what everybody says to everything. Public models read these variables.
var answer = tuttitest.Vars{"go": true, "myVar": 12, "foo": "2020-01-01T00:00:00Z", "agent": map[string]any{"toolCalls": []any{}},
	"condition": true, "userSatisfied": true, "version": "8.9", "bar": "2020-01-01T00:00:00Z", "uniqueId": "1", "documentReferenceId": "1", "fraudSuspectedId": "1", "paymentRequestId": "1"}

// start starts a process by whatever starts it; timers do so by themselves.
func (e *everybody) start(p *bpmn.Process) {
	for _, s := range p.Root.Children {
		switch {
		case s.Type != bpmn.StartEvent:
		case s.Event == bpmn.NoEvent:
			e.c.Start(p.ID, answer)
		case s.Message != nil:
			e.c.Publish(s.Message.Name, "", answer)
		case s.Signal != nil:
			e.c.Broadcast(s.Signal.Name.Source, answer)
		case s.Event == bpmn.ConditionalEvent:
			e.c.EvaluateConditions(answer)
		}
	}
}

// work goes on until no instance is left, nothing more happens, or it has done enough. It returns what became of the instances, and fails
// the test where they wait for nothing that there is.
func (e *everybody) work() string {
	e.begun = map[client.ElementInstanceKey]bool{}
	ctx := e.t.Context()
	for e.amount < enough {
		e.c.WaitIdle()
		active := client.ProcessInstanceFilter{State: client.Eq(client.ProcessInstanceActive)}
		found, err := e.c.Client().SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: active})
		if err != nil {
			e.t.Fatal(err)
		}
		if len(found.Items) == 0 && e.idle > 0 {
			return "completed"
		}
		before := e.amount
		e.jobs(ctx)
		e.tasks(ctx)
		e.messages(ctx)
		e.adHoc(ctx)
		if e.amount > before {
			e.idle = 0
			continue
		}
		if e.idle++; e.idle > 3 {
			return e.stuck(ctx)
		}
		for _, i := range found.Items {
			e.may(e.c.Client().SetVariables(ctx, i.ProcessInstanceKey, answer))
		}
		e.signals()
		e.c.Advance(36 * time.Hour)
	}
	return "goes round"
}

// may counts what was done, and fails the test unless an error is of the kind that comes when something else was faster.
func (e *everybody) may(err error) {
	var refused *client.APIError
	switch {
	case err == nil:
		e.amount++
	case !errors.As(err, &refused) || refused.Status != 404 && refused.Status != 409:
		e.t.Errorf("a command was refused: %v", err)
	}
}

// page is what is worked off at a time, as what is done makes more of it.
func page[T any](e *everybody, list []T, err error) []T {
	if err != nil {
		e.t.Fatal(err)
	}
	return list
}

func (e *everybody) jobs(ctx context.Context) {
	open := client.In(client.JobCreated, client.JobRetriesUpdated, client.JobTimedOut)
	found, err := e.c.Client().SearchJobs(ctx, client.JobSearchQuery{Filter: client.JobFilter{State: open}})
	for _, j := range page(e, found.Items, err) {
		request := client.JobCompletionRequest{Variables: client.Vars(answer)}
		if j.Kind == client.JobKindAdHocSubProcess {
			result := client.JobResultAdHocSubProcess{IsCompletionConditionFulfilled: true}
			if at := j.ElementInstanceKey; !e.begun[at] {
				e.begun[at], result.IsCompletionConditionFulfilled = true, false
				for _, a := range e.activities(j.ElementID.Or("")) {
					result.ActivateElements = append(result.ActivateElements, client.JobResultActivateElement{ElementID: a, Variables: client.Vars(answer)})
				}
			}
			request.Result = result
		}
		e.may(e.c.Client().CompleteJob(ctx, j.JobKey, request))
	}
}

// activities are what can be started in an ad-hoc sub-process.
func (e *everybody) activities(id string) (out []string) {
	for _, p := range e.defs.Processes {
		if at := p.ByID(id); at != nil && at.AdHoc != nil {
			for _, a := range at.AdHoc.Activities {
				out = append(out, a.ID)
			}
		}
	}
	return out
}

func (e *everybody) tasks(ctx context.Context) {
	found, err := e.c.Client().SearchUserTasks(ctx, client.UserTaskSearchQuery{Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)}})
	for _, task := range page(e, found.Items, err) {
		e.may(e.c.Client().CompleteTask(ctx, task.UserTaskKey, answer))
	}
}

func (e *everybody) messages(ctx context.Context) {
	created := client.MessageSubscriptionFilter{MessageSubscriptionState: client.Eq(client.MessageSubscriptionCreated)}
	found, err := e.c.Client().SearchMessageSubscriptions(ctx, client.MessageSubscriptionSearchQuery{Filter: created})
	for _, s := range page(e, found.Items, err) {
		if key, ok := s.CorrelationKey.Get(); ok && key != "" {
			e.may(e.c.Client().Publish(ctx, s.MessageName, key, answer))
		}
	}
}

func (e *everybody) signals() {
	for _, p := range e.defs.Processes {
		for _, x := range p.Elements {
			if x.Signal != nil && x.Type != bpmn.StartEvent {
				e.c.Broadcast(x.Signal.Name.Source, answer)
			}
		}
	}
}

// adHoc starts everything in the ad-hoc sub-processes that nothing else starts anything in.
func (e *everybody) adHoc(ctx context.Context) {
	open := client.ElementInstanceFilter{State: client.Eq(client.ElementInstanceActive), Type: client.ElementInstanceTypeAdHocSubProcess}
	found, err := e.c.Client().SearchElementInstances(ctx, client.ElementInstanceSearchQuery{Filter: open})
	for _, i := range page(e, found.Items, err) {
		if e.begun[i.ElementInstanceKey] || e.idle == 0 {
			continue
		}
		e.begun[i.ElementInstanceKey] = true
		var what client.AdHocSubProcessActivateActivitiesInstruction
		for _, a := range e.activities(i.ElementID) {
			what.Elements = append(what.Elements, client.AdHocSubProcessActivateActivityReference{ElementID: a})
		}
		e.may(e.c.Client().ActivateAdHocSubProcessActivities(ctx, i.ElementInstanceKey, what))
	}
}

// meant are the incidents that models ask for: by an error that nothing catches, and by a call of what is nowhere.
var meant = []client.IncidentErrorType{client.IncidentErrorTypeUnhandledErrorEvent, client.IncidentErrorTypeCalledElementError}

// stuck tells why nothing more happens.
func (e *everybody) stuck(ctx context.Context) string {
	why := map[string]bool{}
	for i, err := range e.c.Client().AllIncidents(ctx, client.IncidentSearchQuery{Filter: client.IncidentFilter{State: client.Eq(client.IncidentActive)}}) {
		if err != nil {
			e.t.Fatal(err)
		}
		why[string(i.ErrorType)] = true
		if !slices.Contains(meant, i.ErrorType) {
			e.t.Errorf("an incident that the model does not ask for: %s at %s: %s", i.ErrorType, i.ElementID, i.ErrorMessage)
		}
	}
	if len(why) > 0 {
		return strings.Join(slices.Sorted(maps.Keys(why)), ", ")
	}
	open := client.ElementInstanceFilter{State: client.Eq(client.ElementInstanceActive)}
	for i, err := range e.c.Client().AllElementInstances(ctx, client.ElementInstanceSearchQuery{Filter: open}) {
		if err != nil {
			e.t.Fatal(err)
		}
		why[fmt.Sprintf("%s %s", i.Type, i.ElementID)] = true
	}
	e.t.Errorf("the model waits at %s", strings.Join(slices.Sorted(maps.Keys(why)), ", "))
	return "waits"
}
