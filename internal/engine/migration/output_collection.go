package migration

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// outputDefinition returns the output collection and output element of a multi-instance body or ad-hoc sub-process.
func outputDefinition(el *bpmn.Element) (collection string, result bpmn.Expression) {
	switch {
	case el.Loop != nil:
		return el.Loop.OutputCollection, el.Loop.OutputElement
	case el.AdHoc != nil:
		return el.AdHoc.OutputCollection, el.AdHoc.OutputElement
	}
	return "", result
}

// collectedOutput returns the current output collection of n, or nil.
func collectedOutput(tx *engine.Tx, n *engine.Node) []byte {
	name, _ := outputDefinition(n.Element)
	if name == "" || n.Instance.Stage < state.Work {
		return nil
	}
	if n.Element.Loop != nil {
		_ = tx.Variables.MergeOutputs(n) // an overwritten collection is carried over as it is
	}
	if v := tx.State.Variable(n.Instance.Key, name); v != nil {
		return v.Value
	}
	return nil
}

// migrateOutput creates the output variables of the migrated instance n under the names that its new element uses.
func migrateOutput(tx *engine.Tx, n *engine.Node, source *bpmn.Element, list []byte) {
	if scope := tx.Instances.Parent(n); scope != nil && scope.Element.Inner == n.Element { // keep the output element local
		_, result := outputDefinition(scope.Element)
		if name := engine.OutputVariableName(result); name != "" && tx.State.Variable(n.Instance.Key, name) == nil {
			tx.Variables.SetLocal(n, name, []byte("null"))
		}
	}
	if n.Instance.Stage < state.Work {
		return // activation will create the collection
	}
	old, _ := outputDefinition(source)
	if name, _ := outputDefinition(n.Element); name != "" && name != old {
		if list == nil {
			list = feel.List(make([]feel.Value, n.Instance.Total)...).AppendJSON(nil)
		}
		tx.Variables.SetLocal(n, name, list)
	}
}
