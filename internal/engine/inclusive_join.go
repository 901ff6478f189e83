package engine

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// An inclusive join fires when no further token can reach it. This is checked whenever a token of its scope moves, so
// the check must be cheap even in a large scope. One child that can reach the join is enough to keep it waiting. A
// child that cannot reach it never will, and newer children have higher keys, so the engine caches a cursor and resumes
// there. The cursors also skip deleted rows, which the store scans until they are compacted.
//
// A long scan is split into several steps, between which tokens may move. A scope has at most one scan at a time, and
// only that scan fires its joins.

// joinScan is one step of the search for an inclusive join that can fire.
type joinScan struct {
	tx    *Tx
	scope *Node
	spent int // element instances and joins examined so far
}

// checkInclusiveJoins starts or resumes a scan of the joins of a scope. It starts none while tokens are on sequence
// flows, because each of them schedules another check when it arrives.
func checkInclusiveJoins(tx *Tx, scope *Node, s Step) {
	i, isResuming := scope.Instance, s.Loop == flagResumeJoinScan
	scan := &joinScan{tx: tx, scope: scope}
	switch {
	case i.Joining == 0 || IsClosing(scope):
		if isResuming {
			scan.finish()
		}
	case isResuming:
		scan.scanFrom(s.Element, s.At)
	case tokensOnFlows(i) > 0:
	case i.JoinScan != state.ScanIdle:
		i.JoinScan = state.ScanRepeat
		tx.Instances.MarkDirty(i)
	default:
		scan.scanFrom(tx.engine.firstWaitingJoin[i.Key], 0)
	}
}

// tokensOnFlows returns the number of tokens of a scope that are on sequence flows.
func tokensOnFlows(scope *state.Instance) int32 {
	return scope.Tokens - (scope.Resting - 1)
}

// scanFrom examines the joins from the given gateway on. Children up to the key after cannot reach that gateway.
func (scan *joinScan) scanFrom(gateway int32, after int64) {
	tx, scope := scan.tx, scan.scope
	tx.Instances.Flush()
	for ; scan.spent < tx.engine.tuning.ScanChunk; scan.spent++ {
		next, taken := tx.State.Joins.Next(scope.Instance.Key, gateway)
		if len(taken) == 0 {
			scan.finish()
			return
		}
		if gateway == tx.engine.firstWaitingJoin[scope.Instance.Key] && next > gateway {
			evictIfFull(tx.engine.firstWaitingJoin, tx.engine.tuning.CacheEntries)
			tx.engine.firstWaitingJoin[scope.Instance.Key] = next
		}
		if next != gateway {
			gateway, after = next, 0
		}
		el := scope.Model.Process.Elements[gateway]
		scan.spent += len(taken) / 16
		if el.Type != bpmn.InclusiveGateway {
			gateway++
			continue
		}
		reachable, last := scan.canBeReached(el, taken, after)
		switch {
		case reachable:
			gateway, after = gateway+1, 0
		case last != 0:
			after = last
		case tokensOnFlows(scope.Instance) > 0: // a token has started moving since the scan began
			scan.yield(gateway, after)
			return
		case scan.awaitsOtherJoin(el, taken):
			gateway, after = gateway+1, 0
		default:
			scan.fire(el, taken)
			return
		}
	}
	scan.yield(gateway, after)
}

// canBeReached reports whether a child in the chunk that follows after can reach an incoming flow without a token. last
// is the key to resume from, or 0 if the result is final.
func (scan *joinScan) canBeReached(gateway *bpmn.Element, taken []int32, after int64) (reachable bool, last int64) {
	e := scan.tx.engine
	up, cost := e.upstreamOf(scan.scope.Model, gateway, taken)
	scan.spent += cost / 64
	if up.isEmpty {
		return false, 0
	}
	cursor, deletedCursor := joinCursorKey{scan.scope.Instance.Key, up.id}, joinCursorKey{scan.scope.Instance.Key, 0}
	after = max(after, e.joinCursors[cursor], e.joinCursors[deletedCursor])
	children := scan.tx.State.ChildrenAfter(scan.scope.Instance.Key, after, e.tuning.ScanChunk)
	if len(children) > 0 && after == e.joinCursors[deletedCursor] {
		evictIfFull(e.joinCursors, e.tuning.CacheEntries)
		e.joinCursors[deletedCursor] = children[0] - 1
	}
	seen := 0
	for ; seen < len(children) && !reachable; seen++ {
		if reachable = up.elements.has(scan.tx.Instances.Get(children[seen]).Element); !reachable {
			after = children[seen]
		}
	}
	scan.spent += seen
	if seen*8 > e.tuning.ScanChunk { // a short scan is not worth a cache entry
		evictIfFull(e.joinCursors, e.tuning.CacheEntries)
		e.joinCursors[cursor] = after
	}
	if reachable || len(children) < e.tuning.ScanChunk {
		return reachable, 0
	}
	return false, after
}

// awaitsOtherJoin reports whether a token that waits at another join can reach an incoming flow without a token. As
// BPMN specifies, it does not count if it can also reach a flow that has one: in a loop, two joins would otherwise wait
// for each other.
func (scan *joinScan) awaitsOtherJoin(gateway *bpmn.Element, taken []int32) bool {
	e, model := scan.tx.engine, scan.scope.Model
	up, _ := e.upstreamOf(model, gateway, taken)
	var upstreamOfTaken *upstreamSet
	for from := up.elements.next(0); from >= 0; scan.spent++ {
		other, tokens := scan.tx.State.Joins.Next(scan.scope.Instance.Key, from)
		if len(tokens) == 0 {
			return false
		}
		if up.elements.has(other) {
			if upstreamOfTaken == nil {
				upstreamOfTaken, _ = e.upstreamOf(model, gateway, otherIncomingFlows(gateway, taken))
			}
			if !upstreamOfTaken.elements.has(other) {
				return true
			}
		}
		from = up.elements.next(other + 1)
	}
	return false
}

// otherIncomingFlows returns the indexes of the incoming flows of a gateway that are not in the sorted list flows.
func otherIncomingFlows(gateway *bpmn.Element, flows []int32) (others []int32) {
	for _, f := range gateway.Incoming {
		if _, found := slices.BinarySearch(flows, int32(f.Index)); !found {
			others = append(others, int32(f.Index))
		}
	}
	return others
}

// yield schedules a step that resumes the scan.
func (scan *joinScan) yield(gateway int32, after int64) {
	i := scan.scope.Instance
	if i.JoinScan == state.ScanIdle {
		i.JoinScan = state.ScanRunning
		scan.tx.Instances.MarkDirty(i)
	}
	scan.tx.Schedule(i.Root, Step{Op: OpCheckJoins, Key: i.Key, Element: gateway, At: after, Loop: flagResumeJoinScan})
}

// finish ends the scan and schedules another if one was requested in the meantime.
func (scan *joinScan) finish() {
	i := scan.scope.Instance
	if i.JoinScan == state.ScanIdle {
		return
	}
	again := i.JoinScan == state.ScanRepeat
	i.JoinScan = state.ScanIdle
	scan.tx.Instances.MarkDirty(i)
	if again {
		scheduleJoinCheck(scan.tx, scan.scope)
	}
}

// fire activates the gateway, consuming one token from each flow in taken. The activation schedules the next scan.
func (scan *joinScan) fire(gateway *bpmn.Element, taken []int32) {
	tx, scope, tokens := scan.tx, scan.scope, int32(len(taken))
	for _, f := range taken {
		left := tx.State.Joins.Tokens(scope.Instance.Key, int32(gateway.Index), f) - 1
		tx.State.Joins.SetTokens(scope.Instance.Key, int32(gateway.Index), f, left)
	}
	scope.Instance.JoinScan = state.ScanIdle
	scope.Instance.Joining -= tokens
	scope.Instance.Tokens -= tokens - 1
	tx.Instances.addResting(scope.Instance, -tokens)
	tx.Instances.MarkDirty(scope.Instance)
	tx.Lifecycle.activate(scope, Step{Element: int32(gateway.Index), Hops: tx.Scheduler.hops})
}
