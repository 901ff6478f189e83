package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// ClusterVariable is a variable that all processes can read.
type ClusterVariable struct{ Variable }

// Cluster variables are a replicated table. An empty tenant denotes a global variable.

func clusterVariableID(dst []byte, tenant, name string) []byte {
	return append(appendString(dst, tenant), name...)
}

// ClusterVariableRow returns the row that stores v, or that deletes the variable if v is nil.
func ClusterVariableRow(tenant, name string, v *ClusterVariable) Row {
	r := Row{Table: ClusterVariables, ID: clusterVariableID(nil, tenant, name), Deleted: v == nil}
	if v != nil {
		r.Value = codec.Encode(v)
	}
	return r
}

// ClusterVariable returns a cluster variable, or nil.
func (tx *Tx) ClusterVariable(tenant, name string) *ClusterVariable {
	v := new(ClusterVariable)
	if !tx.get(clusterVariableID(tx.prefix(tableClusterVariable), tenant, name), v) {
		return nil
	}
	return v
}

// EachClusterVariable visits the cluster variables of a tenant in name order until visit returns false.
func (tx *Tx) EachClusterVariable(tenant string, visit func(name string, v *ClusterVariable) bool) {
	prefix := appendString(tx.prefix(tableClusterVariable), tenant)
	start := len(prefix)
	tx.scan(prefix, func(k, value []byte) bool {
		v := new(ClusterVariable)
		mustDecode(value, v)
		return visit(string(k[start:]), v)
	})
}
