package engine

import (
	"fmt"

	"github.com/tutti-io/tutti/internal/engine/state"
)

// Limits on what a root process instance holds at one time. Recursion and multi-instance activities multiply instances
// and variables, so without them a small model could fill the disk for all tenants.
const (
	maxCalledInstances = 100_000   // active process instances below the root
	maxRootBytes       = 512 << 20 // names and values of the variables in all scopes below the root's own
)

// reserveCalledInstance counts the process instance that the call activity n is about to start, or fails at the limit.
func reserveCalledInstance(tx *Tx, n *Node) *Failure {
	root := tx.Instances.Process(n.Instance.Root)
	if limit := tx.engine.tuning.MaxCalled; root.CalledInstances >= limit {
		return &Failure{Type: calledElementError, Message: fmt.Sprintf(
			"Call activity '%s' cannot start a process: root process instance %d has reached the limit of %d active "+
				"called instances. Check for endless recursion, or resolve the incident when some have ended.",
			n.Element.ID, root.Key, limit)}
	}
	root.CalledInstances++
	tx.Instances.PutProcess(root)
	return nil
}

// releaseCalledInstance reverses reserveCalledInstance for a called process instance that has ended.
func releaseCalledInstance(tx *Tx, child *Node) {
	if root := tx.Instances.Process(child.Instance.Root); root != nil && root.CalledInstances > 0 {
		root.CalledInstances--
		tx.Instances.PutProcess(root)
	}
}

// checkRootBytes fails if n would compute or copy variables although its root is at the limit. Other elements continue,
// so that scopes can end and release their variables.
func (vs *Variables) checkRootBytes(n *Node) *Failure {
	el := n.Element
	if len(el.Inputs) == 0 && len(el.Outputs) == 0 && el.Script == nil && el.Decision == nil && el.Called == nil {
		return nil
	}
	return vs.requireRootBytesBelow(n, vs.tx.engine.tuning.MaxRootBytes, "start")
}

// checkRootBytesForOutputs bounds the output mappings of elements that started below the limit. They may double the
// size, so that their scopes can usually end.
func (vs *Variables) checkRootBytesForOutputs(n *Node) *Failure {
	if n.Instance.Scope == n.Instance.Root { // the root's own variables are not counted
		return nil
	}
	return vs.requireRootBytesBelow(n, 2*vs.tx.engine.tuning.MaxRootBytes, "apply its output mappings")
}

func (vs *Variables) requireRootBytesBelow(n *Node, limit int64, action string) *Failure {
	root := vs.tx.Instances.Process(n.Instance.Root)
	if root.VariableBytes < limit {
		return nil
	}
	return &Failure{Type: messageSizeExceeded, Message: fmt.Sprintf(
		"Element '%s' cannot %s: the local variables and called instances of root process instance %d have reached "+
			"the limit of %d MB. Map only the variables that are needed, or resolve the incident when some scopes have ended.",
		n.Element.ID, action, root.Key, limit>>20)}
}

// sizeOfVariable returns the bytes that a variable counts towards maxRootBytes. v may be nil.
func sizeOfVariable(name string, v *state.Variable) int64 {
	if v == nil {
		return 0
	}
	return int64(len(name) + len(v.Value) + len(v.BeforeMapping))
}

// addRootBytes records that the variables of the scope n have grown or shrunk. The root's own scope is not counted: it
// exists only once, and skipping it saves a write for most commands.
func (vs *Variables) addRootBytes(n *Node, delta int64) {
	if delta == 0 || n.Instance.Key == n.Instance.Root {
		return
	}
	if root := vs.tx.Instances.Process(n.Instance.Root); root != nil {
		root.VariableBytes = max(root.VariableBytes+delta, 0)
		vs.tx.Instances.PutProcess(root)
	}
}

// deleteLocals deletes all variables of the scope n.
func (vs *Variables) deleteLocals(n *Node) {
	var size int64
	if n.Instance.Key != n.Instance.Root {
		vs.tx.State.EachVariable(n.Instance.Key, func(name string, v *state.Variable) bool {
			size += sizeOfVariable(name, v)
			return true
		})
	}
	vs.addRootBytes(n, -size)
	vs.tx.State.DeleteVariables(n.Instance.Key)
}
