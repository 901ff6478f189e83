package reference

import (
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

func isDecision(el *bpmn.Element) bool {
	return el.Type == bpmn.ExclusiveGateway || el.Type == bpmn.InclusiveGateway
}

// selectFlows evaluates the conditions of an exclusive or inclusive gateway, or raises an incident and returns false.
func selectFlows(i *instance) bool {
	i.flows = nil
	for _, f := range slices.Backward(i.el.Outgoing) { // Tutti: the last true flow wins, as in Camunda's engine
		if f == i.el.Default {
			continue
		}
		isTrue, ok := true, true
		if f.Condition != nil {
			isTrue, ok = evaluateBool(*f.Condition, i)
		}
		if !ok {
			i.raise(valueError, finish)
			return false
		}
		if isTrue {
			i.flows = append(i.flows, f)
			if i.el.Type == bpmn.ExclusiveGateway {
				break
			}
		}
	}
	if len(i.flows) == 0 && i.el.Default != nil {
		i.flows = []*bpmn.Flow{i.el.Default}
	}
	if len(i.flows) == 0 && len(i.el.Outgoing) > 0 {
		i.raise("CONDITION_ERROR", finish)
		return false
	}
	return true
}

// take puts a token on each flow.
func (w *world) take(scope *instance, flows []*bpmn.Flow) {
	for _, f := range slices.Backward(flows) {
		if t := f.Target; len(t.Incoming) > 1 && (t.Type == bpmn.ParallelGateway || t.Type == bpmn.InclusiveGateway) {
			scope.joining = append(slices.Clip(scope.joining), f)
		} else {
			w.schedule(step{action: enter, at: scope, el: t})
		}
	}
}

// joinMoves returns a move for each join of a scope that can fire. It consumes one token of each incoming flow.
func (w *world) joinMoves(scope *instance) (moves []func()) {
	for n, token := range scope.joining {
		join := token.Target
		if slices.ContainsFunc(scope.joining[:n], func(f *bpmn.Flow) bool { return f.Target == join }) ||
			slices.ContainsFunc(join.Incoming, func(f *bpmn.Flow) bool { return w.isAwaited(scope, f) }) {
			continue
		}
		moves = append(moves, func() {
			for _, f := range join.Incoming {
				if n := slices.Index(scope.joining, f); n >= 0 {
					scope.joining = slices.Concat(scope.joining[:n], scope.joining[n+1:])
				}
			}
			w.schedule(step{action: enter, at: scope, el: join})
		})
	}
	return moves
}

// isAwaited reports whether a join has to wait for a token on its incoming flow f. An inclusive join waits only if a
// token of the scope can still reach the flow. Tutti: it also continues when the last such token ends elsewhere.
func (w *world) isAwaited(scope *instance, f *bpmn.Flow) bool {
	if slices.Contains(scope.joining, f) {
		return false
	}
	if f.Target.Type == bpmn.ParallelGateway {
		return true
	}
	reaches := func(el *bpmn.Element) bool { return leadsTo(el, f, map[*bpmn.Element]bool{}) }
	return slices.ContainsFunc(w.children(scope), func(i *instance) bool { return reaches(i.el) }) ||
		slices.ContainsFunc(w.steps, func(s step) bool { return s.at == scope && s.action == enter && reaches(s.el) }) ||
		slices.ContainsFunc(scope.joining, func(token *bpmn.Flow) bool {
			// BPMN 2.0.2, 13.4.3: it does not count if it can also reach a flow that has a token
			return reaches(token.Target) && !slices.ContainsFunc(scope.joining, func(taken *bpmn.Flow) bool {
				return taken.Target == f.Target && leadsTo(token.Target, taken, map[*bpmn.Element]bool{})
			})
		})
}

// leadsTo reports whether a path that avoids the target of f leads from an element to f.
func leadsTo(el *bpmn.Element, f *bpmn.Flow, seen map[*bpmn.Element]bool) bool {
	if el == nil || el == f.Target || seen[el] {
		return false
	}
	seen[el] = true
	return el == f.Source || el.Link != nil && leadsTo(el.Link.Target, f, seen) ||
		slices.ContainsFunc(el.Boundaries, func(b *bpmn.Element) bool { return leadsTo(b, f, seen) }) ||
		slices.ContainsFunc(el.Outgoing, func(out *bpmn.Flow) bool { return leadsTo(out.Target, f, seen) })
}
