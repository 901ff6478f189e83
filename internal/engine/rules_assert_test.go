package engine_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// checkAssertions checks the state after a command. A rejection or new incident that no assertion expects is an error.
func (s *scenario) checkAssertions(assertions []string, output string) error {
	asserted := map[string]bool{}
	for _, assertion := range assertions {
		kind, argument, _ := strings.Cut(assertion, " ")
		asserted[kind] = true
		if got, ok := s.evaluateAssertion(kind, argument, output); !ok {
			return fmt.Errorf("want %s, got %s", assertion, got)
		}
	}
	for kind, prefix := range map[string]string{"rejected": "! ", "incidents": "incident "} {
		if got := linesWithPrefix(output, prefix); got != "" && !asserted[kind] {
			return fmt.Errorf("unexpected outcome: %s", kind)
		}
	}
	return nil
}

func (s *scenario) evaluateAssertion(kind, argument, output string) (got string, ok bool) {
	subject, rest, _ := strings.Cut(argument, " ")
	switch kind {
	case "active", "jobs", "incidents":
		items := s.listOpen(kind)
		slices.Sort(items)
		got = cmp.Or(strings.Join(items, " "), "none")
		return got, got == strings.Join(slices.Sorted(strings.FieldsSeq(argument)), " ")
	case "completed", "terminated", "suspended":
		for _, label := range strings.Split(argument, " ") {
			if got = s.lifecycleState(s.keys[label]); got != strings.ToUpper(kind) {
				return label + " " + got, false
			}
		}
		return "", true
	case "count":
		got = fmt.Sprint(s.used[subject])
		return got, got == rest
	case "vars":
		if s.keys[subject] == 0 {
			return "no such scope", false
		}
		return s.compareVariables(s.keys[subject], rest)
	case "rejected":
		got = linesWithPrefix(output, "! ")
		return got, strings.HasPrefix(got, subject+":") && strings.Contains(got, rest)
	case "response":
		got = linesWithPrefix(output, "= ")
		return got, strings.Contains(got, argument)
	case "task":
		got = s.shown[entityID{new(record.UserTask).Kind(), s.keys["task:"+subject]}]
		fields := strings.Fields(got)
		return got, strings.Join(fields, " ") == "task "+argument
	}
	return "an unknown kind of assertion", false
}

func linesWithPrefix(text, prefix string) string {
	var matching strings.Builder
	for line := range strings.Lines(text) {
		if rest, ok := strings.CutPrefix(line, prefix); ok {
			matching.WriteString(rest)
		}
	}
	return matching.String()
}

// listOpen lists the innermost active elements, the types of open jobs, or the active incidents.
func (s *scenario) listOpen(kind string) (items []string) {
	for _, p := range s.partitions {
		tx, snap := p.engine.Begin(p.state(), s.now), takeSnapshot(p)
		switch kind {
		case "active":
			p.state().Inspect(func(e state.Entry) {
				if i, ok := e.Value.(*state.Instance); ok && i.Called == 0 && len(p.state().Children(i.Key)) == 0 {
					items = append(items, tx.Instances.Node(i.Key).Element.ID)
				}
			})
		case "jobs":
			for _, job := range snap.jobs {
				items = append(items, job.Type)
			}
		case "incidents":
			for _, incident := range snap.incidents {
				items = append(items, incident.ElementID+":"+incident.ErrorType)
			}
		}
	}
	return items
}

func (s *scenario) lifecycleState(key int64) string {
	if r, ok := s.readModel[entityID{new(record.ProcessInstance).Kind(), key}].(*record.ProcessInstance); ok {
		return r.State
	}
	if r, ok := s.readModel[entityID{new(record.ElementInstance).Kind(), key}].(*record.ElementInstance); ok {
		return r.State
	}
	return "never activated"
}

// compareVariables compares all variables of a scope in the read model with a JSON object.
func (s *scenario) compareVariables(scope int64, want string) (got string, isEqual bool) {
	var entries []string
	for _, id := range s.order {
		if v, ok := s.readModel[id].(*record.Variable); ok && v.ScopeKey == scope {
			entries = append(entries, fmt.Sprintf("%q:%s", v.Name, v.Value))
		}
	}
	got = "{" + strings.Join(entries, ",") + "}"
	var gotValue, wantValue any
	return got, json.Unmarshal([]byte(got), &gotValue) == nil && json.Unmarshal([]byte(want), &wantValue) == nil &&
		reflect.DeepEqual(gotValue, wantValue)
}
