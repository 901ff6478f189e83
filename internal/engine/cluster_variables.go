package engine

import (
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// ClusterVariableRoot is the name through which expressions read cluster variables. A process variable can shadow it.
const ClusterVariableRoot = "camunda"

// tenantScoped is implemented by variables that belong to a tenant.
type tenantScoped interface{ tenant() string }

// clusterVariableSource exposes camunda.vars.cluster, camunda.vars.tenant and camunda.vars.env to expressions. The last
// merges the other two, with the tenant's variables taking precedence.
type clusterVariableSource struct {
	tx   *Tx
	vars feel.Variables // the expression's variables, which determine the tenant
}

// Lookup implements feel.Variables.
func (s clusterVariableSource) Lookup(name string) (feel.Value, bool) {
	if name != ClusterVariableRoot {
		return feel.Null, false
	}
	tenant := DefaultTenant
	if t, ok := s.vars.(tenantScoped); ok {
		tenant = t.tenant()
	}
	return s.tx.Globals.clusterVariables(tenant), true
}

// maxCachedTenants bounds the cache of cluster variable contexts.
const maxCachedTenants = 64

// clusterVariables returns the value of ClusterVariableRoot for a tenant. It is cached until the next change.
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

// ClusterVariableContext builds the value of ClusterVariableRoot from global and tenant variables given as JSON.
func ClusterVariableContext(all, own map[string][]byte) feel.Value {
	merged := map[string][]byte{}
	for _, scope := range []map[string][]byte{all, own} {
		for name, value := range scope {
			merged[name] = value
		}
	}
	vars := feel.NewContext(feel.Entry{Key: "cluster", Value: contextOf(all)},
		feel.Entry{Key: "tenant", Value: contextOf(own)},
		feel.Entry{Key: "env", Value: contextOf(merged)})
	return feel.NewContext(feel.Entry{Key: "vars", Value: vars})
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
