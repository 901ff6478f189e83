package engine

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Variables reads and writes variables. Scopes form a tree with the process instance at its root, and an element
// instance sees the nearest variable of each name on its path to the root.
type Variables struct{ tx *Tx }

// set writes a JSON object of variables to n if local is set, and otherwise propagates them.
func (vs *Variables) set(n *Node, vars []byte, local bool) {
	if local {
		vs.SetLocals(n, vars)
	} else {
		vs.propagate(n, vars)
	}
}

// local returns the variable of exactly the scope n, or nil.
func (vs *Variables) local(n *Node, name string) *state.Variable {
	if !n.Instance.HasLocals {
		return nil
	}
	if n.Instance.BufferedOutputs > 0 {
		vs.mergeOutputsForAccess(n.Instance, name)
	}
	return vs.tx.State.Variable(n.Instance.Key, name)
}

// SetLocal writes a variable to the scope n itself.
func (vs *Variables) SetLocal(n *Node, name string, value []byte) {
	old := vs.local(n, name)
	if n.Instance.Total > 0 {
		vs.noteOverwrittenOutput(n, name, value)
	}
	// An unchanged value is skipped, so that the variable keeps its origin. The exception is a copy from the parent
	// process: any write makes it a result of the called process.
	if old == nil || old.Origin == state.OriginParentProcess || !bytes.Equal(old.Value, value) {
		vs.write(n, name, old, state.Variable{Value: value})
	}
}

// write replaces old, which is nil for a new variable, by next. It assigns next's key.
func (vs *Variables) write(n *Node, name string, old *state.Variable, next state.Variable) {
	if old != nil {
		next.Key = old.Key
	} else {
		next.Key = vs.tx.NewKey()
		if !n.Instance.HasLocals {
			n.Instance.HasLocals = true
			vs.tx.State.DeclareNoVariables(n.Instance.Key)
			vs.tx.Instances.MarkDirty(n.Instance)
		}
	}
	if old == nil || !bytes.Equal(old.Value, next.Value) {
		vs.tx.conditions.recordChange(n, name, old == nil)
		vs.Emit(n, name, &next)
		if old == nil {
			vs.tx.Records.AddEvent(record.Created)
		} else {
			vs.tx.Records.AddEvent(record.Updated)
		}
	}
	vs.tx.Scheduler.bytesWritten += len(next.Value) + len(next.BeforeMapping)
	vs.addRootBytes(n, sizeOfVariable(name, &next)-sizeOfVariable(name, old))
	vs.tx.State.PutVariable(n.Instance.Key, name, &next)
}

// Emit sends a variable of the scope n to the read model.
func (vs *Variables) Emit(n *Node, name string, v *state.Variable) {
	vs.tx.Emit(&record.Variable{Key: v.Key, Name: name, Value: bytes.Clone(v.Value), ScopeKey: n.Instance.Key,
		ProcessInstance: n.Instance.Process, RootInstance: n.Instance.Root, DefinitionKey: n.Instance.Definition,
		DefinitionID: n.Model.Definition.ID, TenantID: n.Model.Definition.TenantID})
}

// maxLinearNames is the number of names up to which SetLocals detects duplicates by linear search.
const maxLinearNames = 32

// SetLocals writes all fields of a JSON object to the scope n itself.
func (vs *Variables) SetLocals(n *Node, doc []byte) {
	if !n.Instance.HasLocals { // in an empty scope only a duplicate name needs a lookup
		var names []string
		EachField(doc, func(name string, value []byte) {
			if slices.Contains(names, name) || len(names) > maxLinearNames {
				vs.SetLocal(n, name, value)
				return
			}
			names = append(names, name)
			vs.write(n, name, nil, state.Variable{Value: value})
		})
		return
	}
	EachField(doc, func(name string, value []byte) { vs.SetLocal(n, name, value) })
}

// propagate calls setNearest for each field of a JSON object.
func (vs *Variables) propagate(n *Node, doc []byte) {
	EachField(doc, func(name string, value []byte) { vs.setNearest(n, name, value) })
}

// setNearest writes a variable to the nearest scope from n upwards that has it, or else to the process instance.
// An iteration's copy of a variable is updated together with the original.
func (vs *Variables) setNearest(n *Node, name string, value []byte) {
	for ; n.Instance.Scope != 0; n = vs.tx.Instances.Parent(n) {
		old := vs.local(n, name)
		if old == nil {
			continue
		}
		if old.Origin != state.OriginIterationCopy {
			break
		}
		vs.write(n, name, old, state.Variable{Value: value, Origin: old.Origin})
	}
	vs.SetLocal(n, name, value)
}

// lookup returns the JSON value of the variable visible from scope, or nil.
func (vs *Variables) lookup(scope int64, name string) []byte {
	for scope != 0 {
		i := vs.tx.Instances.Get(scope)
		if i == nil {
			return nil
		}
		if i.HasLocals {
			if i.BufferedOutputs > 0 {
				vs.mergeOutputsForAccess(i, name)
			}
			if v := vs.tx.State.Variable(scope, name); v != nil {
				return v.Value
			}
		}
		scope = i.Scope
	}
	return nil
}

// visible returns the variables visible from scope as a JSON object, restricted to names unless that is empty.
func (vs *Variables) visible(scope int64, names []string) ([]byte, *Failure) {
	e := vs.tx.engine
	doc, f := closePayload(vs.appendVisible(append(e.payloadBuffer[:0], '{'), scope, names))
	if cap(doc) > maxPayloadBuffer {
		return doc, f
	}
	e.payloadBuffer = doc
	return bytes.Clone(doc), f
}

// maxPayloadBuffer is the capacity in bytes up to which Engine.payloadBuffer is reused.
const maxPayloadBuffer = 64 << 10

// appendVisible appends the fields for visible to an open JSON object. It stops after exceeding maxPayloadBytes.
func (vs *Variables) appendVisible(doc []byte, scope int64, names []string) []byte {
	if len(names) > 0 {
		seen := map[string]bool{}
		for _, name := range names {
			if v := vs.lookup(scope, name); v != nil && !seen[name] && len(doc) <= maxPayloadBytes {
				seen[name] = true
				doc = append(appendName(doc, name), v...)
			}
		}
		return doc
	}
	var seen map[string]bool
	for scope != 0 {
		i := vs.tx.Instances.Get(scope)
		if i == nil {
			break
		}
		if i.HasLocals {
			if i.BufferedOutputs > 0 {
				vs.mergeOutputsForAccess(i, "")
			}
			inner := i.Scope != 0
			vs.tx.State.EachVariable(scope, func(name string, v *state.Variable) bool {
				if seen[name] {
					return true
				}
				if inner {
					if seen == nil {
						seen = map[string]bool{}
					}
					seen[name] = true
				}
				doc = append(appendName(doc, name), v.Value...)
				return len(doc) <= maxPayloadBytes
			})
		}
		scope = i.Scope
	}
	return doc
}

// locals returns the variables written to the scope n as a JSON object. For a called process this excludes the
// copies that it received from its parent and never wrote.
func (vs *Variables) locals(n *Node) ([]byte, *Failure) {
	doc := []byte{'{'}
	if n.Instance.HasLocals {
		vs.tx.State.EachVariable(n.Instance.Key, func(name string, v *state.Variable) bool {
			if v.Origin != state.OriginParentProcess {
				doc = append(appendName(doc, name), v.Value...)
			}
			return len(doc) <= maxPayloadBytes
		})
	}
	return closePayload(doc)
}

// maxPayloadBytes bounds a JSON object of variables that one step builds in memory.
const maxPayloadBytes = 32 << 20

// closePayload appends the closing brace to a JSON object, or fails if the object is too large.
func closePayload(doc []byte) ([]byte, *Failure) {
	if len(doc) > maxPayloadBytes {
		return nil, payloadTooLarge("The variables to transfer")
	}
	return append(doc, '}'), nil
}

func payloadTooLarge(subject string) *Failure {
	return &Failure{Type: messageSizeExceeded, Message: fmt.Sprintf(
		"%s exceed %d MB. Make them smaller, or map only those that are needed, and resolve the incident.",
		subject, maxPayloadBytes>>20)}
}

// ScopeVariables exposes the variables visible from an element instance to expressions.
type ScopeVariables struct {
	tx    *Tx
	scope int64
}

// InScope returns the variables visible from an element instance.
func (vs *Variables) InScope(scope int64) ScopeVariables { return ScopeVariables{vs.tx, scope} }

// Lookup implements feel.Variables.
func (s ScopeVariables) Lookup(name string) (feel.Value, bool) {
	raw := s.tx.Variables.lookup(s.scope, name)
	if raw == nil {
		return feel.Null, false
	}
	return feel.TrustedJSON(raw), true
}

func (s ScopeVariables) origin() ExpressionOrigin {
	if i := s.tx.Instances.Get(s.scope); i != nil {
		p := s.tx.Instances.Process(i.Process)
		return ExpressionOrigin{p.Tenant, p.Key, p.BusinessID}
	}
	return ExpressionOrigin{Tenant: DefaultTenant}
}

// JSONVariables exposes the fields of a JSON object to expressions.
type JSONVariables []byte

// Lookup implements feel.Variables.
func (d JSONVariables) Lookup(name string) (value feel.Value, found bool) {
	EachField(d, func(n string, raw []byte) {
		if n == name {
			value, found = feel.TrustedJSON(raw), true
		}
	})
	return value, found
}

// tenantJSONVariables are JSONVariables with the tenant whose cluster variables are visible.
type tenantJSONVariables struct {
	JSONVariables
	tenantID string
}

func (o tenantJSONVariables) origin() ExpressionOrigin { return ExpressionOrigin{Tenant: o.tenantID} }

// initialVariables are the variables of a process instance that is about to be created.
type initialVariables struct {
	JSONVariables
	instance ExpressionOrigin
}

func (v initialVariables) origin() ExpressionOrigin { return v.instance }
