package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
	"github.com/tutti-io/tutti/internal/storage/codec"
)

// An instruction may be about tens of thousands of instances of one element. Then the first of them are checked with everything else, and all are dealt
// with piece by piece, each as if it had been named: one that is just being entered or left by then is left alone.

// sweep is an instruction that is still to reach the instances of its element.
type sweep struct {
	Element string
	Moves   bool // else it ends them
	To      Activation
	Beside  bool
	Newest  int64   // what the command itself has started is not among them
	Way     []int64 // to the element instance that it came to last: the scopes around that, and itself
	Into    []int64 // the scopes into which its last start led
}

// Fields visits the fields.
func (w *sweep) Fields(c *codec.Codec) {
	c.String(&w.Element)
	c.Bool(&w.Moves)
	c.Nested(func(c *codec.Codec) {
		c.String(&w.To.ElementID)
		c.Int64(&w.To.Ancestor)
		codec.Slice(c, &w.To.Variables, func(c *codec.Codec, v *ScopedVariables) {
			c.String(&v.ScopeID)
			c.Bytes(&v.Variables)
		})
	})
	c.Bool(&w.Beside)
	c.Int64(&w.Newest)
	c.Int64s(&w.Way)
	c.Int64s(&w.Into)
}

func sweepOf(s *step) *sweep {
	w := loadOf[sweep](s)
	if w.Way == nil {
		w.Way = []int64{s.At}
	}
	return w
}

// maxSwept is how many bytes of variables an instruction brings along in one step, unless a single instance gets more.
const maxSwept = 1 << 20

// sweepOn deals with the next instances of an element in a process instance, however deep they are. One step follows another, so that the instruction with
// its variables is stored once.
func (b *Batch) sweepOn(scope *node, s *step) {
	root := b.node(scope.inst.Process)
	on := &sweeping{modification: newModification(b, root), sweep: sweepOf(s), left: maxPiece}
	if on.el = root.m.process.ByID(on.Element); on.el == nil {
		return
	}
	b.flushInstances()
	on.around, on.into = scopesOf(on.el), on.Into
	for last := len(on.Way) - 1; last >= 0; last-- {
		at := scope.inst.Key
		if last > 0 {
			at = on.Way[last-1]
		}
		if !on.in(at) {
			on.Into = on.into
			b.push(scope.inst.Root, step{Op: opSweep, Key: scope.inst.Key, load: on.sweep})
			return
		}
		on.Way = on.Way[:last]
	}
}

// sweeping is one step of a sweep.
type sweeping struct {
	*modification
	*sweep
	el     *bpmn.Element
	around []*bpmn.Element
	left   int // how much there is room for
}

// in goes on in the scope instance that the way leads to, and tells whether it came to its end.
func (on *sweeping) in(scope int64) bool {
	last, limit := len(on.Way)-1, max(on.left, 1)
	children := on.b.tx.ChildrenFrom(scope, on.Way[last], limit)
	for _, key := range children {
		if key > on.Newest {
			return true
		}
		if on.left <= 0 {
			return false
		}
		on.left--
		on.Way[last] = key
		switch n := on.b.node(key); {
		case closed(n):
		case n.el == on.el:
			on.starts, on.ends, on.problems = nil, nil, nil
			if on.follow(n, on.sweep); on.problems == nil {
				on.carryOut()
			}
			for _, v := range on.To.Variables {
				on.left -= len(v.Variables) / (maxSwept / maxPiece)
			}
		case slices.Contains(on.around, n.el):
			on.Way = append(on.Way, 0)
			if !on.in(key) {
				return false
			}
			on.Way = on.Way[:last+1]
		}
	}
	return len(children) < limit
}

// follow plans for one element instance what an instruction says.
func (m *modification) follow(n *node, w *sweep) {
	if w.Moves {
		var beside *node
		if w.Beside {
			beside = m.b.parent(n)
		}
		m.activate(w.To, beside)
	}
	m.end(n)
}

// instruct plans an instruction for all that it is about.
func (m *modification) instruct(from Termination, w *sweep) {
	sources := m.sources(from)
	if len(sources) <= maxAtOnce {
		for _, n := range sources {
			m.follow(n, w)
		}
		return
	}
	sample := newModification(m.b, m.root)
	sample.follow(sources[0], w)
	m.problems = append(m.problems, sample.problems...)
	w.Element, w.Newest, w.Way = from.ElementID, Key(m.b.e.opts.Partition, m.b.meta.LastKey), []int64{0}
	m.sweeps = append(m.sweeps, w)
}

// sweepsAll tells whether nothing is left of the process instance when an instruction has reached all that it is to end. It looks at some of what there is,
// from the outside in, and takes the rest to be alike.
func (m *modification) sweepsAll() bool {
	ended := map[*bpmn.Element]bool{}
	for _, w := range m.sweeps {
		if w.Moves {
			return false
		}
		ended[m.root.m.process.ByID(w.Element)] = true
	}
	m.b.flushInstances()
	scopes, left := []*node{m.root}, maxAtOnce
	for ; len(scopes) > 0 && left > 0 && len(ended) > 0; scopes = scopes[1:] {
		scope := scopes[0].inst
		children := m.b.tx.ChildrenFrom(scope.Key, 0, left)
		waits := len(children) == 0
		m.b.tx.EachJoin(scope.Key, func(_, _, _ int32) { waits = true })
		for _, key := range children {
			switch n := m.b.node(key); {
			case ended[n.el] || m.ending[key] || n.inst.Stage == state.Terminate:
			case isScope(n.el):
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
