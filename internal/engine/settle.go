package engine

import (
	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// An inclusive join goes on when nothing more can come to it. That is asked whenever a token of its scope has moved, and so it must cost little, whatever
// the scope holds. One element instance that can still come is enough to say no. One that cannot come never will, and newer ones have greater keys: so the
// engine remembers up to which key nobody can, and begins there the next time. So it does with those who have gone, of element instances and of joins that
// waited: a store walks over their rows as over any others, until it has tidied up.
//
// Where many gateways wait, or much must be looked at for the first time, a look takes several steps, between which tokens move and others have their turns.
// There is one such look in a scope at a time, and no gateway of the scope goes on but by it.

// look is a search for a join that can go on, as far as one step goes.
type look struct {
	b     *Batch
	scope *node
	spent int // element instances and joins that were looked at
}

// settle lets an inclusive join go on that nothing more can come to. While tokens are on their way it decides nothing: each of them asks again when it has
// arrived.
func (b *Batch) settle(scope *node, s step) {
	i, goesOn := scope.inst, s.Loop == lookGoesOn
	l := &look{b: b, scope: scope}
	switch {
	case i.Joining == 0 || closed(scope):
		if goesOn {
			l.over()
		}
	case goesOn:
		l.from(s.Element, s.At)
	case b.moving(i) > 0:
	case i.Looking != state.NoLook:
		i.Looking = state.LookAgain
		b.put(i)
	default:
		l.from(b.e.joinsFrom[i.Key], 0)
	}
}

// moving counts the tokens of a scope that are on a flow.
func (b *Batch) moving(scope *state.Instance) int32 {
	if scope.Resting == 0 {
		scope.Resting = int32(len(b.children(scope.Key))) + 1
		b.tx.EachJoin(scope.Key, func(_, _, tokens int32) { scope.Resting += tokens })
		b.put(scope)
	}
	return scope.Tokens - (scope.Resting - 1)
}

// from looks at the joins of the scope from a gateway on; of those who could come to that one, those up to the key after are known to be unable to.
func (l *look) from(gateway int32, after int64) {
	b, scope := l.b, l.scope
	b.flushInstances()
	for ; l.spent < b.e.piece; l.spent++ {
		next, taken := b.tx.NextJoin(scope.inst.Key, gateway)
		if len(taken) == 0 {
			l.over()
			return
		}
		if gateway == b.e.joinsFrom[scope.inst.Key] && next > gateway {
			makeRoom(b.e.joinsFrom)
			b.e.joinsFrom[scope.inst.Key] = next
		}
		if next != gateway {
			gateway, after = next, 0
		}
		el := scope.m.process.Elements[gateway]
		l.spent += len(taken) / 16
		if el.Type != bpmn.InclusiveGateway {
			gateway++
			continue
		}
		coming, last := l.comes(el, taken, after)
		switch {
		case coming:
			gateway, after = gateway+1, 0
		case last != 0:
			after = last
		case b.moving(scope.inst) > 0: // it did not when the look began
			l.goOn(gateway, after)
			return
		default:
			l.release(el, taken)
			return
		}
	}
	l.goOn(gateway, after)
}

// comes tells whether an element instance can still come to a gateway over a flow that has no token. It looks at the next ones behind after; last is where
// there may be more.
func (l *look) comes(gateway *bpmn.Element, taken []int32, after int64) (coming bool, last int64) {
	e := l.b.e
	up, cost := e.upstream(l.scope.m, gateway, taken)
	l.spent += cost / 64
	if up.none {
		return false, 0
	}
	by, anybody := passedBy{l.scope.inst.Key, up.number}, passedBy{l.scope.inst.Key, 0}
	after = max(after, e.passed[by], e.passed[anybody])
	children := l.b.tx.ChildrenFrom(l.scope.inst.Key, after, e.piece)
	if len(children) > 0 && after == e.passed[anybody] {
		makeRoom(e.passed)
		e.passed[anybody] = children[0] - 1
	}
	seen := 0
	for ; seen < len(children) && !coming; seen++ {
		if coming = up.elements.has(l.b.instance(children[seen]).Element); !coming {
			after = children[seen]
		}
	}
	l.spent += seen
	if seen*8 > e.piece { // else it costs nothing to look at them again
		makeRoom(e.passed)
		e.passed[by] = after
	}
	if coming || len(children) < e.piece {
		return coming, 0
	}
	return false, after
}

// goOn leaves the rest to another step.
func (l *look) goOn(gateway int32, after int64) {
	i := l.scope.inst
	if i.Looking == state.NoLook {
		i.Looking = state.LookOn
		l.b.put(i)
	}
	l.b.push(i.Root, step{Op: opSettle, Key: i.Key, Element: gateway, At: after, Loop: lookGoesOn})
}

// over ends a look. Who has asked for another meanwhile gets it.
func (l *look) over() {
	i := l.scope.inst
	if i.Looking == state.NoLook {
		return
	}
	again := i.Looking == state.LookAgain
	i.Looking = state.NoLook
	l.b.put(i)
	if again {
		l.b.moved(l.scope)
	}
}

// release lets a gateway go on with one token of each flow that has some. That is a move like any other, and leads to another look.
func (l *look) release(gateway *bpmn.Element, taken []int32) {
	b, scope, tokens := l.b, l.scope, int32(len(taken))
	for _, f := range taken {
		left := b.tx.JoinTokens(scope.inst.Key, int32(gateway.Index), f) - 1
		b.tx.SetJoinTokens(scope.inst.Key, int32(gateway.Index), f, left)
	}
	scope.inst.Looking = state.NoLook
	scope.inst.Joining -= tokens
	scope.inst.Tokens -= tokens - 1
	b.rest(scope.inst, -tokens)
	b.put(scope.inst)
	b.activate(scope, step{Element: int32(gateway.Index), Hops: b.hops})
}
