package globaltables

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

const (
	maxClusterVariableName  = 256     // characters
	maxClusterVariableBytes = 4 << 20 // total per tenant, because expressions load all as one value
)

// ChangeClusterVariable creates, updates or deletes a cluster variable. The response is the *record.ClusterVariable, or
// nil after a deletion.
type ChangeClusterVariable struct {
	Change Change
	Tenant string // empty for a global variable
	Name   string
	Value  []byte // JSON

	HasSecrets bool   // for Create: the kind is SECRET_REFERENCE
	Metadata   []byte // JSON object; if empty, an update keeps the current metadata
}

// Operation returns the API operation id of the command.
func (c *ChangeClusterVariable) Operation() string {
	if c.Tenant == "" {
		return c.Change.verb() + "GlobalClusterVariable"
	}
	return c.Change.verb() + "TenantClusterVariable"
}

// Execute implements engine.Command.
func (c *ChangeClusterVariable) Execute(tx *engine.Tx, call engine.Call) (any, *engine.Rejection) {
	if r := c.checkName(); r != nil {
		return nil, r
	}
	v := tx.State.ClusterVariable(c.Tenant, c.Name)
	switch {
	case v != nil && c.Change == Create:
		return nil, engine.Reject(engine.AlreadyExists,
			"The cluster variable '%s' already exists %s. Update it, or choose another name.", c.Name, c.describeScope())
	case v == nil && c.Change != Create:
		return nil, engine.Reject(engine.NotFound, "There is no cluster variable '%s' %s.", c.Name, c.describeScope())
	case c.Change == Delete:
		tx.Emit(&record.Deletion{Of: record.KindClusterVariable, Key: v.Key})
		return replicate(tx, call, nil, state.ClusterVariableRow(c.Tenant, c.Name, nil))
	}
	if v == nil {
		v = &state.ClusterVariable{HasSecrets: c.HasSecrets}
	}
	v.Value = c.Value
	if len(c.Metadata) > 0 {
		v.Metadata = c.Metadata
	}
	if r := c.checkSize(tx, v); r != nil {
		return nil, r
	}
	if c.Change == Create {
		v.Key = tx.NewKey()
	}
	value := v.Record(c.Tenant, c.Name)
	tx.Emit(value)
	return replicate(tx, call, value, state.ClusterVariableRow(c.Tenant, c.Name, v))
}

func (c *ChangeClusterVariable) describeScope() string {
	if c.Tenant == "" {
		return "in the scope GLOBAL"
	}
	return "in the scope of the tenant '" + c.Tenant + "'"
}

func (c *ChangeClusterVariable) checkName() *engine.Rejection {
	switch {
	case strings.TrimSpace(c.Name) == "":
		return engine.Reject(engine.InvalidArgument, "The name of a cluster variable must not be blank.")
	case strings.ContainsFunc(c.Name, unicode.IsSpace):
		return engine.Reject(engine.InvalidArgument,
			"The name of a cluster variable must not contain whitespace, but is '%s'.", c.Name)
	case utf8.RuneCountInString(c.Name) > maxClusterVariableName:
		return engine.Reject(engine.InvalidArgument,
			"The name of a cluster variable must have at most %d characters, but has %d.",
			maxClusterVariableName, utf8.RuneCountInString(c.Name))
	}
	return nil
}

func (c *ChangeClusterVariable) checkSize(tx *engine.Tx, changed *state.ClusterVariable) *engine.Rejection {
	total := len(c.Name) + len(changed.Value) + len(changed.Metadata)
	tx.State.EachClusterVariable(c.Tenant, func(name string, v *state.ClusterVariable) bool {
		if name != c.Name {
			total += len(name) + len(v.Value) + len(v.Metadata)
		}
		return true
	})
	if total > maxClusterVariableBytes {
		return engine.Reject(engine.InvalidArgument, "The cluster variables %s would total %d bytes, but at most %d are "+
			"allowed. Store large documents elsewhere and keep only a reference in the variable.",
			c.describeScope(), total, maxClusterVariableBytes)
	}
	return nil
}
