package engine

import (
	"strconv"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
)

// init registers the element types that this file implements.
func init() {
	register(bpmn.MultiInstanceBody, elementKind{
		behavior:         multiInstance{},
		isScope:          true,
		onChildCompleted: onIterationCompleted,
	})
}

// loopChunk is the number of input items that are stored in one row and started in one step. Stored rows depend on it.
const loopChunk = 256

// multiInstance runs an activity once per item of the input collection, in parallel or sequentially. The collection is
// evaluated once, when the body is activated.
type multiInstance struct{ passThrough }

func (multiInstance) begin(tx *Tx, n *Node) (bool, *Failure) {
	loop := n.Element.Loop
	r, f := tx.Expressions.evaluate(loop.InputCollection, tx.Variables.InScope(n.Instance.Key))
	if f != nil {
		return false, f
	}
	items, ok := r.AsList()
	if !ok {
		return false, r.typeMismatch("an ARRAY")
	}
	if loop.OutputCollection != "" {
		tx.Variables.SetLocal(n, loop.OutputCollection, feel.List(make([]feel.Value, len(items))...).AppendJSON(nil))
	}
	if len(items) == 0 {
		return false, nil
	}
	n.Instance.Total, n.Instance.Remaining = int32(len(items)), int32(len(items))
	size := tx.engine.tuning.LoopChunk
	for from := 0; from < len(items); from += size {
		chunk, texts := make([][]byte, 0, size), []byte(nil) // the items of a chunk share one buffer
		for _, item := range items[from:min(len(items), from+size)] {
			begin := len(texts)
			texts = item.AppendJSON(texts)
			chunk = append(chunk, texts[begin:len(texts):len(texts)])
		}
		if from == 0 && !loop.Sequential {
			startItems(tx, n, 1, chunk)
		} else {
			tx.State.Loops.PutItems(n.Instance.Key, int32(from)+1, chunk)
		}
	}
	if loop.Sequential {
		startItem(tx, n, 1, tx.State.Loops.TakeItem(n.Instance.Key, 1, size))
	}
	return true, nil
}

// startItems starts a chunk of items whose first loop counter is from, and schedules the next chunk.
func startItems(tx *Tx, body *Node, from int32, items [][]byte) {
	for i, item := range items {
		startItem(tx, body, from+int32(i), item)
	}
	if body.Instance.Remaining > 0 {
		next := int64(from) + int64(tx.engine.tuning.LoopChunk)
		tx.Schedule(body.Instance.Root, Step{Op: opStartItems, Key: body.Instance.Key, At: next})
	}
}

// startItem schedules the activation of the inner instance for one item.
func startItem(tx *Tx, body *Node, number int32, item []byte) {
	body.Instance.Remaining--
	body.Instance.Tokens++
	tx.Instances.MarkDirty(body.Instance)
	tx.Schedule(body.Instance.Root, Step{
		Op:      OpActivate,
		Key:     body.Instance.Key,
		Element: int32(body.Element.Inner.Index),
		Loop:    number,
		Data:    item,
	})
}

// dropRemainingItems discards the items that have not been started.
func dropRemainingItems(tx *Tx, body *Node) {
	if body.Instance.Remaining > 0 {
		body.Instance.Remaining = 0
		tx.Instances.MarkDirty(body.Instance)
		tx.Schedule(body.Instance.Root, Step{Op: opDropItems, Key: body.Instance.Key})
	}
}

// leave propagates the output collection.
func (multiInstance) leave(tx *Tx, n *Node) ([]*bpmn.Flow, *Failure) {
	if name := n.Element.Loop.OutputCollection; name != "" && n.Instance.HasLocals {
		if f := tx.Variables.MergeOutputs(n); f != nil {
			return nil, f
		}
		if v := tx.State.Variable(n.Instance.Key, name); v != nil {
			tx.Variables.setNearest(tx.Instances.Parent(n), name, v.Value)
		}
	}
	return n.Element.Outgoing, nil
}

// terminate merges the buffered results, so that the history shows those of all completed iterations.
func (multiInstance) terminate(tx *Tx, n *Node) bool {
	dropRemainingItems(tx, n)
	if n.Instance.BufferedOutputs > 0 && n.Model.parseErr == nil {
		_ = tx.Variables.MergeOutputs(n) // fails only if the collection was overwritten; the results are then dropped
	}
	dropBufferedOutputs(tx, n)
	return true
}

// initLoopVariables creates the input element, loopCounter and output element variables of an inner instance.
func initLoopVariables(tx *Tx, body, n *Node, item []byte) {
	loop := body.Element.Loop
	if loop.InputElement != "" {
		tx.Variables.SetLocal(n, loop.InputElement, item)
	}
	tx.Variables.SetLocal(n, "loopCounter", strconv.AppendInt(nil, int64(n.Instance.Loop), 10))
	if name := OutputVariableName(loop.OutputElement); name != "" && name != loop.InputElement && name != "loopCounter" {
		tx.Variables.SetLocal(n, name, []byte("null")) // keeps the activity's writes to this variable local
	}
}

// onIterationCompleted collects the output of an inner instance, evaluates the completion condition and starts the next
// sequential item.
func onIterationCompleted(tx *Tx, body, n *Node) *Failure {
	loop := body.Element.Loop
	if f := bufferOutput(tx, body, n); f != nil {
		return f
	}
	if !loop.CompletionCondition.IsZero() {
		done, f := tx.Expressions.evaluateBool(loop.CompletionCondition, completionVariables(tx, body, n))
		if f != nil {
			return f
		}
		if done {
			dropRemainingItems(tx, body)
			tx.Lifecycle.drainScope(body, n.Instance.Key)
		}
	}
	body.Instance.Finished++
	tx.Instances.MarkDirty(body.Instance)
	if body.Instance.Remaining > 0 && loop.Sequential {
		next := n.Instance.Loop + 1
		startItem(tx, body, next, tx.State.Loops.TakeItem(body.Instance.Key, next, tx.engine.tuning.LoopChunk))
	}
	return nil
}

// completionVariables returns the variables for the completion condition that is evaluated when n completes.
func completionVariables(tx *Tx, body, n *Node) loopVariables {
	vars := loopVariables{tx.Variables.InScope(n.Instance.Key), body.Instance.Total, body.Instance.Tokens - 1,
		body.Instance.Finished + 1}
	if body.Element.Loop.Sequential {
		vars.created -= body.Instance.Remaining
	} else {
		vars.active += body.Instance.Remaining // a large collection is activated in several steps
	}
	return vars
}

// loopVariables adds the instance counts of a multi-instance body to the variables of its completion condition.
type loopVariables struct {
	ScopeVariables
	created, active, completed int32
}

// Lookup implements feel.Variables.
func (l loopVariables) Lookup(name string) (feel.Value, bool) {
	switch name {
	case "numberOfInstances":
		return feel.Int(int64(l.created)), true
	case "numberOfActiveInstances":
		return feel.Int(int64(l.active)), true
	case "numberOfCompletedInstances":
		return feel.Int(int64(l.completed)), true
	case "numberOfTerminatedInstances":
		return feel.Int(int64(l.created - l.active - l.completed)), true
	}
	return l.ScopeVariables.Lookup(name)
}
