package engine_test

import (
	"slices"
	"testing"

	"github.com/tutti-io/tutti/internal/engine"
	"github.com/tutti-io/tutti/internal/engine/deployment"
	"github.com/tutti-io/tutti/internal/engine/state"
)

// files counts the files that a partition keeps.
func files(w *world) (n int) {
	w.part(1).tx().Inspect(func(e state.Entry) {
		if _, ok := e.Value.(*state.Resource); ok {
			n++
		}
	})
	return n
}

// TestFilesGoWithTheirDefinitions deletes definitions: the file of two goes with the second, that of a running instance with the instance.
func TestFilesGoWithTheirDefinitions(t *testing.T) {
	w := newWorld(1)
	deploy := func(name, text string) []int64 {
		t.Helper()
		xml, err := modelXML(text)
		if err != nil {
			t.Fatal(err)
		}
		d, rejection, err := w.deploy(&deployment.File{Name: name, Content: []byte(xml)})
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
	w.send(1, &engine.CreateInstance{ProcessID: "c", Version: -1})
	for i, step := range []struct {
		cmd  engine.Command
		left int
	}{
		{&deployment.DeleteResource{Key: two[0]}, 2},
		{&deployment.DeleteResource{Key: two[1]}, 1},
		{&deployment.DeleteResource{Key: running[0]}, 1},
		{&engine.CancelInstance{Key: w.live()[0]}, 0},
	} {
		w.send(1, step.cmd)
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
		if left := files(w); left != step.left {
			t.Errorf("step %d: %d files are left, want %d", i, left, step.left)
		}
	}
	if len(w.broken) > 0 {
		t.Error(w.broken)
	}
}

// TestInstancesOutliveTheParser starts an instance under a parser that numbers elements and flows in the opposite order, and lets it go on
// under the present one.
func TestInstancesOutliveTheParser(t *testing.T) {
	xml, err := modelXML(`process p
start s -> service a type=a -> parallel f
f -> service b type=b -> parallel j
f -> service c type=c -> j
j -> end e`)
	if err != nil {
		t.Fatal(err)
	}
	w := newWorld(1)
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
	w.send(1, deploy, &engine.CreateInstance{ProcessID: "p", Version: -1})
	for _, job := range []string{"a", "b", "c"} {
		w.part(1).e.ResetCaches() // as after a start
		id := w.send(1, &engine.ActivateJobs{Type: job, Timeout: 1000, Max: 1})[0]
		jobs := w.replies[id].value.(*engine.Activated).Jobs
		if len(jobs) != 1 {
			t.Fatalf("%d jobs of type %s, want 1", len(jobs), job)
		}
		w.send(1, &engine.CompleteJob{Key: jobs[0].Key})
		if err := w.settle(); err != nil {
			t.Fatal(err)
		}
	}
	if live := w.live(); len(live) > 0 || len(w.broken) > 0 {
		t.Errorf("instances %v have not ended; %v", live, w.broken)
	}
}
