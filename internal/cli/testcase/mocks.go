package testcase

import (
	"slices"
	"strings"
)

// readMocks parses the mocks of workers, decisions and called processes into setup steps.
func readMocks(o *object) (steps []step) {
	workers := o.optionalObject("workers")
	for _, jobType := range workers.fieldNames() {
		node := workers.fields[jobType]
		behaviors := readMockBehaviors(workers.r, node)
		steps = append(steps, step{node.Line, "workers", func(p *execution) {
			p.workers[jobType] = p.OnJob(jobType)
			for _, behavior := range behaviors {
				behavior(p.workers[jobType])
			}
		}})
	}
	decisions := o.optionalObject("decisions")
	for _, id := range decisions.fieldNames() {
		node, result := decisions.fields[id], decisions.value(id)
		steps = append(steps, step{node.Line, "decisions", func(p *execution) {
			if expression, ok := result.(string); ok && strings.HasPrefix(expression, "=") {
				p.OnDecision(id).Computes(expression)
				return
			}
			p.OnDecision(id).Returns(result)
		}})
	}
	processes := o.optionalObject("processes")
	for _, id := range processes.fieldNames() {
		item := processes.r.object(processes.field(id), "a mock process")
		code, variables := item.string("throw"), item.variables("complete")
		item.rejectUnknownFields()
		steps = append(steps, step{item.node.Line, "processes", func(p *execution) {
			if code != "" {
				p.OnProcess(id).Throws(code)
				return
			}
			p.OnProcess(id).Completes(orNil(variables))
		}})
	}
	return steps
}

// optionalObject returns the named nested object, or an empty one if it is absent.
func (o *object) optionalObject(name string) *object {
	if node := o.field(name); node != nil {
		return o.r.object(node, name)
	}
	return &object{r: o.r}
}

func (o *object) fieldNames() (names []string) {
	for name := range o.fields {
		names = append(names, name)
	}
	slices.Sort(names)
	return names
}
