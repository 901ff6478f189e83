package engine_test

import (
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
)

// A user task that an older version was creating while its listener ran has no assignee on disk yet. It gets that of the model all the same.
func TestAUserTaskFromBeforeGetsItsAssignee(t *testing.T) {
	w := newWorld(1)
	if _, rejection, err := w.deploy(fileOf(t, "p.bpmn", "process p\nstart s -> user u assignee=bo when.creating=c when.assigning=a -> end e")); err != nil || rejection != nil {
		t.Fatal(err, rejection)
	}
	w.send(1, &engine.CreateInstance{ProcessID: "p", Version: -1})
	part := w.parts[0]
	for _, listener := range []string{"c", "a"} {
		for key, job := range takePicture(part).jobs {
			if job.Type != listener {
				t.Errorf("the job is for %s, want %s", job.Type, listener)
			}
			w.send(1, &engine.CompleteJob{Key: key})
		}
	}
	for _, task := range takePicture(part).tasks {
		if task.Assignee != "bo" || task.State != engine.TaskCreated {
			t.Errorf("the task is %s and assigned to %q, want bo", task.State, task.Assignee)
		}
	}
}
