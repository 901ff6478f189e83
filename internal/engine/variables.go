package engine

import (
	"bytes"
	"fmt"
	"slices"

	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/record"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Scopes form a tree: process, sub-process, element. Reading walks up; writing with propagation goes to the nearest scope
// upwards that has the variable, else to the process.

// localVariable returns the variable of exactly the scope n, or nil.
func (b *Batch) localVariable(n *node, name string) *state.Variable {
	if !n.inst.Locals {
		return nil
	}
	return b.tx.Variable(n.inst.Key, name)
}

// setLocal writes a variable to exactly one scope.
func (b *Batch) setLocal(n *node, name string, value []byte) {
	old := b.localVariable(n, name)
	// Writing the same value is no correction of a mapped input, but it is a result of a called process.
	if old == nil || old.Origin == state.OriginParentProcess || !bytes.Equal(old.Value, value) {
		b.writeVariable(n, name, old, state.Variable{Value: value})
	}
}

// writeVariable replaces old, which is nil for a new variable, by next. It assigns next's key.
func (b *Batch) writeVariable(n *node, name string, old *state.Variable, next state.Variable) {
	if old != nil {
		next.Key = old.Key
	} else {
		next.Key = b.newKey()
		if !n.inst.Locals {
			n.inst.Locals = true
			b.put(n.inst)
		}
	}
	if old == nil || !bytes.Equal(old.Value, next.Value) {
		b.noteChange(n, name, old == nil)
		b.tellVariable(n, name, &next)
	}
	b.written += len(next.Value) + len(next.BeforeMapping)
	b.tx.PutVariable(n.inst.Key, name, &next)
}

// tellVariable gives the read model a variable of a scope.
func (b *Batch) tellVariable(n *node, name string, v *state.Variable) {
	b.emit(&record.Variable{Key: v.Key, Name: name, Value: bytes.Clone(v.Value), ScopeKey: n.inst.Key,
		ProcessInstance: n.inst.Process, RootInstance: n.inst.Root, DefinitionKey: n.inst.Definition,
		DefinitionID: n.m.def.ID, TenantID: n.m.def.TenantID})
}

// maxFreshNames is how many variables of a new scope are told apart by walking over their names.
const maxFreshNames = 32

// setLocals writes all variables of a document to one scope.
func (b *Batch) setLocals(n *node, doc []byte) {
	if !n.inst.Locals { // the scope is new: only a name that comes twice can be there
		var names []string
		eachEntry(doc, func(name string, value []byte) {
			if slices.Contains(names, name) || len(names) > maxFreshNames {
				b.setLocal(n, name, value)
				return
			}
			names = append(names, name)
			b.writeVariable(n, name, nil, state.Variable{Value: value})
		})
		return
	}
	eachEntry(doc, func(name string, value []byte) { b.setLocal(n, name, value) })
}

// propagate writes each variable of a document to the nearest scope, from n upwards, that has it, else to the process.
func (b *Batch) propagate(n *node, doc []byte) {
	eachEntry(doc, func(name string, value []byte) { b.setNearest(n, name, value) })
}

func (b *Batch) setNearest(n *node, name string, value []byte) {
	for n.inst.Scope != 0 && b.localVariable(n, name) == nil {
		n = b.parent(n)
	}
	b.setLocal(n, name, value)
}

// lookup finds the raw value of a variable as an element instance sees it, nil when there is none.
func (b *Batch) lookup(scope int64, name string) []byte {
	for scope != 0 {
		i := b.instance(scope)
		if i == nil {
			return nil
		}
		if i.Locals {
			if i.Results > 0 {
				b.upToDate(i, name)
			}
			if v := b.tx.Variable(scope, name); v != nil {
				return v.Value
			}
		}
		scope = i.Scope
	}
	return nil
}

// visible is the document of all variables that an element instance sees; with names, only those.
func (b *Batch) visible(scope int64, names []string) ([]byte, *failure) {
	doc := []byte{'{'}
	if len(names) > 0 {
		seen := map[string]bool{}
		for _, name := range names {
			if v := b.lookup(scope, name); v != nil && !seen[name] && len(doc) <= maxDocument {
				seen[name] = true
				doc = append(appendName(doc, name), v...)
			}
		}
		return closeDocument(doc)
	}
	var seen map[string]bool
	for scope != 0 {
		i := b.instance(scope)
		if i == nil {
			break
		}
		if i.Locals {
			if i.Results > 0 {
				b.upToDate(i, "")
			}
			inner := i.Scope != 0
			b.tx.EachVariable(scope, func(name string, v *state.Variable) bool {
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
				return len(doc) <= maxDocument
			})
		}
		scope = i.Scope
	}
	return closeDocument(doc)
}

// localVariables returns the variables written to the scope n as a JSON object. For a called process this excludes the
// copies that it received from its parent and never wrote.
func (b *Batch) localVariables(n *node) ([]byte, *failure) {
	doc := []byte{'{'}
	if n.inst.Locals {
		b.tx.EachVariable(n.inst.Key, func(name string, v *state.Variable) bool {
			if v.Origin != state.OriginParentProcess {
				doc = append(appendName(doc, name), v.Value...)
			}
			return len(doc) <= maxDocument
		})
	}
	return closeDocument(doc)
}

// maxDocument bounds the variables that are taken along as one, in bytes: a step with more would take the memory of all.
const maxDocument = 32 << 20

func closeDocument(doc []byte) ([]byte, *failure) {
	if len(doc) > maxDocument {
		return nil, tooHeavy("The variables that have to be taken along")
	}
	return append(doc, '}'), nil
}

func tooHeavy(what string) *failure {
	return &failure{Type: messageSizeExceeded, Message: fmt.Sprintf(
		"%s take more than %d MB. Make them smaller, or map only those that are needed, and resolve the incident.", what, maxDocument>>20)}
}

// scopeVariables shows an expression the variables that an element instance sees.
type scopeVariables struct {
	b     *Batch
	scope int64
}

// Lookup implements feel.Variables.
func (s scopeVariables) Lookup(name string) (feel.Value, bool) {
	raw := s.b.lookup(s.scope, name)
	if raw == nil {
		return feel.Null, false
	}
	return feel.TrustedJSON(raw), true
}

func (s scopeVariables) tenant() string {
	if i := s.b.instance(s.scope); i != nil {
		return s.b.model(i.Definition).def.TenantID
	}
	return DefaultTenant
}

// documentVariables shows an expression the variables of a document.
type documentVariables []byte

// Lookup implements feel.Variables.
func (d documentVariables) Lookup(name string) (value feel.Value, found bool) {
	eachEntry(d, func(n string, raw []byte) {
		if n == name {
			value, found = feel.TrustedJSON(raw), true
		}
	})
	return value, found
}

// ownedVariables are those of a document that belongs to a tenant.
type ownedVariables struct {
	documentVariables
	owner string
}

func (o ownedVariables) tenant() string { return o.owner }
