package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/record"
)

// runWithLowLimits starts the process "p" with a variable of 1,000 bytes, under limits of 20 called instances and
// 10,000 bytes. It returns the instance's key and the incidents.
func runWithLowLimits(t *testing.T, models ...string) (tc *testCluster, key int64, incidents []record.Incident) {
	t.Helper()
	tc = newTestCluster(1)
	tuning := tc.partition(1).engine.Tuning()
	tuning.MaxCalled, tuning.MaxRootBytes = 20, 10_000
	for _, model := range models {
		deployText(t, tc, model)
	}
	tc.onRecord = func(r record.Record) {
		if i, ok := r.(*record.Incident); ok && i.State == "ACTIVE" {
			incidents = append(incidents, *i)
		}
	}
	variables := fmt.Appendf(nil, `{"big":"%s"}`, strings.Repeat("x", 995))
	id := tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1, Variables: variables})[0]
	if err := tc.runUntilIdle(); err != nil {
		t.Fatal(err)
	}
	return tc, tc.replies[id].value.(*engine.Created).Key, incidents
}

func TestRootLimitsRaiseIncidents(t *testing.T) {
	const recursion = "start s -> parallel f\nf -> call a process=p %[1]s\nf -> call b process=p %[1]s"
	for _, c := range []struct {
		name, model, errorType string
		processes              int
	}{
		{"called instances", fmt.Sprintf(recursion, "no-parent"), "CALLED_ELEMENT_ERROR", 21},
		{"copies for called instances", fmt.Sprintf(recursion, ""), "MESSAGE_SIZE_EXCEEDED", 11},
		{"input mappings", `start s -> service a type=a in.copy="=big" each="=for i in 1..30 return i"`,
			"MESSAGE_SIZE_EXCEEDED", 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			tc, key, incidents := runWithLowLimits(t, "process p\n"+c.model)
			if n := countProcesses(tc); n != c.processes {
				t.Errorf("%d instances are active, want %d", n, c.processes)
			}
			if len(incidents) == 0 || incidents[0].ErrorType != c.errorType ||
				!strings.Contains(incidents[0].Message, "reached the limit") {
				t.Errorf("the incidents are %+v, want %s", incidents, c.errorType)
			}
			tc.send(1, &engine.CancelInstance{Key: key})
			if err := tc.runUntilIdle(); err != nil || countProcesses(tc) != 0 {
				t.Errorf("the instance is still active: %v", err)
			}
		})
	}
}

func TestOutputMappingsCannotExceedTwiceTheRootLimit(t *testing.T) {
	tc, key, incidents := runWithLowLimits(t, `process p
start s -> sub u each="=for i in 1..50 return i" in.x="=0" {
start us -> catch t timer=PT1M out.x="=big" -> service a type=a
}`)
	if err := tc.advance(60_000); err != nil || len(incidents) > 0 {
		t.Fatal(err, incidents)
	}
	// An iteration holds about 1,000 bytes after its timer.
	if size := tc.partition(1).state().Process(key).VariableBytes; size < 20_000 || size > 23_000 {
		t.Errorf("the variables have %d bytes, want about twice the limit of 10,000", size)
	}
}

func TestEndedInstancesDoNotCountTowardsRootLimits(t *testing.T) {
	tc, _, incidents := runWithLowLimits(t, "process tiny\nstart s -> end e",
		"process p\n"+`start s -> call c process=tiny each="=for i in 1..50 return i" sequential -> end e`)
	if len(incidents) > 0 || countProcesses(tc) != 0 {
		t.Errorf("the instance has not completed: %+v", incidents)
	}
}

// decisionGraph returns a model whose decisions d0, d1, … return the variable v and each require the two before them.
func decisionGraph(count int) []byte {
	xml := []byte(`<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="g" name="g" namespace="n">`)
	for i := range count {
		xml = fmt.Appendf(xml, `<decision id="d%d" name="d%[1]d">`, i)
		for j := max(i-2, 0); j < i; j++ {
			xml = fmt.Appendf(xml, `<informationRequirement><requiredDecision href="#d%d"/></informationRequirement>`, j)
		}
		xml = append(xml, `<literalExpression><text>v</text></literalExpression></decision>`...)
	}
	return append(xml, `</definitions>`...)
}

func TestDecisionTraceIsLimited(t *testing.T) {
	tc := newTestCluster(1)
	_, rejection, err := tc.deploy(&deployment.File{Name: "g.dmn", Content: decisionGraph(30)})
	if err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	// The trace of dN has Fibonacci(N+3) - 1 entries.
	for _, c := range []struct {
		decision       string
		bytes, entries int
	}{{"d10", 1, 232}, {"d17", 1, 1}, {"d29", 1, 1}, {"d3", 1 << 20, 7}, {"d5", 1 << 20, 1}} {
		variables := fmt.Appendf(nil, `{"v":"%s"}`, strings.Repeat("x", c.bytes))
		id := tc.send(1, &engine.EvaluateDecision{ID: c.decision, Variables: variables})[0]
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		e := tc.replies[id].value.(*engine.Evaluated)
		fails := c.entries == 1
		if len(e.Instances) != c.entries || strings.Contains(e.Failure, "exceed") != fails ||
			(e.Instances[0].State == "FAILED") != fails {
			t.Errorf("%s: %d entries and the failure %q, want %d entries", c.decision, len(e.Instances), e.Failure, c.entries)
		}
	}
}
