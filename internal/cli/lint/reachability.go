package lint

import (
	"maps"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// successors returns the elements that directly follow e and the sequence flow to each. The flow is nil for boundary
// events and link targets.
func successors(e *bpmn.Element) (to []*bpmn.Element, via []*bpmn.Flow) {
	for _, f := range e.Outgoing {
		to, via = append(to, f.Target), append(via, f)
	}
	for _, boundary := range e.Boundaries {
		to, via = append(to, boundary), append(via, nil)
	}
	if e.Link != nil && e.Link.Target != nil {
		to, via = append(to, e.Link.Target), append(via, nil)
	}
	return to, via
}

// reachableFrom returns the elements and sequence flows reachable from starts. It does not continue past elements for
// which stop returns true.
func reachableFrom(
	starts []*bpmn.Element, stop func(*bpmn.Element) bool,
) (elements map[*bpmn.Element]bool, flows map[*bpmn.Flow]bool) {
	elements, flows = map[*bpmn.Element]bool{}, map[*bpmn.Flow]bool{}
	for rest := slices.Clone(starts); len(rest) > 0; {
		e := rest[len(rest)-1]
		rest = rest[:len(rest)-1]
		if elements[e] {
			continue
		}
		elements[e] = true
		if stop(e) {
			continue
		}
		to, via := successors(e)
		for i, target := range to {
			if via[i] != nil {
				flows[via[i]] = true
			}
			rest = append(rest, target)
		}
	}
	return elements, flows
}

// entryPoints returns the elements at which execution can start in a scope.
func entryPoints(scope *bpmn.Element) (list []*bpmn.Element) {
	for _, e := range scope.Children {
		// Event sub-processes, compensation handlers and ad-hoc activities need no incoming flow.
		if e.Type == bpmn.StartEvent || e.Type == bpmn.EventSubProcess || e.ForCompensation ||
			scope.Type == bpmn.AdHocSubProcess || scope.Type == bpmn.AdHocInnerInstance {
			list = append(list, e)
		}
	}
	return list
}

// checkDisconnected reports elements that are unreachable from the entry points of their scope.
func checkDisconnected(c *pass) {
	for _, scope := range c.Elements {
		if len(scope.Children) == 0 || scope.Type == bpmn.MultiInstanceBody {
			continue
		}
		on := func(*bpmn.Element) bool { return false }
		reached, _ := reachableFrom(entryPoints(scope), on)
		for _, first := range []bool{true, false} { // report the heads of unreachable paths first, then cycles
			for _, e := range scope.Children {
				if reached[e] || e.Type == bpmn.AdHocInnerInstance || first && len(e.Incoming) > 0 {
					continue
				}
				c.report(e, "cannot be reached from a start event")
				behind, _ := reachableFrom([]*bpmn.Element{e}, on)
				maps.Copy(reached, behind)
			}
		}
	}
}

// branches records the sequence flows reachable from each outgoing flow of a gateway.
type branches struct {
	out   []*bpmn.Flow
	flows []map[*bpmn.Flow]bool
}

// branchesOf follows each outgoing flow of split until stop returns true or the path returns to split.
func branchesOf(split *bpmn.Element, stop func(*bpmn.Element) bool) (w branches) {
	for _, out := range split.Outgoing {
		_, flows := reachableFrom([]*bpmn.Element{out.Target}, func(e *bpmn.Element) bool { return e == split || stop(e) })
		flows[out] = true
		w.out, w.flows = append(w.out, out), append(w.flows, flows)
	}
	return w
}

// reaching reports, for each branch, whether it reaches f.
func (w branches) reaching(f *bpmn.Flow) (which []bool) {
	for _, flows := range w.flows {
		which = append(which, flows[f])
	}
	return which
}

// checkDeadlock reports parallel gateways that join mutually exclusive branches.
func checkDeadlock(c *pass) {
	for _, join := range c.flowNodes() {
		if join.Type != bpmn.ParallelGateway || len(join.Incoming) < 2 {
			continue
		}
		for _, split := range c.flowNodes() {
			exclusive := split.Type == bpmn.ExclusiveGateway || split.Type == bpmn.EventBasedGateway
			if exclusive && split.Scope == join.Scope && len(split.Outgoing) > 1 && joinsExclusiveBranches(join, split) {
				c.report(join, "deadlocks: it joins branches of %s, which takes only one", split.ID)
				break
			}
		}
	}
}

// joinsExclusiveBranches reports whether two incoming flows of join are reachable only through different branches of
// split.
func joinsExclusiveBranches(join, split *bpmn.Element) bool {
	_, without := reachableFrom(entryPoints(split.Scope), func(e *bpmn.Element) bool { return e == split })
	w := branchesOf(split, func(e *bpmn.Element) bool { return e == join })
	for i, a := range join.Incoming {
		for _, b := range join.Incoming[i+1:] {
			if !without[a] && !without[b] && areDisjoint(w.reaching(a), w.reaching(b)) {
				return true
			}
		}
	}
	return false
}

// areDisjoint reports whether two branch sets are both non-empty and share no branch.
func areDisjoint(a, b []bool) bool {
	return slices.Contains(a, true) && slices.Contains(b, true) &&
		!slices.ContainsFunc(indexes(a), func(i int) bool { return a[i] && b[i] })
}

// indexes returns 0 to len(list)-1.
func indexes(list []bool) (all []int) {
	for i := range list {
		all = append(all, i)
	}
	return all
}

// checkFakeJoin reports the first elements at which parallel branches merge without synchronization.
func checkFakeJoin(c *pass) {
	joins := func(e *bpmn.Element) bool {
		return (e.Type == bpmn.ParallelGateway || e.Type == bpmn.InclusiveGateway) && len(e.Incoming) > 1
	}
	reported := map[*bpmn.Element]bool{}
	for _, split := range c.flowNodes() {
		if split.Type != bpmn.ParallelGateway || len(split.Outgoing) < 2 {
			continue
		}
		w := branchesOf(split, joins)
		var meet []*bpmn.Element
		for _, e := range split.Scope.Children {
			if len(e.Incoming) > 1 && e != split && !joins(e) && !onlyEnds(e) && mergesBranches(w, e.Incoming) {
				meet = append(meet, e)
			}
		}
		for _, e := range meet {
			if !reported[e] && !isDownstream(e, meet, joins) {
				reported[e] = true
				c.report(e, "runs once per branch of %s, because no gateway joins them", split.ID)
			}
		}
	}
}

// onlyEnds reports whether e is an end event or a gateway directly before one. Reaching it twice is harmless.
func onlyEnds(e *bpmn.Element) bool {
	return e.Type == bpmn.EndEvent || e.Type.IsGateway() && len(e.Outgoing) == 1 &&
		e.Outgoing[0].Target.Type == bpmn.EndEvent
}

// mergesBranches reports whether two of the incoming flows belong to different branches.
func mergesBranches(w branches, incoming []*bpmn.Flow) bool {
	for i, a := range incoming {
		for _, b := range incoming[i+1:] {
			if areDisjoint(w.reaching(a), w.reaching(b)) {
				return true
			}
		}
	}
	return false
}

// isDownstream reports whether e is reachable from any of the other elements.
func isDownstream(e *bpmn.Element, others []*bpmn.Element, stop func(*bpmn.Element) bool) bool {
	for _, other := range others {
		if other == e {
			continue
		}
		if reached, _ := reachableFrom([]*bpmn.Element{other}, stop); reached[e] {
			return true
		}
	}
	return false
}
