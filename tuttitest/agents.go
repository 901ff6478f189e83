package tuttitest

import "github.com/tutti-io/tutti/client"

// Agent is what a worker has reported about an AI agent.
type Agent struct {
	client.AgentInstanceResult
	History []client.AgentInstanceHistoryItemResult // the committed items, in the order in which they were reported
}

// Agent returns a snapshot of an element's newest agent instance. It stops the test if there is none.
func (i *Instance) Agent(elementID string) Agent {
	i.c.t.Helper()
	i.c.waitIfDirty()
	api := i.c.internalClient
	found := collect(i.c, "agent instances", api.AllAgentInstances(i.c.ctx, client.AgentInstanceSearchQuery{
		Filter: client.AgentInstanceFilter{ProcessInstanceKey: client.Eq(i.key), ElementID: client.Eq(elementID)},
	}))
	if len(found) == 0 {
		i.c.t.Fatalf("%s: expected an agent instance of %s, but there is none%s", i, elementID, i.summary())
	}
	newest := found[len(found)-1]
	history := api.AllAgentInstanceHistory(i.c.ctx, newest.AgentInstanceKey, client.AgentInstanceHistorySearchQuery{})
	return Agent{newest, collect(i.c, "agent history items", history)}
}
