package engine_test

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// countResources returns the number of resources that partition 1 stores.
func countResources(tc *testCluster) (n int) {
	tc.partition(1).state().Inspect(func(e state.Entry) {
		if _, ok := e.Value.(*state.Resource); ok {
			n++
		}
	})
	return n
}

func TestFileIsDeletedWithLastDefinitionAndInstance(t *testing.T) {
	tc := newTestCluster(1)
	deploy := func(name, text string) []int64 {
		t.Helper()
		xml, err := modelXML(text)
		if err != nil {
			t.Fatal(err)
		}
		d, rejection, err := tc.deploy(&deployment.File{Name: name, Content: []byte(xml)})
		if rejection != nil || err != nil {
			t.Fatal(rejection, err)
		}
		var keys []int64
		for _, p := range d.Processes {
			keys = append(keys, p.Key)
		}
		return keys
	}
	two := deploy("two.bpmn", "process a\nstart as -> end ae\nprocess b\nstart bs -> end be")
	running := deploy("running.bpmn", "process c\nstart cs -> service ct type=t -> end ce")
	tc.send(1, &engine.CreateInstance{ProcessID: "c", Version: -1})
	for i, step := range []struct {
		cmd  engine.Command
		left int
	}{
		{&deployment.DeleteResource{Key: two[0]}, 2},
		{&deployment.DeleteResource{Key: two[1]}, 1},
		{&deployment.DeleteResource{Key: running[0]}, 1},
		{&engine.CancelInstance{Key: tc.activeRoots()[0]}, 0},
	} {
		tc.send(1, step.cmd)
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
		if left := countResources(tc); left != step.left {
			t.Errorf("step %d: %d files are left, want %d", i, left, step.left)
		}
	}
	if len(tc.violations) > 0 {
		t.Error(tc.violations)
	}
}

// TestInstanceSurvivesChangedElementNumbering deploys with reversed indexes, as another parser version might.
func TestInstanceSurvivesChangedElementNumbering(t *testing.T) {
	xml, err := modelXML(`process p
start s -> service a type=a -> parallel f
f -> service b type=b -> parallel j
f -> service c type=c -> j
j -> end e`)
	if err != nil {
		t.Fatal(err)
	}
	tc := newTestCluster(1)
	file := &deployment.File{Name: "p.bpmn", Content: []byte(xml)}
	deploy, rejection := deployment.Prepare("", []*deployment.File{file})
	if rejection != nil {
		t.Fatal(rejection)
	}
	process := file.Processes.Processes[0]
	otherwise := process.IndexTable()
	slices.Reverse(otherwise.Elements[1:])
	slices.Reverse(otherwise.Flows)
	if err := process.RestoreIndexes(otherwise); err != nil {
		t.Fatal(err)
	}
	tc.send(1, deploy, &engine.CreateInstance{ProcessID: "p", Version: -1})
	for _, job := range []string{"a", "b", "c"} {
		tc.partition(1).engine.ResetCaches() // as after a restart
		id := tc.send(1, &engine.ActivateJobs{Type: job, Timeout: 1000, Max: 1})[0]
		jobs := tc.replies[id].value.(*engine.Activated).Jobs
		if len(jobs) != 1 {
			t.Fatalf("%d jobs of type %s, want 1", len(jobs), job)
		}
		tc.send(1, &engine.CompleteJob{Key: jobs[0].Key})
		if err := tc.runUntilIdle(); err != nil {
			t.Fatal(err)
		}
	}
	if live := tc.activeRoots(); len(live) > 0 || len(tc.violations) > 0 {
		t.Errorf("instances %v have not ended; %v", live, tc.violations)
	}
}
