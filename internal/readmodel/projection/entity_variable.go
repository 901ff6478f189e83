package projection

import (
	"fmt"
	"hash/fnv"
	"strings"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/engine/record"
)

// ValueLimit is the number of characters to which searches truncate variable values by default.
const ValueLimit = 8191

// IndexedPrefixLength is the number of leading characters of a variable's value that the value index stores.
const IndexedPrefixLength = 40

// IndexedPrefix returns the SQL expression that the value index stores for a value column.
func IndexedPrefix(column string) string {
	return fmt.Sprintf("substr(%s,1,%d)", column, IndexedPrefixLength)
}

// Variables is the table of variables, with untruncated values.
//
// The value index starts with a bucket number shared by all variables created at about the same time. An index on
// values alone would touch a random page for every write; this one touches only the pages of the current bucket. A
// lookup visits every bucket, about sixty per million variables. The index stores a prefix of the value, and a hash
// that distinguishes longer values with the same prefix.
var Variables = defineTable(record.KindVariable, "variable", func(r *record.Variable, c *columns) {
	c.Key("key", "variableKey", &r.Key)
	c.OwnedBy("process", "processDefinitionId", &r.TenantID, &r.DefinitionID)
	c.String("name", "name", &r.Name)
	c.Key("process_instance", "processInstanceKey", &r.ProcessInstance)
	c.KeyWithFallback("root", "", &r.RootInstance, &r.ProcessInstance)
	c.KeyWithFallback("scope", "scopeKey", &r.ScopeKey, &r.ProcessInstance)
	c.DefinitionOf(&r.DefinitionKey, &r.DefinitionID)
	c.Computed("bucket", "", KindNumber, func() int64 { return c.interner.nextBucket() })
	c.BeginMutable()
	c.JSON("value", "value", &r.Value)
	c.Computed("hash", "", KindNumber, func() int64 { return VariableHash(r.Name, string(r.Value)) })
	c.Computed("long", "isTruncated", KindBool, func() int64 { return exceedsValueLimit(r.Value) })
},
	fullIndex("instance", "process_instance", 2_000_000, 3),
	fullIndex("value", "bucket, name, "+IndexedPrefix("value")+", hash, process_instance", 2_000_000, 16_384, 2_000, 4, 2,
		1),
	partialIndex("scope IS NOT NULL", "scope", "scope", 100_000, 2),
)

// TruncatedVariables reads at most ValueLimit+1 characters of each value. The extra character signals truncation.
var TruncatedVariables = withTruncatedValues(Variables)

// ClusterVariables is the table of cluster variables. TruncatedClusterVariables reads it like TruncatedVariables.
var (
	ClusterVariables = defineTable(record.KindClusterVariable, "cluster_variable",
		func(r *record.ClusterVariable, c *columns) {
			c.Key("key", "", &r.Key)
			c.String("name", "name", &r.Name)
			c.Interned("tenant", "tenantId", &r.TenantID)
			c.Bool("has_secrets", "", &r.HasSecrets)
			c.BeginMutable()
			c.JSON("metadata", "", &r.Metadata)
			c.JSON("value", "value", &r.Value)
			c.Computed("long", "isTruncated", KindBool, func() int64 { return exceedsValueLimit(r.Value) })
		})
	TruncatedClusterVariables = withTruncatedValues(ClusterVariables)
)

func withTruncatedValues[T any](r *Rows[T]) *Rows[T] {
	short := *r
	short.Select = strings.Replace(r.Select, "t.value", "CASE t.long WHEN 1 THEN substr(t.value,1,8192) ELSE t.value END",
		1)
	return &short
}

// exceedsValueLimit returns 1 if searches truncate the value, and otherwise 0.
func exceedsValueLimit(value []byte) int64 {
	if len(value) > ValueLimit && utf8.RuneCount(value) > ValueLimit {
		return 1
	}
	return 0
}

// VariableHash returns the value of a variable's hash column.
func VariableHash(name, value string) int64 {
	h := fnv.New32a()
	_, _ = h.Write([]byte(name))
	_, _ = h.Write([]byte{0})
	_, _ = h.Write([]byte(value))
	return int64(h.Sum32())
}
