package tuttitest_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

const dishes = `<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="n">
<process id="dinner" isExecutable="true"><startEvent id="start"/><sequenceFlow id="a" sourceRef="start" targetRef="cook"/>
<serviceTask id="cook"><extensionElements><zeebe:taskDefinition type="cook"/></extensionElements><multiInstanceLoopCharacteristics><extensionElements>
<zeebe:loopCharacteristics inputCollection="=dishes" inputElement="dish"/></extensionElements></multiInstanceLoopCharacteristics></serviceTask>
<sequenceFlow id="b" sourceRef="cook" targetRef="serve"/>
<serviceTask id="serve"><extensionElements><zeebe:taskDefinition type="serve"/></extensionElements></serviceTask>
<sequenceFlow id="c" sourceRef="serve" targetRef="end"/><endEvent id="end"/></process></definitions>`

func TestWaitIdleWaitsForRealWorkers(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("dinner.bpmn", dishes)
	slow := func(context.Context, *client.Job) (client.Object, error) {
		<-time.After(time.Millisecond)
		return client.Object{}, nil
	}
	for _, jobType := range []string{"cook", "serve"} {
		if err := c.Client().NewWorker(jobType, slow, client.Concurrency(1)).Start(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	for range 3 {
		c.Start("dinner", tuttitest.Vars{"dishes": make([]int, 20)}).IsCompleted().PassedTimes("cook", 20)
	}
	if _, err := c.Client().Start(t.Context(), "dinner", tuttitest.Vars{"dishes": []int{1}}); err != nil {
		t.Fatal(err)
	}
	c.Instances("dinner")[3].IsCompleted()
}

func TestWaitIdleWithAnyPollTimeout(t *testing.T) {
	for _, timeout := range []time.Duration{-1, 0, time.Millisecond, time.Hour} {
		c := tuttitest.New(t)
		c.DeployText("dinner.bpmn", dishes)
		cook := c.Client().NewWorker("cook", func(context.Context, *client.Job) (client.Object, error) {
			return client.Object{}, nil
		}, client.PollTimeout(timeout))
		if err := cook.Start(t.Context()); err != nil {
			t.Fatal(err)
		}
		if dinner := c.Start("dinner", tuttitest.Vars{"dishes": []int{1}}); timeout >= 0 {
			dinner.WaitsOnlyAt("serve")
		}
	}
}

func TestWaitIdleIgnoresClosedWorker(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("dinner.bpmn", dishes)
	cook := c.Client().NewWorker("cook", func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, nil
	})
	if err := cook.Start(t.Context()); err != nil {
		t.Fatal(err)
	}
	first := c.Start("dinner", tuttitest.Vars{"dishes": []int{1}}).WaitsOnlyAt("serve")
	if err := cook.Close(); err != nil {
		t.Fatal(err)
	}
	c.Start("dinner", tuttitest.Vars{"dishes": []int{1}}).WaitsOnlyAt("cook")
	serve := c.Client().NewWorker("serve", func(context.Context, *client.Job) (client.Object, error) {
		return client.Object{}, nil
	})
	if n, err := serve.RunOnce(t.Context()); n != 1 || err != nil {
		t.Errorf("%d jobs were done, %v", n, err)
	}
	first.IsCompleted()
}

func TestWorkerSendsLeaseToken(t *testing.T) {
	c := tuttitest.New(t)
	c.DeployText("dinner.bpmn", dishes)
	dinner := c.Start("dinner", tuttitest.Vars{"dishes": []int{1}}).HasBusinessID("").AssignBusinessID("table-4")
	update := client.JobUpdateRequest{Changeset: client.JobChangeset{Priority: client.NotNull(5)}}
	if err := c.Client().UpdateJob(t.Context(), dinner.Job("cook").Result().JobKey, update); err != nil {
		t.Fatal(err)
	}
	dinner.HasBusinessID("table-4").Job("cook").HasPriority(5)
	var first *client.Job
	handle := func(ctx context.Context, job *client.Job) (client.Object, error) {
		if job.Type == "serve" {
			return client.Object{}, &client.BPMNError{Code: "cold"}
		}
		if first == nil {
			first = job
			return client.Object{}, errors.New("burnt")
		}
		if err := first.Extend(ctx, time.Minute); !errors.Is(err, client.ErrConflict) {
			t.Errorf("extending the first activation: got %v, want a conflict", err)
		}
		return client.Object{}, job.Extend(ctx, time.Minute)
	}
	for _, jobType := range []string{"cook", "cook", "serve"} {
		if n, err := c.Client().NewWorker(jobType, handle, client.WithLease()).RunOnce(t.Context()); n != 1 || err != nil {
			t.Fatalf("%s: handled %d jobs, error %v", jobType, n, err)
		}
	}
	dinner.HasIncidentAt("serve").MessageContains("cold")
}
