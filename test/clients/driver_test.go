//go:build integration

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

// modelDriver drives an arbitrary model: it completes jobs and user tasks, sends messages and signals, and advances
// time.
type modelDriver struct {
	t         testing.TB
	c         *tuttitest.Cluster
	defs      *bpmn.Definitions
	activated map[client.ElementInstanceKey]bool // ad-hoc sub-processes whose activities were activated
	idle      int                                // consecutive rounds without work
	commands  int                                // successful commands
}

// maxCommands bounds the work per model, because models with loops never end.
const maxCommands = 200

// driverVariables are sent with every command. The public models read them.
var driverVariables = tuttitest.Vars{
	"go":                  true,
	"myVar":               12,
	"foo":                 "2020-01-01T00:00:00Z",
	"agent":               map[string]any{"toolCalls": []any{}},
	"condition":           true,
	"userSatisfied":       true,
	"version":             "8.10",
	"bar":                 "2020-01-01T00:00:00Z",
	"uniqueId":            "1",
	"documentReferenceId": "1",
	"fraudSuspectedId":    "1",
	"paymentRequestId":    "1",
}

// start triggers the start events of p, except timers.
func (e *modelDriver) start(p *bpmn.Process) {
	for _, s := range p.Root.Children {
		switch {
		case s.Type != bpmn.StartEvent:
		case s.Event == bpmn.NoEvent:
			e.c.Start(p.ID, driverVariables)
		case s.Message != nil:
			e.c.Publish(s.Message.Name, "", driverVariables)
		case s.Signal != nil:
			e.c.Broadcast(s.Signal.Name.Source, driverVariables)
		case s.Event == bpmn.ConditionalEvent:
			e.c.EvaluateConditions(driverVariables)
		}
	}
}

// run works until all instances end, none can progress, or maxCommands is reached, and returns the outcome.
func (e *modelDriver) run() string {
	e.activated = map[client.ElementInstanceKey]bool{}
	ctx := e.t.Context()
	for e.commands < maxCommands {
		e.c.WaitIdle()
		active := client.ProcessInstanceFilter{State: client.Eq(client.ProcessInstanceActive)}
		found, err := e.c.Client().SearchProcessInstances(ctx, client.ProcessInstanceSearchQuery{Filter: active})
		if err != nil {
			e.t.Fatal(err)
		}
		if len(found.Items) == 0 && e.idle > 0 {
			return "completed"
		}
		before := e.commands
		e.completeJobs(ctx)
		e.completeUserTasks(ctx)
		e.publishMessages(ctx)
		e.activateAdHoc(ctx)
		if e.commands > before {
			e.idle = 0
			continue
		}
		if e.idle++; e.idle > 3 {
			return e.diagnoseStall(ctx)
		}
		for _, i := range found.Items {
			e.countCommand(e.c.Client().SetVariables(ctx, i.ProcessInstanceKey, driverVariables))
		}
		e.broadcastSignals()
		e.c.Advance(36 * time.Hour)
	}
	return "loops"
}

// countCommand counts a successful command. It fails the test on any error other than a lost race (404 or 409).
func (e *modelDriver) countCommand(err error) {
	var refused *client.APIError
	switch {
	case err == nil:
		e.commands++
	case !errors.As(err, &refused) || refused.Status != 404 && refused.Status != 409:
		e.t.Errorf("a command was refused: %v", err)
	}
}

// mustItems returns list, or fails the test if err is not nil.
func mustItems[T any](e *modelDriver, list []T, err error) []T {
	if err != nil {
		e.t.Fatal(err)
	}
	return list
}

func (e *modelDriver) completeJobs(ctx context.Context) {
	open := client.In(client.JobCreated, client.JobRetriesUpdated, client.JobTimedOut)
	found, err := e.c.Client().SearchJobs(ctx, client.JobSearchQuery{Filter: client.JobFilter{State: open}})
	for _, j := range mustItems(e, found.Items, err) {
		request := client.JobCompletionRequest{Variables: client.Vars(driverVariables)}
		if j.Kind == client.JobKindAdHocSubProcess {
			result := client.JobResultAdHocSubProcess{IsCompletionConditionFulfilled: true}
			if at := j.ElementInstanceKey; !e.activated[at] {
				e.activated[at], result.IsCompletionConditionFulfilled = true, false
				for _, a := range e.activities(j.ElementID.Or("")) {
					result.ActivateElements = append(result.ActivateElements, client.JobResultActivateElement{ElementID: a,
						Variables: client.Vars(driverVariables)})
				}
			}
			request.Result = result
		}
		e.countCommand(e.c.Client().CompleteJob(ctx, j.JobKey, request))
	}
}

// activities returns the ids of the activities of an ad-hoc sub-process.
func (e *modelDriver) activities(id string) (out []string) {
	for _, p := range e.defs.Processes {
		if at := p.ByID(id); at != nil && at.AdHoc != nil {
			for _, a := range at.AdHoc.Activities {
				out = append(out, a.ID)
			}
		}
	}
	return out
}

func (e *modelDriver) completeUserTasks(ctx context.Context) {
	found, err := e.c.Client().SearchUserTasks(ctx, client.UserTaskSearchQuery{
		Filter: client.UserTaskFilter{State: client.Eq(client.UserTaskCreated)},
	})
	for _, task := range mustItems(e, found.Items, err) {
		e.countCommand(e.c.Client().CompleteTask(ctx, task.UserTaskKey, driverVariables))
	}
}

func (e *modelDriver) publishMessages(ctx context.Context) {
	created := client.MessageSubscriptionFilter{MessageSubscriptionState: client.Eq(client.MessageSubscriptionCreated)}
	found, err := e.c.Client().SearchMessageSubscriptions(ctx, client.MessageSubscriptionSearchQuery{Filter: created})
	for _, s := range mustItems(e, found.Items, err) {
		if key, ok := s.CorrelationKey.Get(); ok && key != "" {
			e.countCommand(e.c.Client().Publish(ctx, s.MessageName, key, driverVariables))
		}
	}
}

func (e *modelDriver) broadcastSignals() {
	for _, p := range e.defs.Processes {
		for _, x := range p.Elements {
			if x.Signal != nil && x.Type != bpmn.StartEvent {
				e.c.Broadcast(x.Signal.Name.Source, driverVariables)
			}
		}
	}
}

// activateAdHoc activates all activities of idle ad-hoc sub-processes.
func (e *modelDriver) activateAdHoc(ctx context.Context) {
	open := client.ElementInstanceFilter{
		State: client.Eq(client.ElementInstanceActive),
		Type:  client.ElementInstanceTypeAdHocSubProcess,
	}
	found, err := e.c.Client().SearchElementInstances(ctx, client.ElementInstanceSearchQuery{Filter: open})
	for _, i := range mustItems(e, found.Items, err) {
		if e.activated[i.ElementInstanceKey] || e.idle == 0 {
			continue
		}
		e.activated[i.ElementInstanceKey] = true
		var what client.AdHocSubProcessActivateActivitiesInstruction
		for _, a := range e.activities(i.ElementID) {
			what.Elements = append(what.Elements, client.AdHocSubProcessActivateActivityReference{ElementID: a})
		}
		e.countCommand(e.c.Client().ActivateAdHocSubProcessActivities(ctx, i.ElementInstanceKey, what))
	}
}

// expectedIncidents lists the incidents that the public models cause by design.
var expectedIncidents = []client.IncidentErrorType{client.IncidentErrorTypeUnhandledErrorEvent,
	client.IncidentErrorTypeCalledElementError}

// diagnoseStall returns why no instance progresses, and fails the test unless the cause is an expected incident.
func (e *modelDriver) diagnoseStall(ctx context.Context) string {
	why := map[string]bool{}
	for i, err := range e.c.Client().AllIncidents(ctx, client.IncidentSearchQuery{
		Filter: client.IncidentFilter{State: client.Eq(client.IncidentActive)},
	}) {
		if err != nil {
			e.t.Fatal(err)
		}
		why[string(i.ErrorType)] = true
		if !slices.Contains(expectedIncidents, i.ErrorType) {
			e.t.Errorf("unexpected incident: %s at %s: %s", i.ErrorType, i.ElementID, i.ErrorMessage)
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
