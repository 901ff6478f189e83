package testcase

import (
	"slices"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// play is one test while it runs.
type play struct {
	*tuttitest.Cluster
	*modelSet
	t       *record
	current *tuttitest.Instance            // that the test started last, or that took its last message
	workers map[string]*tuttitest.JobMock  // by job type
	asked   map[string]*tuttitest.Decision // evaluated by the test itself
}

// instance is the one that a step is about: the newest of a process or, where it names none, the current one. The test ends when there is none.
func (p *play) instance(processID string) *tuttitest.Instance {
	if processID == "" && p.current != nil {
		return p.current
	}
	if processID == "" { // nobody started one by name, so a message, signal or timer did
		found, err := p.Client().SearchProcessInstances(p.t.Context(), client.ProcessInstanceSearchQuery{Page: client.Limit(1),
			Sort: []client.Sort[client.ProcessInstanceSortField]{client.Desc(client.ProcessInstanceSortByProcessInstanceKey)}})
		if err != nil || len(found.Items) == 0 {
			p.t.Fatalf("expected a process instance, but none was started yet")
		}
		processID = found.Items[0].ProcessDefinitionID
	}
	list := p.Instances(processID)
	if len(list) == 0 {
		p.t.Fatalf("expected an instance of process %s, but there is none", processID)
	}
	if p.current != nil && slices.ContainsFunc(list, func(i *tuttitest.Instance) bool { return i.Key() == p.current.Key() }) {
		return p.current
	}
	return list[len(list)-1]
}

// exampleOf is what an element results in by its modeler's example. The test ends when that is no object.
func (p *play) exampleOf(processID, elementID string) map[string]any {
	variables, err := p.example(processID, elementID)
	if err != nil {
		p.t.Fatalf("%v", err)
	}
	return variables
}

// taskAt tells whether an open user task waits at an element.
func (p *play) taskAt(i *tuttitest.Instance, elementID string) bool {
	found, err := p.Client().SearchUserTasks(p.t.Context(), client.UserTaskSearchQuery{Page: client.Limit(1), Filter: client.UserTaskFilter{
		ProcessInstanceKey: i.Key(), ElementID: elementID, State: client.Eq(client.UserTaskCreated)}})
	if err != nil {
		p.t.Fatalf("looking for a user task at %s: %v", elementID, err)
	}
	return len(found.Items) > 0
}

// worker is the stand-in for a type of job. The test ends when it has none.
func (p *play) worker(jobType string) *tuttitest.JobMock {
	if p.workers[jobType] == nil {
		p.t.Fatalf("expected the test to have a worker for jobs of type %q, but workers does not name it", jobType)
	}
	return p.workers[jobType]
}

func (p *play) later(after func(time.Time) time.Time) { p.SetClock(after(p.Now())) }
