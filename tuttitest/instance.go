package tuttitest

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/tutti-io/tutti/client"
)

// Instance provides chainable assertions and actions on a process instance. A failed assertion prints a summary of the
// instance and lets the test continue.
type Instance struct {
	c         *Cluster
	key       client.ProcessInstanceKey
	processID string
}

func (c *Cluster) instance(key client.ProcessInstanceKey, processID string) *Instance {
	return &Instance{c, key, processID}
}

// Instance returns the only instance of a process, such as one started by an event. It stops the test unless there is
// exactly one.
func (c *Cluster) Instance(processID string) *Instance {
	c.t.Helper()
	list := c.Instances(processID)
	if len(list) != 1 {
		c.t.Fatalf("expected one instance of process %s, but there are %d", processID, len(list))
	}
	return list[0]
}

// Instances returns the instances of a process, oldest first.
func (c *Cluster) Instances(processID string) []*Instance {
	c.t.Helper()
	return c.findInstances(client.ProcessInstanceFilter{ProcessDefinitionID: client.Eq(processID)})
}

func (c *Cluster) findInstances(filter client.ProcessInstanceFilter) (list []*Instance) {
	c.t.Helper()
	c.waitIfDirty()
	q := client.ProcessInstanceSearchQuery{Filter: filter, Page: client.Limit(pageSize)}
	for _, r := range collect(c, "process instances", c.internalClient.AllProcessInstances(c.ctx, q)) {
		list = append(list, c.instance(r.ProcessInstanceKey, r.ProcessDefinitionID))
	}
	slices.SortFunc(list, func(a, b *Instance) int { return compareKeys(a.key, b.key) })
	return list
}

// Called returns the child instance of the given process. It stops the test unless there is exactly one.
func (i *Instance) Called(processID string) *Instance {
	i.c.t.Helper()
	list := i.c.findInstances(client.ProcessInstanceFilter{
		ParentProcessInstanceKey: client.Eq(i.key),
		ProcessDefinitionID:      client.Eq(processID),
	})
	if len(list) != 1 {
		i.c.t.Fatalf("expected %s to have called process %s once, but it did %s%s",
			i, processID, plural(len(list), "time", "times"), i.summary())
	}
	return list[0]
}

// In returns a copy that reports failures to the subtest t.
func (i *Instance) In(t testing.TB) *Instance { return i.c.In(t).instance(i.key, i.processID) }

// Key returns the process instance key.
func (i *Instance) Key() client.ProcessInstanceKey { return i.key }

// String names the process and the key.
func (i *Instance) String() string { return fmt.Sprintf("%s (%s)", i.processID, i.key) }

// Cancel cancels the instance.
func (i *Instance) Cancel() {
	i.c.t.Helper()
	if err := i.c.client.Cancel(i.c.ctx, i.key); err != nil {
		i.c.t.Fatalf("cancelling %s: %v", i, err)
	}
	i.c.WaitIdle()
}

// Suspend pauses a process instance until it is resumed. Its parent and children keep running.
func (i *Instance) Suspend() *Instance {
	i.c.t.Helper()
	if err := i.c.client.Suspend(i.c.ctx, i.key); err != nil {
		i.c.t.Fatalf("suspending %s: %v", i, err)
	}
	i.c.WaitIdle()
	return i
}

// Resume continues a suspended process instance.
func (i *Instance) Resume() *Instance {
	i.c.t.Helper()
	if err := i.c.client.Resume(i.c.ctx, i.key); err != nil {
		i.c.t.Fatalf("resuming %s: %v", i, err)
	}
	i.c.WaitIdle()
	return i
}

// SetVariables sets variables of the instance, as an operator does before an incident is resolved.
func (i *Instance) SetVariables(variables any) *Instance {
	i.c.t.Helper()
	if err := i.c.client.SetVariables(i.c.ctx, i.key, i.c.vars(variables)); err != nil {
		i.c.t.Fatalf("setting variables of %s: %v", i, err)
	}
	i.c.WaitIdle()
	return i
}

// fail reports an assertion that does not hold.
func (i *Instance) fail(format string, args ...any) *Instance {
	i.c.t.Helper()
	i.c.t.Errorf("%s: %s%s", i, fmt.Sprintf(format, args...), i.summary())
	return i
}

// IsActive asserts that the instance is active.
func (i *Instance) IsActive() *Instance {
	i.c.t.Helper()
	return i.assertState(client.ProcessInstanceActive)
}

// IsSuspended asserts that the instance is suspended.
func (i *Instance) IsSuspended() *Instance {
	i.c.t.Helper()
	return i.assertState(client.ProcessInstanceSuspended)
}

// IsCompleted asserts that the instance has completed.
func (i *Instance) IsCompleted() *Instance {
	i.c.t.Helper()
	return i.assertState(client.ProcessInstanceCompleted)
}

// IsTerminated asserts that the instance was canceled, or terminated by its parent.
func (i *Instance) IsTerminated() *Instance {
	i.c.t.Helper()
	return i.assertState(client.ProcessInstanceTerminated)
}

func (i *Instance) assertState(state client.ProcessInstanceState) *Instance {
	i.c.t.Helper()
	if got := i.result().State; got != state {
		return i.fail("expected it to be %s, but it is %s", strings.ToLower(string(state)), strings.ToLower(string(got)))
	}
	return i
}

// HasVariable asserts the value of a root-scope variable. Values are compared as JSON, so 5 equals 5.0.
func (i *Instance) HasVariable(name string, value any) *Instance {
	i.c.t.Helper()
	if problem := diffVariable(name, i.variablesIn(string(i.key)), value); problem != "" {
		return i.fail("%s", problem)
	}
	return i
}

// HasVariables asserts the values of some of the instance's variables.
func (i *Instance) HasVariables(some Vars) *Instance {
	i.c.t.Helper()
	for _, name := range sortedNames(some) {
		i.HasVariable(name, some[name])
	}
	return i
}

// HasNoVariable asserts that the instance has none of the variables.
func (i *Instance) HasNoVariable(names ...string) *Instance {
	i.c.t.Helper()
	variables := i.variablesIn(string(i.key))
	for _, name := range names {
		if value, ok := variables[name]; ok {
			i.fail("expected no variable %s, but it is %s", name, shorten(string(value)))
		}
	}
	return i
}

// Variable decodes a root-scope variable. It stops the test if the variable is missing or cannot be decoded.
func (i *Instance) Variable(name string, into any) {
	i.c.t.Helper()
	variables := i.variablesIn(string(i.key))
	value, ok := variables[name]
	if !ok {
		i.c.t.Fatalf("%s: expected a variable %s, but there is none of that name among %s", i, name, joinNames(variables))
	}
	if err := json.Unmarshal(value, into); err != nil {
		i.c.t.Fatalf("%s: reading the variable %s, which is %s: %v", i, name, shorten(string(value)), err)
	}
}

// WaitsForMessage asserts that the instance waits for a message with a correlation key.
func (i *Instance) WaitsForMessage(name, correlationKey string) *Instance {
	i.c.t.Helper()
	i.c.waitIfDirty()
	q := client.MessageSubscriptionSearchQuery{Page: client.Limit(pageSize), Filter: client.MessageSubscriptionFilter{
		ProcessInstanceKey: client.Eq(i.key), MessageSubscriptionState: client.Eq(client.MessageSubscriptionCreated)}}
	var waits []string
	for _, s := range collect(i.c, "message subscriptions", i.c.internalClient.AllMessageSubscriptions(i.c.ctx, q)) {
		if s.MessageName == name && s.CorrelationKey.Or("") == correlationKey {
			return i
		}
		waits = append(waits, fmt.Sprintf("%s with %q", s.MessageName, s.CorrelationKey.Or("")))
	}
	if len(waits) == 0 {
		waits = []string{"no message"}
	}
	return i.fail("expected it to wait for message %s with %q, but it waits for %s",
		name, correlationKey, strings.Join(waits, ", "))
}
