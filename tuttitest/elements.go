package tuttitest

import (
	"maps"
	"slices"
	"strings"

	"github.com/tutti-io/tutti/client"
)

// WaitsAt asserts that the elements are active. Others may be active too.
func (i *Instance) WaitsAt(elementIDs ...string) *Instance {
	i.c.t.Helper()
	active := i.elementIDsInState(client.ElementInstanceActive)
	for _, id := range elementIDs {
		if !slices.Contains(active, id) {
			i.fail("expected it to wait at %s, but it waits at %s", id, joinIDs(active))
		}
	}
	return i
}

// WaitsOnlyAt asserts that exactly these elements are active, ignoring duplicates and enclosing scopes.
func (i *Instance) WaitsOnlyAt(elementIDs ...string) *Instance {
	i.c.t.Helper()
	var active []string
	for _, e := range i.elements() {
		named := slices.Contains(elementIDs, e.ElementID) && e.Type != client.ElementInstanceTypeMultiInstanceBody
		if e.State == client.ElementInstanceActive && (named || !isScope(e.Type)) {
			active = append(active, e.ElementID)
		}
	}
	want, got := slices.Compact(slices.Sorted(slices.Values(elementIDs))),
		slices.Compact(slices.Sorted(slices.Values(active)))
	if !slices.Equal(want, got) {
		return i.fail("expected it to wait only at %s, but it waits at %s", joinIDs(want), joinIDs(got))
	}
	return i
}

// Passed asserts that each element completed at least once.
func (i *Instance) Passed(elementIDs ...string) *Instance {
	i.c.t.Helper()
	passed := i.elementIDsInState(client.ElementInstanceCompleted)
	for _, id := range elementIDs {
		if !slices.Contains(passed, id) {
			i.fail("expected it to have passed %s, but it passed %s", id, joinIDs(passed))
		}
	}
	return i
}

// PassedInOrder asserts that the elements were activated in this order and completed. Others may occur between them.
func (i *Instance) PassedInOrder(elementIDs ...string) *Instance {
	i.c.t.Helper()
	passed := i.elementIDsInState(client.ElementInstanceCompleted)
	rest := passed
	for _, id := range elementIDs {
		at := slices.Index(rest, id)
		if at < 0 {
			return i.fail("expected it to have passed %s in this order, but it passed %s", joinIDs(elementIDs), joinIDs(passed))
		}
		rest = rest[at+1:]
	}
	return i
}

// PassedTimes asserts how often an element completed. Each multi-instance iteration counts once.
func (i *Instance) PassedTimes(elementID string, times int) *Instance {
	i.c.t.Helper()
	got := 0
	for _, e := range i.elements() {
		if e.ElementID == elementID && e.State == client.ElementInstanceCompleted &&
			e.Type != client.ElementInstanceTypeMultiInstanceBody {
			got++
		}
	}
	if got != times {
		return i.fail("expected it to have passed %s %s, but it did %s",
			elementID, plural(times, "time", "times"), plural(got, "time", "times"))
	}
	return i
}

// HasTerminatedElements asserts that each element was terminated, for example by a boundary event or a cancellation.
func (i *Instance) HasTerminatedElements(elementIDs ...string) *Instance {
	i.c.t.Helper()
	left := i.elementIDsInState(client.ElementInstanceTerminated)
	for _, id := range elementIDs {
		if !slices.Contains(left, id) {
			i.fail("expected %s to be terminated, but the instance terminated %s", id, joinIDs(left))
		}
	}
	return i
}

// NeverReached asserts that the elements exist in the process and were never activated.
func (i *Instance) NeverReached(elementIDs ...string) *Instance {
	i.c.t.Helper()
	known := i.elementIDs()
	for _, id := range elementIDs {
		if !known[id] {
			i.fail("expected it never to reach %s, but its process has no element of that id", id)
		}
	}
	for _, e := range i.elements() {
		if slices.Contains(elementIDs, e.ElementID) {
			i.fail("expected it never to reach %s, but there it is %s", e.ElementID, strings.ToLower(string(e.State)))
		}
	}
	return i
}

// elementIDs returns the IDs of all elements in the process.
func (i *Instance) elementIDs() map[string]bool {
	i.c.t.Helper()
	r := i.result()
	ids := i.c.models[r.ProcessDefinitionKey]
	if ids == nil {
		ids = map[string]bool{}
		elements, _ := coverageTargets(r.ProcessDefinitionID, i.c.processXML(r.ProcessDefinitionKey, r.ProcessDefinitionID))
		for _, e := range elements {
			ids[e.ID] = true
		}
		i.c.models[r.ProcessDefinitionKey] = ids
	}
	return ids
}

// elementIDsInState returns the IDs of the element instances in state, in activation order.
func (i *Instance) elementIDsInState(state client.ElementInstanceState) (ids []string) {
	i.c.t.Helper()
	for _, e := range i.elements() {
		if e.State == state {
			ids = append(ids, e.ElementID)
		}
	}
	return ids
}

// isScope reports whether elements of type t contain other elements.
func isScope(t client.ElementInstanceType) bool {
	switch t {
	case client.ElementInstanceTypeSubProcess, client.ElementInstanceTypeEventSubProcess,
		client.ElementInstanceTypeMultiInstanceBody,
		client.ElementInstanceTypeAdHocSubProcess, client.ElementInstanceTypeAdHocSubProcessInnerInstance,
		client.ElementInstanceTypeProcess:
		return true
	}
	return false
}

// Element provides assertions on an element instance.
type Element struct {
	i      *Instance
	result client.ElementInstanceResult
}

// Element returns the latest instance of an element. It stops the test if there is none.
func (i *Instance) Element(elementID string) *Element {
	i.c.t.Helper()
	for _, e := range slices.Backward(i.elements()) {
		if e.ElementID == elementID {
			return &Element{i, e}
		}
	}
	i.c.t.Fatalf("%s: expected it to have reached %s, but it did not%s", i, elementID, i.summary())
	return nil
}

// Result returns the element instance's data.
func (e *Element) Result() client.ElementInstanceResult { return e.result }

// HasVariable asserts the value of a local variable.
func (e *Element) HasVariable(name string, value any) *Element {
	e.i.c.t.Helper()
	if problem := diffVariable(name, e.i.variablesIn(string(e.result.ElementInstanceKey)), value); problem != "" {
		e.i.fail("at %s: %s", e.result.ElementID, problem)
	}
	return e
}

// joinIDs formats IDs for a failure message.
func joinIDs(ids []string) string {
	if len(ids) == 0 {
		return "nothing"
	}
	return strings.Join(ids, ", ")
}

func sortedNames(variables Vars) []string { return slices.Sorted(maps.Keys(variables)) }
