package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// node is an element instance with its element and model: what behaviors work on.
type node struct {
	inst *state.Instance
	el   *bpmn.Element
	m    *model
}

// node finds an element instance with what belongs to it, nil when it is gone.
func (b *Batch) node(key int64) *node {
	inst := b.instance(key)
	if inst == nil {
		return nil
	}
	n := b.remains(inst)
	if n.m.problem != nil {
		if root := b.instance(inst.Root); root != nil && root.Stage != state.Terminate {
			panic(n.m.problem)
		}
	}
	return n
}

// remains is the node of an element instance that is to be ended or told of, whether or not its model can be read.
func (b *Batch) remains(inst *state.Instance) *node {
	m := b.findModel(inst.Definition)
	return &node{inst, m.process.Elements[inst.Element], m}
}

func (b *Batch) parent(n *node) *node { return b.node(n.inst.Scope) }

// failure is why a stage cannot go on; it becomes an incident.
type failure struct {
	Type    string
	Message string
	Job     int64
}

func stopped(root int64) *Rejection {
	return reject(InvalidState, "Process instance %d was stopped because the engine failed while working on it. It cannot go on; it can be cancelled.", root)
}

// open finds the element instance that a command is about; nil when it is gone. It refuses before it reads the model, which may be what is
// broken.
func (b *Batch) open(key int64) (*node, *Rejection) {
	if i := b.instance(key); i != nil && !b.stopped(i.Root) {
		if s := b.migrating(i.Root); s != nil {
			return nil, reject(InvalidState, "Process instance %d is just being migrated to another process definition. Try again when that is over.", s.Key)
		}
	}
	return b.openStill(key)
}

// openStill is open for a command that changes nothing but the element instance, and otherwise waits its turn: a migration does not mind.
func (b *Batch) openStill(key int64) (*node, *Rejection) {
	i := b.instance(key)
	if i == nil {
		return nil, nil
	}
	if b.stopped(i.Root) {
		return nil, stopped(i.Root)
	}
	return b.node(key), nil
}

// ending tells whether an element instance is to be ended with a scope around it, and only waits its turn. What is done in it now would be lost.
func (b *Batch) ending(i *state.Instance) bool {
	if root := b.instance(i.Root); root != nil && root.Stage == state.Terminate {
		return true // that of the first process, which may have called this one
	}
	for scope := b.instance(i.Scope); scope != nil; scope = b.instance(scope.Scope) {
		if scope.Stage == state.Terminate || scope.Draining {
			return true
		}
	}
	return false
}
