package engine_test

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

func TestModelAssigneeIsAssignedAfterCreatingListener(t *testing.T) {
	tc := newTestCluster(1)
	if _, rejection, err := tc.deploy(fileOf(t, "p.bpmn",
		"process p\nstart s -> user u assignee=bo when.creating=c when.assigning=a -> end e")); err != nil ||
		rejection != nil {
		t.Fatal(err, rejection)
	}
	tc.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})
	part := tc.partitions[0]
	for _, listener := range []string{"c", "a"} {
		for key, job := range takeSnapshot(part).jobs {
			if job.Type != listener {
				t.Errorf("the job is for %s, want %s", job.Type, listener)
			}
			tc.send(1, &engine.CompleteJob{Key: key})
		}
	}
	for _, task := range takeSnapshot(part).tasks {
		if task.Assignee != "bo" || task.State != engine.TaskCreated {
			t.Errorf("the task is %s and assigned to %q, want bo", task.State, task.Assignee)
		}
	}
}
