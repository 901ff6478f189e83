package record

import "github.com/tutti-io/tutti/internal/storage/codec"

// ClusterVariable is a variable that all processes can read.
type ClusterVariable struct {
	Key        int64
	Name       string
	Value      []byte // JSON
	TenantID   string // empty for a global variable
	HasSecrets bool   // the kind is SECRET_REFERENCE instead of JSON
	Metadata   []byte // JSON object; may be empty
}

// Kind implements Record.
func (*ClusterVariable) Kind() Kind { return KindClusterVariable }

// RecordKey implements Record.
func (r *ClusterVariable) RecordKey() int64 { return r.Key }

// Fields implements codec.Fields.
func (r *ClusterVariable) Fields(c *codec.Codec) {
	c.Int64(&r.Key)
	c.String(&r.Name)
	c.Bytes(&r.Value)
	c.String(&r.TenantID)
	c.Bool(&r.HasSecrets)
	c.Bytes(&r.Metadata)
}
