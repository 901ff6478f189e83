package engine

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const (
	maxClusterVariableName  = 256     // characters
	maxClusterVariableBytes = 4 << 20 // of all names and values of a tenant together: expressions see them as one value
)

// ChangeClusterVariable creates, updates or deletes a cluster variable of a tenant, or of all tenants. It answers with the variable, nil
// when it was deleted.
type ChangeClusterVariable struct {
	Change Change
	Tenant string // empty: all tenants
	Name   string
	Value  []byte // JSON
}

func (c *ChangeClusterVariable) operation() string {
	if c.Tenant == "" {
		return c.Change.verb() + "GlobalClusterVariable"
	}
	return c.Change.verb() + "TenantClusterVariable"
}

func (c *ChangeClusterVariable) execute(b *Batch, call Call) (any, *Rejection) {
	if r := c.checkName(); r != nil {
		return nil, r
	}
	v := b.tx.ClusterVariable(c.Tenant, c.Name)
	switch {
	case v != nil && c.Change == Create:
		return nil, reject(AlreadyExists, "The cluster variable '%s' exists already %s. Update it, or choose another name.", c.Name, c.scope())
	case v == nil && c.Change != Create:
		return nil, reject(NotFound, "There is no cluster variable '%s' %s.", c.Name, c.scope())
	case c.Change == Delete:
		b.emit(&record.Deletion{Of: record.KindClusterVariable, Key: v.Key})
		return b.replicate(call, nil, state.ClusterVariableRow(c.Tenant, c.Name, nil))
	}
	if r := c.checkSize(b); r != nil {
		return nil, r
	}
	if v == nil {
		v = &state.ClusterVariable{Variable: state.Variable{Key: b.newKey()}}
	}
	v.Value = c.Value
	value := &record.ClusterVariable{Key: v.Key, Name: c.Name, Value: bytes.Clone(c.Value), TenantID: c.Tenant}
	b.emit(value)
	return b.replicate(call, value, state.ClusterVariableRow(c.Tenant, c.Name, v))
}

func (c *ChangeClusterVariable) scope() string {
	if c.Tenant == "" {
		return "in the scope GLOBAL"
	}
	return "in the scope of the tenant '" + c.Tenant + "'"
}

func (c *ChangeClusterVariable) checkName() *Rejection {
	switch {
	case strings.TrimSpace(c.Name) == "":
		return reject(InvalidArgument, "The name of a cluster variable must not be blank.")
	case strings.ContainsFunc(c.Name, unicode.IsSpace):
		return reject(InvalidArgument, "The name of a cluster variable must not have white space in it, but is '%s'.", c.Name)
	case utf8.RuneCountInString(c.Name) > maxClusterVariableName:
		return reject(InvalidArgument, "The name of a cluster variable must have at most %d characters, but has %d.", maxClusterVariableName, utf8.RuneCountInString(c.Name))
	}
	return nil
}

func (c *ChangeClusterVariable) checkSize(b *Batch) *Rejection {
	total := len(c.Name) + len(c.Value)
	b.tx.EachClusterVariable(c.Tenant, func(name string, v *state.ClusterVariable) bool {
		if name != c.Name {
			total += len(name) + len(v.Value)
		}
		return true
	})
	if total > maxClusterVariableBytes {
		return reject(InvalidArgument, "The cluster variables %s would take %d bytes together, but at most %d are allowed. Keep large documents elsewhere, and a reference here.",
			c.scope(), total, maxClusterVariableBytes)
	}
	return nil
}
