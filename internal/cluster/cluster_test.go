package cluster

import (
	"context"
	"fmt"
	"os"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/tutti-io/tutti/internal/auth/identity"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/globaltables"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func openIn(t testing.TB, dir string, partitions int32) *Cluster {
	t.Helper()
	c, err := Open(Options{Dir: dir, Partitions: partitions})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func deploy(t testing.TB, c *Cluster, file string) *deployment.Deployed {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	cmd, rejection := deployment.Prepare("", []*deployment.File{{Name: file, Content: content}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	return mustExecute(t, c, cmd).(*deployment.Deployed)
}

func create(t testing.TB, c *Cluster, process string) int64 {
	t.Helper()
	cmd := &engine.CreateInstance{ProcessID: process, Version: -1, Variables: []byte(`{"orderId":"A-17","amount":42}`)}
	return mustExecute(t, c, cmd).(*engine.Created).Key
}

func completeJobs(t testing.TB, c *Cluster, max int, wait time.Duration) int {
	t.Helper()
	out := mustExecute(t, c, &engine.ActivateJobs{Type: "work", Worker: "w", Timeout: 60_000, Max: max,
		Tenants: []string{engine.DefaultTenant}, Wait: wait.Milliseconds()}).(*engine.Activated)
	for _, j := range out.Jobs {
		mustExecute(t, c, &engine.CompleteJob{Key: j.Key, Variables: []byte(`{"done":true}`)})
	}
	return len(out.Jobs)
}

func TestInstancesSurviveReopening(t *testing.T) {
	for _, partitions := range []int32{1, 3} {
		t.Run(fmt.Sprint(partitions, " partitions"), func(t *testing.T) {
			dir := t.TempDir()
			c := openIn(t, dir, partitions)
			deploy(t, c, "testdata/one-task.bpmn")
			for range 10 {
				create(t, c, "one-task")
			}
			if n := completeJobs(t, c, 4, 0); n != 4 {
				t.Fatalf("worked %d jobs, want 4", n)
			}
			if err := c.Close(); err != nil {
				t.Fatal(err)
			}
			c = openIn(t, dir, partitions)
			defer c.Close()
			if n := completeJobs(t, c, 100, 0); n != 6 {
				t.Fatalf("worked %d jobs after reopening, want 6", n)
			}
			if err := c.WaitVisible(context.Background()); err != nil {
				t.Fatal(err)
			}
			var completed int
			if err := c.Store().Readers().QueryRow(`select count(*) from process_instance where ended_at is not null`).Scan(
				&completed); err != nil {
				t.Fatal(err)
			}
			if completed != 10 {
				t.Errorf("the read model has %d finished instances, want 10", completed)
			}
		})
	}
}

const rateDecision = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="drg" name="Rules" namespace="n">
<decision id="rate" name="Rate"><literalExpression id="l"><text>camunda.vars.env.rate</text></literalExpression></decision></definitions>`

func TestClusterVariablesSurviveReopening(t *testing.T) {
	dir := t.TempDir()
	c := openIn(t, dir, 3)
	deployment, rejection := deployment.Prepare("", []*deployment.File{{Name: "rate.dmn", Content: []byte(rateDecision)}})
	if rejection != nil {
		t.Fatal(rejection)
	}
	for _, cmd := range []engine.Command{deployment, &globaltables.ChangeClusterVariable{
		Change: globaltables.Create,
		Name:   "rate",
		Value:  []byte("17"),
	}} {
		mustExecute(t, c, cmd)
	}
	if err := c.Close(); err != nil {
		t.Fatal(err)
	}
	c = openIn(t, dir, 3)
	defer c.Close()
	for _, p := range c.partitions() {
		v, err := p.Do(t.Context(), engine.Caller{}, &engine.EvaluateDecision{ID: "rate"})
		if err != nil {
			t.Fatal(err)
		}
		if got := v.(*engine.Evaluated); string(got.Output) != "17" {
			t.Errorf("partition %d: %s %s", p.number, got.Output, got.Failure)
		}
	}
}

// BenchmarkOneTask measures a one-task instance without HTTP: create, activate, complete and project.
func BenchmarkOneTask(b *testing.B) {
	c := openIn(b, b.TempDir(), 1)
	defer c.Close()
	deploy(b, c, "testdata/one-task.bpmn")
	benchOneTask(b, c)
}

// benchOneTask runs b.N one-task instances.
func benchOneTask(b *testing.B, c *Cluster) {
	var made atomic.Int64
	stop := make(chan struct{})
	done := make(chan struct{})
	go func() {
		defer close(done)
		for n := 0; n < b.N; {
			n += completeJobs(b, c, 64, time.Second)
		}
	}()
	b.SetParallelism(32)
	b.ResetTimer()
	b.RunParallel(func(pb *testing.PB) {
		for pb.Next() {
			for {
				_, err := c.Execute(context.Background(), identity.Principal{}, &engine.CreateInstance{
					ProcessID: "one-task",
					Version:   -1,
					Variables: []byte(`{"orderId":"A-17","amount":42}`),
				})
				if err == nil {
					break
				}
				runtime.Gosched()
			}
			made.Add(1)
		}
	})
	<-done
	close(stop)
	if err := c.WaitVisible(context.Background()); err != nil {
		b.Fatal(err)
	}
}

func TestMessageToUnknownPartitionBecomesDeadLetter(t *testing.T) {
	c := openIn(t, "", 2)
	defer c.Close()
	for _, to := range []int32{-1, 0, 3} {
		// The message is not in the outbox, so WaitIdle would not wait for a delivery in the background.
		request := deliveryRequest{From: 1, To: to, Messages: []state.Outgoing{{To: to, Seq: 1, Payload: []byte("?")}}}
		if err := c.partitions()[0].relay.deliver(t.Context(), request); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := c.WaitIdle(t.Context()); err != nil {
		t.Fatal(err)
	}
	var deadLetters int64
	if err := c.journal.View(1, func(tx *state.Tx) { deadLetters = int64(tx.Meta().DeadLetters) }); err != nil ||
		deadLetters != 3 {
		t.Errorf("got %d dead letters, want 3; %v", deadLetters, err)
	}
}
