package lint

import (
	"maps"
	"slices"

	"github.com/tutti-io/tutti/bpmn"
)

// next are the elements to which an element leads, each with the flow that does: none leads to a boundary event or to the other end of a link.
func next(e *bpmn.Element) (to []*bpmn.Element, by []*bpmn.Flow) {
	for _, f := range e.Outgoing {
		to, by = append(to, f.Target), append(by, f)
	}
	for _, boundary := range e.Boundaries {
		to, by = append(to, boundary), append(by, nil)
	}
	if e.Link != nil && e.Link.Target != nil {
		to, by = append(to, e.Link.Target), append(by, nil)
	}
	return to, by
}

// from finds all flows and elements that can be reached from elements, without what stop says to go no further through.
func from(starts []*bpmn.Element, stop func(*bpmn.Element) bool) (elements map[*bpmn.Element]bool, flows map[*bpmn.Flow]bool) {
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
		to, by := next(e)
		for i, target := range to {
			if by[i] != nil {
				flows[by[i]] = true
			}
			rest = append(rest, target)
		}
	}
	return elements, flows
}

// begins are the elements by which a scope is entered.
func begins(scope *bpmn.Element) (list []*bpmn.Element) {
	for _, e := range scope.Children {
		// What compensation or an ad-hoc sub-process starts has no flow to it. An event sub-process begins by itself.
		if e.Type == bpmn.StartEvent || e.Type == bpmn.EventSubProcess || e.ForCompensation || scope.Type == bpmn.AdHocSubProcess || scope.Type == bpmn.AdHocInnerInstance {
			list = append(list, e)
		}
	}
	return list
}

func disconnected(c *checked) {
	for _, scope := range c.Elements {
		if len(scope.Children) == 0 || scope.Type == bpmn.MultiInstanceBody {
			continue
		}
		on := func(*bpmn.Element) bool { return false }
		reached, _ := from(begins(scope), on)
		for _, first := range []bool{true, false} { // where a lost path begins, and then circles, which begin nowhere
			for _, e := range scope.Children {
				if reached[e] || e.Type == bpmn.AdHocInnerInstance || first && len(e.Incoming) > 0 {
					continue
				}
				c.add(e, "cannot be reached from a start event")
				behind, _ := from([]*bpmn.Element{e}, on)
				maps.Copy(reached, behind)
			}
		}
	}
}

// ways are the flows and elements that each way out of an element leads to, without coming back to it.
type ways struct {
	out   []*bpmn.Flow
	flows []map[*bpmn.Flow]bool
}

func waysOut(split *bpmn.Element, stop func(*bpmn.Element) bool) (w ways) {
	for _, out := range split.Outgoing {
		_, flows := from([]*bpmn.Element{out.Target}, func(e *bpmn.Element) bool { return e == split || stop(e) })
		flows[out] = true
		w.out, w.flows = append(w.out, out), append(w.flows, flows)
	}
	return w
}

// by tells by which of the ways a flow is reached.
func (w ways) by(f *bpmn.Flow) (which []bool) {
	for _, flows := range w.flows {
		which = append(which, flows[f])
	}
	return which
}

// deadlock looks for joins of which one way in is open only by one decision, and another only by the other.
func deadlock(c *checked) {
	for _, join := range c.nodes() {
		if join.Type != bpmn.ParallelGateway || len(join.Incoming) < 2 {
			continue
		}
		for _, split := range c.nodes() {
			exclusive := split.Type == bpmn.ExclusiveGateway || split.Type == bpmn.EventBasedGateway
			if exclusive && split.Scope == join.Scope && len(split.Outgoing) > 1 && starves(join, split) {
				c.add(join, "waits for ways of which %s takes only one, and so for ever", split.ID)
				break
			}
		}
	}
}

// starves tells whether two ways into a join exclude each other by the decision of a gateway: each is reached through it alone, and by none of the
// same ways out.
func starves(join, split *bpmn.Element) bool {
	_, without := from(begins(split.Scope), func(e *bpmn.Element) bool { return e == split })
	w := waysOut(split, func(e *bpmn.Element) bool { return e == join })
	for i, a := range join.Incoming {
		for _, b := range join.Incoming[i+1:] {
			if !without[a] && !without[b] && apart(w.by(a), w.by(b)) {
				return true
			}
		}
	}
	return false
}

// apart tells whether two things are both reached, and by no way in common.
func apart(a, b []bool) bool {
	return slices.Contains(a, true) && slices.Contains(b, true) && !slices.ContainsFunc(indexes(a), func(i int) bool { return a[i] && b[i] })
}

func indexes(list []bool) (all []int) {
	for i := range list {
		all = append(all, i)
	}
	return all
}

// fakeJoin looks for the first elements in which branches of a parallel gateway meet without one that waits for all of them.
func fakeJoin(c *checked) {
	joins := func(e *bpmn.Element) bool {
		return (e.Type == bpmn.ParallelGateway || e.Type == bpmn.InclusiveGateway) && len(e.Incoming) > 1
	}
	told := map[*bpmn.Element]bool{}
	for _, split := range c.nodes() {
		if split.Type != bpmn.ParallelGateway || len(split.Outgoing) < 2 {
			continue
		}
		w := waysOut(split, joins)
		var meet []*bpmn.Element
		for _, e := range split.Scope.Children {
			if len(e.Incoming) > 1 && e != split && !joins(e) && !ends(e) && meets(w, e.Incoming) {
				meet = append(meet, e)
			}
		}
		for _, e := range meet {
			if !told[e] && !behind(e, meet, joins) {
				told[e] = true
				c.add(e, "is done once for each branch of %s, as nothing joins them before", split.ID)
			}
		}
	}
}

// ends tells whether nothing is done at an element but to end: to end twice does no harm, and where the first ends all it is what is meant.
func ends(e *bpmn.Element) bool {
	return e.Type == bpmn.EndEvent || e.Type.IsGateway() && len(e.Outgoing) == 1 && e.Outgoing[0].Target.Type == bpmn.EndEvent
}

func meets(w ways, incoming []*bpmn.Flow) bool {
	for i, a := range incoming {
		for _, b := range incoming[i+1:] {
			if apart(w.by(a), w.by(b)) {
				return true
			}
		}
	}
	return false
}

// behind tells whether another of the elements leads to this one, which is then to blame.
func behind(e *bpmn.Element, others []*bpmn.Element, stop func(*bpmn.Element) bool) bool {
	for _, other := range others {
		if other == e {
			continue
		}
		if reached, _ := from([]*bpmn.Element{other}, stop); reached[e] {
			return true
		}
	}
	return false
}
