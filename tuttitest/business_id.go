package tuttitest

import "github.com/tutti-io/tutti/client"

// AssignBusinessID sets the business ID of an instance that has none.
func (i *Instance) AssignBusinessID(id string) *Instance {
	i.c.t.Helper()
	body := client.ProcessInstanceBusinessIDAssignmentInstruction{BusinessID: id}
	if err := i.c.client.AssignProcessInstanceBusinessID(i.c.ctx, i.key, body); err != nil {
		i.c.t.Fatalf("assigning a business ID to %s: %v", i, err)
	}
	i.c.WaitIdle()
	return i
}

// HasBusinessID asserts the instance's business ID. An empty id asserts that it has none.
func (i *Instance) HasBusinessID(id string) *Instance {
	i.c.t.Helper()
	if got := i.result().BusinessID.Or(""); got != id {
		return i.fail("expected the business ID %q, but it is %q", id, got)
	}
	return i
}
