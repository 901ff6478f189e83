package lint

import (
	"strings"

	"github.com/tutti-io/tutti/bpmn"
)

// Rules are all there are, those first that save the most trouble.
var Rules = []Rule{{
	Name: "deadlock", Title: "A parallel gateway must not wait for a branch that was not taken",
	Why: `An exclusive gateway takes one of its ways. Where two of them lead into a parallel gateway, that one waits for both, and so for ever:
the instance never ends, and no incident says so.

Join the ways of an exclusive gateway with an exclusive gateway, or let them lead into the next element together.`,
	check: deadlock,
}, {
	Name: "fake-join", Title: "Branches that run at the same time are joined before something is done once",
	Why: `A parallel gateway starts all its branches. Where two of them lead into a task, an event or an exclusive gateway, nothing waits for the
other: what comes then is done once for each branch, the mail sent twice.

Put a parallel gateway where the branches come together. If doing it twice is what you want, leave this rule out with --skip fake-join.`,
	check: fakeJoin,
}, {
	Name: "default-flow", Title: "A gateway that decides has a way for everything else",
	Why: `When none of its conditions is true, an exclusive or inclusive gateway does not know where to go, and there is an incident. That happens on the
day on which a variable has a value that nobody thought of, or none.

Make one of the flows the default flow. Its condition is not looked at.`,
	check: defaultFlow,
}, {
	Name: "overlapping-conditions", Title: "At most one condition of an exclusive gateway is true",
	Why: `If several conditions are true, the order of the sequence flows in the file decides, and the diagram does
not show that order. Tutti takes the last such flow, as Camunda 8 does, or the first with --gateway-document-order.

Make the conditions exclude each other, for example "x > 10" and "x > 5 and x <= 10".`,
	check: overlappingConditions,
}, {
	Name: "uncaught-error", Title: "An error that an end event throws is caught somewhere",
	Why: `An error goes from scope to scope until a boundary event or an event sub-process catches its code. Where none does, there is an incident at
the end event, and the instance does not end.

Catch it around the sub-process that it ends, or end with a none end event. An error that is meant for the process which calls this one is fine: that one has to
catch it at its call activity.`,
	check: uncaughtError,
}, ignoredExtension, unquotedWord, {
	Name: "no-disconnected", Title: "Every element can be reached",
	Why: `No way leads from a start event to this element, so it never runs. Mostly a sequence flow was forgotten, or ends on another
element than it seems to.`,
	check: disconnected,
}, {
	Name: "missing-process", Title: "A process that is called is among the files",
	Why: `A call activity calls the process by its id. If there is none by the time that an instance comes there, there is an incident.

Check the id, or leave this rule out with --skip missing-process when the other process is deployed by somebody else. It looks only where several files are
checked together.`,
	check: missingProcess,
}, {
	Name: "zeebe-user-task", Title: "Work for a person is in the list of tasks",
	Why: `A user task without <zeebe:userTask/> among its extension elements is a job, as older models have it: a program of yours has to take jobs of
the type io.camunda.zeebe:userTask and show them to people. No list of tasks has it, and nobody can claim it.

Add <zeebe:userTask/>, which modelers call "Camunda user task", or leave this rule out with --skip zeebe-user-task if you have such a program.`,
	check: listed,
}, {
	Name: "superfluous-gateway", Title: "A gateway splits or joins",
	Why:   `A gateway with one way in and one way out does nothing but make the reader look for a decision.`,
	check: superfluousGateway,
}, {
	Name: "no-implicit-end", Title: "A path ends with an end event",
	Why: `A path that just stops at a task ends there, which is legal. The reader wonders whether something was forgotten, and so will you: the history
shows no end event by which finished instances can be told apart.`,
	check: implicitEnd,
}, {
	Name: "label-required", Title: "What people read has a name",
	Why: `Tasks and gateways that decide are what people talk about: in the list of tasks, in incidents, on the page of an instance. Without a name they see an
id there.`,
	check: label,
}}

func defaultFlow(c *checked) {
	for _, e := range c.nodes() {
		if e.Type != bpmn.ExclusiveGateway && e.Type != bpmn.InclusiveGateway || len(e.Outgoing) < 2 || e.Default != nil {
			continue
		}
		free := false
		for _, f := range e.Outgoing {
			free = free || f.Condition == nil
		}
		if !free {
			c.add(e, "has no default flow: when no condition is true, there is an incident")
		}
	}
}

func uncaughtError(c *checked) {
	for _, e := range c.nodes() {
		if e.Type != bpmn.EndEvent || e.Event != bpmn.ErrorEvent || !e.Error.Code.Static {
			continue
		}
		if !caught(e) {
			c.add(e, "throws the error %q, which nothing in this process catches", e.Error.Code.Source)
		}
	}
}

func caught(e *bpmn.Element) bool {
	catches := func(by *bpmn.Element) bool {
		return by != nil && by.Event == bpmn.ErrorEvent && (by.Error.CatchesAll() || by.Error.Code.Source == e.Error.Code.Source)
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

func missingProcess(c *checked) {
	if len(c.beside) < 2 {
		return
	}
	for _, e := range c.Elements {
		if e.Called != nil && e.Called.ProcessID.Static && !c.beside[e.Called.ProcessID.Source] {
			c.add(e, "calls the process %q, which is in none of the files", e.Called.ProcessID.Source)
		}
	}
}

func listed(c *checked) {
	for _, e := range c.Elements {
		if e.UserTask != nil && !e.UserTask.Native {
			c.add(e, "is a job and in no list of tasks, as it has no <zeebe:userTask/>")
		}
	}
}

func superfluousGateway(c *checked) {
	for _, e := range c.nodes() {
		if e.Type.IsGateway() && len(e.Incoming) == 1 && len(e.Outgoing) == 1 {
			c.add(e, "has one way in and one way out")
		}
	}
}

func implicitEnd(c *checked) {
	for _, e := range c.nodes() {
		ends := e.Type == bpmn.EndEvent || e.Type == bpmn.EventSubProcess || e.ForCompensation || e.Link != nil || e.Handler != nil || inAdHoc(e)
		if len(e.Outgoing) == 0 && !ends {
			c.add(e, "is where the path stops, without an end event")
		}
	}
}

func inAdHoc(e *bpmn.Element) bool {
	return e.Scope.Type == bpmn.AdHocSubProcess || e.Scope.Type == bpmn.AdHocInnerInstance
}

func label(c *checked) {
	for _, e := range c.nodes() {
		name := e.Name
		if e.Inner != nil && name == "" {
			name = e.Inner.Name
		}
		decides := (e.Type == bpmn.ExclusiveGateway || e.Type == bpmn.InclusiveGateway) && len(e.Outgoing) > 1
		if (e.Type.IsActivity() || decides) && strings.TrimSpace(name) == "" {
			c.add(e, "has no name")
		}
	}
}
