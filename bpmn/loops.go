package bpmn

import "strings"

// passesThrough reports whether a token can pass e without waiting or changing variables. A cycle of such elements
// never ends, because its gateways always make the same choice.
func passesThrough(e *Element) bool {
	if len(e.Outputs) > 0 || len(e.Listeners) > 0 || e.Loop != nil && e.Loop.OutputCollection != "" {
		return false
	}
	switch e.Type {
	case ManualTask, UndefinedTask, ExclusiveGateway, ParallelGateway, InclusiveGateway:
		return true
	case IntermediateThrowEvent:
		return e.Event == NoEvent || e.Event == LinkEvent // other events may indirectly change variables
	case IntermediateCatchEvent:
		return e.Event == LinkEvent
	case SubProcess:
		return e.Start != nil
	case StartEvent:
		return e.Scope.Type == SubProcess
	case EndEvent:
		return e.Event == NoEvent && e.Scope.Type == SubProcess
	case MultiInstanceBody:
		return passesThrough(e.Inner)
	}
	return false
}

const maxCycleElementsShown = 30

// checkInfiniteLoops reports one cycle for each strongly connected component of pass-through elements.
func (pb *processBuilder) checkInfiniteLoops() {
	g := cycleFinder{
		p:       pb.p,
		number:  make([]int, len(pb.p.Elements)),
		low:     make([]int, len(pb.p.Elements)),
		onStack: make([]bool, len(pb.p.Elements)),
	}
	for _, e := range pb.p.Elements {
		if passesThrough(e) && g.number[e.Index] == 0 {
			g.visit(e)
		}
	}
	for _, cycle := range g.cycles {
		var path []string
		for _, e := range cycle[:min(len(cycle), maxCycleElementsShown)] {
			path = append(path, clip(e.ID))
		}
		if len(cycle) > maxCycleElementsShown {
			path = append(path, "…")
		}
		path = append(path, clip(cycle[0].ID))
		pb.addf(pb.root, "the process contains a loop that would never end, as nothing in it waits or changes a variable: "+
			"%s; add a wait state or a variable change", strings.Join(path, " > "))
	}
}

// cycleFinder runs Tarjan's algorithm iteratively over the pass-through elements.
type cycleFinder struct {
	p           *Process
	number, low []int // by element index; number 0 means not seen
	onStack     []bool
	count       int
	stack       []*Element
	cycles      [][]*Element
}

// successors returns the pass-through elements that directly follow e.
func successors(e *Element) []*Element {
	switch {
	case e.Type == MultiInstanceBody && e.Inner.Type == SubProcess:
		return successors(e.Inner)
	case e.Type == SubProcess:
		return []*Element{e.Start}
	}
	var out []*Element
	from := e
	for len(from.Outgoing) == 0 && from.Link == nil &&
		(from.Scope.Type == SubProcess || from.Scope.Type == MultiInstanceBody) {
		from = from.Scope // the path ends, which completes the sub-process
	}
	for _, f := range from.Outgoing {
		if f.Target != nil && passesThrough(f.Target) {
			out = append(out, f.Target)
		}
	}
	if e.Link != nil && e.Link.Target != nil {
		out = append(out, e.Link.Target)
	}
	return out
}

// dfsFrame is an element on the depth-first search stack, with its unvisited successors.
type dfsFrame struct {
	e    *Element
	next []*Element
}

// enter numbers e, pushes it on the component stack and returns its search frame.
func (g *cycleFinder) enter(e *Element) dfsFrame {
	g.count++
	g.number[e.Index], g.low[e.Index] = g.count, g.count
	g.stack = append(g.stack, e)
	g.onStack[e.Index] = true
	return dfsFrame{e, successors(e)}
}

// visit finds the strongly connected components that are reachable from root.
func (g *cycleFinder) visit(root *Element) {
	frames := []dfsFrame{g.enter(root)}
	for len(frames) > 0 {
		top := &frames[len(frames)-1]
		e := top.e
		if len(top.next) > 0 {
			s := top.next[0]
			top.next = top.next[1:]
			if g.number[s.Index] == 0 {
				frames = append(frames, g.enter(s))
			} else if g.onStack[s.Index] {
				g.low[e.Index] = min(g.low[e.Index], g.number[s.Index])
			}
			continue
		}
		frames = frames[:len(frames)-1]
		if len(frames) > 0 {
			parent := frames[len(frames)-1].e
			g.low[parent.Index] = min(g.low[parent.Index], g.low[e.Index])
		}
		if g.low[e.Index] == g.number[e.Index] {
			g.popComponent(e)
		}
	}
}

// popComponent removes a finished component from the stack and records one of its cycles.
func (g *cycleFinder) popComponent(e *Element) {
	in := map[*Element]bool{}
	for {
		last := g.stack[len(g.stack)-1]
		g.stack = g.stack[:len(g.stack)-1]
		g.onStack[last.Index] = false
		in[last] = true
		if last == e {
			break
		}
	}
	if cycle := shortestCycle(e, in); cycle != nil {
		g.cycles = append(g.cycles, cycle)
	}
}

// shortestCycle returns the shortest cycle through e within a component, or nil.
func shortestCycle(e *Element, in map[*Element]bool) []*Element {
	from := map[*Element]*Element{}
	for queue := []*Element{e}; len(queue) > 0; queue = queue[1:] {
		for _, s := range successors(queue[0]) {
			if s == e {
				var path []*Element
				for at := queue[0]; at != e; at = from[at] {
					path = append(path, at)
				}
				path = append(path, e)
				for i, j := 0, len(path)-1; i < j; i, j = i+1, j-1 {
					path[i], path[j] = path[j], path[i]
				}
				return path
			}
			if in[s] && from[s] == nil {
				from[s] = queue[0]
				queue = append(queue, s)
			}
		}
	}
	return nil
}
