package tuttitest_test

import (
	"context"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

func TestAgentSearchesAndReplies(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/support.bpmn")
	agent := c.OnJob("decide").Activates("search", tuttitest.Vars{"query": "refund"}).AlsoActivates("reply", nil).
		Completes(
			nil).Finishes()
	search := c.OnJob("search").Completes(tuttitest.Vars{"found": "within 30 days"})
	c.OnJob("proofread")
	c.OnJob("archive")

	question := c.Start("support", nil)
	search.WasCalled(1).WasCalledWith("query", "refund")
	agent.WasCalled(2).WasCalledWith("findings", []any{"within 30 days"})
	question.WaitsOnlyAt("reply").Task("reply").Complete(nil)
	question.IsCompleted().PassedInOrder("agent", "answered")
}

func TestListenersDenyAndCorrect(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/support.bpmn")
	c.OnJob("decide").Activates("reply", nil).FinishesImmediately()
	c.OnJob("proofread").Denies("no greeting").Completes(nil)
	c.OnJob("roster").Denies("on leave").Corrects(client.JobResultCorrections{Priority: client.NotNull(90)})
	c.OnJob("archive")

	question := c.Start("support", nil)
	question.Task("reply").CannotAssign("kim", "on leave").Assign("eva").IsAssignedTo("eva").HasPriority(90)
	question.Task("reply").CannotComplete(tuttitest.Vars{"text": "No."}, "no greeting").IsOpen().Complete(
		tuttitest.Vars{"text": "Dear Ann, no."})
	question.IsCompleted()
}

func TestOverdueQuestionStartsProcess(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/support.bpmn")
	if started := c.EvaluateConditions(tuttitest.Vars{"daysOpen": 3}); len(started) != 0 {
		t.Errorf("%v is overdue after three days", started)
	}
	c.EvaluateConditions(tuttitest.Vars{"daysOpen": 8})[0].Passed("overdue").WaitsOnlyAt("agent").HasVariable("daysOpen",
		8)
}

func TestUnhandledListenersWaitForMocks(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/support.bpmn")
	question := c.Start("support", nil)
	expect := func(summary string) {
		t.Helper()
		got := captureFailures(t, func(inner testing.TB) { question.In(inner).IsCompleted() })
		if len(got.errors) != 1 || !strings.Contains(got.errors[0], summary) {
			t.Errorf("want a summary with %q, got %q", summary, got.errors)
		}
	}
	expect(`waits at: agent for a decision by a job of type "decide", which has no mock`)
	c.OnJob("decide").Activates("reply", nil).Finishes()
	task := question.Task("reply")
	task.Complete(tuttitest.Vars{"text": "Dear Ann"})
	expect(`reply for the completing listener's job of type "proofread", which has no mock`)
	got := captureFailures(t, func(inner testing.TB) { question.In(inner).Task("reply").Complete(nil) })
	if !got.fatal || !strings.Contains(got.errors[0], "COMPLETING") {
		t.Errorf("completing it again: %q", got.errors)
	}
	question.Job("reply").CompleteWith(client.JobCompletionRequest{
		Result: client.JobResultUserTask{Denied: client.NotNull(true)},
	})
	task.IsOpen().Complete(nil)
	c.OnJob("proofread").RaisesIncident("the dictionary is gone").Completes(nil)
	question.HasIncidentAt("reply").HasType(client.IncidentErrorTypeTaskListenerNoRetries).MessageContains("dictionary").
		Resolve()
	task.IsCompleted()
	expect(`answered for the start listener's job of type "archive", which has no mock`)
	c.OnJob("archive")
	question.IsCompleted()
}

const listened = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<process id="listened" isExecutable="true"><extensionElements><zeebe:executionListeners><zeebe:executionListener eventType="start" type="begin"/></zeebe:executionListeners></extensionElements>
<startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="task"/>
<userTask id="task"><extensionElements><zeebe:userTask/><zeebe:taskListeners><zeebe:taskListener eventType="completing" type="first"/>
<zeebe:taskListener eventType="completing" type="second"/><zeebe:taskListener eventType="canceling" type="cancel"/></zeebe:taskListeners></extensionElements></userTask>
<sequenceFlow id="b" sourceRef="task" targetRef="end"/><endEvent id="end"/></process></definitions>`

func TestListenersWithRealWorkers(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("listened.bpmn", listened)
	it := c.Start("listened", nil)
	got := captureFailures(t, func(inner testing.TB) { it.In(inner).WaitsAt("task") })
	if want := `listened for the start listener's job of type "begin"`; len(got.errors) != 1 ||
		!strings.Contains(got.errors[0], want) {
		t.Errorf("want a summary with %q, got %q", want, got.errors)
	}
	c.OnJob("begin").Completes(tuttitest.Vars{"by": "listener"})
	first := c.Client().NewWorker("first", func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, nil
	})
	if err := first.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	second := c.OnJob("second")
	it.HasVariable("by", "listener").Task("task").Complete(nil)
	it.IsCompleted()
	second.WasCalled(1)

	it = c.Start("listened", nil)
	it.Cancel()
	it.WaitsAt("task")
	c.OnJob("cancel")
	it.IsTerminated()
}

func TestMocksRunWhileAwaitingCompletion(t *testing.T) {
	c := tuttitest.New(t)
	c.Deploy("testdata/support.bpmn")
	c.OnJob("decide").Finishes()
	c.OnJob("archive")
	c.StartWith(client.ProcessInstanceCreationInstructionByID{ProcessDefinitionID: "support", AwaitCompletion: true}).
		IsCompleted()
}

func TestInvalidJobResultsFailTest(t *testing.T) {
	for want, say := range map[string]func(c *tuttitest.Cluster){
		"'dance'": func(c *tuttitest.Cluster) { c.OnJob("decide").Activates("dance", nil) },
		"must be of Activates": func(c *tuttitest.Cluster) {
			c.OnJob("decide").Activates("search", nil).Finishes().AlsoActivates("reply", nil)
		},
		"but it succeeded": func(c *tuttitest.Cluster) {
			c.OnJob("decide").Activates("reply", nil).Completes(nil)
			c.OnJob("proofread")
			c.Instance("support").Task("reply").CannotComplete(nil, "typo")
		},
		"has no worker or mock": func(c *tuttitest.Cluster) {
			c.OnJob("decide").Activates("reply", nil).Completes(nil)
			c.Instance("support").Task("reply").CannotAssign("kim", "on leave")
		},
		"for jobs of the kind TASK_LISTENER, but the one at agent is of the kind AD_HOC_SUB_PROCESS": func(
			c *tuttitest.Cluster,
		) {
			c.OnJob("decide").Denies("no")
		},
	} {
		got := captureFailures(t, func(inner testing.TB) {
			c := tuttitest.New(inner)
			c.Deploy("testdata/support.bpmn")
			c.Start("support", nil)
			say(c)
			c.WaitIdle()
		})
		if len(got.errors) != 1 || !strings.Contains(got.errors[0], want) {
			t.Errorf("want a message with %q, got %q", want, got.errors)
		}
	}
}

// TestDocumentationSnippets compares docs/testing.md with the tests that it shows.
func TestDocumentationSnippets(t *testing.T) {
	page, err := os.ReadFile("../docs/testing.md")
	if err != nil {
		t.Fatal(err)
	}
	var files string
	for _, name := range []string{"support_test.go", "../examples/main_test.go"} {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		files += string(text)
	}
	shown := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	if len(shown) < 4 {
		t.Errorf("found %d programs on the page, expected at least 4", len(shown))
	}
	for _, program := range shown {
		if !strings.Contains(files, "\n"+program[1]) {
			t.Errorf("the page shows another text than the tests have; copy it from there:\n%s", program[1])
		}
	}
}
