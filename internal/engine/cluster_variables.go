package engine

import (
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// maxCachedTenants bounds the cache of cluster variable contexts.
const maxCachedTenants = 64

// clusterVariables returns the value of camunda.vars for a tenant. It is cached until the next change.
func (gs *Globals) clusterVariables(tenant string) feel.Value {
	if v, ok := gs.tx.engine.clusterVariables[tenant]; ok {
		return v
	}
	all, own := map[string][]byte{}, map[string][]byte{}
	gs.tx.State.EachClusterVariable("", func(name string, v *state.ClusterVariable) bool {
		all[name] = v.Value
		return true
	})
	gs.tx.State.EachClusterVariable(tenant, func(name string, v *state.ClusterVariable) bool {
		own[name] = v.Value
		return true
	})
	v := ClusterVariableContext(all, own)
	if len(gs.tx.engine.clusterVariables) >= maxCachedTenants {
		clear(gs.tx.engine.clusterVariables)
	}
	gs.tx.engine.clusterVariables[tenant] = v
	return v
}

// ClusterVariableContext builds the value of camunda.vars from global and tenant variables given as JSON. Its entry
// env merges the entries cluster and tenant, with the tenant's variables taking precedence.
func ClusterVariableContext(all, own map[string][]byte) feel.Value {
	merged := map[string][]byte{}
	for _, scope := range []map[string][]byte{all, own} {
		for name, value := range scope {
			merged[name] = value
		}
	}
	return feel.NewContext(feel.Entry{Key: "cluster", Value: contextOf(all)},
		feel.Entry{Key: "tenant", Value: contextOf(own)},
		feel.Entry{Key: "env", Value: contextOf(merged)})
}

func contextOf(values map[string][]byte) feel.Value {
	names := make([]string, 0, len(values))
	for name := range values {
		names = append(names, name)
	}
	slices.Sort(names)
	entries := make([]feel.Entry, len(names))
	for i, name := range names {
		entries[i] = feel.Entry{Key: name, Value: feel.TrustedJSON(values[name])}
	}
	return feel.NewContext(entries...)
}
