package tuttitest

import "github.com/tutti-io/tutti/client"

// WaitStates returns the jobs, user tasks and events that the active instances of an element wait for.
func (i *Instance) WaitStates(elementID string) (details []client.WaitStateDetails) {
	i.c.t.Helper()
	i.c.waitIfDirty()
	all := i.c.internalClient.AllElementInstanceWaitStates(i.c.ctx, client.ElementInstanceWaitStateQuery{
		Filter: client.ElementInstanceWaitStateFilter{ProcessInstanceKey: client.Eq(i.key), ElementID: client.Eq(elementID)},
	})
	for _, state := range collect(i.c, "wait states", all) {
		details = append(details, state.Details)
	}
	return details
}
