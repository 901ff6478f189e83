package engine

import (
	"maps"
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// maxCachedTenants bounds the cache of cluster variable contexts.
const maxCachedTenants = 64

// ClusterVariableContext holds the cluster variables that are visible in one tenant.
type ClusterVariableContext struct {
	all         feel.Value // the value of camunda.vars
	withSecrets feel.Value // the same structure with only the variables of kind SECRET_REFERENCE
}

// clusterVariables returns the cluster variables of a tenant. They are cached until the next change.
func (gs *Globals) clusterVariables(tenant string) ClusterVariableContext {
	if v, ok := gs.tx.engine.clusterVariables[tenant]; ok {
		return v
	}
	var visible []*record.ClusterVariable
	for _, scope := range []string{"", tenant} {
		gs.tx.State.EachClusterVariable(scope, func(name string, v *state.ClusterVariable) bool {
			visible = append(visible, v.Record(scope, name))
			return true
		})
	}
	v := NewClusterVariableContext(visible)
	if len(gs.tx.engine.clusterVariables) >= maxCachedTenants {
		clear(gs.tx.engine.clusterVariables)
	}
	gs.tx.engine.clusterVariables[tenant] = v
	return v
}

// NewClusterVariableContext builds camunda.vars from the global variables and those of one tenant. Its entry env merges
// the entries cluster and tenant, with the tenant's variables taking precedence.
func NewClusterVariableContext(visible []*record.ClusterVariable) ClusterVariableContext {
	global, tenant := map[string]*record.ClusterVariable{}, map[string]*record.ClusterVariable{}
	for _, v := range visible {
		if v.TenantID == "" {
			global[v.Name] = v
		} else {
			tenant[v.Name] = v
		}
	}
	merged := maps.Clone(global)
	maps.Copy(merged, tenant)
	c := ClusterVariableContext{feel.NewContext(), feel.NewContext()}
	c.addScope("cluster", global)
	c.addScope("tenant", tenant)
	c.addScope("env", merged)
	return c
}

func (c *ClusterVariableContext) addScope(scope string, variables map[string]*record.ClusterVariable) {
	var all, withSecrets []feel.Entry
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		entry := feel.Entry{Key: name, Value: feel.TrustedJSON(variables[name].Value)}
		all = append(all, entry)
		if variables[name].HasSecrets {
			withSecrets = append(withSecrets, entry)
		}
	}
	c.all = c.all.With(scope, feel.NewContext(all...))
	if len(withSecrets) > 0 {
		c.withSecrets = c.withSecrets.With(scope, feel.NewContext(withSecrets...))
	}
}
