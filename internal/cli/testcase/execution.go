package testcase

import (
	"slices"
	"time"

	"github.com/tutti-io/tutti/client"
	"github.com/tutti-io/tutti/tuttitest"
)

// execution is the state of one running test.
type execution struct {
	*tuttitest.Cluster
	*modelSet
	t         *recorder
	current   *tuttitest.Instance            // the instance that the test started last
	workers   map[string]*tuttitest.JobMock  // by job type
	evaluated map[string]*tuttitest.Decision // decisions evaluated directly, by ID
}

// instance returns the instance that a step targets: the current one if processID is empty or matches it, otherwise the
// newest of that process. It fails the test if there is none.
func (p *execution) instance(processID string) *tuttitest.Instance {
	if processID == "" && p.current != nil {
		return p.current
	}
	if processID == "" { // a message, signal or timer started the instance
		found, err := p.Client().SearchProcessInstances(p.t.Context(), client.ProcessInstanceSearchQuery{
			Page: client.Limit(1),
			Sort: []client.Sort[client.ProcessInstanceSortField]{client.Desc(client.ProcessInstanceSortByProcessInstanceKey)},
		})
		if err != nil || len(found.Items) == 0 {
			p.t.Fatalf("expected a process instance, but none was started yet")
		}
		processID = found.Items[0].ProcessDefinitionID
	}
	list := p.Instances(processID)
	if len(list) == 0 {
		p.t.Fatalf("expected an instance of process %s, but there is none", processID)
	}
	if p.current != nil && slices.ContainsFunc(list, func(i *tuttitest.Instance) bool {
		return i.Key() == p.current.Key()
	}) {
		return p.current
	}
	return list[len(list)-1]
}

// mustExample returns an element's example output and fails the test if it is not a JSON object.
func (p *execution) mustExample(processID, elementID string) map[string]any {
	variables, err := p.example(processID, elementID)
	if err != nil {
		p.t.Fatalf("%v", err)
	}
	return variables
}

// hasOpenTask reports whether the element has an open user task.
func (p *execution) hasOpenTask(i *tuttitest.Instance, elementID string) bool {
	found, err := p.Client().SearchUserTasks(p.t.Context(), client.UserTaskSearchQuery{
		Page: client.Limit(1),
		Filter: client.UserTaskFilter{
			ProcessInstanceKey: client.Eq(i.Key()), ElementID: elementID, State: client.Eq(client.UserTaskCreated)},
	})
	if err != nil {
		p.t.Fatalf("looking for a user task at %s: %v", elementID, err)
	}
	return len(found.Items) > 0
}

// worker returns the mock for a job type and fails the test if there is none.
func (p *execution) worker(jobType string) *tuttitest.JobMock {
	if p.workers[jobType] == nil {
		p.t.Fatalf(`no mock for job type %q: add it under "workers"`, jobType)
	}
	return p.workers[jobType]
}

func (p *execution) advanceClock(after func(time.Time) time.Time) { p.SetClock(after(p.Now())) }
