package state

import "github.com/tutti-io/tutti/internal/storage/codec"

// Variable is a variable in a scope. Value is JSON as it was sent.
type Variable struct {
	Key    int64
	Value  []byte // JSON
	Origin Origin
	// BeforeMapping is the local value that an input mapping replaced, such as the input element of a multi-instance
	// activity. It is empty if there was none, or if Origin is not OriginInputMapping.
	BeforeMapping []byte
}

// Origin records what last wrote a variable. The numbers are stored.
type Origin byte

const (
	// OriginWrite is any write not listed below: by a command, a job, an event or an output mapping.
	OriginWrite Origin = 0
	// OriginInputMapping marks the result of an input mapping. It is computed again if the activation is retried.
	OriginInputMapping Origin = 1
	// OriginParentProcess marks a copy that a called process received at its start. It is not returned to the parent.
	OriginParentProcess Origin = 2
	// OriginIterationCopy marks the copy of a propagated result that a multi-instance iteration keeps for its output
	// element. It does not stop the propagation of the iteration's later results.
	OriginIterationCopy Origin = 3
)

// UnmappedValue returns the value that v would have without its scope's input mappings; empty if it would not exist.
func (v *Variable) UnmappedValue() []byte {
	if v.Origin == OriginInputMapping {
		return v.BeforeMapping
	}
	return v.Value
}

// Fields implements codec.Fields.
func (v *Variable) Fields(c *codec.Codec) {
	c.Int64(&v.Key)
	c.Bytes(&v.Value)
	c.Byte((*byte)(&v.Origin))
	c.Bytes(&v.BeforeMapping)
}

func (tx *Tx) variableKey(scope int64, name string) []byte {
	return append(appendKey(tx.prefix(tableVariable), scope), name...)
}

// Variable returns a local variable of a scope, or nil.
func (tx *Tx) Variable(scope int64, name string) *Variable {
	v := new(Variable)
	if !tx.get(tx.variableKey(scope, name), v) {
		return nil
	}
	return v
}

// PutVariable writes a variable.
func (tx *Tx) PutVariable(scope int64, name string, v *Variable) {
	tx.put(tx.variableKey(scope, name), v)
}

// EachVariable visits the local variables of a scope in name order until visit returns false. v and its values are
// read-only, and valid only during the call.
func (tx *Tx) EachVariable(scope int64, visit func(name string, v *Variable) bool) {
	var v Variable
	tx.scan(tx.variableKey(scope, ""), func(k, value []byte) bool {
		v = Variable{}
		if err := tx.codec.DecodeBorrowed(value, &v); err != nil {
			panic(err)
		}
		return visit(string(k[groupIDLength:]), &v)
	})
}

// DeleteVariables removes all variables of a scope.
func (tx *Tx) DeleteVariables(scope int64) {
	tx.scan(tx.variableKey(scope, ""), func(k, _ []byte) bool {
		tx.delete(append(tx.key[:0], k...))
		return true
	})
}
