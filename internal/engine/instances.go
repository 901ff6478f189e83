package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// Instances gives access to element instances through a write-back cache, so that an instance changed by many steps is
// written once.
type Instances struct {
	tx        *Tx
	cache     map[int64]*cachedInstance
	dirtyKeys []int64 // in order of first change
	processes map[int64]*state.Process
}

// cachedInstance is an entry of the write-back cache of element instances.
type cachedInstance struct {
	inst    *state.Instance // nil if the instance does not exist
	node    *Node           // the last result of Instances.Node
	stored  bool            // the state has a row for it
	dirty   bool
	deleted bool
}

// Get returns an element instance, or nil. Call MarkDirty after changing it.
func (is *Instances) Get(key int64) *state.Instance {
	if c := is.entry(key); c != nil {
		return c.inst
	}
	return nil
}

// entry returns the cache entry of an element instance, loading it if needed. It returns nil if key is 0 or the
// transaction has deleted the instance.
func (is *Instances) entry(key int64) *cachedInstance {
	if key == 0 {
		return nil
	}
	c, ok := is.cache[key]
	if !ok {
		c = &cachedInstance{inst: is.tx.State.Instance(key)}
		c.stored = c.inst != nil
		is.cache[key] = c
	}
	if c.deleted {
		return nil
	}
	return c
}

// add registers a new element instance.
func (is *Instances) add(i *state.Instance) {
	i.Resting = 1
	is.cache[i.Key] = &cachedInstance{inst: i, dirty: true}
	is.dirtyKeys = append(is.dirtyKeys, i.Key)
	is.addResting(is.Get(i.Scope), +1)
}

// MarkDirty records that i has changed and must be written.
func (is *Instances) MarkDirty(i *state.Instance) {
	if c := is.cache[i.Key]; !c.dirty {
		c.dirty = true
		is.dirtyKeys = append(is.dirtyKeys, i.Key)
	}
}

// remove deletes an element instance.
func (is *Instances) remove(i *state.Instance) {
	is.MarkDirty(i)
	is.cache[i.Key].deleted = true
	is.addResting(is.Get(i.Scope), -1)
}

// addResting adjusts the number of tokens of a scope that are in an element instance or at a join. scope may be nil.
func (is *Instances) addResting(scope *state.Instance, delta int32) {
	if scope != nil {
		scope.Resting += delta
		is.MarkDirty(scope)
	}
}

// Flush writes changed instances to the state. An instance created and removed between two flushes is never written.
func (is *Instances) Flush() {
	for _, key := range is.dirtyKeys {
		c := is.cache[key]
		if !c.dirty {
			continue
		}
		c.dirty = false
		switch {
		case c.deleted && c.stored:
			is.tx.State.DeleteInstance(c.inst)
			c.stored = false
		case c.deleted:
		default:
			is.tx.State.PutInstance(c.inst)
			if !c.stored && c.inst.Scope != 0 {
				is.tx.State.AddChild(c.inst.Scope, key)
			}
			c.stored = true
		}
	}
	is.dirtyKeys = is.dirtyKeys[:0]
}

// Process returns the process-level data of a process instance, or nil. Call PutProcess after changing it.
func (is *Instances) Process(key int64) *state.Process {
	p, ok := is.processes[key]
	if !ok {
		p = is.tx.State.Process(key)
		is.processes[key] = p
	}
	return p
}

// PutProcess writes the process-level data of a process instance.
func (is *Instances) PutProcess(p *state.Process) {
	is.processes[p.Key] = p
	is.tx.State.PutProcess(p)
}

// Children returns the keys of the element instances directly inside a scope, oldest first.
func (is *Instances) Children(scope int64) []int64 {
	is.Flush()
	return is.tx.State.Children(scope)
}

// Node is an element instance together with its BPMN element and model.
type Node struct {
	Instance *state.Instance
	Element  *bpmn.Element
	Model    *Model
}

// Node returns the Node of an element instance, or nil if it has ended. It panics if the model cannot be parsed, unless
// the root process instance is terminating. Callers share the Node and must not change its fields.
func (is *Instances) Node(key int64) *Node {
	c := is.entry(key)
	if c == nil || c.inst == nil {
		return nil
	}
	if n := is.buildNode(c.inst); c.node == nil || *c.node != n { // a migration changes the element and the model
		c.node = new(n)
	}
	if err := c.node.Model.parseErr; err != nil {
		if root := is.Get(c.inst.Root); root != nil && root.Stage != state.Terminate {
			panic(err)
		}
	}
	return c.node
}

// nodeOrPlaceholder returns the Node of inst, with a placeholder model if the real one cannot be parsed.
func (is *Instances) nodeOrPlaceholder(inst *state.Instance) *Node { return new(is.buildNode(inst)) }

func (is *Instances) buildNode(inst *state.Instance) Node {
	m := is.tx.Definitions.modelOrPlaceholder(inst.Definition)
	return Node{inst, m.Process.Elements[inst.Element], m}
}

// Parent returns the scope that contains n, or nil for a process instance.
func (is *Instances) Parent(n *Node) *Node { return is.Node(n.Instance.Scope) }

func rejectNoInstance(key int64) *Rejection {
	return Reject(NotFound, "No process instance with key %d is active: it does not exist or has ended.", key)
}

func rejectStopped(root int64) *Rejection {
	return Reject(InvalidState, "Process instance %d was stopped after an internal error. It can only be canceled.", root)
}

// ForCommand returns the element instance that a command targets, or nil if it has ended. It rejects the command if the
// instance is suspended, stopped or being migrated.
func (is *Instances) ForCommand(key int64) (*Node, *Rejection) {
	if i := is.Get(key); i != nil {
		if r := is.tx.Suspensions.RejectIfSuspended(i.Process); r != nil {
			return nil, r
		}
	}
	return is.forCommandDuringSuspension(key)
}

// forCommandDuringSuspension is like ForCommand, but accepts a suspended instance.
func (is *Instances) forCommandDuringSuspension(key int64) (*Node, *Rejection) {
	if i := is.Get(key); i != nil && !is.tx.Scheduler.isStopped(i.Root) {
		if s := is.tx.Scheduler.ActiveMigration(i.Root); s != nil {
			return nil, Reject(InvalidState,
				"Process instance %d is being migrated to another process definition. Try again when the migration has finished.",
				s.Key)
		}
	}
	return is.forCommandDuringMigration(key)
}

// forCommandDuringMigration is like ForCommand, for commands that are safe during a migration because they change only
// the element instance and queue all further steps. It does not check for suspension.
func (is *Instances) forCommandDuringMigration(key int64) (*Node, *Rejection) {
	i := is.Get(key)
	if i == nil {
		return nil, nil
	}
	if is.tx.Scheduler.isStopped(i.Root) {
		return nil, rejectStopped(i.Root)
	}
	return is.Node(key), nil
}

// isTerminationPending reports whether the root or a scope around i is terminating its children. If so, i accepts no
// completions or events.
func (is *Instances) isTerminationPending(i *state.Instance) bool {
	if root := is.Get(i.Root); root != nil && root.Stage == state.Terminate {
		return true // covers called processes too
	}
	for scope := is.Get(i.Scope); scope != nil; scope = is.Get(scope.Scope) {
		if scope.Stage == state.Terminate || scope.Draining {
			return true
		}
	}
	return false
}

// BeginMigration prepares for an element instance changing its definition. It invalidates the cursors of inclusive
// joins, and makes emitted records replace their whole rows in the read model until EndMigration.
func (is *Instances) BeginMigration() {
	is.tx.Records.rewriting = true
	clear(is.tx.engine.joinCursors)
	clear(is.tx.engine.firstWaitingJoin)
}

// EndMigration ends the effect of BeginMigration.
func (is *Instances) EndMigration() { is.tx.Records.rewriting = false }
