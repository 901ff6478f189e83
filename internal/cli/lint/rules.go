package lint

import (
	"slices"
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// Rules lists all rules, most important first.
var Rules = []Rule{{
	Name: "deadlock", Title: "A parallel gateway must not wait for a branch that was not taken",
	Description: `An exclusive gateway takes only one outgoing sequence flow. A parallel gateway that joins two of
those branches waits forever: the instance never completes and no incident is created.

Merge the branches with an exclusive gateway, or connect them directly to the next element.`,
	check: checkDeadlock,
}, {
	Name: "fake-join", Title: "Parallel branches are joined by a gateway",
	Description: `If parallel branches merge at a task, an event or an exclusive gateway, they are not
synchronized. All following elements run once per branch, so an email may be sent twice.

Join the branches with a parallel gateway. If this is intended, use --skip fake-join.`,
	check: checkFakeJoin,
}, {
	Name: "default-flow", Title: "A conditional gateway has a default flow",
	Description: `If no condition of an exclusive or inclusive gateway is true, the engine creates an incident.
This typically happens when a variable is missing or has an unexpected value.

Mark one sequence flow as the default flow. Its condition is ignored.`,
	check: checkDefaultFlow,
}, {
	Name: "overlapping-conditions", Title: "At most one condition of an exclusive gateway is true",
	Description: `If several conditions are true, the order of the sequence flows in the file decides, and the diagram does
not show that order. Tutti takes the last such flow, as Camunda 8 does, or the first with --gateway-document-order.

Make the conditions exclude each other, for example "x > 10" and "x > 5 and x <= 10".`,
	check: checkOverlappingConditions,
}, {
	Name: "uncaught-error", Title: "Every error thrown by an end event is caught",
	Description: `An error propagates outward until a boundary event or an event sub-process catches its code. An
uncaught error creates an incident at the end event.

Catch the error on an enclosing sub-process, or use a none end event. Ignore this warning if a
calling process catches the error at its call activity.`,
	check: checkUncaughtError,
}, {
	Name: "single-compensation", Title: "An activity has one compensation handler",
	Description: `Only one handler runs when an activity is compensated: that of its first compensation boundary
event. If that event has several associations, the last one counts.

Keep one boundary event and one association, and put the steps into a sub-process that is the handler.`,
	check: checkSingleCompensation,
}, ignoredExtensionRule, unquotedWordRule, overlappingRulesRule, {
	Name: "no-disconnected", Title: "Every element can be reached",
	Description: `No path leads from a start event to this element, so it never runs. Usually a sequence flow is
missing or connected to the wrong element.`,
	check: checkDisconnected,
}, {
	Name: "missing-process", Title: "Every called process is in the linted files",
	Description: `A call activity creates an incident if the called process is not deployed.

Check the process ID, or use --skip missing-process if that process is deployed separately. This
rule applies only when several processes are linted together.`,
	check: checkMissingProcess,
}, missingDecisionRule, missingFormRule, {
	Name: "zeebe-user-task", Title: "User tasks have <zeebe:userTask/>",
	Description: `A user task without the <zeebe:userTask/> extension creates a job of type
io.camunda.zeebe:userTask. User task searches do not find it, and it cannot be assigned.

Add <zeebe:userTask/> ("Camunda user task" in modelers), or use --skip zeebe-user-task if your
own worker handles these jobs.`,
	check: checkZeebeUserTask,
}, {
	Name: "superfluous-gateway", Title: "A gateway splits or joins",
	Description: `A gateway with one incoming and one outgoing sequence flow neither splits nor joins, which
misleads readers. Remove it.`,
	check: checkSuperfluousGateway,
}, {
	Name: "no-implicit-end", Title: "A path ends with an end event",
	Description: `A path may end without an end event, but the model then looks incomplete, and the history does
not show the outcome of the instance. Add an end event.`,
	check: checkImplicitEnd,
}, {
	Name: "label-required", Title: "Activities and conditional gateways have names",
	Description: `Names appear in the task list, in incidents and on instance pages. Without a name, users see
only the element ID.`,
	check: checkLabel,
}}

// checkDefaultFlow reports splitting gateways that have only conditional flows and no default flow.
func checkDefaultFlow(c *pass) {
	for _, e := range c.flowNodes() {
		if e.Type != bpmn.ExclusiveGateway && e.Type != bpmn.InclusiveGateway || len(e.Outgoing) < 2 || e.Default != nil {
			continue
		}
		hasUnconditional := false
		for _, f := range e.Outgoing {
			hasUnconditional = hasUnconditional || f.Condition == nil
		}
		if !hasUnconditional {
			c.report(e, "has no default flow: an incident is created if no condition is true")
		}
	}
}

// checkUncaughtError reports error end events whose error the process does not catch.
func checkUncaughtError(c *pass) {
	for _, e := range c.flowNodes() {
		if e.Type != bpmn.EndEvent || e.Event != bpmn.ErrorEvent || !e.Error.Code.Static {
			continue
		}
		if !isErrorCaught(e) {
			c.report(e, "throws error %q, which this process does not catch", e.Error.Code.Source)
		}
	}
}

func isErrorCaught(e *bpmn.Element) bool {
	catches := func(via *bpmn.Element) bool {
		return via != nil && via.Event == bpmn.ErrorEvent &&
			(via.Error.CatchesAll() || via.Error.Code.Source == e.Error.Code.Source)
	}
	for scope := e.Scope; scope != nil; scope = scope.Scope {
		for _, sub := range scope.EventSubProcesses {
			if catches(sub.Start) {
				return true
			}
		}
		for _, boundary := range scope.Boundaries {
			if catches(boundary) {
				return true
			}
		}
	}
	return false
}

// checkSingleCompensation reports the compensation handlers that never run because their activity has another one.
func checkSingleCompensation(c *pass) {
	isUsed := map[*bpmn.Element]bool{}
	for _, e := range c.flowNodes() {
		if i := slices.IndexFunc(e.Boundaries, func(b *bpmn.Element) bool { return b.Handler != nil }); i >= 0 {
			isUsed[e.Boundaries[i].Handler] = true
		}
	}
	for _, e := range c.flowNodes() {
		if e.ForCompensation && !isUsed[e] {
			c.report(e, "never runs: no activity has it as its only compensation handler")
		}
	}
}

// checkMissingProcess reports calls to processes that are not among the linted ones, if several are linted.
func checkMissingProcess(c *pass) {
	if len(c.processIDs) < 2 {
		return
	}
	for _, e := range c.Elements {
		if e.Called != nil && e.Called.ProcessID.Static && !c.processIDs[e.Called.ProcessID.Source] {
			c.report(e, "calls process %q, which is not in the linted files", e.Called.ProcessID.Source)
		}
	}
}

// checkZeebeUserTask reports user tasks without zeebe:userTask, which create jobs instead of tasks.
func checkZeebeUserTask(c *pass) {
	for _, e := range c.Elements {
		if e.UserTask != nil && !e.UserTask.Native {
			c.report(e, "has no <zeebe:userTask/>, so it creates a job and is not in the task list")
		}
	}
}

// checkSuperfluousGateway reports gateways that neither split nor join.
func checkSuperfluousGateway(c *pass) {
	for _, e := range c.flowNodes() {
		if e.Type.IsGateway() && len(e.Incoming) == 1 && len(e.Outgoing) == 1 {
			c.report(e, "has only one incoming and one outgoing sequence flow")
		}
	}
}

// checkImplicitEnd reports paths that end without an end event.
func checkImplicitEnd(c *pass) {
	for _, e := range c.flowNodes() {
		ends := e.Type == bpmn.EndEvent || e.Type == bpmn.EventSubProcess || e.ForCompensation || e.Link != nil ||
			e.Handler != nil || inAdHoc(e)
		if len(e.Outgoing) == 0 && !ends {
			c.report(e, "ends a path without an end event")
		}
	}
}

func inAdHoc(e *bpmn.Element) bool {
	return e.Scope.Type == bpmn.AdHocSubProcess || e.Scope.Type == bpmn.AdHocInnerInstance
}

// checkLabel reports elements that need a name but have none.
func checkLabel(c *pass) {
	for _, e := range c.flowNodes() {
		name := e.Name
		if e.Inner != nil && name == "" {
			name = e.Inner.Name
		}
		decides := (e.Type == bpmn.ExclusiveGateway || e.Type == bpmn.InclusiveGateway) && len(e.Outgoing) > 1
		if (e.Type.IsActivity() || decides) && strings.TrimSpace(name) == "" {
			c.report(e, "has no name")
		}
	}
}
