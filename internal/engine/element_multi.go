package engine

import (
	"strconv"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/feel"
	"github.com/tutti-io/tutti/internal/engine/state"
)

func init() {
	register(bpmn.MultiInstanceBody, kind{behavior: multiInstance{}, scope: true, childLeaves: (*Batch).endLoop})
}

// multiInstance carries an activity out once for each item of a list: all at once, or one behind the other. The list is
// taken as it was when the body was entered, so what the loop does to its variables does not move it; each inner instance has its item
// and its number, from 1, as variables of its own.
type multiInstance struct{ passing }

func (multiInstance) begin(b *Batch, n *node) (bool, *failure) {
	loop := n.el.Loop
	r, f := b.evaluate(loop.InputCollection, scopeVariables{b, n.inst.Key})
	if f != nil {
		return false, f
	}
	items, ok := r.AsList()
	if !ok {
		return false, r.mismatch("an ARRAY")
	}
	if loop.OutputCollection != "" {
		b.setLocal(n, loop.OutputCollection, feel.List(make([]feel.Value, len(items))...).AppendJSON(nil))
	}
	if len(items) == 0 {
		return false, nil
	}
	n.inst.Total, n.inst.Left = int32(len(items)), int32(len(items))
	for from := 0; from < len(items); from += state.LoopPiece {
		piece, texts := make([][]byte, 0, state.LoopPiece), []byte(nil) // one piece of memory for all: there may be tens of thousands
		for _, item := range items[from:min(len(items), from+state.LoopPiece)] {
			begin := len(texts)
			texts = item.AppendJSON(texts)
			piece = append(piece, texts[begin:len(texts):len(texts)])
		}
		if from == 0 && !loop.Sequential {
			b.beginPiece(n, 1, piece)
		} else {
			b.tx.PutLoopItems(n.inst.Key, int32(from)+1, piece)
		}
	}
	if loop.Sequential {
		b.beginInner(n, 1, b.tx.LoopItem(n.inst.Key, 1))
	}
	return true, nil
}

// beginPiece makes the inner instances of some items, the first of which has the number from, and sees to the next ones.
func (b *Batch) beginPiece(body *node, from int32, items [][]byte) {
	for i, item := range items {
		b.beginInner(body, from+int32(i), item)
	}
	if body.inst.Left > 0 {
		b.push(body.inst.Root, step{Op: opItems, Key: body.inst.Key, At: int64(from) + state.LoopPiece})
	}
}

// beginInner makes the inner instance of an item.
func (b *Batch) beginInner(body *node, number int32, item []byte) {
	body.inst.Left--
	body.inst.Tokens++
	b.put(body.inst)
	b.push(body.inst.Root, step{Op: opActivate, Key: body.inst.Key, Element: int32(body.el.Inner.Index), Loop: number, Data: item})
}

// beginNoMore gives up the items that were not begun.
func (b *Batch) beginNoMore(body *node) {
	if body.inst.Left > 0 {
		body.inst.Left = 0
		b.put(body.inst)
		b.push(body.inst.Root, step{Op: opForget, Key: body.inst.Key})
	}
}

// leave takes the output collection up.
func (multiInstance) leave(b *Batch, n *node) ([]*bpmn.Flow, *failure) {
	if name := n.el.Loop.OutputCollection; name != "" && n.inst.Locals {
		if f := b.gatherResults(n); f != nil {
			return nil, f
		}
		if v := b.tx.Variable(n.inst.Key, name); v != nil {
			b.setNearest(b.parent(n), name, v.Value)
		}
	}
	return n.el.Outgoing, nil
}

func (multiInstance) terminate(b *Batch, n *node) bool {
	b.beginNoMore(n)
	b.dropResults(n)
	return true
}

// beginLoop gives an inner instance its item and its number.
func (b *Batch) beginLoop(body, n *node, item []byte) {
	loop := body.el.Loop
	if loop.InputElement != "" {
		b.setLocal(n, loop.InputElement, item)
	}
	b.setLocal(n, "loopCounter", strconv.AppendInt(nil, int64(n.inst.Loop), 10))
	if name := resultName(loop.OutputElement); name != "" && name != loop.InputElement && name != "loopCounter" {
		b.setLocal(n, name, []byte("null")) // so that what the activity sets by this name stays with it
	}
}

// endLoop takes the result of an inner instance that completes, and sees whether the loop goes on. It may run again when it fails.
func (b *Batch) endLoop(body, n *node) *failure {
	loop := body.el.Loop
	if f := b.collect(body, n); f != nil {
		return f
	}
	if !loop.CompletionCondition.IsZero() {
		done, f := b.evaluateBool(loop.CompletionCondition, b.completionVariables(body, n))
		if f != nil {
			return f
		}
		if done {
			b.beginNoMore(body)
			b.drainScope(body, n.inst.Key)
		}
	}
	body.inst.Finished++
	b.put(body.inst)
	if body.inst.Left > 0 && loop.Sequential {
		b.beginInner(body, n.inst.Loop+1, b.tx.LoopItem(body.inst.Key, n.inst.Loop+1))
	}
	return nil
}

// completionVariables returns the variables for the completion condition that is evaluated when n completes.
func (b *Batch) completionVariables(body, n *node) loopVariables {
	vars := loopVariables{scopeVariables{b, n.inst.Key}, body.inst.Total, body.inst.Tokens - 1, body.inst.Finished + 1}
	if body.el.Loop.Sequential {
		vars.created -= body.inst.Left
	} else {
		vars.active += body.inst.Left // a large collection is activated in several steps
	}
	return vars
}

// loopVariables adds the counts of a loop to what its completion condition sees.
type loopVariables struct {
	scopeVariables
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
	return l.scopeVariables.Lookup(name)
}
