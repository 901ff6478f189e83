package tuttitest

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/client"
)

// Decision is one evaluation of a decision, by an instance or by the test.
type Decision struct {
	c      *Cluster
	i      *Instance // nil for a standalone evaluation
	result client.DecisionInstanceResult
}

// Evaluate evaluates the latest version of a decision. variables is a map, a struct or nil. It stops the test on error.
func (c *Cluster) Evaluate(decisionID string, variables any) *Decision {
	c.t.Helper()
	evaluated, err := c.client.EvaluateDecision(c.ctx, client.DecisionEvaluationByID{
		DecisionDefinitionID: decisionID,
		Variables:            c.vars(variables),
	})
	if err != nil {
		c.t.Fatalf("evaluating decision %s: %v", decisionID, err)
	}
	return c.lastDecision(nil, client.DecisionInstanceFilter{
		DecisionEvaluationKey: evaluated.DecisionEvaluationKey,
		DecisionDefinitionID:  decisionID,
	})
}

// Decision returns the instance's last evaluation of a decision. It stops the test if there is none.
func (i *Instance) Decision(decisionID string) *Decision {
	i.c.t.Helper()
	d := i.c.lastDecision(i, client.DecisionInstanceFilter{ProcessInstanceKey: i.key, DecisionDefinitionID: decisionID})
	if d == nil {
		i.c.t.Fatalf("%s: expected decision %s to have been evaluated, but it was not%s", i, decisionID, i.summary())
	}
	return d
}

// lastDecision returns the last evaluation that matches filter, or nil.
func (c *Cluster) lastDecision(i *Instance, filter client.DecisionInstanceFilter) *Decision {
	c.t.Helper()
	c.waitIfDirty()
	found := collect(c, "decision instances", c.internalClient.AllDecisionInstances(c.ctx,
		client.DecisionInstanceSearchQuery{Page: client.Limit(pageSize), Filter: filter}))
	if len(found) == 0 {
		return nil
	}
	return &Decision{c, i, slices.MaxFunc(found, func(a, b client.DecisionInstanceResult) int {
		return compareKeys(a.DecisionEvaluationKey, b.DecisionEvaluationKey)
	})}
}

// fail reports an assertion that does not hold.
func (d *Decision) fail(format string, args ...any) {
	d.c.t.Helper()
	format, args = "decision %s: "+format, append([]any{d.result.DecisionDefinitionID}, args...)
	if d.i != nil {
		d.i.fail(format, args...)
		return
	}
	d.c.t.Errorf(format, args...)
}

// Result returns the decision instance.
func (d *Decision) Result() client.DecisionInstanceResult { return d.result }

// HasResult asserts the decision's output.
func (d *Decision) HasResult(value any) *Decision {
	d.c.t.Helper()
	want, err := json.Marshal(value)
	if err != nil {
		d.c.t.Fatalf("encoding the expected result of decision %s: %v", d.result.DecisionDefinitionID, err)
	}
	if !sameJSON([]byte(d.result.Result), want) {
		d.fail("expected the result %s, but it is %s%s", shorten(string(want)), shorten(d.result.Result), d.failure())
	}
	return d
}

// failure returns the evaluation's error as a suffix for a message, or "".
func (d *Decision) failure() string {
	if text, ok := d.result.EvaluationFailure.Get(); ok && text != "" {
		return ": " + text
	}
	return ""
}

// MatchedRules asserts which rules of the table matched, by their number from 1, in order.
func (d *Decision) MatchedRules(numbers ...int) *Decision {
	d.c.t.Helper()
	whole, err := d.c.internalClient.GetDecisionInstance(d.c.ctx, d.result.DecisionEvaluationInstanceKey)
	if err != nil {
		d.c.t.Fatalf("reading the evaluation of decision %s: %v", d.result.DecisionDefinitionID, err)
	}
	var got []int
	for _, rule := range whole.MatchedRules {
		got = append(got, rule.RuleIndex)
	}
	if !slices.Equal(got, numbers) {
		d.fail("expected the rules %s to match, but %s did", numberList(numbers), numberList(got))
	}
	return d
}

func numberList(numbers []int) string {
	if len(numbers) == 0 {
		return "none"
	}
	return fmt.Sprint(numbers)
}
