package state

import (
	"bytes"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// ClusterVariable is a variable that all processes can read.
type ClusterVariable struct {
	Key        int64
	Value      []byte // JSON
	HasSecrets bool   // the kind is SECRET_REFERENCE instead of JSON
	Metadata   []byte // JSON object; may be empty
}

// Fields implements codec.Fields.
func (v *ClusterVariable) Fields(c *codec.Codec) {
	c.Int64(&v.Key)
	c.Bytes(&v.Value)
	c.Bool(&v.HasSecrets)
	c.Bytes(&v.Metadata)
}

// Record returns a copy of v as a record.
func (v *ClusterVariable) Record(tenant, name string) *record.ClusterVariable {
	return &record.ClusterVariable{
		Key: v.Key, Name: name, TenantID: tenant,
		Value: bytes.Clone(v.Value), HasSecrets: v.HasSecrets, Metadata: bytes.Clone(v.Metadata),
	}
}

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
