package modification

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// BulkInstruction is a move or terminate instruction that matches too many instances for one command. The command
// validates it for the first instance, and later steps apply it in chunks, skipping instances for which it is invalid
// by then.
type BulkInstruction struct {
	Element        string
	IsMove         bool // false for a termination
	To             Activation
	UseSourceScope bool
	Newest         int64   // highest key to process, which excludes instances that the command creates
	Cursor         []int64 // path of keys to the last visited instance, outermost first
	LastScopePath  []int64 // scopes of the last activation
}

// Fields implements codec.Fields.
func (instruction *BulkInstruction) Fields(c *codec.Codec) {
	c.String(&instruction.Element)
	c.Bool(&instruction.IsMove)
	c.Nested(func(c *codec.Codec) {
		c.String(&instruction.To.ElementID)
		c.Int64(&instruction.To.Ancestor)
		codec.Slice(c, &instruction.To.Variables, func(c *codec.Codec, v *ScopedVariables) {
			c.String(&v.ScopeID)
			c.Bytes(&v.Variables)
		})
	})
	c.Bool(&instruction.UseSourceScope)
	c.Int64(&instruction.Newest)
	c.Int64s(&instruction.Cursor)
	c.Int64s(&instruction.LastScopePath)
}

// MaxStepVariableBytes bounds the variables that one step copies into activations. A step processes at least one
// instance.
const MaxStepVariableBytes = 1 << 20

// Continue applies the BulkInstruction in s to the next chunk of instances. It schedules a single follow-up step, so
// that the instruction's variables are stored only once.
func Continue(tx *engine.Tx, scope *engine.Node, s engine.Step) {
	root := tx.Instances.Node(scope.Instance.Process)
	bs := &bulkStep{
		plan:            newPlan(tx, root),
		BulkInstruction: engine.PayloadOf[BulkInstruction](&s),
		budget:          engine.MaxChunk,
	}
	if bs.el = root.Model.Process.ByID(bs.Element); bs.el == nil {
		return
	}
	tx.Instances.Flush()
	bs.enclosing, bs.lastScopePath = scopesOf(bs.el), bs.LastScopePath
	for last := len(bs.Cursor) - 1; last >= 0; last-- {
		at := scope.Instance.Key
		if last > 0 {
			at = bs.Cursor[last-1]
		}
		if !bs.walk(at) {
			bs.LastScopePath = bs.lastScopePath
			tx.Schedule(scope.Instance.Root, engine.Step{
				Op:      engine.OpModify,
				Key:     scope.Instance.Key,
				Payload: bs.BulkInstruction,
			})
			return
		}
		bs.Cursor = bs.Cursor[:last]
	}
}

// bulkStep is the state of one step of a BulkInstruction.
type bulkStep struct {
	*plan
	*BulkInstruction
	el        *bpmn.Element
	enclosing []*bpmn.Element
	budget    int // remaining number of instances to visit
}

// walk resumes the traversal in a scope on the cursor's path, and reports whether it reached the end of the scope.
func (bs *bulkStep) walk(scope int64) bool {
	last, limit := len(bs.Cursor)-1, max(bs.budget, 1)
	children := bs.tx.State.ChildrenAfter(scope, bs.Cursor[last], limit)
	for _, key := range children {
		if key > bs.Newest {
			return true
		}
		if bs.budget <= 0 {
			return false
		}
		bs.budget--
		bs.Cursor[last] = key
		switch n := bs.tx.Instances.Node(key); {
		case engine.IsClosing(n):
		case n.Element == bs.el:
			bs.activations, bs.terminations, bs.problems = nil, nil, nil
			if bs.addForInstance(n, bs.BulkInstruction); bs.problems == nil {
				bs.apply()
			}
			for _, v := range bs.To.Variables {
				bs.budget -= len(v.Variables) / (MaxStepVariableBytes / engine.MaxChunk)
			}
		case slices.Contains(bs.enclosing, n.Element):
			bs.Cursor = append(bs.Cursor, 0)
			if !bs.walk(key) {
				return false
			}
			bs.Cursor = bs.Cursor[:last+1]
		}
	}
	return len(children) < limit
}

// addForInstance plans an instruction for one element instance.
func (m *plan) addForInstance(n *engine.Node, instruction *BulkInstruction) {
	if instruction.IsMove {
		var sourceScope *engine.Node
		if instruction.UseSourceScope {
			sourceScope = m.tx.Instances.Parent(n)
		}
		m.activate(instruction.To, sourceScope)
	}
	m.terminate(n)
}

// addInstruction plans an instruction for all instances that from selects, or defers it if they are too many.
func (m *plan) addInstruction(from Termination, instruction *BulkInstruction) {
	sources := m.resolveSources(from)
	if len(sources) <= engine.MaxInlineInstances {
		for _, n := range sources {
			m.addForInstance(n, instruction)
		}
		return
	}
	sample := newPlan(m.tx, m.root)
	sample.addForInstance(sources[0], instruction)
	m.problems = append(m.problems, sample.problems...)
	instruction.Element, instruction.Newest, instruction.Cursor = from.ElementID, m.tx.LastKey(), []int64{0}
	m.bulk = append(m.bulk, instruction)
}

// bulkEmptiesInstance estimates whether the bulk instructions leave the process instance without tokens. It examines a
// bounded number of instances, breadth first, and assumes that the rest are alike.
func (m *plan) bulkEmptiesInstance() bool {
	ended := map[*bpmn.Element]bool{}
	for _, instruction := range m.bulk {
		if instruction.IsMove {
			return false
		}
		ended[m.root.Model.Process.ByID(instruction.Element)] = true
	}
	m.tx.Instances.Flush()
	scopes, left := []*engine.Node{m.root}, engine.MaxInlineInstances
	for ; len(scopes) > 0 && left > 0 && len(ended) > 0; scopes = scopes[1:] {
		scope := scopes[0].Instance
		children := m.tx.State.ChildrenAfter(scope.Key, 0, left)
		waits := len(children) == 0
		m.tx.State.Joins.Each(scope.Key, func(_, _, _ int32) { waits = true })
		for _, key := range children {
			switch n := m.tx.Instances.Node(key); {
			case ended[n.Element] || m.isTerminated[key] || n.Instance.Stage == state.Terminate:
			case engine.IsScope(n.Element):
				scopes = append(scopes, n)
			default:
				waits = true
			}
		}
		if left -= len(children); waits {
			return false
		}
	}
	return len(ended) > 0
}
