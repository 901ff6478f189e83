package cluster

import (
	"context"
	"fmt"
	"path/filepath"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/journal"
)

// These tests check that a misbehaving instance does not affect other instances.

const (
	head = `<?xml version="1.0" encoding="UTF-8"?>
<bpmn:definitions xmlns:bpmn="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" id="d" targetNamespace="t">
<bpmn:message id="m" name="hit"><bpmn:extensionElements><zeebe:subscription correlationKey="=k"/></bpmn:extensionElements></bpmn:message>
<bpmn:process id="%s" isExecutable="true"><bpmn:startEvent id="s"/><bpmn:sequenceFlow id="f1" sourceRef="s" targetRef="a"/>`
	foot        = `<bpmn:endEvent id="e"/></bpmn:process></bpmn:definitions>`
	toEnd       = `<bpmn:sequenceFlow id="f2" sourceRef="a" targetRef="e"/>`
	endlessLoop = `<bpmn:callActivity id="a"><bpmn:extensionElements><zeebe:calledElement processId="nothing"/></bpmn:extensionElements></bpmn:callActivity>
<bpmn:sequenceFlow id="f2" sourceRef="a" targetRef="g"/><bpmn:exclusiveGateway id="g" default="back"/><bpmn:sequenceFlow id="back" sourceRef="g" targetRef="a"/>
<bpmn:sequenceFlow id="out" sourceRef="g" targetRef="e"><bpmn:conditionExpression xsi:type="bpmn:tFormalExpression">=false</bpmn:conditionExpression></bpmn:sequenceFlow>`
	manualTask = `<bpmn:manualTask id="a"/>` + toEnd
	timer      = `<bpmn:intermediateCatchEvent id="a"><bpmn:timerEventDefinition>` +
		`<bpmn:timeDuration>PT1H</bpmn:timeDuration></bpmn:timerEventDefinition></bpmn:intermediateCatchEvent>` + toEnd
	message = `<bpmn:intermediateCatchEvent id="a"><bpmn:messageEventDefinition messageRef="m"/>` +
		`</bpmn:intermediateCatchEvent>` + toEnd
	decisionTask = `<bpmn:businessRuleTask id="a"><bpmn:extensionElements>` +
		`<zeebe:calledDecision decisionId="rate" resultVariable="r"/></bpmn:extensionElements></bpmn:businessRuleTask>` +
		toEnd
)

// deployProcess deploys a process with a body between its start and its end.
func deployProcess(t testing.TB, c *Cluster, id, body string) *deployment.Deployed {
	t.Helper()
	cmd, rejection := deployment.Prepare("", []*deployment.File{
		{Name: id + ".bpmn", Content: []byte(fmt.Sprintf(head, id) + body + foot)},
	})
	if rejection != nil {
		t.Fatal(rejection)
	}
	return mustExecute(t, c, cmd).(*deployment.Deployed)
}

func start(t testing.TB, p *partitionHandle, process, vars string) int64 {
	t.Helper()
	return mustExecuteOn(t, p,
		&engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(vars)}).(*engine.Created).Key
}

// runOneTaskInstance runs a one-task instance to completion.
func runOneTaskInstance(t testing.TB, c *Cluster, when string) {
	t.Helper()
	create(t, c, "one-task")
	if n := completeJobs(t, c, 1, 20*time.Second); n != 1 {
		t.Fatalf("%s: no worker gets the job of a healthy instance", when)
	}
}

// corruptDefinitions deletes definitions directly from the store, so that the engine panics on their instances.
func corruptDefinitions(t *testing.T, dir string, definitions map[int32]int64) {
	t.Helper()
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal")})
	if err != nil {
		t.Fatal(err)
	}
	for number, key := range definitions {
		b := j.Begin()
		tx := state.NewTx(b, number)
		tx.Deployments.DeleteDefinition(tx.Deployments.Definition(key))
		m := tx.Meta()
		m.Position++
		tx.SetMeta(&m)
		if err := b.Apply(number, m.Position, 1, nil); err != nil {
			t.Fatal(err)
		}
		if err := b.Wait(); err != nil {
			t.Fatal(err)
		}
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
}

// A looping instance gets only its time slices and can be canceled, also after a restart.
func TestLoopingInstanceDoesNotBlockPartition(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 1)
	deploy(t, c, "testdata/one-task.bpmn")
	deployProcess(t, c, "nothing", manualTask)
	deployProcess(t, c, "round", endlessLoop)
	bad, other := start(t, c.partitions()[0], "round", "{}"), start(t, c.partitions()[0], "round", "{}")
	runOneTaskInstance(t, c, "beside two looping instances")
	mustExecute(t, c, &engine.CancelInstance{Key: bad})
	runOneTaskInstance(t, c, "when one was cancelled")
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	c = openIn(t, dir, 1)
	defer c.Close()
	runOneTaskInstance(t, c, "after a restart")
	mustExecute(t, c, &engine.CancelInstance{Key: other})
	countWhenIdle(t, c, "TERMINATED")
	c.journal.View(1, func(tx *state.Tx) {
		if tx.Instance(bad) != nil || tx.Instance(other) != nil {
			t.Error("a looping instance is still active after cancellation")
		}
	})
}

func TestTimerPanicStopsOnlyItsInstance(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 1)
	bad := deployProcess(t, c, "bad", timer)
	deployProcess(t, c, "good", timer)
	start(t, c.partitions()[0], "bad", "{}")
	start(t, c.partitions()[0], "good", "{}")
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	corruptDefinitions(t, dir, map[int32]int64{1: bad.Processes[0].Key})
	c = openIn(t, dir, 1)
	defer c.Close()
	mustExecute(t, c, &engine.PinClock{At: time.Now().Add(2 * time.Hour).UnixMilli()})
	if n := countWhenIdle(t, c, "COMPLETED"); n != 1 {
		t.Errorf("%d instances completed when their time came, want the good one", n)
	}
	if err := c.Err(); err != nil {
		t.Errorf("the cluster says %v", err)
	}
	if n := c.localPartition(1).Stats().Stopped.Load(); n != 1 {
		t.Errorf("%d process instances are stopped, want 1", n)
	}
}

// A message that causes a panic is still consumed, so later messages are delivered.
func TestMessagePanicDoesNotBlockOutbox(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 2)
	d := deployProcess(t, c, "other", message)
	key := "a"
	for state.NewRouting(1, 2).CorrelationPartition(key) != 1 {
		key += "a"
	}
	start(t, c.partitions()[1], "other", `{"k":"`+key+`"}`)
	if _, err := c.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	corruptDefinitions(t, dir, map[int32]int64{2: d.Processes[0].Key})
	for _, when := range []string{"at once", "after a restart"} {
		c = openIn(t, dir, 2)
		mustExecute(t, c, &engine.PublishMessage{Name: "hit", CorrelationKey: key})
		mustExecute(t, c, &engine.BroadcastSignal{Name: "anything"}) // needs both partitions to respond
		deployProcess(t, c, "next", manualTask)
		if _, err := c.WaitIdle(t.Context()); err != nil {
			t.Fatalf("%s: %v", when, err)
		}
		if err := c.Close(); err != nil {
			t.Fatal(err)
		}
	}
}

// The key of an instance that panics during creation must not be reused.
func TestCreationPanicStopsOnlyItsInstance(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 1)
	deploy(t, c, "testdata/one-task.bpmn")
	rates, rejection := deployment.Prepare("", []*deployment.File{{Name: "rate.dmn", Content: []byte(rateDecision)}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	decision := mustExecute(t, c, rates).(*deployment.Deployed).Decisions[0].Key
	deployProcess(t, c, "decides", decisionTask)
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	j, err := journal.Open(journal.Options{Dir: filepath.Join(dir, "journal")})
	if err != nil {
		t.Fatal(err)
	}
	b := j.Begin()
	tx := state.NewTx(b, 1)
	// breaks the decision
	tx.Deployments.DeleteResource(tx.Deployments.Resource(tx.Deployments.Decision(decision).ResourceKey))
	m := tx.Meta()
	m.Position++
	tx.SetMeta(&m)
	if err := b.Apply(1, m.Position, 1, nil); err != nil {
		t.Fatal(err)
	}
	if err := b.Wait(); err != nil {
		t.Fatal(err)
	}
	if err := j.Close(); err != nil {
		t.Fatal(err)
	}
	c = openIn(t, dir, 1)
	defer c.Close()
	bad := start(t, c.partitions()[0], "decides", "{}")
	for i := range 5 {
		runOneTaskInstance(t, c, fmt.Sprintf("instance %d after one that fails", i+1))
	}
	if _, err := c.WaitIdle(context.Background()); err != nil {
		t.Fatal(err)
	}
	_, err = c.partitions()[0].Do(t.Context(), engine.Caller{},
		&engine.SetVariables{Scope: bad, Variables: []byte(`{"a":1}`)})
	if r, ok := err.(*engine.Rejection); !ok || r.Code != engine.InvalidState {
		t.Errorf("a command on the stopped instance: %v, want INVALID_STATE", err)
	}
	mustExecute(t, c, &engine.CancelInstance{Key: bad})
	if n := countWhenIdle(t, c, "TERMINATED"); n != 1 {
		t.Errorf("%d instances are terminated, want the one that failed", n)
	}
}
