package dmn

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/tutti-io/tutti/feel"
)

// generatedRuleID returns a stable ID for a rule without one.
func generatedRuleID(owner string, index int) string { return fmt.Sprintf("%s-rule-%d", owner, index) }

// ruleOutputs holds a matched rule's value for each output column.
type ruleOutputs []feel.Value

// evalWithTrace evaluates the table and records inputs and matched rules in trace, which may be nil.
func (t *table) evalWithTrace(r *run, s *scope, trace *EvaluatedDecision) (feel.Value, error) {
	inputs := make([]feel.Value, len(t.inputs))
	for i := range t.inputs {
		v, err := r.evalFEEL(t.inputs[i].expr, s, nil)
		if err != nil {
			return feel.Null, err
		}
		inputs[i] = v
	}
	if trace != nil {
		for i, in := range t.inputs {
			trace.Inputs = append(trace.Inputs, EvaluatedInput{in.id, in.name, inputs[i]})
		}
	}
	matched, err := t.match(r, s, inputs)
	if err != nil {
		return feel.Null, err
	}
	if len(matched) == 0 {
		return t.defaultResult(r, s)
	}
	if t.hitPolicy == "FIRST" {
		matched = matched[:1]
	}
	hits, err := t.evalOutputs(r, s, matched)
	if err != nil {
		return feel.Null, err
	}
	if trace != nil {
		t.traceRules(trace, matched, hits)
	}
	return t.applyHitPolicy(r, hits)
}

func (t *table) eval(r *run, s *scope) (feel.Value, error) { return t.evalWithTrace(r, s, nil) }

// match returns the zero-based indexes of the matching rules in order.
func (t *table) match(r *run, s *scope, inputs []feel.Value) ([]int, error) {
	if t.index != nil && !r.noIndex {
		return t.index.match(t, r, s, inputs)
	}
	var matched []int
	for i := range t.rules {
		ok, err := t.ruleMatches(r, s, i, inputs)
		if err != nil {
			return nil, err
		}
		if ok {
			matched = append(matched, i)
		}
	}
	return matched, nil
}

// ruleMatches reports whether all input entries of a rule match.
func (t *table) ruleMatches(r *run, s *scope, rule int, inputs []feel.Value) (bool, error) {
	for i, cell := range t.rules[rule].cells {
		if ok, err := r.cellMatches(cell, s, t.inputs[i].variable, &inputs[i]); err != nil || !ok {
			return false, err
		}
	}
	return true, nil
}

// defaultResult returns the default outputs, or null if there are none.
func (t *table) defaultResult(r *run, s *scope) (feel.Value, error) {
	var entries []feel.Entry
	for _, out := range t.outputs {
		if out.defaultEntry == nil {
			continue
		}
		v, err := r.evalFEEL(out.defaultEntry, s, nil)
		if err != nil {
			return feel.Null, err
		}
		entries = append(entries, feel.Entry{Key: out.key, Value: v})
	}
	return combineOutputs(entries), nil
}

// combineOutputs returns null for no entries, the value for one, and a context for several.
func combineOutputs(entries []feel.Entry) feel.Value {
	switch len(entries) {
	case 0:
		return feel.Null
	case 1:
		return entries[0].Value
	}
	c := feel.NewContext(entries...)
	if c.Len() == 1 { // outputs of the same name
		return entries[len(entries)-1].Value
	}
	return c
}

func (t *table) evalOutputs(r *run, s *scope, matched []int) ([]ruleOutputs, error) {
	hits := make([]ruleOutputs, len(matched))
	for i, m := range matched {
		hits[i] = make(ruleOutputs, len(t.rules[m].outputs))
		for j, e := range t.rules[m].outputs {
			v, err := r.evalFEEL(e, s, nil)
			if err != nil {
				return nil, err
			}
			hits[i][j] = v
		}
	}
	return hits, nil
}

func (t *table) traceRules(trace *EvaluatedDecision, matched []int, hits []ruleOutputs) {
	for i, m := range matched {
		rule := MatchedRule{ID: t.rules[m].id, Index: m + 1}
		for j, v := range hits[i] {
			rule.Outputs = append(rule.Outputs, EvaluatedOutput{t.outputs[j].id, t.outputs[j].name, v})
		}
		trace.Rules = append(trace.Rules, rule)
	}
}

// applyHitPolicy computes the result from one or more matched rules.
func (t *table) applyHitPolicy(r *run, hits []ruleOutputs) (feel.Value, error) {
	switch t.hitPolicy {
	case "UNIQUE":
		if len(hits) > 1 {
			return feel.Null, evalErrorf("%d rules match, but hit policy UNIQUE allows one: %s", len(hits), t.describeHits(hits))
		}
	case "ANY":
		for _, h := range hits[1:] {
			if !slices.EqualFunc(h, hits[0], equalOutputs) {
				return feel.Null, evalErrorf(
					"the matching rules have different outputs, but hit policy ANY requires equal outputs: %s", t.describeHits(hits))
			}
		}
	case "PRIORITY":
		t.sortByPriority(hits)
	case "OUTPUT ORDER":
		t.sortByPriority(hits)
		return t.results(hits), nil
	case "RULE ORDER":
		return t.results(hits), nil
	case "COLLECT":
		return t.collect(r, hits)
	}
	return t.result(hits[0]), nil
}

// equalOutputs compares outputs for hit policy ANY. Nulls are equal; values of different kinds are not.
func equalOutputs(a, b feel.Value) bool {
	return a.IsNull() && b.IsNull() || a.Kind() == b.Kind() && feel.Equal(a, b)
}

func (t *table) result(h ruleOutputs) feel.Value {
	if len(h) == 1 {
		return h[0]
	}
	entries := make([]feel.Entry, len(h))
	for i, v := range h {
		entries[i] = feel.Entry{Key: t.outputs[i].key, Value: v}
	}
	return combineOutputs(entries)
}

func (t *table) results(hits []ruleOutputs) feel.Value {
	items := make([]feel.Value, len(hits))
	for i, h := range hits {
		items[i] = t.result(h)
	}
	return feel.List(items...)
}

// describeHits formats the first few outputs for an error message.
func (t *table) describeHits(hits []ruleOutputs) string {
	const most = 5
	var parts []string
	for i, h := range hits {
		if i == most {
			parts = append(parts, "…")
			break
		}
		parts = append(parts, clip(t.result(h).String()))
	}
	return strings.Join(parts, ", ")
}

// aggregate computes SUM, MIN and MAX the way FEEL does.
var aggregate = func() map[string]*feel.Expression {
	out := map[string]*feel.Expression{}
	for name, src := range map[string]string{"SUM": "sum(outputs)", "MIN": "min(outputs)", "MAX": "max(outputs)"} {
		out[name], _ = feel.Parse(src)
	}
	return out
}()

func (t *table) collect(r *run, hits []ruleOutputs) (feel.Value, error) {
	switch t.agg {
	case "":
		return t.results(hits), nil
	case "COUNT":
		return feel.Int(int64(len(hits))), nil
	}
	outputs := t.results(hits)
	items, _ := outputs.AsList()
	for _, v := range items {
		if v.Kind() != feel.KindNumber {
			return feel.Null, evalErrorf("%s requires numbers, found %s", t.agg, clip(v.String()))
		}
	}
	s := newScope(nil, 1)
	s.put("outputs", outputs)
	return r.evalFEEL(aggregate[t.agg], s, nil)
}

// sortByPriority sorts hits by the position of their outputs in the output values. As in Camunda 8, positions are
// compared as strings, so 10 precedes 2, and unlisted values come last.
func (t *table) sortByPriority(hits []ruleOutputs) {
	slices.SortStableFunc(hits, func(a, b ruleOutputs) int { return strings.Compare(t.priorityKey(a), t.priorityKey(b)) })
}

func (t *table) priorityKey(h ruleOutputs) string {
	var b strings.Builder
	for i, v := range h {
		text, ok := v.AsString()
		if v.Kind() == feel.KindNumber {
			text, ok = v.String(), true
		}
		if place, listed := t.outputs[i].rank[text]; ok && listed {
			b.WriteString(strconv.Itoa(place))
		} else {
			b.WriteByte('_')
		}
	}
	return b.String()
}
