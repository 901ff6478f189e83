package testcase

import (
	"slices"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// assertion is an assertion method of tuttitest.Instance without arguments.
type assertion = func(*tuttitest.Instance) *tuttitest.Instance

func readInstanceAssertion(o *object) func(*execution) {
	i, state, incidents := readInstanceSelector(o), o.string("state"), o.string("hasActiveIncidents")
	is := map[string]assertion{
		"":              nil,
		"IS_ACTIVE":     (*tuttitest.Instance).IsActive,
		"IS_COMPLETED":  (*tuttitest.Instance).IsCompleted,
		"IS_TERMINATED": (*tuttitest.Instance).IsTerminated,
		"IS_CREATED":    func(i *tuttitest.Instance) *tuttitest.Instance { return i },
	}
	verify, known := is[state]
	if !known {
		o.reportUnknownState(state)
	}
	return func(p *execution) {
		it := i(p)
		if verify != nil {
			verify(it)
		}
		switch has := hasIncident(p, it); {
		case incidents == "false":
			it.HasNoIncident()
		case incidents == "true" && !has:
			p.t.Errorf("%s: expected an incident, but there is none", it)
		}
	}
}

func hasIncident(p *execution, i *tuttitest.Instance) bool {
	it, err := p.Client().GetProcessInstance(p.t.ctx, i.Key())
	if err != nil {
		p.t.Fatalf("reading %s: %v", i, err)
	}
	return it.HasIncident
}

func (o *object) reportUnknownState(state string) {
	o.r.errorf(o.node, "%s has no state %q", o.description, state)
}

// elementStates maps the state names of Camunda Process Test to those of the API.
var elementStates = map[string]client.ElementInstanceState{
	"IS_ACTIVE":     client.ElementInstanceActive,
	"IS_COMPLETED":  client.ElementInstanceCompleted,
	"IS_TERMINATED": client.ElementInstanceTerminated,
}

func readElementCountAssertion(o *object) func(*execution) {
	i, element, name, times := readInstanceSelector(o), readElementRef(o.requiredObject("elementSelector"), "elementName"),
		o.string("state"), o.number("amount", 1)
	state, known := elementStates[name]
	if !known {
		o.reportUnknownState(name)
	}
	return func(p *execution) {
		it, id, got := i(p), element(p), 0
		for _, other := range p.elementsInState(it, state) {
			if other == id {
				got++
			}
		}
		if got != times {
			p.t.Errorf("%s: expected %s to be %s %d times, but it is %d times", it, id, state, times, got)
		}
	}
}

func readElementsAssertion(o *object) func(*execution) {
	i, state := readInstanceSelector(o), o.string("state")
	var elements []func(*execution) string
	for _, node := range o.items("elementSelectors", true) {
		elements = append(elements, readElementRef(o.r.object(node, "an element selector"), "elementName"))
	}
	verify := map[string]func(*tuttitest.Instance, ...string) *tuttitest.Instance{
		"IS_ACTIVE":             (*tuttitest.Instance).WaitsAt,
		"IS_ACTIVE_EXACTLY":     (*tuttitest.Instance).WaitsOnlyAt,
		"IS_COMPLETED":          (*tuttitest.Instance).Passed,
		"IS_COMPLETED_IN_ORDER": (*tuttitest.Instance).PassedInOrder,
		"IS_TERMINATED":         (*tuttitest.Instance).HasTerminatedElements,
		"IS_NOT_ACTIVATED":      (*tuttitest.Instance).NeverReached,
		"IS_NOT_ACTIVE":         nil,
	}
	assert, known := verify[state]
	if !known {
		o.reportUnknownState(state)
	}
	return func(p *execution) {
		var ids []string
		for _, element := range elements {
			ids = append(ids, element(p))
		}
		if assert != nil {
			assert(i(p), ids...)
			return
		}
		active := p.elementsInState(i(p), client.ElementInstanceActive)
		for _, id := range ids {
			if slices.Contains(active, id) {
				p.t.Errorf("%s: expected %s not to be active", i(p), id)
			}
		}
	}
}

// elementsInState returns the element ID of each element instance in the given state.
func (p *execution) elementsInState(i *tuttitest.Instance, state client.ElementInstanceState) (ids []string) {
	filter := client.ElementInstanceFilter{ProcessInstanceKey: i.Key(), State: client.Eq(state)}
	for e, err := range p.Client().AllElementInstances(p.t.ctx, client.ElementInstanceSearchQuery{Filter: filter}) {
		if err != nil {
			p.t.Fatalf("reading the elements of %s: %v", i, err)
		}
		ids = append(ids, e.ElementID)
	}
	return ids
}

func readSubscriptionAssertion(o *object) func(*execution) {
	i, message, state := readInstanceSelector(o), o.requiredObject("messageSelector"), o.string("state")
	name, key, hasKey := message.requiredString("messageName"), message.string("correlationKey"),
		message.has("correlationKey")
	if state != "IS_WAITING" && state != "IS_NOT_WAITING" && state != "IS_CORRELATED" {
		o.reportUnknownState(state)
	}
	return func(p *execution) {
		it := i(p)
		filter := client.MessageSubscriptionFilter{
			ProcessInstanceKey:       client.Eq(it.Key()),
			MessageName:              client.Eq(name),
			MessageSubscriptionState: client.Eq(client.MessageSubscriptionCreated),
		}
		if state == "IS_CORRELATED" {
			filter.MessageSubscriptionState = client.Eq(client.MessageSubscriptionCorrelated)
		}
		if hasKey {
			filter.CorrelationKey = client.Eq(key)
		}
		found, err := p.Client().SearchMessageSubscriptions(p.t.ctx, client.MessageSubscriptionSearchQuery{Filter: filter,
			Page: client.Limit(1)})
		if err != nil {
			p.t.Fatalf("reading the message subscriptions of %s: %v", it, err)
		}
		if is, want := len(found.Items) > 0, state != "IS_NOT_WAITING"; is != want {
			p.t.Errorf("%s: expected state %s for message %s", it, state, name)
		}
	}
}

func readTaskAssertion(o *object) func(*execution) {
	task, state, element := readTaskSelector(o), o.string("state"), o.string("elementId")
	checks := readTaskChecks(o)
	states := map[string]client.UserTaskState{
		"":             "",
		"IS_CREATED":   client.UserTaskCreated,
		"IS_COMPLETED": client.UserTaskCompleted,
		"IS_CANCELED":  client.UserTaskCanceled,
		"IS_FAILED":    client.UserTaskFailed,
	}
	want, known := states[state]
	if !known {
		o.reportUnknownState(state)
	}
	return func(p *execution) {
		it := task(p)
		result := it.Result()
		if want != "" && result.State != want {
			p.t.Errorf("user task %s: expected it to be %s, but it is %s", result.ElementID, want, result.State)
		}
		if element != "" && result.ElementID != element {
			p.t.Errorf("user task %s: expected element ID %s", result.ElementID, element)
		}
		for _, verify := range checks {
			verify(it)
		}
	}
}

func readVariablesAssertion(o *object) func(*execution) {
	i, element := readInstanceSelector(o), readElementSelector(o, "elementSelector")
	names, variables := o.strings("variableNames"), o.variables("variables")
	return func(p *execution) {
		it := i(p)
		if element != nil {
			at := it.Element(element(p))
			for name, value := range variables {
				at.HasVariable(name, value)
			}
			return
		}
		it.HasVariables(variables)
		for _, name := range names {
			var value any
			it.Variable(name, &value)
		}
	}
}

func readDecisionAssertion(o *object) func(*execution) {
	id := o.requiredObject("decisionSelector").requiredString("decisionDefinitionId")
	hasOutput, output, none := o.has("output"), o.value("output"), o.bool("noMatchedRules")
	matched, others := o.ruleNumbers("matchedRules"), o.ruleNumbers("notMatchedRules")
	return func(p *execution) {
		d := p.evaluated[id]
		if d == nil {
			d = p.instance("").Decision(id)
		}
		if hasOutput {
			d.HasResult(output)
		}
		if none {
			d.MatchedRules()
		}
		if matched == nil && others == nil {
			return
		}
		whole, err := p.Client().GetDecisionInstance(p.t.ctx, d.Result().DecisionEvaluationInstanceKey)
		if err != nil {
			p.t.Fatalf("reading the evaluation of %s: %v", id, err)
		}
		var rules []int
		for _, rule := range whole.MatchedRules {
			rules = append(rules, rule.RuleIndex)
		}
		for _, n := range matched {
			if !slices.Contains(rules, n) {
				p.t.Errorf("decision %s: expected rule %d to match, but the matched rules are %v", id, n, rules)
			}
		}
		for _, n := range others {
			if slices.Contains(rules, n) {
				p.t.Errorf("decision %s: expected rule %d not to match, but it did", id, n)
			}
		}
	}
}
