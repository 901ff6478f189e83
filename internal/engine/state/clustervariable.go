package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// ClusterVariable is a variable that processes share. Value is JSON as it was sent.
type ClusterVariable struct{ Variable }

// Cluster variables are a replicated table. They belong to a tenant, or to no tenant, which is all of them.

func clusterVariableID(dst []byte, tenant, name string) []byte {
	return append(appendText(dst, tenant), name...)
}

// ClusterVariableRow is the row of a tenant's variable (empty: of all tenants); v is nil where it is deleted.
func ClusterVariableRow(tenant, name string, v *ClusterVariable) Row {
	r := Row{Table: ClusterVariables, ID: clusterVariableID(nil, tenant, name), Deleted: v == nil}
	if v != nil {
		r.Value = codec.Encode(v)
	}
	return r
}

// ClusterVariable reads a cluster variable, nil when the tenant (empty: all tenants) has none of that name.
func (tx *Tx) ClusterVariable(tenant, name string) *ClusterVariable {
	v := new(ClusterVariable)
	if !tx.get(clusterVariableID(tx.at(tableClusterVariable), tenant, name), v) {
		return nil
	}
	return v
}

// EachClusterVariable visits the cluster variables of a tenant (empty: of all tenants), by name.
func (tx *Tx) EachClusterVariable(tenant string, visit func(name string, v *ClusterVariable) bool) {
	prefix := appendText(tx.at(tableClusterVariable), tenant)
	start := len(prefix)
	tx.scan(prefix, func(k, value []byte) bool {
		v := new(ClusterVariable)
		mustDecode(value, v)
		return visit(string(k[start:]), v)
	})
}
