package engine_test

import (
	"math"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/batchop"
	"github.com/tutti-io/tutti/internal/engine/deployment"
)

func TestExtremeCommandValuesKeepStateConsistent(t *testing.T) {
	docs := [][]byte{nil, {}, []byte("null"), []byte("["), []byte(`{"a"`), []byte(`{"a":`), []byte(`{"a":1,"a":{}}`),
		[]byte("{\"\x00\":\"\xff\"}"), []byte(`{"":null}`)}
	numbers := []int64{0, 1, -1, math.MaxInt64, math.MinInt64, 1 << engine.KeyBits, 77<<engine.KeyBits + 1}
	texts := []string{"", "p", "a", "\x00", "\xff\xfe", "m", "begin", "sig"}
	var cmds []func(tc *testCluster) engine.Command
	add := func(c func(tc *testCluster) engine.Command) { cmds = append(cmds, c) }
	for _, doc := range docs {
		add(func(*testCluster) engine.Command { return &engine.CreateInstance{ProcessID: "p", Variables: doc} })
		add(func(tc *testCluster) engine.Command { return &engine.CompleteJob{Key: anyJobKey(tc), Variables: doc} })
		add(func(tc *testCluster) engine.Command {
			return &engine.SetVariables{Scope: tc.activeRoots()[0], Variables: doc}
		})
		add(func(*testCluster) engine.Command {
			return &engine.PublishMessage{Name: "m", CorrelationKey: "k0", Variables: doc}
		})
		add(func(*testCluster) engine.Command { return &engine.BroadcastSignal{Name: "sig", Variables: doc} })
		add(func(*testCluster) engine.Command { return &engine.EvaluateDecision{ID: "x", Variables: doc} })
	}
	for _, n := range numbers {
		small := int32(n)
		add(func(*testCluster) engine.Command { return &engine.CreateInstance{DefinitionKey: n, Version: small} })
		add(func(*testCluster) engine.Command { return &engine.CreateInstance{ProcessID: "p", Version: small} })
		add(func(*testCluster) engine.Command { return &engine.ActivateJobs{Type: "a", Max: int(n), Timeout: n} })
		add(func(*testCluster) engine.Command { return &engine.ActivateJobs{Type: "a", Max: 1, Timeout: n} })
		add(func(tc *testCluster) engine.Command {
			return &engine.FailJob{Key: anyJobKey(tc), Retries: small, Backoff: n}
		})
		add(func(tc *testCluster) engine.Command {
			return &engine.UpdateJob{Key: anyJobKey(tc), Retries: &small, Timeout: &n}
		})
		add(func(*testCluster) engine.Command { return &engine.UpdateJob{Key: n, Timeout: &n} })
		add(func(*testCluster) engine.Command {
			return &engine.PublishMessage{Name: "m", CorrelationKey: "k0", TimeToLive: n}
		})
		add(func(*testCluster) engine.Command { return &engine.CancelInstance{Key: n} })
		add(func(*testCluster) engine.Command { return &engine.ResolveIncident{Key: n} })
		add(func(*testCluster) engine.Command { return &batchop.ResolveInstanceIncidents{ProcessInstance: n} })
		add(func(*testCluster) engine.Command { return &deployment.DeleteResource{Key: n} })
		add(func(*testCluster) engine.Command { return &engine.PinClock{At: n} })
		add(func(*testCluster) engine.Command { return &engine.Receive{From: small, Seq: n} })
		add(func(*testCluster) engine.Command { return &engine.Acknowledge{To: small, Seq: n} })

		add(func(*testCluster) engine.Command { return &engine.EvaluateDecision{Key: n} })
	}
	for _, text := range texts {
		add(func(*testCluster) engine.Command {
			return &engine.CreateInstance{
				ProcessID:      text,
				Tenant:         text,
				Start:          []string{text},
				TerminateAfter: []string{text},
				Fetch:          []string{text},
			}
		})
		add(func(*testCluster) engine.Command {
			return &engine.CreateInstance{ProcessID: "p", Start: []string{text}}
		})
		add(func(tc *testCluster) engine.Command {
			return &engine.ThrowError{Key: anyJobKey(tc), Code: text, Message: text}
		})
		add(func(*testCluster) engine.Command {
			return &engine.CorrelateMessage{Name: text, CorrelationKey: text, Tenant: text}
		})
		add(func(*testCluster) engine.Command {
			return &engine.ActivateJobs{Type: text, Max: 3, Timeout: 1, Fetch: []string{text}, Tenants: texts}
		})
	}
	for i, c := range cmds {
		tc := newFuzzCluster(t)
		cmd := c(tc)
		tc.send(1, cmd)
		tc.send(1, &engine.Tick{})
		for range 50 {
			tc.deliverOne()
		}
		tc.checkInvariants(tc.partition(1))
		for _, b := range tc.violations {
			t.Errorf("command %d, %T %+v: %s", i, cmd, cmd, b)
		}
	}
}

// anyJobKey returns the key of a job on partition 1.
func anyJobKey(tc *testCluster) int64 {
	for key := range takeSnapshot(tc.partition(1)).jobs {
		return key
	}
	return 0
}
