package tuttitest

import (
	"cmp"
	"encoding/json"
	"iter"
	"slices"

	"github.com/tutti-io/tutti/client"
)

// view caches the reads of an instance while the cluster is idle.
type view struct {
	result         *client.ProcessInstanceResult
	elements       []client.ElementInstanceResult // in the order in which they were entered
	variables      []client.VariableSearchResult
	incidents      []client.IncidentResult // that are open, oldest first
	summaryPrinted bool
	read           struct{ elements, variables, incidents bool }
}

// view returns the instance's read cache, after waiting until the cluster is idle.
func (i *Instance) view() *view {
	i.c.t.Helper()
	i.c.waitIfDirty()
	v := i.c.views[i.key]
	if v == nil {
		v = &view{}
		i.c.views[i.key] = v
	}
	return v
}

// result returns the process instance as the API reports it.
func (i *Instance) result() *client.ProcessInstanceResult {
	i.c.t.Helper()
	v := i.view()
	if v.result == nil {
		r, err := i.c.internalClient.GetProcessInstance(i.c.ctx, i.key)
		if err != nil {
			i.c.t.Fatalf("reading %s: %v", i, err)
		}
		v.result = r
	}
	return v.result
}

// elements returns the instance's element instances.
func (i *Instance) elements() []client.ElementInstanceResult {
	i.c.t.Helper()
	v := i.view()
	if !v.read.elements {
		q := client.ElementInstanceSearchQuery{
			Filter: client.ElementInstanceFilter{ProcessInstanceKey: i.key},
			Page:   client.Limit(pageSize),
		}
		v.elements = collect(i.c, "elements", i.c.internalClient.AllElementInstances(i.c.ctx, q))
		slices.SortFunc(v.elements, func(a, b client.ElementInstanceResult) int {
			return compareKeys(a.ElementInstanceKey, b.ElementInstanceKey)
		})
		v.read.elements = true
	}
	return v.elements
}

func (i *Instance) openIncidents() []client.IncidentResult {
	i.c.t.Helper()
	v := i.view()
	if !v.read.incidents {
		q := client.IncidentSearchQuery{Page: client.Limit(pageSize), Filter: client.IncidentFilter{
			ProcessInstanceKey: client.Eq(i.key), State: client.In(client.IncidentActive, client.IncidentPending)}}
		v.incidents = collect(i.c, "incidents", i.c.internalClient.AllIncidents(i.c.ctx, q))
		slices.SortFunc(v.incidents, func(a, b client.IncidentResult) int {
			return compareKeys(a.IncidentKey, b.IncidentKey)
		})
		v.read.incidents = true
	}
	return v.incidents
}

// variablesIn returns the variables of one scope.
func (i *Instance) variablesIn(scope string) map[string]json.RawMessage {
	i.c.t.Helper()
	v := i.view()
	if !v.read.variables {
		q := client.VariableSearchQuery{
			Filter: client.VariableFilter{ProcessInstanceKey: client.Eq(i.key)},
			Page:   client.Limit(pageSize),
		}
		v.variables = collect(i.c, "variables", i.c.internalClient.AllVariables(i.c.ctx, q, client.FullValues()))
		v.read.variables = true
	}
	in := map[string]json.RawMessage{}
	for _, variable := range v.variables {
		if string(variable.ScopeKey) == scope {
			in[variable.Name] = json.RawMessage(variable.Value)
		}
	}
	return in
}

const pageSize = 1000

// collect returns all search results or stops the test.
func collect[T any](c *Cluster, what string, pages iter.Seq2[T, error]) (list []T) {
	c.t.Helper()
	for item, err := range pages {
		if err != nil {
			c.t.Fatalf("reading %s: %v", what, err)
		}
		list = append(list, item)
	}
	return list
}

// compareKeys compares decimal keys numerically.
func compareKeys[K ~string](a, b K) int {
	return cmp.Or(cmp.Compare(len(a), len(b)), cmp.Compare(a, b))
}
