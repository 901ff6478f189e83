package engine

import "github.com/tutti-io/tutti/bpmn"

// init registers the element types that this file implements.
func init() {
	register(bpmn.ParallelGateway, elementKind{behavior: passThrough{}, ignoresMappings: true})
}

// joinParallel adds the token on f to a parallel join and reports whether the join fires. Firing merges one token of
// each incoming flow into one.
func joinParallel(tx *Tx, scope *Node, f *bpmn.Flow) bool {
	gateway := int32(f.Target.Index)
	tokens := tx.State.Joins.Tokens(scope.Instance.Key, gateway, int32(f.Index)) + 1
	complete := tokens == 1
	for _, in := range f.Target.Incoming {
		if in != f && complete {
			complete = tx.State.Joins.Tokens(scope.Instance.Key, gateway, int32(in.Index)) > 0
		}
	}
	if !complete {
		tx.State.Joins.SetTokens(scope.Instance.Key, gateway, int32(f.Index), tokens)
		tx.Instances.addResting(scope.Instance, +1)
		return false
	}
	for _, in := range f.Target.Incoming {
		if in != f {
			left := tx.State.Joins.Tokens(scope.Instance.Key, gateway, int32(in.Index)) - 1
			tx.State.Joins.SetTokens(scope.Instance.Key, gateway, int32(in.Index), left)
		}
	}
	others := int32(len(f.Target.Incoming)) - 1
	scope.Instance.Tokens -= others
	tx.Instances.addResting(scope.Instance, -others)
	tx.Instances.MarkDirty(scope.Instance)
	return true
}
