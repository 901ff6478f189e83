package testcase

import (
	"slices"
	"strings"
)

// standIns reads what takes the place of workers, decisions and called processes.
func standIns(o *object) (steps []step) {
	workers := o.each("workers")
	for _, jobType := range workers.names() {
		node := workers.members[jobType]
		does := readAnswers(workers.r, node)
		steps = append(steps, step{node.Line, "workers", func(p *play) {
			p.workers[jobType] = p.OnJob(jobType)
			for _, answer := range does {
				answer(p.workers[jobType])
			}
		}})
	}
	decisions := o.each("decisions")
	for _, id := range decisions.names() {
		node, result := decisions.members[id], decisions.value(id)
		steps = append(steps, step{node.Line, "decisions", func(p *play) {
			if expression, ok := result.(string); ok && strings.HasPrefix(expression, "=") {
				p.OnDecision(id).Computes(expression)
				return
			}
			p.OnDecision(id).Returns(result)
		}})
	}
	processes := o.each("processes")
	for _, id := range processes.names() {
		one := processes.r.object(processes.take(id), "the answer of a process")
		code, variables := one.text("throw"), one.variables("complete")
		one.end()
		steps = append(steps, step{one.node.Line, "processes", func(p *play) {
			if code != "" {
				p.OnProcess(id).Throws(code)
				return
			}
			p.OnProcess(id).Completes(given(variables))
		}})
	}
	return steps
}

// each is a member with names that the file chooses.
func (o *object) each(name string) *object {
	if node := o.take(name); node != nil {
		return o.r.object(node, name)
	}
	return &object{r: o.r}
}

func (o *object) names() (names []string) {
	for name := range o.members {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}
